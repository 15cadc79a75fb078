package io.tidemark.simulation;

import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.LineRecord;
import io.tidemark.core.line.PendingSummary;
import io.tidemark.core.line.ReservedKey;
import io.tidemark.core.line.ReservedRecord;
import io.tidemark.core.state.AgeRecord;
import io.tidemark.core.state.ClusterRecord;
import io.tidemark.core.state.Store;
import io.tidemark.core.state.Table;
import io.tidemark.core.state.TableId;
import io.tidemark.core.state.Tables;
import io.tidemark.core.state.TimeStepRecord;
import io.tidemark.core.state.View;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.TenantId;
import io.tidemark.core.window.WorkerClass;
import io.tidemark.core.window.WorkerKey;
import io.tidemark.encoding.Schema;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A replica's rows, with a digest that is cheap to compare after every entry. Used by the single
 * thread of a run. A write that throws is rolled back.
 */
final class SimulatedStore implements Store, Tables {

  /** Sorts before every worker number. */
  static final WorkerKey FIRST_WORKER = new WorkerKey(new WorkerClass(1, 1), 0);

  private final Deque<Runnable> undo = new ArrayDeque<>();

  /** In the schema's order. */
  private final List<Rows<?, ?>> tables = new ArrayList<>();

  private ClusterRecord cluster;

  SimulatedStore(String clusterId) {
    this.cluster = ClusterRecord.genesis(clusterId);
    Schema.CURRENT.stored().forEach(table -> tables.add(new Rows<>(table.id().tag(), undo)));
  }

  private SimulatedStore(SimulatedStore other) {
    this.cluster = other.cluster;
    other.tables.forEach(rows -> tables.add(rows.copy(undo)));
  }

  /** A snapshot. */
  SimulatedStore copy() {
    return new SimulatedStore(this);
  }

  /** Equal for stores with the same rows, regardless of the order of the writes. */
  long digest() {
    return cluster.hashCode() + rowsDigest();
  }

  /**
   * Like {@link #digest}, but without the rows that depend on clocks: the cluster record, the age
   * record and the held step.
   */
  long rowsDigest() {
    long digest = 0;
    for (Rows<?, ?> rows : tables) {
      digest += rows.digest;
    }
    return digest - rowsOf(AgeRecord.TABLE).digest - rowsOf(TimeStepRecord.TABLE).digest;
  }

  /** How many rows share a limit; the cluster's record is not counted. */
  long rows() {
    long rows = 0;
    for (int i = 0; i < tables.size(); i++) {
      rows += Schema.CURRENT.stored().get(i).id().hasBudget() ? 0 : tables.get(i).rows();
    }
    return rows;
  }

  /** Whether all rows are the same. */
  boolean hasSameRowsAs(SimulatedStore other) {
    return cluster.equals(other.cluster)
        && tables.stream()
            .map(table -> table.rows)
            .toList()
            .equals(other.tables.stream().map(table -> table.rows).toList());
  }

  /** Silently deletes a row, as a failing disk might. */
  void lose(LineKey line) {
    rowsOf(LineRecord.TABLE).rows.remove(line);
  }

  /**
   * Returns the lines for which a lost mark is detectable: those that never reset, and those with
   * stored ranges. A closed period has nothing but its mark. While a counter holds part of a
   * summary, only the real store's check of absent rows would prevent a wrong event.
   */
  List<LineKey> linesThatShowALoss() {
    return rowsOf(LineRecord.TABLE).rows.entrySet().stream()
        .filter(line ->
            line.getKey().label().equals(PeriodLabel.NONE) || line.getValue().rangesKept() > 0)
        .filter(line -> !holdsPartOfASummary(line.getKey(), line.getValue().summary()))
        .map(Map.Entry::getKey)
        .toList();
  }

  private boolean holdsPartOfASummary(LineKey line, PendingSummary pending) {
    return pending.count() > 0
        && table(ReservedRecord.TABLE).get(new ReservedKey(pending.minute(), line, "")) != null;
  }

