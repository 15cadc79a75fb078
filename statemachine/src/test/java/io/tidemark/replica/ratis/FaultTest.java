package io.tidemark.replica.ratis;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.tidemark.core.command.Entry;
import io.tidemark.core.fault.Fault.Cause;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.LogPosition;
import io.tidemark.encoding.EntryEncoding;
import io.tidemark.encoding.Schema;
import io.tidemark.files.DurableFiles;
import io.tidemark.replica.FailingStore;
import io.tidemark.replica.disk.DurabilityMarker;
import io.tidemark.replica.disk.DurabilityMarkerFile;
import io.tidemark.store.LmdbStore;
import io.tidemark.store.MemoryStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.LifeCycle;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Faults that halt a node. The fault handler in these tests returns, so they can also check what
 * happens afterwards.
 */
@Tag("slow")
class FaultTest {

  @TempDir Path home;
  private TestCluster cluster;
  private Member member;
  private FailingStore store;

  @BeforeEach
  void start() throws Exception {
    store = new FailingStore(new MemoryStore());
    cluster = new TestCluster(home, 1).ledBy(1);
    member = cluster.only();
    member.useStores(directory -> store);
    member.start(cluster.group());
    cluster.register(0, 1);
  }

  @AfterEach
  void stop() throws Exception {
    cluster.close();
  }

  @Test
  void aFullStoreHaltsAndNothingIsAppliedAfterwards() throws Exception {
    member.stop();
    member.useStores(directory -> LmdbStore.openEmpty(directory, 160 << 10, Schema.CURRENT));
    member.start(cluster.group());
    cluster.register(1, 1);
    LogPosition before = member.applied();
    IncarnationNumber current = new IncarnationNumber(member.nextIncarnation() - 1);
    var tooMuch = cluster.submit(Proposal.fillers(current, 600));
    var later = submitLate(Proposal.registration(3));
    awaitDivisionClosed();
    assertEquals(List.of(Cause.STORE_FAILED), member.faults().causes());
    assertEquals(before, member.applied());
    assertThrows(ExecutionException.class, () -> succeed(tooMuch));
    assertThrows(ExecutionException.class, () -> succeed(later));

    // The entries were not skipped: with a large enough store they take effect.
    member.stop();
    member.useStores(directory -> LmdbStore.openEmpty(directory, 64 << 20, Schema.CURRENT));
    member.start(cluster.group());
    await().atMost(TestCluster.PATIENCE).until(() -> member.hasNamespace("filler-599"));
  }

  @Test
  void aStoreThatWentBackHaltsBeforeAReplyAndIsRebuilt() throws Exception {
    List<Path> files = new CopyOnWriteArrayList<>();
    member.stop();
    member.useStores(directory -> {
      files.add(directory.resolve("data.mdb"));
      return LmdbStore.openEmpty(directory, 64 << 20, Schema.CURRENT);
    });
    member.start(cluster.group());
    cluster.register(1, 1);
    byte[] earlier = Files.readAllBytes(files.getLast());
    cluster.register(2, 1);
    long next = member.nextIncarnation();

    Files.write(files.getLast(), earlier, StandardOpenOption.WRITE);
    var registration = cluster.submit(Proposal.registration(3));

    awaitDivisionClosed();
    assertEquals(List.of(Cause.STORE_FAILED), member.faults().causes());
    assertThrows(ExecutionException.class, () -> succeed(registration));
    member.stop();
    member.start(cluster.group());
    await().atMost(TestCluster.PATIENCE).until(() -> member.nextIncarnation() == next + 1);
  }

  /** The member may have closed itself already. That is fine too: no more entries reach it. */
  private CompletableFuture<RaftClientReply> submitLate(Entry entry) {
    try {
      return cluster.submitTo(member, entry);
    } catch (IOException closed) {
      return CompletableFuture.failedFuture(closed);
    }
  }

