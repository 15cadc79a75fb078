package io.tidemark.node.cluster.process;

import io.tidemark.core.command.Entry;
import io.tidemark.core.command.Reply;
import io.tidemark.core.state.ClusterRecord;
import io.tidemark.core.value.LogPosition;
import io.tidemark.node.cluster.peer.HistoryReport.Sample;
import io.tidemark.node.cluster.peer.HistoryReport.Totals;
import io.tidemark.replica.apply.AppliedListener;
import io.tidemark.replica.disk.CopyMarker;
import io.tidemark.store.TableTotals;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records the totals of all tables at log indexes that all members choose alike: the latest
 * multiple of 16, of 256, and so on. Members that are close have a recent sample in common, and
 * those that are far apart an older one.
 *
 * <p>Only the apply thread notifies it; any thread may read the samples.
 */
public final class HistorySampler implements AppliedListener, HistoryComparison.OwnState {

  private static final Logger LOG = LoggerFactory.getLogger(HistorySampler.class);

  private static final long[] INTERVALS = {EXACT_INTERVAL, 1 << 8, 1 << 12, 1 << 16, 1 << 20};

  private final AppliedListener next;
  private final Supplier<Map<String, TableTotals>> totals;
  private final CopyMarker copyMarker;
  private final @Nullable Sample[] latest = new Sample[INTERVALS.length];
  private volatile List<Sample> samples = List.of();
  private volatile boolean copied;
  private volatile long agreedIndex = -1;

  /** The index of the state that was loaded last. */
  private long loadedIndex;

  /**
   * @param next receives all notifications
   * @param totals returns the tables' totals after the entry that was just applied
   */
  public HistorySampler(
      AppliedListener next, Supplier<Map<String, TableTotals>> totals, CopyMarker copyMarker) {
    this.next = next;
    this.totals = totals;
    this.copyMarker = copyMarker;
  }

  @Override
  public List<Sample> samples() {
    return samples;
  }

  @Override
  public boolean isCopy() {
    return copied;
  }

  @Override
  public void allAgreedAt(long index) {
    agreedIndex = index;
  }

  @Override
  public void advanced(LogPosition position) {
    next.advanced(position);
    long index = position.index();
    if (index <= 0 || index % INTERVALS[0] != 0) {
      return;
    }
    if (copied && agreedIndex >= loadedIndex) {
      clearCopyMarker();
    }
    Sample sample = sampleAt(index);
    List<Sample> all = new ArrayList<>(List.of(sample));
    for (int i = 0; i < INTERVALS.length; i++) {
      Sample older = latest[i];
      if (index % INTERVALS[i] == 0) {
        latest[i] = sample;
      } else if (older != null && older.index() != all.getLast().index()) {
        all.add(older);
      }
    }
    samples = List.copyOf(all);
  }

  private Sample sampleAt(long index) {
    Map<String, Totals> tables = new HashMap<>();
    totals.get().forEach((name, own) -> tables.put(name, new Totals(own.rows(), own.hash())));
    return new Sample(index, tables);
  }

  /** Forgets the samples, because they describe rows that this node no longer has. */
  @Override
  public void stateReplaced(ClusterRecord cluster) {
    Arrays.fill(latest, null);
    samples = List.of();
    copied = copyMarker.isSet();
    loadedIndex = cluster.applied().index();
    next.stateReplaced(cluster);
  }

  private void clearCopyMarker() {
    copied = false;
    try {
      copyMarker.clear();
    } catch (IOException e) {
      LOG.warn("could not record that all voters agree with this node's state", e);
    }
  }

  @Override
  public void applied(LogPosition position, Entry entry, List<Reply> replies) {
    next.applied(position, entry, replies);
  }

  @Override
  public void membersChanged(ClusterRecord cluster) {
    next.membersChanged(cluster);
  }
}