  /** The lines of a namespace of the default tenant, in the order of their labels. */
  List<LineRecord> linesOf(long namespaceNumber) {
    List<LineRecord> found = new ArrayList<>();
    table(LineRecord.TABLE)
        .scanGroup(
            new LineKey(TenantId.DEFAULT, namespaceNumber, PeriodLabel.NONE),
            key -> key.namespaceNumber() == namespaceNumber,
            (key, line) -> found.add(line));
    return found;
  }

  long highWaterMarkOrZero(LineKey line) {
    LineRecord stored = table(LineRecord.TABLE).get(line);
    return stored == null ? 0 : stored.highWaterMark();
  }

  @Override
  public <R> R read(Function<? super View, R> query) {
    return query.apply(this);
  }

  @Override
  public <R> R write(Function<? super Tables, R> change) {
    undo.clear();
    boolean done = false;
    try {
      R result = change.apply(this);
      done = true;
      return result;
    } finally {
      while (!done && !undo.isEmpty()) {
        undo.pop().run();
      }
    }
  }

  @Override
  public void close() {}

  @Override
  public ClusterRecord cluster() {
    return cluster;
  }

  @Override
  public void putCluster(ClusterRecord changed) {
    ClusterRecord before = cluster;
    undo.push(() -> cluster = before);
    cluster = changed;
  }

  @Override
  public <K extends Comparable<? super K>, V> Table<K, V> table(TableId<K, V> id) {
    return rowsOf(id);
  }

  @SuppressWarnings("unchecked") // Safe, because the value was stored under the same typed id.
  private <K extends Comparable<? super K>, V> Rows<K, V> rowsOf(TableId<K, V> id) {
    return (Rows<K, V>) tables.get(Schema.CURRENT.indexOf(id));
  }

  private static final class Rows<K extends Comparable<? super K>, V> implements Table<K, V> {

    private final int number;
    private final TreeMap<K, V> rows = new TreeMap<>();
    private final Deque<Runnable> undo;
    private long digest;

    Rows(int number, Deque<Runnable> undo) {
      this.number = number;
      this.undo = undo;
    }

    Rows<K, V> copy(Deque<Runnable> other) {
      Rows<K, V> copy = new Rows<>(number, other);
      copy.rows.putAll(rows);
      copy.digest = digest;
      return copy;
    }

    @Override
    public @Nullable V get(K key) {
      return rows.get(key);
    }

    @Override
    public void scan(K from, BiPredicate<? super K, ? super V> visitor) {
      visit(rows.tailMap(from, true), visitor);
    }

    @Override
    public void scanAll(BiPredicate<? super K, ? super V> visitor) {
      visit(rows, visitor);
    }

    private static <K, V> void visit(
        SortedMap<K, V> rows, BiPredicate<? super K, ? super V> visitor) {
      for (Map.Entry<K, V> row : rows.entrySet()) {
        if (!visitor.test(row.getKey(), row.getValue())) {
          return;
        }
      }
    }

    @Override
    public long rows() {
      return rows.size();
    }

    @Override
    public void put(K key, V value) {
      remember(key);
      V before = rows.put(key, value);
      digest += digestOf(key, value) - (before == null ? 0 : digestOf(key, before));
    }

    @Override
    public void delete(K key) {
      remember(key);
      V before = rows.remove(key);
      digest -= before == null ? 0 : digestOf(key, before);
    }

    private void remember(K key) {
      V before = rows.get(key);
      long digestBefore = digest;
      undo.push(() -> {
        digest = digestBefore;
        if (before == null) {
          rows.remove(key);
        } else {
          rows.put(key, before);
        }
      });
    }

    /** The finaliser of SplitMix64, so that sums of rows do not cancel out. */
    private long digestOf(K key, V value) {
      long z = ((long) key.hashCode() << 32) ^ (value.hashCode() & 0xffff_ffffL) ^ number;
      z = (z ^ (z >>> 30)) * 0xbf58476d1ce4e5b9L;
      z = (z ^ (z >>> 27)) * 0x94d049bb133111ebL;
      return z ^ (z >>> 31);
    }
  }
}