  @Test
  void aMalformedEntryHalts() {
    assertThrows(IllegalStateException.class, () -> apply(next(), new byte[] {1, 2, 3}));
    assertHaltedBy(Cause.STATE_BROKEN);
  }

  @Test
  void aDuplicateEntryHalts() {
    byte[] entry = EntryEncoding.encode(Proposal.registration(1));
    assertThrows(IllegalStateException.class, () -> apply(member.applied(), entry));
    assertHaltedBy(Cause.STATE_BROKEN);
  }

  @Test
  void anUnexpectedExceptionHalts() {
    store.failWith(new IllegalStateException("a bug"));
    assertThrows(
        IllegalStateException.class,
        () -> member.machine().notifyTermIndexUpdated(next().term(), next().index()));
    assertHaltedBy(Cause.UNEXPECTED);
  }

  @Test
  void aLogWhoseFilesAreGoneHalts() throws Exception {
    DurableFiles.deleteTree(
        member.division().getRaftStorage().getStorageDir().getCurrentDir().toPath());
    cluster.proposeWithoutWaiting(Proposal.registrations(1, 100));
    await().atMost(TestCluster.PATIENCE).until(() -> !member.faults().all().isEmpty());
    assertEquals(Cause.LOG_FAILED, member.faults().causes().getFirst());
  }

  @Test
  void aFailureOfTheLogHalts() {
    member.machine().notifyLogFailed(new IOException("No space left on device"), null);
    assertHaltedBy(Cause.LOG_FAILED);
  }

  @Test
  void aServerThatClosesItselfHalts() throws Exception {
    member.server().close();
    awaitDivisionClosed();
    await().atMost(TestCluster.PATIENCE).until(() -> !member.faults().all().isEmpty());
    assertEquals(List.of(Cause.RAFT_CLOSED), member.faults().causes());
  }

  @Test
  void anOrderlyShutdownIsNotAFaultAndWritesTheDurabilityMarker() throws Exception {
    LogPosition applied = member.applied();
    member.stop();
    assertEquals(List.of(), member.faults().all());
    DurabilityMarker marker =
        DurabilityMarkerFile.open(member.replicaDirectory().resolve("witness")).marker();
    assertEquals(applied, marker == null ? null : marker.applied());
  }

  private void assertHaltedBy(Cause cause) {
    assertEquals(List.of(cause), member.faults().causes());
    LogPosition before = member.applied();
    byte[] good = EntryEncoding.encode(Proposal.registration(1));
    assertThrows(IllegalStateException.class, () -> apply(next(), good));
    assertThrows(IllegalStateException.class, () -> member.machine().takeSnapshot());
    assertEquals(before, member.applied());
    assertEquals(1, member.faults().all().size());
  }

  private LogPosition next() {
    LogPosition applied = member.applied();
    return new LogPosition(applied.term(), applied.index() + 1);
  }

  /** Applies a log entry the way Ratis does. */
  private void apply(LogPosition position, byte[] content) {
    LogEntryProto entry =
        LogEntryProto.newBuilder()
            .setTerm(position.term())
            .setIndex(position.index())
            .setStateMachineLogEntry(
                StateMachineLogEntryProto.newBuilder().setLogData(ByteString.copyFrom(content)))
            .build();
    var _ =
        member
            .machine()
            .applyTransaction(
                TransactionContext.newBuilder()
                    .setServerRole(RaftPeerRole.FOLLOWER)
                    .setStateMachine(member.machine())
                    .setLogEntry(entry)
                    .build());
  }

  /** Throws the exception of the reply or of the future. */
  private static void succeed(CompletableFuture<RaftClientReply> submitted) throws Exception {
    RaftClientReply reply = submitted.get(TestCluster.PATIENCE.toSeconds(), TimeUnit.SECONDS);
    if (!reply.isSuccess()) {
      throw new ExecutionException(reply.getException());
    }
  }

  private void awaitDivisionClosed() {
    await().atMost(TestCluster.PATIENCE).until(() -> member.lifeCycle() == LifeCycle.State.CLOSED);
  }
}
