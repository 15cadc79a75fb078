package io.tidemark.replica.ratis;

import io.tidemark.core.command.Entry;
import io.tidemark.core.command.Reply;
import io.tidemark.core.fault.Fault;
import io.tidemark.core.fault.FaultHandler;
import io.tidemark.core.state.View;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.Membership;
import io.tidemark.core.value.NodeName;
import io.tidemark.crypto.MasterKeys;
import io.tidemark.encoding.EncodingException;
import io.tidemark.encoding.EntryEncoding;
import io.tidemark.files.DurableFiles;
import io.tidemark.replica.DataKeyStatus;
import io.tidemark.replica.RaftEvents;
import io.tidemark.replica.Replica;
import io.tidemark.replica.apply.AppliedListener;
import io.tidemark.replica.disk.RaftFiles;
import io.tidemark.replica.disk.ReplicaDirectory;
import io.tidemark.replica.disk.StoredConfiguration;
import io.tidemark.replica.live.FaultLatch;
import io.tidemark.replica.live.StoreFactory;
import io.tidemark.replica.snapshot.SnapshotBounds;
import io.tidemark.replica.transfer.CheckpointReceiver;
import io.tidemark.replica.transfer.CheckpointSender;
import io.tidemark.snapshot.LogicalBackup;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.ObjLongConsumer;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;

/**
 * The state machine that Ratis drives. It forwards Ratis' calls to the {@link Replica}, and
 * converts between Ratis messages and entries or replies. A write request contains an encoded
 * {@link Entry}, and its response is a {@link RepliesMessage}. The response to a read is a {@link
 * PositionMessage}.
 *
 * <p>Ratis owns the threads. One of them initializes, applies entries and configurations, and loads
 * installed snapshots. Others start transactions, prepare installations and deliver notifications.
 */
public final class ReplicaStateMachine extends BaseStateMachine {

  /** The maximum size of an entry; larger ones are rejected. */
  public static final int ENTRY_BYTES_MAX = EntryEncoding.ENTRY_BYTES_MAX;

  private final FaultLatch faults;
  private final RaftEvents events;
  private final Replica replica;
  private final PendingConfigurations configurations = new PendingConfigurations();
  private final AtomicReference<@Nullable RaftGroupId> group = new AtomicReference<>();
  private volatile DurableFiles.Fsync directoryFsync = DurableFiles::fsyncDirectory;
  private volatile @Nullable DurableVote vote;
  private volatile RaftServer.@Nullable Division division;
  private volatile ObjLongConsumer<NodeName> elections = (_, _) -> {};
  private volatile boolean closeExpected;
  private volatile @Nullable Thread loader;

  /**
   * Whether the latest snapshot chunk started an installation. Chunks are handled one at a time.
   */
  private volatile boolean installBegun;

  /**
   * @param directory the replica's own directory, on one file system and outside Ratis' storage
   *     directory
   * @param stores opens the live store; called at startup and for each installed snapshot
   * @param masters the node's master keys. With one, a new cluster that this node leads is
   *     encrypted
   * @param bounds when snapshots are taken; vary them between members, so that they don't all write
   *     at the same time
   */
  public ReplicaStateMachine(
      Path directory,
      StoreFactory stores,
      MasterKeys masters,
      SnapshotBounds bounds,
      FaultHandler faults,
      AppliedListener listener,
      RaftEvents events) {
    this.faults = new FaultLatch(faults);
    this.events = events;
    this.replica =
        new Replica(
            new ReplicaDirectory(directory),
            stores,
            masters,
            bounds,
            this.faults,
            listener,
            events);
  }

  // Called by the node.

  /**
   * Runs a query on this member's latest committed state. Keeps working while a snapshot is
   * installed.
   *
   * @throws IllegalStateException before startup or after closing
   */
  public <R> R read(Function<? super View, R> query) {
    return replica.read(query);
  }

  /** Returns the position of the last entry applied on this member. */
  public LogPosition applied() {
    return replica.applied();
  }

  /**
   * Takes a snapshot of everything applied so far, in the background.
   *
   * @return a future of the newest snapshot's position; fails if the snapshot can't be written
   */
  public CompletableFuture<LogPosition> takeSnapshotNow() {
    return replica.takeSnapshotNow();
  }

