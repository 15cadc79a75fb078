package io.tidemark.replica;

import io.tidemark.core.command.Entry;
import io.tidemark.core.command.Reply;
import io.tidemark.core.state.ClusterRecord;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.Membership;
import io.tidemark.core.value.NodeName;
import io.tidemark.replica.apply.AppliedEntry;
import io.tidemark.replica.apply.AppliedListener;
import io.tidemark.snapshot.SnapshotSummary;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Records what a replica reports. */
public final class RecordingListener implements AppliedListener, RaftEvents {

  private final List<LogPosition> applied = new CopyOnWriteArrayList<>();
  private final List<Supplier<AppliedEntry>> logged =
      Collections.synchronizedList(new ArrayList<>());
  private final List<ClusterRecord> replaced = new CopyOnWriteArrayList<>();
  private final List<Membership> members = new CopyOnWriteArrayList<>();
  private final List<String> leaders = new CopyOnWriteArrayList<>();
  private final List<Long> snapshots = new CopyOnWriteArrayList<>();
  private final List<IOException> failedSnapshots = new CopyOnWriteArrayList<>();
  private final AtomicInteger refusedSnapshots = new AtomicInteger();
  private volatile Runnable whileReported = () -> {};
  private volatile Consumer<LogPosition> whileAdvanced = position -> {};

  /** Runs while an applied entry is being reported. */
  public void whileReported(Runnable action) {
    whileReported = action;
  }

  /** Runs while a position is being reported. */
  public void whileAdvanced(Consumer<LogPosition> action) {
    whileAdvanced = action;
  }

  @Override
  public void applied(LogPosition position, Entry entry, List<Reply> replies) {
    applied.add(position);
    whileReported.run();
  }

  @Override
  public void logged(Supplier<AppliedEntry> entry, List<Reply> replies) {
    logged.add(entry);
  }

  /** All applied entries, in callback order. */
  public List<AppliedEntry> entries() {
    return List.copyOf(logged).stream().map(Supplier::get).toList();
  }

  @Override
  public void stateReplaced(ClusterRecord cluster) {
    replaced.add(cluster);
  }

  @Override
  public void membersChanged(ClusterRecord cluster) {
    members.add(cluster.members());
  }

  @Override
  public void advanced(LogPosition position) {
    whileAdvanced.accept(position);
  }

  @Override
  public void leaderChanged(@Nullable NodeName leader) {
    leaders.add(leader == null ? "" : leader.value());
  }

  @Override
  public void snapshotTaken(SnapshotSummary snapshot) {
    snapshots.add(snapshot.applied().index());
  }

  @Override
  public void snapshotFailed(IOException reason) {
    failedSnapshots.add(reason);
  }

  @Override
  public void snapshotRefused(RuntimeException reason) {
    refusedSnapshots.incrementAndGet();
  }

  public int refusedSnapshots() {
    return refusedSnapshots.get();
  }

  /** The positions of the applied entries that had commands, in callback order. */
  public List<LogPosition> applied() {
    return List.copyOf(applied);
  }

  /** The states that were installed. */
  public List<ClusterRecord> replaced() {
    return List.copyOf(replaced);
  }

  /** The configurations that took effect. */
  List<Membership> members() {
    return List.copyOf(members);
  }

  /** The reported leaders. An empty name means that there was no leader. */
  public List<String> leaders() {
    return List.copyOf(leaders);
  }

  public List<Long> snapshots() {
    return List.copyOf(snapshots);
  }

  List<IOException> failedSnapshots() {
    return List.copyOf(failedSnapshots);
  }
}
