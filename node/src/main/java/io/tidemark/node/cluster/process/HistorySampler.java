package io.tidemark.node.cluster.process;

import io.tidemark.core.command.Entry;
import io.tidemark.core.command.Reply;
import io.tidemark.core.state.ClusterRecord;
import io.tidemark.core.state.TableId;
import io.tidemark.core.value.LogPosition;
import io.tidemark.node.cluster.peer.HistoryReport.Sample;
import io.tidemark.node.cluster.peer.HistoryReport.Totals;
import io.tidemark.replica.apply.AppliedListener;
import io.tidemark.store.HistoryTotals;
import io.tidemark.store.TableTotals;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Records the totals of the history at log indexes that all members choose alike: the latest
 * multiple of 16, of 256, and so on. Members that are close have a recent sample in common, and
 * those that are far apart an older one.
 *
 * <p>Only the apply thread notifies it; any thread may read the samples.
 */
public final class HistorySampler implements AppliedListener {

  private static final long[] INTERVALS = {EXACT_INTERVAL, 1 << 8, 1 << 12, 1 << 16, 1 << 20};

  private final AppliedListener next;
  private final Supplier<HistoryTotals> totals;
  private final @Nullable Sample[] latest = new Sample[INTERVALS.length];
  private volatile List<Sample> samples = List.of();

  /**
   * @param next receives all notifications
   * @param totals returns the totals after the entry that was just applied
   */
  public HistorySampler(AppliedListener next, Supplier<HistoryTotals> totals) {
    this.next = next;
    this.totals = totals;
  }

  /** Returns the samples, newest first. */
  public List<Sample> samples() {
    return samples;
  }

  @Override
  public void advanced(LogPosition position) {
    next.advanced(position);
    long index = position.index();
    if (index <= 0 || index % INTERVALS[0] != 0) {
      return;
    }
    Sample sample = sampleOf(index, totals.get());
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

  private static Sample sampleOf(long index, HistoryTotals totals) {
    Map<String, Totals> tables = new HashMap<>();
    for (TableId<?, ?> table : HistoryTotals.COMPARABLE) {
      TableTotals own = totals.of(table);
      tables.put(table.name(), new Totals(own.rows(), own.hash()));
    }
    return new Sample(index, tables);
  }

  /** Forgets the samples, because they describe rows that this node no longer has. */
  @Override
  public void stateReplaced(ClusterRecord cluster) {
    Arrays.fill(latest, null);
    samples = List.of();
    next.stateReplaced(cluster);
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