  /** Returns a value that changes while a snapshot's writing advances; -1 if none is written. */
  public long snapshotProgress() {
    return replica.snapshotProgress();
  }

  /**
   * Opens a backup of everything applied so far. Blocks while a snapshot is taken.
   *
   * @param work an existing directory for temporary files
   */
  public LogicalBackup openBackup(Path work) throws IOException {
    return replica.openBackup(work);
  }

  /** Reports which keys this member's files use. It may read the whole log. */
  public DataKeyStatus keyStatus() {
    return replica.keyStatus();
  }

  /**
   * Takes the next step of replacing the files that don't use the current key. Call it about once a
   * second. It may read the whole log.
   */
  public DataKeyStatus.Need advanceKeyChange() {
    return replica.advanceKeyChange();
  }

  /** Returns the position of the newest durable snapshot, or {@link LogPosition#NOTHING}. */
  public LogPosition latestSnapshot() {
    return replica.snapshots().position();
  }

  /** Returns the side of checkpoint transfers that this member uses as leader. */
  public CheckpointSender checkpointSender() {
    return replica.sender();
  }

  /** Returns the side of checkpoint transfers that this member uses as follower. */
  public CheckpointReceiver checkpointReceiver() {
    return replica.receiver();
  }

  /**
   * Reports every leader that this member learns of, with its term. Call this before Ratis starts.
   * The listener runs under Ratis' lock, and must not block.
   */
  public void reportElectionsTo(ObjLongConsumer<NodeName> listener) {
    elections = listener;
  }

  /** Announces a deliberate shutdown, so that closing the server is not treated as a fault. */
  public void expectClose() {
    closeExpected = true;
  }

  // Start, installation, close.

  /**
   * Replaces how Ratis' directory and the vote in it are fsynced. For tests, before the server
   * starts.
   */
  void useDirectoryFsync(DurableFiles.Fsync fsync) {
    directoryFsync = fsync;
  }

  @Override
  public void initialize(RaftServer raftServer, RaftGroupId groupId, RaftStorage storage)
      throws IOException {
    requireOnlyGroup(groupId);
    super.initialize(raftServer, groupId, storage);
    division = raftServer.getDivision(groupId);
    RaftFiles files = new RaftFiles(storage, directoryFsync);
    getLifeCycle()
        .startAndTransition(
            () -> replica.start(groupId.getUuid().toString(), files), IOException.class);
    vote = DurableVote.install(storage, files, faults);
    setLastAppliedTermIndex(termIndex(replica.applied()));
  }

  /**
   * Halts the node if the stored configuration is damaged. Call this before Ratis starts, which
   * would fail before {@link #initialize}, and without naming the file.
   *
   * @param current Ratis' directory of that name
   */
  public void requireReadableConfiguration(Path current) throws IOException {
    faults.load(() -> {
      var _ = RaftFiles.configurationIn(current);
    });
  }

  /**
   * Rejects a second group. Ratis opens every group whose directory it finds, and would use this
   * state machine for all of them.
   */
  private void requireOnlyGroup(RaftGroupId groupId) throws IOException {
    RaftGroupId first = group.compareAndExchange(null, groupId);
    if (first != null && !first.equals(groupId)) {
      String detail =
          "Raft's directory holds the groups %s and %s, but a node belongs to one cluster; give it"
                  .formatted(first.getUuid(), groupId.getUuid())
              + " the directory of that cluster, or an empty one";
      faults.halt(Fault.Cause.SNAPSHOT_BROKEN, detail, null);
      throw new IOException(detail);
    }
  }

  /**
   * Passes a snapshot chunk to Ratis, and halts the node if that fails after {@link #pause}. By
   * then Ratis may have moved the old snapshot away, or cleared the log. No other snapshot could be
   * installed, and this member would be stuck. A restart recovers, as it would from a crash at that
   * point.
   */
  <T> T install(AcknowledgementGuard.Request<T> chunk) throws IOException {
    installBegun = false;
    try {
      return chunk.run();
    } catch (IOException e) {
      haltIfBegun(Fault.Cause.LOG_FAILED, e);
      throw e;
    } catch (RuntimeException | Error e) {
      haltIfBegun(Fault.Cause.UNEXPECTED, e);
      throw e;
    }
  }

