package io.tidemark.replica.ratis;

import io.tidemark.replica.disk.LogSegmentFile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.RaftServerConfigKeys.Log;
import org.apache.ratis.server.RaftServerConfigKeys.Log.Appender;
import org.apache.ratis.server.RaftServerConfigKeys.Read;
import org.apache.ratis.server.RaftServerConfigKeys.Rpc;
import org.apache.ratis.server.RaftServerConfigKeys.Snapshot;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;

/**
 * The configuration of a member's Raft server, except for its addresses. Settings not mentioned
 * here keep Ratis' defaults. Defaults that safety depends on are set explicitly.
 *
 * @param storageDirectory where Ratis keeps its log; the default would be under {@code /tmp}
 * @param electionMillisMin the minimum election timeout; the heartbeat interval is at most half of
 *     it
 * @param electionMillisMax the maximum election timeout; also how long a leader stays leader
 *     without a quorum
 * @param segmentBytesMax the size of one log segment
 */
public record RaftSettings(
    Path storageDirectory, int electionMillisMin, int electionMillisMax, int segmentBytesMax) {

  /** After this long without a leader, a member calls {@code RaftEvents.leaderChanged}. */
  public static final int NO_LEADER_MILLIS = 1_000;

  /** A follower that is silent for this long is reported to {@code RaftEvents.followerSlow}. */
  public static final int SLOW_MILLIS = 10_000;

  /** The minimum timeout of a request to another member; Ratis' default. */
  static final int REQUEST_MILLIS = 3_000;

  /** How long a leader that lost its majority stays out of elections. */
  static final int STEP_DOWN_MILLIS = 1_000;

  /** How long a joining member may be silent before the join is aborted. */
  static final int JOIN_SILENCE_MILLIS_MAX = 10_000;

  /** How long a linearizable read waits for the log to reach its index. */
  static final int READ_MILLIS_MAX = 2_000;

  /** How long Ratis keeps replies. */
  static final int RETRY_CACHE_MILLIS = 2_000;

  /** The maximum number of bytes that Ratis sends or stores at once. */
  public static final int APPEND_BYTES_MAX = LogSegmentFile.RECORD_BYTES_MAX;

  /** The maximum number of entries that Ratis sends at once. */
  static final int APPEND_ENTRIES_MAX = 1_024;

  /**
   * No heartbeats are sent during a snapshot transfer, so a follower is silent until a whole chunk
   * has arrived. Chunks are small, so that a slow link does not make the follower look dead.
   */
  static final int SNAPSHOT_CHUNK_BYTES = 64 << 10;

  /** The number of snapshot chunks in flight. Never 0, which Ratis treats as unlimited. */
  static final int SNAPSHOT_CHUNKS_IN_FLIGHT = 4;

  /**
   * The timeout per chunk. If a transfer breaks, Ratis' appender waits for all chunks in flight,
   * and sends nothing else to that follower in the meantime.
   */
  static final int SNAPSHOT_CHUNK_MILLIS = 1_200;

  static final int LOG_CACHE_SEGMENTS_MAX = 2;
  static final int QUEUE_BYTES_MAX = 32 << 20;
  static final int QUEUE_ENTRIES_MAX = 4_096;

  /** The log is preallocated with zeros in steps of this size. */
  static final int PREALLOCATED_BYTES = 4 << 20;

  /**
   * @throws IllegalArgumentException if a bound is not positive, or the bounds contradict each
   *     other
   */
  public RaftSettings {
    storageDirectory = storageDirectory.toAbsolutePath().normalize();
    if (electionMillisMin < 1 || electionMillisMax <= electionMillisMin) {
      throw new IllegalArgumentException(
          "election timeouts from %d to %d ms are not a valid interval"
              .formatted(electionMillisMin, electionMillisMax));
    }
    if (segmentBytesMax < 1) {
      throw new IllegalArgumentException(
          "segments of %d bytes: must be positive".formatted(segmentBytesMax));
    }
  }

  /** Returns the settings for a member of a small cluster. */
  public static RaftSettings of(Path storageDirectory) {
    return new RaftSettings(storageDirectory, 600, 2_000, 16 << 20);
  }

  /** Returns the properties for building a Ratis server. */
  public RaftProperties toProperties() {
    RaftProperties properties = new RaftProperties();
    RaftConfigKeys.Rpc.setType(properties, new GuardedGrpc());
    setElections(properties);
    setLog(properties);
    setSnapshots(properties);
    setReads(properties);
    setPauses(properties);
    return properties;
  }

  private void setElections(RaftProperties properties) {
    // The default of 150 to 300 ms causes needless leader changes on a busy machine.
    Rpc.setTimeoutMin(properties, millis(electionMillisMin));
    Rpc.setTimeoutMax(properties, millis(electionMillisMax));
    // If all of a candidate's vote requests fail before its election timeout, it reverts to
    // follower, and never stays a candidate long enough to reconnect.
    Rpc.setRequestTimeout(properties, millis(Math.max(REQUEST_MILLIS, 2 * electionMillisMax)));
    Rpc.setSlownessTimeout(properties, millis(SLOW_MILLIS));
    // A member that was partitioned must not depose the leader with a higher term.
    RaftServerConfigKeys.LeaderElection.setPreVote(properties, true);
    // With the default of 10 s, a two-node cluster would wait that long for its old leader.
    RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(
        properties, millis(STEP_DOWN_MILLIS));
    RaftServerConfigKeys.setStagingTimeout(properties, millis(JOIN_SILENCE_MILLIS_MAX));
    RaftServerConfigKeys.Notification.setNoLeaderTimeout(properties, millis(NO_LEADER_MILLIS));
  }

  private void setLog(RaftProperties properties) {
    RaftServerConfigKeys.setStorageDir(properties, List.of(storageDirectory.toFile()));
    RaftServerConfigKeys.setRemovedGroupsDir(
        properties, storageDirectory.resolve("removed").toFile());
    Log.setUseMemory(properties, false);
    // Both options treat an entry as durable before it is.
    Log.setUnsafeFlushEnabled(properties, false);
    Log.setAsyncFlushEnabled(properties, false);
    // On by default. If two in-flight requests begin with the same entry, a follower would store
    // only the first one's entries, but acknowledge both.
    Log.setAppendEntriesComposeEnabled(properties, false);
    // The other policy drops what follows a damaged entry, acknowledged entries included.
    Log.setCorruptionPolicy(properties, Log.CorruptionPolicy.EXCEPTION);
    // This would append an entry after every commit, to recover the commit index after a restart.
    // The leader sends the commit index anyway.
    Log.setLogMetadataEnabled(properties, false);
    Log.setSegmentSizeMax(properties, bytes(segmentBytesMax));
    Log.setPreallocatedSize(properties, bytes(Math.min(segmentBytesMax, PREALLOCATED_BYTES)));
    Log.setSegmentCacheNumMax(properties, LOG_CACHE_SEGMENTS_MAX);
    Log.setSegmentCacheSizeMax(
        properties, bytes((long) LOG_CACHE_SEGMENTS_MAX * segmentBytesMax + APPEND_BYTES_MAX));
    Log.setQueueByteLimit(properties, bytes(QUEUE_BYTES_MAX));
    Log.setQueueElementLimit(properties, QUEUE_ENTRIES_MAX);
    RaftServerConfigKeys.Write.setByteLimit(properties, bytes(QUEUE_BYTES_MAX));
    RaftServerConfigKeys.Write.setElementLimit(properties, QUEUE_ENTRIES_MAX);
    // An entry over this limit makes the leader step down, so the limit is above any real entry.
    Appender.setBufferByteLimit(properties, bytes(APPEND_BYTES_MAX));
    // By default a request holds a whole backlog. A follower that has just started applies
    // none of them before it has stored all, and can take so long that the leader reconnects.
    Appender.setBufferElementLimit(properties, APPEND_ENTRIES_MAX);
    // Ratis requires eight bytes more than the appender's limit.
    Log.setWriteBufferSize(properties, bytes(APPEND_BYTES_MAX + 1024));
    // The default would delay every entry by 1 ms.
    Appender.setWaitTimeMin(properties, millis(0));
    // Retry quickly at first, so that a restarted follower does not wait 5 s, then back off for one
    // that stays down.
    Appender.setRetryPolicy(properties, "1ms,10, 100ms,100, 1s,1000000");
    // The cache serves retries with the same (client id, call id), which never occur here. Every
    // member caches every reply, so the default of a minute would fill the heap under load.
    RaftServerConfigKeys.RetryCache.setExpiryTime(properties, millis(RETRY_CACHE_MILLIS));
  }

  private static void setSnapshots(RaftProperties properties) {
    // Off by default. Ratis now calls the replica after every entry, and the replica decides: see
    // SnapshotBounds.
    Snapshot.setAutoTriggerEnabled(properties, true);
    Snapshot.setAutoTriggerThreshold(properties, 1);
    // Snapshots are written in the background, and closing would not wait for one.
    Snapshot.setTriggerWhenStopEnabled(properties, false);
    Snapshot.setTriggerWhenRemoveEnabled(properties, false);
    // Otherwise a member that is down stops all others from purging their logs.
    Log.setPurgeUptoSnapshotIndex(properties, true);
    // The replica itself decides how far the log may be purged.
    Log.setPurgePreservationLogNum(properties, 0);
    Log.setPurgeGap(properties, 1);
    // A follower that needs purged entries is sent the snapshot.
    Appender.setInstallSnapshotEnabled(properties, true);
    Appender.setSnapshotChunkSizeMax(properties, bytes(SNAPSHOT_CHUNK_BYTES));
    GrpcConfigKeys.Server.setInstallSnapshotRequestElementLimit(
        properties, SNAPSHOT_CHUNKS_IN_FLIGHT);
    // Ratis multiplies this timeout by the number of chunks in flight.
    GrpcConfigKeys.Server.setInstallSnapshotRequestTimeout(
        properties, millis(SNAPSHOT_CHUNK_MILLIS));
  }

  private static void setReads(RaftProperties properties) {
    // By default the leader serves reads from its own state, which may be stale.
    Read.setOption(properties, Read.Option.LINEARIZABLE);
    // Leader leases are only safe with bounded clock drift and pauses.
    Read.setLeaderLeaseEnabled(properties, false);
    Read.setLeaderHeartbeatCheckEnabled(properties, true);
    Read.setTimeout(properties, millis(READ_MILLIS_MAX));
  }

  private static void setPauses(RaftProperties properties) {
    // By default a server closes itself after a pause of over a minute. Safety does not depend on
    // time here, so it can step down and continue as a follower.
    RaftServerConfigKeys.setCloseThreshold(
        properties, TimeDuration.valueOf(Duration.ofDays(365).toSeconds(), TimeUnit.SECONDS));
  }

  private static TimeDuration millis(int millis) {
    return TimeDuration.valueOf(millis, TimeUnit.MILLISECONDS);
  }

  private static SizeInBytes bytes(long bytes) {
    return SizeInBytes.valueOf(bytes);
  }
}
