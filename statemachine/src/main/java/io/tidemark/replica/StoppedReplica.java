package io.tidemark.replica;

import io.tidemark.core.encryption.WrappedKey;
import io.tidemark.core.state.ClusterRecord;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.NodeName;
import io.tidemark.crypto.MasterKeys;
import io.tidemark.replica.apply.AppliedEntry;
import io.tidemark.replica.apply.LogReplay;
import io.tidemark.replica.disk.DamagedLogException;
import io.tidemark.replica.disk.DivergenceMarker;
import io.tidemark.replica.disk.DurabilityMarker;
import io.tidemark.replica.disk.DurabilityMarkerFile;
import io.tidemark.replica.disk.LogSegment;
import io.tidemark.replica.disk.ReplicaDirectory;
import io.tidemark.replica.disk.SkippedEntries;
import io.tidemark.replica.disk.SnapshotStorage;
import io.tidemark.replica.disk.StoredConfiguration;
import io.tidemark.replica.disk.StoredLog;
import io.tidemark.replica.disk.StoredTerm;
import io.tidemark.snapshot.BrokenSnapshotException;
import io.tidemark.snapshot.Progress;
import io.tidemark.snapshot.SnapshotFile;
import io.tidemark.snapshot.SnapshotSource;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;

/**
 * Reads the files of a replica that is not running, and changes none. Not thread-safe.
 *
 * <p>Its log may end with entries that the cluster replaced. They would give a number to another
 * document than the cluster did. So an entry is <em>confirmed</em> only if it, or a later one,
 *
 * <ol>
 *   <li>is the one that the durability marker records as applied, or
 *   <li>was logged while this node was the only voter, or
 *   <li>is within the node's recorded commit index, and the log ends in the node's last term.
 *       Otherwise that index may refer to a new leader's entries, which had replaced these only in
 *       memory.
 * </ol>
 */
public final class StoppedReplica {
  private final ReplicaDirectory directory;
  private final Path current;
  private final SkippedEntries skips;
  private final Consumer<String> warnings;

  /**
   * How far the log can be replayed.
   *
   * @param lastIndex the last readable entry; never below the confirmed one
   * @param damaged whether the node may have acknowledged entries after the last one
   */
  public record Extent(long confirmedIndex, long lastIndex, boolean damaged) {}

  /**
   * @param current Ratis' directory {@code current}
   * @param warnings receives the reasons why entries are left out
   * @throws IOException if the replica's state can't be trusted
   */
  public StoppedReplica(ReplicaDirectory directory, Path current, Consumer<String> warnings)
      throws IOException {
    new DivergenceMarker(directory).requireAbsent();
    this.directory = directory;
    this.current = current;
    this.skips = SkippedEntries.open(directory.root());
    this.warnings = warnings;
  }

  /**
   * Loads the newest snapshot, or else the initial state, into a store in the directory {@code
   * work}.
   */
  public ScratchReplica load(String clusterId, Path work, MasterKeys keys, Progress progress)
      throws IOException {
    Path snapshot = SnapshotStorage.newestIn(directory);
    if (snapshot == null) {
      return ScratchReplica.begin(clusterId, work, keys);
    }
    try {
      return ScratchReplica.load(
          SnapshotSource.of(snapshot).withKeys(keys).reportingTo(progress), work, keys);
    } catch (BrokenSnapshotException e) {
      throw new IOException("%s %s".formatted(snapshot, e.found()), e);
    }
  }

  /** Returns the key of the newest snapshot, if it is encrypted. */
  public Optional<WrappedKey> snapshotKey() throws IOException {
    Path snapshot = SnapshotStorage.newestIn(directory);
    return snapshot == null ? Optional.empty() : SnapshotFile.claimedKey(snapshot);
  }

