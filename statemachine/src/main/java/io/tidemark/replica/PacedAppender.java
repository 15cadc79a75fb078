package io.tidemark.replica;

import java.util.concurrent.TimeUnit;
import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.util.AwaitForSignal;

/**
 * Ratis' thread that sends entries to one follower, with another way to wait between messages. What
 * it sends, and what it makes of the answers, stays as it is.
 *
 * <ol>
 *   <li>It is woken only if there is something to send. Ratis wakes it up to five times an entry.
 *   <li>No signal is lost. Ratis forgets one that comes just before the thread waits.
 *   <li>It keeps the {@link SendingPace}.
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

  /** Called for each new entry, each commit and each answer, by the thread that has it. */
  @Override
  public void notifyLogAppender() {
    pace.see(getRaftLog().getLastCommittedIndex(), getFollower().getMatchIndex());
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
