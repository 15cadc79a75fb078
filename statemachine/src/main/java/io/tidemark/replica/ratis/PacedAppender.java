package io.tidemark.replica.ratis;

import io.tidemark.core.value.NodeName;
import io.tidemark.replica.transfer.FollowerCatchUp;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.util.AwaitForSignal;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;

/**
 * Ratis' thread that sends entries to one follower, changed in how it waits between messages and in
 * when it sends a snapshot. How it handles responses is unchanged.
 *
 * <ol>
 *   <li>It only wakes up when there is something to send. Ratis wakes it up to five times per
 *       entry.
 *   <li>No signal is lost. Ratis loses one that arrives just before the thread waits.
 *   <li>It follows the {@link SendingPace}.
 *   <li>While the follower downloads a checkpoint, it sends only heartbeats; see {@link
 *       FollowerCatchUp}.
 *   <li>It sends nothing once the leader has resigned; see {@link LeadershipControl}.
 *   <li>It reconnects if entries stall while heartbeats continue; see {@link AppendStreams}.
 *   <li>Its heartbeats are frequent enough to keep the follower's clock reading recent.
 *   <li>It ends the staging of a member, so that a failed addition doesn't cut that member off.
 *   <li>It holds entries back from a {@link LeavingVoter}.
 * </ol>
 */
final class PacedAppender extends GrpcLogAppender {
  private static final long PAUSE_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(20);

  /** A clock reading dates entries for 250 ms. This leaves 75 ms for its way to the leader. */
  private static final long SILENCE_MILLIS_MAX = 175;

  /** How long a joining node may be down while the cluster is busy. It allows for a restart. */
  private static final long JOIN_SILENCE_MILLIS_MAX = TimeUnit.MINUTES.toMillis(1);

  /** Nothing signals that a leaving voter may get more, so its appender polls. */
  private static final long LEAVING_POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

  private final SendingPace pace = new SendingPace(PAUSE_NANOS_MAX, System::nanoTime);
  private final AppendStreams streams = new AppendStreams(System::nanoTime);
  private final Wakeup work = new Wakeup();

  private final AwaitForSignal rest =
      new AwaitForSignal(this) {
        @Override
        public void signal() {
          work.signal();
        }

        @Override
        public boolean await(long time, TimeUnit unit) throws InterruptedException {
          reconnectIfStalled();
          long nanos = unit.toNanos(time);
          boolean woken = work.await(isLeaving() ? Math.min(nanos, LEAVING_POLL_NANOS) : nanos);
          pace.awaitTurn(getRaftLog()::getLastCommittedIndex, PacedAppender.this::silentNanos);
          return woken;
        }
      };

  private final FollowerCatchUp catchUp;
  private final LeadershipControl leadership;
  private final long term;
  private final boolean createdForMember;

  private volatile boolean needsSnapshot;

  /** Whether the follower needs a snapshot that can't be sent yet. */
  private volatile boolean waiting;

  /** Whether this appender has fallen silent, so that Ratis aborts a join that has stalled. */
  private volatile boolean abandoned;

  private final AtomicBoolean stagingEnded = new AtomicBoolean();

  PacedAppender(RaftServer.Division server, LeaderState leader, FollowerInfo follower) {
    super(server, leader, follower);
    this.leadership = LeadershipControl.of(server);
    this.term = server.getInfo().getCurrentTerm();
    this.createdForMember = !isJoining();
    this.catchUp =
        new FollowerCatchUp(
            ((ReplicaStateMachine) server.getStateMachine()).checkpointSender(),
            new NodeName(follower.getId().toString()),
            follower.getPeer().getAddress(),
            Thread::startVirtualThread);
  }

  /**
   * A leader that is elected during a removal writes the final configuration, but keeps its
   * appender for the removed member. Adding that name again would fail, and so would every later
   * change. A restart only removes the appender of a non-member.
   */
  @Override
  public void start() {
    if (createdForMember && isJoining()) {
      getLeaderState().restart(this);
    } else {
      super.start();
    }
  }

  @Override
  public void run() throws IOException {
    leadership.track(this);
    try (catchUp) {
      ScopedValue.where(AppendStreams.CURRENT, streams)
          .call(() -> {
            super.run();
            return true;
          });
    } finally {
      leadership.untrack(this);
      // The last entries may still arrive, but a follower that hangs would never end the streams.
      CompletableFuture.delayedExecutor(AppendStreams.STALL_SECONDS, TimeUnit.SECONDS)
          .execute(streams::cancel);
    }
  }

  /** A follower that doesn't answer heartbeats either is left to the node's connection watch. */
  private void reconnectIfStalled() {
    if (getFollower().getLastRpcResponseTime().elapsedTimeMs() < RaftSettings.REQUEST_MILLIS
        && streams.pollStalled()) {
      LOG.warn("{} responds to heartbeats, but not to entries: reconnecting", getFollowerId());
      // Closing takes seconds.
      Thread.ofVirtual()
          .name("tidemark-reconnect-" + getFollowerId())
          .start(() -> getServerRpc().getProxies().resetProxy(getFollowerId()));
    }
  }

  /**
   * Heartbeats acknowledge nothing, so entries whose responses were lost would stay uncommitted
   * until the next proposal. A new leader would never become ready. Called under Ratis' lock on the
   * next index.
   */
  private void resendLastEntry() {
    long last = getFollower().getNextIndex() - 1;
    if (last > Math.max(getFollower().getMatchIndex(), getRaftLog().getLastCommittedIndex())) {
      getFollower().setNextIndex(last);
    }
  }

  /** Releases at once, because the next leader may replace this member's snapshots. */
  @Override
  public CompletableFuture<LifeCycle.State> stopAsync() {
    catchUp.close();
    return super.stopAsync();
  }