  /**
   * Reads the log after the loaded state.
   *
   * @param commitIndex what the node last recorded as its own commit index, or -1
   */
  public Extent scan(ClusterRecord loaded, NodeName node, long commitIndex) throws IOException {
    boolean damaged = false;
    try {
      StoredLog.read(current, loaded.applied().index());
    } catch (DamagedLogException e) {
      damaged = true;
      warnings.accept(e.damage());
    }
    DurabilityMarker marker = marker(loaded.clusterId());
    Scan scan = new Scan(loaded, node, marker.applied());
    for (LogSegment segment : LogSegment.list(current)) {
      segment.forEach(scan::visit);
    }
    long last = scan.last.index();
    long reached =
        Math.max(commitIndex, Math.max(marker.applied().index(), marker.snapshot().index()));
    if (last < reached) {
      damaged = true;
      warnings.accept(
          "the node had reached entry %d, but its files are only usable up to entry %d; later documents are neither saved nor listed"
              .formatted(reached, last));
    }
    long confirmed = scan.confirmedIndex;
    if (confirmed < Math.min(commitIndex, last) && isLastTerm(scan.last.term())) {
      confirmed = Math.min(commitIndex, last);
    }
    for (LogPosition failed :
        Stream.concat(skips.failed().stream(), skips.offered().stream()).toList()) {
      if (!skips.skipped().contains(failed)
          && failed.index() > loaded.applied().index()
          && failed.index() <= last) {
        warnings.accept(
            "entry %d halted the node; later documents are neither saved nor listed"
                .formatted(failed.index()));
        last = failed.index() - 1;
        damaged = true;
      }
    }
    return new Extent(Math.min(confirmed, last), last, damaged);
  }

  /** Visits entries within the {@link Extent} in order, with one log segment in memory. */
  public void forEach(long firstIndex, long lastIndex, Consumer<AppliedEntry> visitor)
      throws IOException {
    long[] next = {firstIndex};
    for (LogSegment segment : LogSegment.list(current)) {
      if (next[0] <= lastIndex && (segment.isOpen() || next[0] <= segment.end())) {
        segment.forEach(entry -> {
          if (entry.getIndex() == next[0] && next[0] <= lastIndex) {
            visitor.accept(LogReplay.asApplied(entry, skips));
            next[0]++;
          }
        });
      }
    }
    if (next[0] <= lastIndex) {
      throw new IOException("entry %d in %s is no longer readable".formatted(next[0], current));
    }
  }

  private DurabilityMarker marker(String clusterId) {
    DurabilityMarker empty = DurabilityMarker.empty(clusterId);
    try {
      return Objects.requireNonNullElse(
          DurabilityMarkerFile.open(directory.durabilityMarker()).marker(), empty);
    } catch (IOException e) {
      warnings.accept("the durability marker can't be read: " + e.getMessage());
      return empty;
    }
  }

  private boolean isLastTerm(long term) throws IOException {
    try {
      if (StoredTerm.require(current.resolve("raft-meta"), term) == term) {
        return true;
      }
      warnings.accept(
          "the log ends before the node's last election, so its commit index confirms nothing");
    } catch (DamagedLogException e) {
      warnings.accept(e.damage());
    }
    return false;
  }

  /** Follows the entries that continue the loaded state without a hole. */
  private static final class Scan {
    private final Set<NodeName> self;
    private final LogPosition applied;
    private LogPosition last;
    private long confirmedIndex;
    private boolean soleVoter;
    private boolean conflicts;

    Scan(ClusterRecord loaded, NodeName node, LogPosition applied) {
      this.self = Set.of(node);
      this.applied = applied;
      this.last = loaded.applied();
      this.confirmedIndex = last.index();
      this.soleVoter = loaded.members().voters().equals(self);
    }

    void visit(LogEntryProto entry) {
      // An interrupted installation can leave a deposed leader's log beside the snapshot.
      conflicts |= entry.getIndex() == last.index() && entry.getTerm() != last.term();
      if (conflicts || entry.getIndex() != last.index() + 1 || entry.getTerm() < last.term()) {
        return;
      }
      last = new LogPosition(entry.getTerm(), entry.getIndex());
      if (entry.hasConfigurationEntry()) {
        RaftConfigurationProto configuration = entry.getConfigurationEntry();
        // Until a joint configuration ends, its former voters count too.
        soleVoter =
            (soleVoter || configuration.getOldPeersCount() == 0)
                && StoredConfiguration.membersOf(configuration).voters().equals(self);
      }
      if (soleVoter || last.equals(applied)) {
        confirmedIndex = last.index();
      }
    }
  }
}