  private void haltIfBegun(Fault.Cause cause, Throwable thrown) {
    if (installBegun && !closeExpected) {
      faults.halt(
          cause,
          "a snapshot that the leader sent was not installed to the end: %s; check the disk"
              .formatted(rootMessage(thrown)),
          thrown);
    }
  }

  /**
   * Called when a received snapshot is about to be renamed into place.
   *
   * @throws RuntimeException if the snapshot is invalid, or the previous one is still loading;
   *     nothing has changed then, and the leader sends another
   */
  @Override
  public void pause() {
    replica.beginInstall(isReloading());
    boolean paused = false;
    try {
      getLifeCycle().transition(LifeCycle.State.PAUSING);
      getLifeCycle().transition(LifeCycle.State.PAUSED);
      paused = true;
      installBegun = true;
    } finally {
      if (!paused) {
        replica.finishInstall();
      }
    }
  }

  /** Called on the apply thread once an installed snapshot is in place. */
  @Override
  public void reinitialize() throws IOException {
    loader = Thread.currentThread();
    if (!isReloading()) {
      // Fails every test that installs a snapshot if a Ratis upgrade renames the method.
      throw new IllegalStateException(
          "Ratis no longer reloads in StateMachineUpdater.reload; adapt isReloading()");
    }
    replica.endInstall();
    setLastAppliedTermIndex(termIndex(replica.applied()));
    getLifeCycle().transition(LifeCycle.State.STARTING);
    getLifeCycle().transition(LifeCycle.State.RUNNING);
    replica.finishInstall();
  }

  /**
   * Returns whether Ratis has yet to record that an installed snapshot is loaded. It does so after
   * {@link #reinitialize}, with an assignment that would overwrite a request to load the next
   * snapshot. That snapshot would then never be loaded.
   */
  private boolean isReloading() {
    Thread applyThread = loader;
    return applyThread != null
        && Arrays.stream(applyThread.getStackTrace()).anyMatch(RatisInternals::isReload);
  }

  /** Called when the division closes, for whatever reason. */
  @Override
  public void close() throws IOException {
    try {
      replica.close();
    } finally {
      closed();
    }
  }

  // Applying.

  /**
   * Decodes and encrypts a request before it reaches the log. Reports a bad one in the result,
   * without throwing.
   */
  @Override
  public TransactionContext startTransaction(RaftClientRequest request) {
    ByteString content = request.getMessage().getContent();
    TransactionContext transaction =
        TransactionContext.newBuilder()
            .setStateMachine(this)
            .setClientRequest(request)
            .setLogData(replica.keys().encrypt(content))
            .build();
    if (content.size() > ENTRY_BYTES_MAX) {
      return transaction.setException(
          new EntryRefusedException(
              "an entry of %d bytes is over the limit of %d; propose fewer commands at once"
                  .formatted(content.size(), ENTRY_BYTES_MAX)));
    }
    try {
      return transaction.setStateMachineContext(EntryEncoding.decode(content.toByteArray()));
    } catch (EncodingException e) {
      return transaction.setException(new EntryRefusedException(e.getMessage(), e));
    }
  }

