package io.tidemark.core.archive;

import static io.tidemark.core.archive.ArchiveMode.ASYNC;
import static io.tidemark.core.archive.ArchiveMode.OFF;
import static io.tidemark.core.archive.ArchiveMode.SYNC;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.TestCluster;
import io.tidemark.core.TestCommands;
import io.tidemark.core.TestProcess;
import io.tidemark.core.archive.ArchiveCommand.Claim;
import io.tidemark.core.archive.ArchiveCommand.Enable;
import io.tidemark.core.archive.ArchiveCommand.FinishChange;
import io.tidemark.core.archive.ArchiveCommand.Halt;
import io.tidemark.core.archive.ArchiveCommand.SetMode;
import io.tidemark.core.archive.ArchiveOutcome.ArchiveSet;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.event.EventRecord;
import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.value.FeatureLevel;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class ArchiveRulesTest {
  private static final String ID = "a1";

  private final TestCluster cluster = TestCluster.withTime();
  private final TestProcess n1 = cluster.start("n1");

  /** Returns the index of the command's entry. */
  private long accepted(ArchiveCommand command) {
    return n1.granted(ArchiveSet.class, command).index();
  }

  private void assertRefused(ArchiveCommand command) {
    cluster.assertRejectedWithoutTrace(
        RejectionReason.PRECONDITION_FAILED, () -> n1.propose(command));
  }

  private ArchiveRecord archive() {
    return cluster.find(ArchiveRecord::of).orElseThrow();
  }

  private void enterSync() {
    accepted(new Enable(ID));
    accepted(new SetMode(SYNC, false));
  }

  @Test
  void theArchiveNeedsAnIdAndItsOwnFeatureLevel() {
    cluster.assertRejectedWithoutTrace(
        RejectionReason.BAD_COMMAND, () -> n1.propose(new Enable("")));
    cluster.changeFeatureLevel(FeatureLevel.ARCHIVE - 1);
    cluster.assertRejectedWithoutTrace(
        RejectionReason.UNKNOWN_FEATURE, () -> n1.propose(new Enable(ID)));
  }

  @Test
  void onlyEnablingStartsAnArchive() {
    assertRefused(new SetMode(SYNC, false));
    accepted(new Enable(ID));
    assertEquals(ASYNC, archive().mode());
    accepted(new SetMode(OFF, true));
    assertRefused(new SetMode(ASYNC, true));
    assertRefused(new Claim(ID, 7, 1, 0, 0));
  }

  @Test
  void enablingAgainDoesNotOpenTheGate() {
    enterSync();
    accepted(new Enable("another"));
    assertEquals(ID, archive().id());
    assertTrue(archive().allowsExactRestore());
  }

  @Test
  void theFirstEntryEndsExactnessAndTheSecondOpensTheGate() {
    for (ArchiveMode mode : List.of(ASYNC, OFF)) {
      enterSync();
      long first = accepted(new SetMode(mode, false));
      assertTrue(archive().isGated());
      assertThrows(
          IllegalStateException.class,
          () -> cluster.store.writeOnly(tables -> ArchiveRules.markRestored(tables, 9, true)));

      accepted(new FinishChange(first));
      assertEquals(mode, archive().mode());
      assertFalse(archive().forced());
    }
  }

  @Test
  void aLateSecondEntryDoesNotOpenTheGate() {
    enterSync();
    long first = accepted(new SetMode(ASYNC, false));
    accepted(new SetMode(SYNC, false));
    assertTrue(archive().allowsExactRestore());
    assertRefused(new FinishChange(first));
    accepted(new SetMode(ASYNC, false));
    assertRefused(new FinishChange(first));
  }

  @Test
  void forceOvertakesAPendingChangeAndIsRemembered() {
    enterSync();
    accepted(new SetMode(OFF, false));
    accepted(new SetMode(OFF, true));
    assertFalse(archive().isGated());
    assertNull(archive().pending());
    enterSync();
    assertTrue(archive().forced());
  }

  @Test
  void eachChangeHasOneEventHoweverOftenItIsRepeated() {
    for (ArchiveCommand command :
        List.of(
            new Enable(ID),
            new Claim(ID, 7, 1, 0, 0),
            new SetMode(SYNC, false),
            new SetMode(ASYNC, false),
            new SetMode(OFF, true))) {
      accepted(command);
      Map<String, String> once = cluster.dump();
      accepted(command);
      assertEquals(once, cluster.dump());
    }
    List<String> lines = new ArrayList<>();
    cluster.store.read(view -> {
      view.table(EventRecord.TABLE).scanAll((_, event) -> lines.add(event.line()));
      return lines;
    });
    assertEquals(
        List.of("enabled async", "changed sync", "change_requested async", "forced off"),
        lines.stream()
            .filter(line -> line.contains("archive."))
            .map(line -> line.replaceAll(".*archive\\.(\\w+).*\"mode\":\"(\\w+).*", "$1 $2"))
            .toList());
  }

  @Test
  void onlyCommandsThatEndAnOutagePassTheGate() {
    assertTrue(ArchiveRules.isExempt(TestCommands.registerIncarnation("process")));
    assertTrue(ArchiveRules.isExempt(new SetMode(ASYNC, true)));
    assertTrue(ArchiveRules.isExempt(new Claim(ID, 7, 1, 0, 0)));
    assertFalse(ArchiveRules.isExempt(new SetMode(ASYNC, false)));
    assertFalse(ArchiveRules.isExempt(new SetMode(SYNC, true)));
    assertFalse(ArchiveRules.isExempt(new IncarnationCommand.ReportClock()));
  }

  @Test
  void aRolledBackNodeDoesNotTakeLaterSegmentsOfItsOwnTokenForItsHistory() {
    enterSync();
    long last = accepted(new Claim(ID, 7, 1, 0, 0));
    assertTrue(archive().chain().covers(7, last + 1));
    cluster.elect();
    cluster.elect();
    assertTrue(archive().chain().covers(7, last));
    assertFalse(archive().chain().covers(7, last + 1));
    assertFalse(archive().chain().covers(8, last));
  }

  @Test
  void theLastSegmentsTokenOutlastsAnyNumberOfLeadersThatWriteNothing() {
    enterSync();
    accepted(new Claim(ID, 1, 1, 0, 0));
    for (int token = 2; token <= 40; token++) {
      accepted(new Claim(ID, token, cluster.elect(), 1, 5));
    }
    assertEquals(ArchiveChain.WRITERS_MAX, archive().chain().writers().size());
    assertTrue(archive().chain().covers(1, 0));
    assertTrue(archive().chain().covers(39, 0));

    accepted(new Claim(ID, 40, 40, 40, 6));
    accepted(new Claim(ID, 40, 40, 1, 5)); // A delayed copy of its first claim.
    assertEquals(
        new ArchiveChain(0, 6, List.of(new ArchiveChain.Writer(40, Long.MAX_VALUE))),
        archive().chain());
  }

  @Test
  void aDeposedLeaderCanNeitherClaimNorHalt() {
    enterSync();
    long term = cluster.elect();
    ArchiveConflict conflict = new ArchiveConflict(false, 9);
    assertRefused(new Claim(ID, 7, term - 1, 0, 0));
    assertRefused(new Halt(term - 1, conflict));
    accepted(new Halt(term, conflict));
    assertEquals(conflict, archive().conflict());
  }

  @Test
  void aDisabledArchiveKeepsItsChainOnlyUnderTheSameId() {
    enterSync();
    Claim claim = new Claim(ID, 7, 1, 7, 5);
    accepted(claim);
    ArchiveChain chain = archive().chain();
    accepted(new SetMode(OFF, true));
    accepted(new Enable(ID));
    assertEquals(chain, archive().chain());

    accepted(new SetMode(OFF, true));
    accepted(new Enable("another"));
    assertRefused(claim);
    assertEquals(ArchiveChain.EMPTY, archive().chain());
  }
}