  @Override
  public @Nullable SnapshotInfo shouldInstallSnapshot() {
    endStagingOfMember();
    long silentMillis = getFollower().getLastRpcResponseTime().elapsedTimeMs();
    if ((abandoned || silentMillis > JOIN_SILENCE_MILLIS_MAX) && isJoining()) {
      // Ratis only checks a join for its timeout after this call, or while nothing is committed.
      getLeaderState().onFollowerSuccessAppendEntries(getFollower());
    }
    SnapshotInfo newest = super.shouldInstallSnapshot();
    needsSnapshot = newest != null;
    if (newest == null) {
      waiting = false;
      catchUp.replicating(getFollower().getMatchIndex());
      return null;
    }
    abandoned = abandoned || (catchUp.hasStalled() && isJoining());
    boolean responsive = silentMillis < RaftSettings.REQUEST_MILLIS;
    SnapshotInfo snapshot = isSilent() ? null : catchUp.snapshotToSend(newest, responsive);
    waiting = snapshot == null;
    return snapshot;
  }

  /**
   * Ratis regards a new listener, and any member whose appender it has restarted, as still joining.
   * It would make the next addition wait for them, and stop their appenders if that fails.
   */
  private void endStagingOfMember() {
    if (getLeaderState().isFollowerBootstrapping(getFollower())
        && !isJoining()
        && stagingEnded.compareAndSet(false, true)) {
      // Ratis checks the staging under this lock, and may hold it while it waits for the appender.
      Thread.startVirtualThread(() -> {
        synchronized (getServer()) {
          RatisInternals.write(RatisInternals.FOLLOWER_CAUGHT_UP, getFollower(), true);
        }
      });
    }
  }

  boolean needsSnapshot() {
    return needsSnapshot;
  }

  int unansweredBytes() {
    return streams.oldestUnansweredBytes();
  }

  private boolean isSilent() {
    return abandoned || leadership.isSilenced(term);
  }

  /** Ratis would send such a follower a heartbeat for every commit, and log each one's timeout. */
  private boolean isBlocked() {
    return hasPendingDataRequests() && !isResponding();
  }

  private boolean isResponding() {
    return getFollower().getLastRpcResponseTime().elapsedTimeMs()
        <= getServer().properties().minRpcTimeoutMs();
  }

  private boolean isJoining() {
    return getServer()
            .getRaftConf()
            .getPeer(getFollowerId(), RaftPeerRole.FOLLOWER, RaftPeerRole.LISTENER)
        == null;
  }

  private boolean isLeaving() {
    return ElectionRole.isBeingRemoved(getServer().getRaftConf(), getFollowerId());
  }

  private long lastIndexToSend(RaftConfiguration configuration) {
    return LeavingVoter.lastIndexFor(getFollowerId(), configuration, this::storedIndex);
  }

  private long storedIndex(RaftPeerId voter) {
    return voter.equals(getServer().getId())
        ? getRaftLog().getFlushIndex()
        : leadership.matchIndex(voter);
  }

  @Override
  public boolean hasAppendEntries() {
    return super.hasAppendEntries()
        && getFollower().getNextIndex() <= lastIndexToSend(getServer().getRaftConf());
  }

  /** Ratis only knows the position of the newest snapshot, but an older one may have been sent. */
  @Override
  public @Nullable TermIndex getPrevious(long nextIndex) {
    TermIndex previous = super.getPrevious(nextIndex);
    return previous == null ? catchUp.snapshotAt(nextIndex - 1) : previous;
  }

  @Override
  public boolean shouldSendAppendEntries() {
    return (waiting || isSilent())
        ? getHeartbeatWaitTimeMs() <= 0
        : super.shouldSendAppendEntries();
  }

  @Override
  public long getHeartbeatWaitTimeMs() {
    if (isSilent()) {
      return RaftSettings.REQUEST_MILLIS;
    }
    long waitMillis = super.getHeartbeatWaitTimeMs();
    return isResponding()
        ? Math.min(waitMillis, SILENCE_MILLIS_MAX - TimeUnit.NANOSECONDS.toMillis(silentNanos()))
        : waitMillis;
  }

  @Override
  public @Nullable AppendEntriesRequestProto newAppendEntriesRequest(long callId, boolean heartbeat)
      throws RaftLogIOException {
    if (streams.pollResponsesLost()) {
      resendLastEntry();
    }
    long nextIndex = getFollower().getNextIndex();
    try {
      return newRequest(callId, heartbeat);
    } catch (IllegalStateException e) {
      // Ratis reads the next index twice, and a late response can raise it in between (RATIS-2821).
      if (getFollower().getNextIndex() == nextIndex) {
        throw e;
      }
      return null;
    }
  }

  private @Nullable AppendEntriesRequestProto newRequest(long callId, boolean heartbeat)
      throws RaftLogIOException {
    if (!waiting && !isSilent() && !(heartbeat && isBlocked())) {
      AppendEntriesRequestProto request = super.newAppendEntriesRequest(callId, heartbeat);
      RaftConfiguration configuration = getServer().getRaftConf();
      return request == null
          ? null
          : LeavingVoter.limit(
              request, lastIndexToSend(configuration), configuration.getLogEntryIndex());
    }
    return getHeartbeatWaitTimeMs() <= 0 ? super.newAppendEntriesRequest(callId, true) : null;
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

  /** Called when a member requests the commit index. */
  @Override
  public void triggerHeartbeat() {
    super.triggerHeartbeat();
    pace.hurry();
  }

  private long silentNanos() {
    return getFollower().getLastRpcSendTime().elapsedTime().toLong(TimeUnit.NANOSECONDS);
  }
}