  @Override
  public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
    LogEntryProto logEntry = Objects.requireNonNull(transaction.getLogEntry());
    LogPosition position = new LogPosition(logEntry.getTerm(), logEntry.getIndex());
    ByteString stored = logEntry.getStateMachineLogEntry().getLogData();
    // A leader batches too. Otherwise it would fall behind its followers under load, and give way.
    RaftLog log = Objects.requireNonNull(division).getRaftLog();
    replica.applier().applyAhead(position, log.getLastCommittedIndex(), log::get);
    List<Reply> replies =
        replica
            .applier()
            .apply(
                position, logEntry.getSerializedSize(), stored, () -> entryOf(transaction, stored));
    updateLastAppliedTermIndex(termIndex(position));
    // Ratis caches every response for a while, even on members with no client waiting for it.
    return CompletableFuture.completedFuture(
        transaction.getClientRequest() == null ? Message.EMPTY : new RepliesMessage(replies));
  }

  /** Returns the entry, reusing the one that the leader already decoded if possible. */
  private Entry entryOf(TransactionContext transaction, ByteString stored) {
    return transaction.getStateMachineContext() instanceof Entry decoded
        ? decoded
        : replica.keys().decode(stored.toByteArray());
  }

  /**
   * Records a configuration. Ratis calls this before {@link #notifyTermIndexUpdated} when it
   * applies an entry, but also during a snapshot installation, out of log order and on another
   * thread.
   */
  @Override
  public void notifyConfigurationChanged(
      long term, long index, RaftConfigurationProto configuration) {
    configurations.add(new LogPosition(term, index), StoredConfiguration.membersOf(configuration));
  }

  /** Applies an entry without commands: a configuration, or Ratis metadata. */
  @Override
  public void notifyTermIndexUpdated(long term, long index) {
    LogPosition position = new LogPosition(term, index);
    Membership members = configurations.take(position);
    if (members == null) {
      replica.applier().advance(position);
    } else {
      replica.applier().changeMembers(position, members);
    }
    updateLastAppliedTermIndex(termIndex(position));
  }

  // Snapshots and reads.

  /**
   * Called after every entry. May start a snapshot, but does not wait for it. Returns the index up
   * to which an earlier snapshot allows the log to be purged, or -1.
   */
  @Override
  public long takeSnapshot() {
    return replica.snapshot();
  }

  @Override
  public StateMachineStorage getStateMachineStorage() {
    return replica.snapshots();
  }

  @Override
  public CompletableFuture<Message> query(Message request) {
    return CompletableFuture.completedFuture(PositionMessage.encode(replica.applied()));
  }

  // Notifications from Ratis.

  /** Called by the log before it treats written entries as durable. */
  @Override
  public CompletableFuture<Void> flush(long logIndex) {
    replica.syncSegments();
    return CompletableFuture.completedFuture(null);
  }

  /** Called by the log before it replaces entries with those of another leader. */
  @Override
  public CompletableFuture<Void> truncate(long logIndex) {
    replica.replaceFrom(logIndex);
    return CompletableFuture.completedFuture(null);
  }

  @Override
  public void notifyLogFailed(Throwable cause, @Nullable LogEntryProto failedEntry) {
    faults.halt(
        Fault.Cause.LOG_FAILED,
        "the Raft log failed: %s; check the disk".formatted(rootMessage(cause)),
        cause);
  }

  @Override
  public void notifyServerShutdown(RoleInfoProto roleInfo, boolean allServer) {
    closed();
  }

  @Override
  public void notifyLeaderChanged(RaftGroupMemberId groupMemberId, RaftPeerId newLeaderId) {
    Objects.requireNonNull(vote).confirmLeader(groupMemberId.getPeerId(), newLeaderId);
    PeerRoutes.leaderKnown(Objects.requireNonNull(division));
    elections.accept(
        nodeOf(newLeaderId), Objects.requireNonNull(division).getInfo().getCurrentTerm());
    events.leaderChanged(nodeOf(newLeaderId));
  }

  @Override
  public void notifyNotLeader(Collection<TransactionContext> pendingEntries) {
    events.leaderChanged(null);
  }

  @Override
  public void notifyExtendedNoLeader(RoleInfoProto roleInfoProto) {
    events.leaderChanged(null);
  }

  @Override
  public void notifyFollowerSlowness(RoleInfoProto leaderInfo, RaftPeer slowFollower) {
    events.followerSlow(nodeOf(slowFollower.getId()));
  }

  private void closed() {
    if (!closeExpected && faults.isHealthy()) {
      faults.halt(
          Fault.Cause.RAFT_CLOSED,
          "the Raft server closed itself: the member was removed, or the log above says why;"
              + " start the node again",
          null);
    }
  }

  /** Returns the root cause's message, usually the I/O error that Ratis wrapped. */
  private static @Nullable String rootMessage(Throwable thrown) {
    Throwable root = thrown;
    while (root.getCause() != null) {
      root = root.getCause();
    }
    return root.getMessage();
  }

  private static NodeName nodeOf(RaftPeerId peer) {
    return new NodeName(peer.toString());
  }

  private static TermIndex termIndex(LogPosition position) {
    return TermIndex.valueOf(position.term(), position.index());
  }
}
