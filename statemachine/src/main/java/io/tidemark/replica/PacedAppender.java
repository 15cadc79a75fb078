package io.tidemark.replica;

import java.util.concurrent.TimeUnit;
import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.util.AwaitForSignal;

/**
 * Ratis' thread that sends entries to one follower, changed only in how it waits between messages.
 * What it sends and how it handles responses are unchanged.
 *
 * <ol>
 *   <li>It only wakes up when there is something to send. Ratis wakes it up to five times per
 *       entry.
 *   <li>No signal is lost. Ratis loses one that arrives just before the thread waits.
 *   <li>It follows the {@link SendingPace}.
 * </ol>
 */
final class PacedAppender extends GrpcLogAppender {
  private static final long PAUSE_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(20);

  private final SendingPace pace = new SendingPace(PAUSE_NANOS_MAX, System::nanoTime);
  private final Wakeup work = new Wakeup();

  private final AwaitForSignal rest =
      new AwaitForSignal(this) {
        @Override
        public void signal() {
          work.signal();
        }

        @Override
        public boolean await(long time, TimeUnit unit) throws InterruptedException {
          boolean woken = work.await(unit.toNanos(time));
          pace.awaitTurn(getRaftLog()::getLastCommittedIndex, PacedAppender.this::silentNanos);
          return woken;
        }
      };

  PacedAppender(RaftServer.Division server, LeaderState leader, FollowerInfo follower) {
    super(server, leader, follower);
  }

  @Override
  public GrpcServicesImpl getServerRpc() {
    return PeerRoutes.of(getServer()).services();
  }

  @Override
  public AwaitForSignal getEventAwaitForSignal() {
    return rest;
  }

  /** Called for each new entry, commit and response, on the thread that handles it. */
  @Override
  public void notifyLogAppender() {
    pace.updateCommitIndex(getRaftLog().getLastCommittedIndex(), getFollower().getMatchIndex());
    if (!isRunning() || shouldSendAppendEntries()) {
      rest.signal();
    }
  }

  /** Called when a member reads. */
  @Override
  public void triggerHeartbeat() {
    super.triggerHeartbeat();
    pace.hurry();
  }

  private long silentNanos() {
    return getFollower().getLastRpcSendTime().elapsedTime().toLong(TimeUnit.NANOSECONDS);
  }
}
