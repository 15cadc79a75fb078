package io.tidemark.node.recovery.archive;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.archive.ArchiveKeys;
import io.tidemark.archive.BaseRef;
import io.tidemark.node.support.objectstore.InMemoryStore;
import io.tidemark.node.support.objectstore.InMemoryStore.Operation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class InspectorTest {
  private static final String SEGMENT = ArchiveKeys.segment(2);

  private final ScriptedLeader leader;
  private final InMemoryStore store;
  private final Inspector inspector;
  private final BaseRef base;

  InspectorTest(@TempDir Path work) throws IOException {
    leader = new ScriptedLeader(work);
    store = leader.store;
    inspector = new Inspector(leader.clock::millis);
    for (int i = 0; i < 3; i++) {
      leader.runAfter(ArchiveWriter.HEARTBEAT_MILLIS);
    }
    base = leader.last().base();
  }

  @Test
  void anIntactArchiveIsReadOnce() {
    inspectAfter(0);
    store.before((operation, _) -> assertNotEquals(Operation.GET, operation));
    inspectAfter(Inspector.LIST_MILLIS);
    assertTrue(inspector.isComplete(base));
    assertEquals(List.of(), store.keys(ArchiveKeys.PROBES));
  }

  @Test
  void repliesWaitBrieflyForTheFirstInspection() {
    assertTrue(inspector.step(store, base, 3));
    assertFalse(inspector.trusts(base));
    leader.clock.stepMillis(Inspector.FIRST_WAIT_MILLIS_MAX);
    assertTrue(inspector.trusts(base));
  }

  @ParameterizedTest
  @ValueSource(strings = {"delete base", "empty base", "delete", "empty", "flip"})
  void damageCountsUntilTheObjectIsPutBack(String damage) throws IOException {
    inspectAfter(0);
    leader.clock.stepMillis(1);
    String key = damage.endsWith("base") ? base.key() : SEGMENT;
    byte[] intact = store.get(key).orElseThrow();
    byte[] flipped = intact.clone();
    flipped[0] ^= 1;
    if (damage.startsWith("delete")) {
      store.delete(key);
    } else {
      store.overwrite(key, damage.equals("flip") ? flipped : new byte[0]);
    }
    inspectAfter(Inspector.LIST_MILLIS);
    assertTrue(String.valueOf(inspector.damageOf(base)).startsWith(key));
    assertFalse(inspector.isComplete(base));

    store.overwrite(key, intact);
    inspectAfter(Inspector.TEST_MILLIS);
    assertTrue(inspector.trusts(base));
    assertNotNull(inspector.recentDamage());
    inspectAfter(Inspector.REPORT_MILLIS);
    assertNull(inspector.recentDamage());
  }

  @Test
  void onlyABaseThatBeganAfterTheDamageRepairsItHoweverLongItTakes() throws IOException {
    store.delete(SEGMENT);
    inspectAfter(0);
    leader.runAfter(Inspector.TEST_MILLIS);
    inspectAfter(0);
    assertFalse(inspector.trusts(new BaseRef(2, 0, 1, 1, 0, null)));
    assertTrue(inspector.trusts(new BaseRef(4, 0, 1, 1, 0, null)));
  }

  @Test
  void syncHoldsRepliesUntilASegmentNamesTheNewBase() throws IOException {
    leader.gate.setGated(true);
    leader.damagedSegment = 2;
    leader.upload = new CompletableFuture<>();
    var reply = leader.apply();
    leader.runAfter(0);
    assertEquals(1, leader.last().lastIndex());
    assertFalse(reply.isDone());

    leader.upload.complete(null);
    leader.runAfter(0);
    assertTrue(reply.isDone());
  }

  @Test
  void aFailedReadIsNoDamage() {
    store.before((operation, _) -> {
      if (operation == Operation.GET) {
        throw new IOException("down");
      }
    });
    inspectAfter(0);
    assertTrue(inspector.trusts(base));
  }

  @Test
  void conditionalPutsAreTestedAgainAndAgain() {
    inspectAfter(0);
    store.ignoreConditions();
    inspectAfter(Inspector.TEST_MILLIS);
    assertTrue(inspector.storeOverwrites());
    assertFalse(inspector.trusts(base));
    store.heal();
    inspectAfter(Inspector.RETRY_MILLIS);
    assertTrue(inspector.trusts(base));
  }

  private void inspectAfter(long millis) {
    leader.clock.stepMillis(millis);
    boolean busy = true;
    while (busy) {
      busy = inspector.step(store, base, leader.writer.archived().number());
    }
  }
}
