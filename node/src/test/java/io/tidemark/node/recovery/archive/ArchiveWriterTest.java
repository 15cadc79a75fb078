package io.tidemark.node.recovery.archive;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.tidemark.archive.ArchiveKeys;
import io.tidemark.archive.ArchivedEntry;
import io.tidemark.archive.BaseRef;
import io.tidemark.archive.ChainLink;
import io.tidemark.archive.Fence;
import io.tidemark.archive.Segment;
import io.tidemark.core.archive.ArchiveChain;
import io.tidemark.core.archive.ArchiveCommand;
import io.tidemark.core.archive.ArchiveConflict;
import io.tidemark.node.log.Submission;
import io.tidemark.node.recovery.backup.BackupWorkspace;
import io.tidemark.node.support.objectstore.InMemoryStore.Operation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ArchiveWriterTest {
  private static final long DAY_MILLIS = 86_400_000;
  private static final Segment.Author FORMER = new Segment.Author("archive", "cluster", 1, 11);

  private final ScriptedLeader leader;

  ArchiveWriterTest(@TempDir Path work) {
    leader = new ScriptedLeader(work);
    leader.gate.setGated(true);
  }

  @Test
  void nothingIsArchivedBeforeTheFirstBaseIsComplete() throws IOException {
    leader.upload = new CompletableFuture<>();
    var reply = leader.apply();
    leader.runAfter(0);
    assertEquals(List.of(), leader.store.keys(""));
    assertFalse(reply.isDone());

    leader.upload.complete(null);
    leader.runAfter(0);
    assertInstanceOf(Submission.Committed.class, reply.resultNow());
    assertEquals(new ArchiveCommand.Claim("archive", 22, 2, 22, 1), leader.logged.getLast());
  }

  @Test
  void asyncCollectsEntriesAndAnIdleClusterOnlySendsHeartbeats() throws IOException {
    leader.gate.setGated(false);
    leader.runAfter(0);
    assertTrue(leader.apply().isDone());
    leader.runAfter(ArchiveWriter.BATCH_MILLIS - 1);
    apply(1);
    leader.runAfter(1);
    assertEquals(2, leader.segment(2).entries().size());

    leader.backlog.add(ScriptedLeader.entry(2, 3), false, leader.clock.millis());
    leader.runAfter(ArchiveWriter.HEARTBEAT_MILLIS - 1);
    assertEquals(2, leader.last().number());
    leader.runAfter(1);
    assertEquals(3, leader.last().lastIndex());
  }

  @Test
  void aKeyChangeGetsItsBaseWithoutWaitingForAnotherEntry() throws IOException {
    leader.runAfter(0);
    apply(1);
    leader.keyChangeIndex = 1;
    leader.runAfter(0);
    assertEquals(2, leader.basesBegun);
  }

  @Test
  void aLostResponseIsResolvedByRepeatingThePut() throws IOException {
    leader.runAfter(0);
    var reply = leader.apply();
    leader.store.after((_, _) -> {
      throw new IOException("lost");
    });
    assertFails("lost");
    assertFalse(reply.isDone());

    leader.store.heal();
    apply(1);
    leader.runAfter(0);
    assertTrue(reply.isDone());
    assertEquals(List.of(ScriptedLeader.entry(2, 2)), leader.segment(3).entries());
  }

  @Test
  void aTakenNumberThatIsNotListedIsAFailure() throws IOException {
    leader.runAfter(0);
    var reply = leader.apply();
    leader.plant(segment(2, FORMER, 1));
    var other = leader.store.newClient();
    leader.store.after((_, _) -> other.delete(ArchiveKeys.segment(2)));
    assertFails("lacks segment 2");
    assertFalse(reply.isDone());
  }

  @Test
  void aFormerLeadersLateSegmentIsContinued() throws IOException {
    inherit(5);
    apply(1);
    leader.plant(segment(1, FORMER, 1));
    leader.runAfter(0);
    apply(6);
    leader.plant(segment(3, FORMER, 5));
    leader.runAfter(0);
    assertEquals(6, leader.segment(4).firstIndex());
    assertEquals(0, leader.basesBegun);
  }

  @Test
  void aClusterThatWasRolledBackHalts() {
    inherit(5);
    var reply = leader.apply();
    leader.plant(segment(1, FORMER, 6));
    assertFails("another leader");
    assertEquals(List.of(new ArchiveConflict(false, 1)), leader.conflicts());
    assertFalse(reply.isDone());
  }

  @Test
  void aSegmentFromACopyOfThisProcessHalts() throws IOException {
    leader.runAfter(0);
    leader.plant(segment(2, ScriptedLeader.AUTHOR, 1));
    apply(1);
    assertFails("another leader");
    assertEquals(List.of(new ArchiveConflict(false, 2)), leader.conflicts());
  }

  @Test
  void aPutAfterALongPauseCountsOnlyIfItIsTheTail() throws IOException {
    inherit(5);
    leader.plant(segment(1, FORMER, 0));
    leader.runAfter(0);
    leader.plant(segment(8, FORMER, 0));
    leader.plant(new Fence(9, ChainLink.NO_HASH));
    leader.clock.stepMillis(ArchiveWriter.RELIST_MILLIS + 1);
    var reply = leader.apply();
    assertFails("fence");
    assertFalse(reply.isDone());
    assertEquals(List.of(new ArchiveConflict(true, 9)), leader.conflicts());
  }

  @Test
  void anEmptyForeignOrCorruptLocationIsNeitherWrittenNorAReasonToHalt() {
    inherit(5);
    assertFails("lacks segment 1");
    leader.plant(segment(1, new Segment.Author("other", "other", 1, 33), 1));
    assertFails("another cluster");
    leader.plant(new Fence(2, ChainLink.NO_HASH));
    assertFails("another cluster");
    leader.store.overwrite(ArchiveKeys.segment(2), new byte[100]);
    assertFails("corrupt");
    assertEquals(List.of(), leader.logged);
  }

  @Test
  void aCorruptTailDelaysNoReplyInAsyncAndIsContinuedOnceRepaired() throws IOException {
    leader.gate.setGated(false);
    inherit(5);
    leader.store.overwrite(ArchiveKeys.segment(1), new byte[100]);
    assertFails("tidemark archive disable --force");
    assertTrue(leader.apply().isDone());

    leader.plant(segment(1, FORMER, 0));
    leader.runAfter(0);
    assertEquals(1, leader.last().lastIndex());
  }

  @Test
  void aRestoredClusterContinuesAfterItsFenceWithItsOwnBase() throws IOException {
    leader.plant(segment(1, FORMER, 100));
    leader.plant(new Fence(2, ChainLink.NO_HASH));
    leader.chain = new ArchiveChain(2, 2, List.of());
    leader.runAfter(0);
    assertEquals(3, leader.segment(3).base().firstSegment());
  }

  @Test
  void entriesOfALaterTermAreLeftToItsLeader() throws IOException {
    leader.runAfter(0);
    apply(1);
    leader.term++;
    apply(1);
    leader.runAfter(0);
    assertEquals(1, leader.last().lastIndex());
  }

  @Test
  void aLongOutageKeepsMemoryBoundedAndTheLoadCannotOutrunTheNextBase() throws IOException {
    leader.runAfter(0);
    apply(500);
    assertTrue(leader.backlog.bytes() <= ScriptedLeader.BACKLOG_BYTES);
    leader.upload = new CompletableFuture<>();
    for (int i = 0; i < 50; i++) {
      leader.runAfter(0);
      apply(10);
    }
    leader.upload.complete(null);
    leader.runAfter(0);

    List<ArchivedEntry> archived = new ArrayList<>();
    for (long number = 2; number <= leader.last().number(); number++) {
      archived.addAll(leader.segment(number).entries());
    }
    assertEquals(
        LongStream.rangeClosed(501, 1_000)
            .mapToObj(index -> ScriptedLeader.entry(2, index))
            .toList(),
        archived);
    assertEquals(2, leader.basesBegun);
  }

  @Test
  void theLoadCannotOverflowTheBacklogWhileTheSpoolDrains() throws IOException {
    leader.upload = new CompletableFuture<>();
    for (int i = 0; i < 50; i++) {
      leader.runAfter(0);
      apply(10);
    }
    leader.upload.complete(null);
    for (int i = 0; i < 30; i++) {
      leader.writer.step();
      apply(20);
    }
    leader.runAfter(0);
    assertEquals(leader.index, leader.last().lastIndex());
    assertEquals(1, leader.basesBegun);
  }

  @Test
  void theSpoolTakesNoMoreDiskSpaceThanItLeaves(@TempDir Path work) throws IOException {
    BackupWorkspace megabyteSpare =
        new BackupWorkspace(
            _ -> fail("no base is written"), work, _ -> work.toFile().getUsableSpace() - (1 << 20));
    try (BacklogSpool spool = new BacklogSpool(leader.backlog, megabyteSpare)) {
      for (int i = 0; i < 100; i++) {
        apply(40);
        spool.fill(10_000);
      }
      assertFalse(spool.isEmpty());
      assertTrue(leader.backlog.bytes() > ScriptedLeader.BACKLOG_BYTES / 2);
    }
  }

  @Test
  void segmentsFlowWhileARoutineBaseUploads() throws IOException {
    leader.runAfter(0);
    leader.upload = new CompletableFuture<>();
    leader.runAfter(DAY_MILLIS);
    var reply = leader.apply();
    leader.runAfter(0);
    assertTrue(reply.isDone());
    assertEquals(1, leader.last().base().firstSegment());

    leader.upload.complete(null);
    leader.runAfter(0);
    assertEquals(2, leader.last().base().firstSegment());
  }

  @ParameterizedTest
  @CsvSource({
    "1, 63, 60, 0",
    "1, 64, 4, 0",
    "1, 64, 5, 1",
    "4000, 900, 60, 0",
    "4000, 1000, 30, 0",
    "4000, 1000, 40, 1"
  })
  void aLargerStateGetsFewerBases(long baseMib, long logMib, long minutes, int bases) {
    BaseRef base = new BaseRef(1, 0, 11, baseMib << 20, leader.clock.millis(), null);
    leader.clock.stepMillis(minutes * 60_000);
    new BaseSchedule(leader).beginIfDue(new Tail.Header(FORMER, base, logMib << 20, 0, 0), 2);
    assertEquals(bases, leader.basesBegun);
  }

  @Test
  void aFailedBaseIsRepeatedAfterAPause() throws IOException {
    leader.upload = CompletableFuture.failedFuture(new IOException("down"));
    leader.runAfter(0);
    leader.upload = CompletableFuture.completedFuture(null);
    leader.runAfter(999);
    assertEquals(1, leader.basesBegun);
    leader.runAfter(1);
    assertEquals(1, leader.last().number());
  }

  @Test
  void theGateRefusesEntriesUntilASlowStoreIsFastAgain() throws IOException {
    leader.runAfter(0);
    leader.store.before((_, _) -> leader.clock.stepMillis(2_000));
    var reply = leader.apply();
    for (int i = 0; i < 3; i++) {
      assertTrue(leader.writer.step());
      leader.gate.expire();
      assertNotNull(leader.gate.refusal());
    }
    assertInstanceOf(Submission.Unknown.class, reply.resultNow());

    leader.store.heal();
    leader.runAfter(0);
    assertNull(leader.gate.refusal());
  }

  @Test
  void aNodeWithASlowStoreIsUnfitToLead() throws IOException {
    assertNull(
        StoreProbe.check(leader.store, new ProbeNames(), leader.record(), leader.clock::millis)
            .error());
    leader.store.before((_, _) -> leader.clock.stepMillis(1_001));
    assertEquals(
        ReplyGate.SLOW,
        StoreProbe.check(leader.store, new ProbeNames(), leader.record(), leader.clock::millis)
            .error());
  }

  @Test
  void theRegularTestPassesWithoutItsDeleteAndReusesTheObject() throws IOException {
    ProbeNames names = new ProbeNames();
    leader.store.before((operation, _) -> {
      if (operation == Operation.DELETE) {
        throw new IOException("denied");
      }
    });
    assertNull(StoreProbe.checkRoutinely(leader.store, names, leader.record(), () -> 0).error());
    assertEquals(1, leader.store.keys(ArchiveKeys.PROBES).size());
    leader.store.heal();
    assertNull(StoreProbe.checkRoutinely(leader.store, names, leader.record(), () -> 0).error());
    assertEquals(List.of(), leader.store.keys(ArchiveKeys.PROBES));
  }

  @Test
  void theRegularTestFailsInAReadOnlyStore() throws IOException {
    leader.runAfter(0);
    assertNull(
        StoreProbe.checkRoutinely(leader.store, new ProbeNames(), leader.record(), () -> 0)
            .error());
    leader.store.before((operation, _) -> {
      if (operation == Operation.PUT) {
        throw new IOException("read-only");
      }
    });
    assertThrows(
        IOException.class,
        () -> StoreProbe.checkRoutinely(leader.store, new ProbeNames(), leader.record(), () -> 0));
  }

  @Test
  void heldRepliesAreUnknownAfterAnElectionAndLeaveAfterForce() {
    var deposed = leader.apply();
    leader.gate.abandon();
    var forced = leader.apply();
    leader.gate.setGated(false);
    assertInstanceOf(Submission.Unknown.class, deposed.resultNow());
    assertInstanceOf(Submission.Committed.class, forced.resultNow());
  }

  private void apply(int entries) {
    for (int i = 0; i < entries; i++) {
      var _ = leader.apply();
    }
  }

  /** Records a former leader, whose term ended at an index. */
  private void inherit(long lastIndex) {
    leader.chain =
        new ArchiveChain(0, 1, List.of(new ArchiveChain.Writer(FORMER.token(), lastIndex)));
  }

  private Segment segment(long number, Segment.Author author, long lastIndex) {
    BaseRef base = new BaseRef(1, 0, author.token(), 1, leader.clock.millis(), null);
    return new Segment(number, ChainLink.NO_HASH, author, 0, base, 0, lastIndex + 1, List.of());
  }

  private void assertFails(String reason) {
    IOException thrown = assertThrows(IOException.class, () -> leader.runAfter(0));
    assertTrue(thrown.toString().contains(reason), thrown::toString);
  }
}
