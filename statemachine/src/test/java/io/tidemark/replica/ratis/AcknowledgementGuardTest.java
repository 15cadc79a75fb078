package io.tidemark.replica.ratis;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class AcknowledgementGuardTest {

  private static final long TERM = 4;

  private final ScriptedMember member = new ScriptedMember();
  private final Queue<Runnable> later = new ArrayDeque<>();
  private final AcknowledgementGuard guard = new AcknowledgementGuard(member, later::add, 60_000);
  private final AcknowledgementGuard impatient = new AcknowledgementGuard(member, later::add, 1);

  @Test
  void aReplyWaitsForAllEarlierRequests() throws IOException {
    CompletableFuture<AppendEntriesReplyProto> first = inFlight();
    CompletableFuture<AppendEntriesReplyProto> second = inFlight();
    CompletableFuture<AppendEntriesReplyProto> firstResponse = guard.append(entries());
    CompletableFuture<AppendEntriesReplyProto> secondResponse = guard.append(entries());
    member.synced = 9; // The truncation caused by the first request has not finished yet.
    second.complete(reply(AppendResult.SUCCESS, 7));
    assertFalse(secondResponse.isDone());
    member.synced = 7;
    first.complete(reply(AppendResult.SUCCESS, 7));
    assertEquals(7, firstResponse.join().getMatchIndex());
    assertEquals(7, secondResponse.join().getMatchIndex());
  }

  /** For example, the entries of a leader that was deposed before it fsynced them. */
  @Test
  void aReplyWaitsUntilEntriesAlreadyInTheLogAreFsynced() throws IOException {
    inFlight().complete(reply(AppendResult.SUCCESS, 7));
    member.synced = 6;
    CompletableFuture<AppendEntriesReplyProto> response = guard.append(entries());
    later.remove().run();
    assertFalse(response.isDone());
    member.synced = 7;
    later.remove().run();
    assertEquals(7, response.join().getMatchIndex());
    assertTrue(later.isEmpty());
  }

  /** A failed write is never fsynced, even though the earlier request has completed. */
  @Test
  void entriesWhoseFirstRequestFailedAreNotAcknowledged() throws IOException {
    CompletableFuture<AppendEntriesReplyProto> first = inFlight();
    CompletableFuture<AppendEntriesReplyProto> second = inFlight();
    CompletableFuture<AppendEntriesReplyProto> firstResponse = guard.append(entries());
    CompletableFuture<AppendEntriesReplyProto> secondResponse = guard.append(entries());
    second.complete(reply(AppendResult.SUCCESS, 7));
    first.completeExceptionally(new IOException("no space left"));
    assertThrows(CompletionException.class, firstResponse::join);
    int polls = 0;
    while (!later.isEmpty()) {
      later.remove().run();
      polls++;
    }
    assertEquals(AcknowledgementGuard.POLLS_MAX, polls);
    CompletionException thrown = assertThrows(CompletionException.class, secondResponse::join);
    IOException cause = assertInstanceOf(IOException.class, thrown.getCause());
    assertTrue(cause.getMessage().startsWith("entry 7 is in the log"), cause::getMessage);
  }

  /** While these entries were in flight, this member may have voted based on a log without them. */
  @Test
  void nothingIsAcknowledgedToALeaderWhoseTermIsOver() throws IOException {
    CompletableFuture<AppendEntriesReplyProto> pending = inFlight();
    CompletableFuture<AppendEntriesReplyProto> response = guard.append(entries());
    member.synced = 7;
    member.term = TERM + 1;
    pending.complete(reply(AppendResult.SUCCESS, 7));
    assertNotLeader(response);
    member.term = TERM;
    inFlight().complete(reply(AppendResult.SUCCESS, 8));
    CompletableFuture<AppendEntriesReplyProto> waiting = guard.append(entries());
    member.term = TERM + 1;
    later.remove().run();
    assertNotLeader(waiting);
  }

  @Test
  void noVoteIsGrantedWhileAnAppendIsInFlight() throws Exception {
    assertWaitsForTheLog(() -> guard.vote(RequestVoteRequestProto.getDefaultInstance()));
  }

  /** The newer leader may report that entries other than those of the request are committed. */
  @Test
  void aNewerLeaderIsNotAcceptedWhileAnAppendIsInFlight() throws Exception {
    assertWaitsForTheLog(() -> guard.append(heartbeat(TERM + 1)));
  }

  /** Otherwise the guard would wait forever for a request that the snapshot made obsolete. */
  @Test
  void noSnapshotIsInstalledWhileAnAppendIsInFlight() throws Exception {
    assertWaitsForTheLog(() -> guard.install(member.others::incrementAndGet));
  }

  private void assertWaitsForTheLog(Callable<?> other) throws Exception {
    CountDownLatch appending = new CountDownLatch(1);
    int before = member.others.get();
    member.onAppend =
        () -> {
          appending.countDown();
          while (!guard.isAwaited()) {
            Thread.onSpinWait();
          }
          assertEquals(before, member.others.get());
        };
    inFlight().complete(reply(AppendResult.SUCCESS, 0));
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      Future<CompletableFuture<AppendEntriesReplyProto>> append =
          threads.submit(() -> guard.append(entries()));
      appending.await();
      Future<?> waiting = threads.submit(other);
      assertEquals(AppendResult.SUCCESS, append.get().get().getResult());
      waiting.get();
      assertEquals(before + 1, member.others.get());
    }
  }

  /** Ratis never replies to the requests that it drops when a snapshot replaces the log. */
  @Test
  void aSnapshotIsRefusedUntilEarlierRequestsHaveCompleted() throws IOException {
    CompletableFuture<AppendEntriesReplyProto> first = inFlight();
    guard.append(entries());
    assertThrows(IOException.class, () -> guard.install(() -> "installed"));
    assertTrue(guard.append(heartbeat(TERM)).isDone());
    first.complete(reply(AppendResult.SUCCESS, 0));
    assertEquals("installed", guard.install(() -> "installed"));
  }

  @Test
  void aHeartbeatWaitsForASnapshotChunk() throws Exception {
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      Future<?> heartbeat =
          guard.install(() -> {
            Future<?> waiting = threads.submit(() -> guard.append(heartbeat(TERM)));
            await().until(guard::isAwaited);
            assertEquals(0, member.others.get());
            return waiting;
          });
      heartbeat.get();
      assertEquals(1, member.others.get());
    }
  }

  @Test
  void aReplyThatAcknowledgesNothingDoesNotWait() throws IOException {
    inFlight();
    guard.append(entries());
    assertTrue(guard.append(heartbeat(TERM)).isDone());
    inFlight().complete(reply(AppendResult.INCONSISTENCY, 7));
    assertEquals(AppendResult.INCONSISTENCY, guard.append(entries()).join().getResult());
    inFlight().completeExceptionally(new IOException("no space left"));
    assertThrows(CompletionException.class, guard.append(entries())::join);
  }

  @Test
  void aRejectedRequestDoesNotBlockLaterOnes() throws IOException {
    member.onAppend =
        () -> {
          throw new IOException("not ready");
        };
    assertThrows(IOException.class, () -> guard.append(entries()));
    member.onAppend = () -> {};
    inFlight().complete(reply(AppendResult.SUCCESS, 0));
    assertTrue(guard.append(entries()).isDone());
    assertEquals("installed", guard.install(() -> "installed"));
  }

  @Test
  void aFormerLeaderCannotRunForElectionUntilItsOwnEntriesAreFsynced() throws IOException {
    RaftRpcRequestProto request = RaftRpcRequestProto.getDefaultInstance();
    member.last = 7;
    member.synced = 6;
    assertThrows(IOException.class, () -> guard.requireFlushedLog(request));
    member.synced = 7;
    guard.requireFlushedLog(request);
  }

  @Test
  void aMemberCannotRunForElectionWhileATruncationIsQueued() throws IOException {
    RaftRpcRequestProto request = RaftRpcRequestProto.getDefaultInstance();
    CompletableFuture<AppendEntriesReplyProto> truncating = inFlight();
    guard.append(entries());
    member.last = 7;
    member.synced = 7; // Still the entry that is being replaced.
    assertThrows(IOException.class, () -> guard.requireFlushedLog(request));
    truncating.complete(reply(AppendResult.SUCCESS, 7));
    guard.requireFlushedLog(request);
  }

  @Test
  void requestsDoNotPileUpBehindOnesThatHang() throws Exception {
    CompletableFuture<Boolean> disk = new CompletableFuture<>();
    member.onAppend = disk::join;
    member.onHeartbeat = disk::join;
    inFlight().complete(reply(AppendResult.SUCCESS, 0));
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      try {
        var _ = threads.submit(() -> impatient.append(entries()).join());
        var _ = threads.submit(() -> impatient.append(heartbeat(TERM)).join());
        await().until(() -> disk.getNumberOfDependents() == 2);
        assertThrows(IOException.class, () -> impatient.append(entries()));
        assertThrows(IOException.class, () -> impatient.append(heartbeat(TERM)));
        assertThrows(IOException.class, () -> impatient.append(heartbeat(TERM + 1)));
        assertThrows(
            IOException.class, () -> impatient.vote(RequestVoteRequestProto.getDefaultInstance()));
      } finally {
        disk.complete(true);
      }
    }
    assertEquals("installed", impatient.install(() -> "installed"));
  }

  @Test
  void resentEntriesDoNotPileUpWhileTheDiskHangs() throws IOException {
    int bytes = 1 << 20;
    var content =
        StateMachineLogEntryProto.newBuilder().setLogData(ByteString.copyFrom(new byte[bytes]));
    AppendEntriesRequestProto large =
        entries().toBuilder()
            .addEntries(LogEntryProto.newBuilder().setStateMachineLogEntry(content))
            .build();
    CompletableFuture<AppendEntriesReplyProto> first = inFlight();
    for (int i = 1; i < AcknowledgementGuard.UNANSWERED_BYTES_MAX / bytes; i++) {
      assertFalse(impatient.append(large).isDone());
      inFlight().complete(reply(AppendResult.SUCCESS, 0));
    }
    assertThrows(IOException.class, () -> impatient.append(large));
    assertTrue(impatient.append(heartbeat(TERM)).isDone());
    first.complete(reply(AppendResult.SUCCESS, 0));
    assertTrue(impatient.append(large).isDone());
  }

  private static void assertNotLeader(CompletableFuture<AppendEntriesReplyProto> response) {
    assertEquals(AppendResult.NOT_LEADER, response.join().getResult());
    assertFalse(response.join().getServerReply().getSuccess());
    assertEquals(TERM + 1, response.join().getTerm());
    assertEquals(-1, response.join().getMatchIndex());
  }

  private CompletableFuture<AppendEntriesReplyProto> inFlight() {
    CompletableFuture<AppendEntriesReplyProto> reply = new CompletableFuture<>();
    member.replies.add(reply);
    return reply;
  }

  private static AppendEntriesRequestProto heartbeat(long term) {
    return AppendEntriesRequestProto.newBuilder().setLeaderTerm(term).build();
  }

  private static AppendEntriesRequestProto entries() {
    return AppendEntriesRequestProto.newBuilder()
        .setLeaderTerm(TERM)
        .addEntries(LogEntryProto.getDefaultInstance())
        .build();
  }

  /** The reply has the previous term, as Ratis's reply to a new leader's first request does. */
  private static AppendEntriesReplyProto reply(AppendResult result, long matchIndex) {
    return AppendEntriesReplyProto.newBuilder()
        .setTerm(TERM - 1)
        .setResult(result)
        .setMatchIndex(matchIndex)
        .build();
  }

  private static final class ScriptedMember implements AcknowledgementGuard.Member {

    private final Queue<CompletableFuture<AppendEntriesReplyProto>> replies = new ArrayDeque<>();
    private OnAppend onAppend = () -> {};
    private Runnable onHeartbeat = () -> {};
    private volatile long synced;
    private volatile long last;
    private volatile long term = TERM;

    /** Votes and heartbeats. */
    private final AtomicInteger others = new AtomicInteger();

    private interface OnAppend {
      void run() throws IOException, InterruptedException;
    }

    @Override
    public CompletableFuture<AppendEntriesReplyProto> append(AppendEntriesRequestProto request)
        throws IOException {
      if (request.getEntriesCount() == 0) {
        others.incrementAndGet();
        onHeartbeat.run();
        return CompletableFuture.completedFuture(reply(AppendResult.SUCCESS, -1));
      }
      try {
        onAppend.run();
      } catch (InterruptedException e) {
        throw new IOException(e);
      }
      return replies.remove();
    }

    @Override
    public RequestVoteReplyProto vote(RequestVoteRequestProto request) {
      others.incrementAndGet();
      return RequestVoteReplyProto.getDefaultInstance();
    }

    @Override
    public long syncedIndex(RaftRpcRequestProto request) {
      return synced;
    }

    @Override
    public long lastIndex(RaftRpcRequestProto request) {
      return last;
    }

    @Override
    public long currentTerm(RaftRpcRequestProto request) {
      return term;
    }
  }
}
