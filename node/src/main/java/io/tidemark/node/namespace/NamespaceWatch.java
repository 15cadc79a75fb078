package io.tidemark.node.namespace;

import io.tidemark.clock.Ticker;
import io.tidemark.core.line.Lines;
import io.tidemark.core.line.SeriesRecord;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.state.View;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.RequestHash;
import io.tidemark.node.log.StateReader;
import io.tidemark.node.namespace.NamespaceMoves.Move;
import io.tidemark.node.service.request.JobThread;
import io.tidemark.node.service.request.ProblemException;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiPredicate;
import java.util.function.ToIntFunction;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps up which namespaces need attention, in this member's applied state. Thread-safe.
 *
 * <ol>
 *   <li>A line is judged when its mark or rule has changed, so the work follows the writes, not the
 *       number of lines. It runs on the scan thread, in short jobs.
 *   <li>A line that is left alone only gets less urgent, as its demand fades or its period closes.
 *       So only what is remembered is judged again as time passes.
 *   <li>Of a namespace's series, only the most urgent are remembered. If they become less urgent,
 *       the others are read.
 *   <li>All namespaces are read when the state was replaced, and once a day for the ends that time
 *       alone brings closer, such as a layout's.
 * </ol>
 */
public final class NamespaceWatch {

  /** How often to call {@link #refresh}. */
  public static final long REFRESH_MILLIS = 2_000;

  /** Of the namespaces without a risk, this many of the soonest and of the fullest are kept. */
  static final int HEALTHY_KEPT = 250;

  /** Keeps each read transaction short. */
  private static final int ROWS_PER_READ = 1_000;

  /** How many remembered namespaces are judged again in each interval. */
  private static final int REVIEWS = 100;

  private static final long REFRESH_NANOS = TimeUnit.MILLISECONDS.toNanos(REFRESH_MILLIS);
  private static final long FULL_SCAN_NANOS = TimeUnit.DAYS.toNanos(1);

  private final StateReader state;
  private final JobThread scans;
  private final InstantSource wall;
  private final Ticker ticker;
  private final NamespaceMoves moves = new NamespaceMoves();
  private final Map<NamespaceKey, WatchedNamespace> watched = new ConcurrentHashMap<>();
  private volatile boolean complete;

  // Guarded by the lock, whose holder lends them to the scan thread.
  private final ReentrantLock refreshing = new ReentrantLock();
  private final Deque<Task> tasks = new ArrayDeque<>();
  private final Set<NamespaceKey> droppable = new HashSet<>();
  private Iterator<NamespaceKey> reviewed = Collections.emptyIterator();
  private long reviewNanos;
  private long fullScanNanos;

  /** Some work in one read, which returns about how many rows it took. */
  private interface Task extends ToIntFunction<Read> {}

  private record Read(View view, LineForecast forecast) {}

  public NamespaceWatch(StateReader state, JobThread scans, InstantSource wall, Ticker ticker) {
    this.state = state;
    this.scans = scans;
    this.wall = wall;
    this.ticker = ticker;
    this.reviewNanos = ticker.nanos();
    this.fullScanNanos = ticker.nanos();
  }

  /** Returns what must be told of every applied command. */
  public NamespaceMoves moves() {
    return moves;
  }

  /** Returns every namespace with a risk, and those of the others that are nearest to their end. */
  public Collection<WatchedNamespace> all() {
    return Collections.unmodifiableCollection(watched.values());
  }

  /** Returns the series of a namespace that are nearest to their end. */
  List<String> notableSeries(NamespaceKey key) {
    WatchedNamespace known = watched.get(key);
    return known == null ? List.of() : WatchedNamespace.seriesOf(known.outlooks()).toList();
  }

  /**
   * Judges what has changed. Blocks, but doesn't wait for another thread that does the same, except
   * for the first time.
   *
   * @return false if the namespaces have not all been read yet
   */
  public boolean refresh() {
    if (!complete) {
      refreshing.lock();
    } else if (!refreshing.tryLock()) {
      return true;
    }
    try {
      plan();
      while (!tasks.isEmpty() && !scans.isClosed()) {
        scans.runOwn(() -> state.read(this::work));
        if (moves.isHalfFull()) {
          plan();
        }
      }
      complete = complete || tasks.isEmpty();
    } catch (ProblemException _) {
      // The scan thread is busy or closed. The tasks stay.
    } catch (RuntimeException e) {
      moves.allChanged(); // A task was lost.
      throw e;
    } finally {
      refreshing.unlock();
    }
    return complete;
  }

  private void plan() {
    long now = ticker.nanos();
    Optional<Set<Move>> moved = moves.take();
    if (moved.isEmpty() || now - fullScanNanos >= FULL_SCAN_NANOS) {
      fullScanNanos = now;
      tasks.clear();
      tasks.add(read -> scanNamespaces(read, null));
    }
    moved.ifPresent(this::planMoves);
    if (now - reviewNanos >= REFRESH_NANOS) {
      reviewNanos = now;
      if (!reviewed.hasNext()) {
        reviewed = watched.keySet().iterator();
      }
      for (int i = 0; i < REVIEWS && reviewed.hasNext(); i++) {
        NamespaceKey key = reviewed.next();
        tasks.add(read -> judge(read, key, List.of()));
      }
    }
  }

  /** Moves go ahead of the rest of a scan. */
  private void planMoves(Set<Move> moved) {
    Map<NamespaceKey, List<String>> series = new HashMap<>();
    for (Move move : moved) {
      if (move.series() == null) {
        tasks.addFirst(read -> scanSeries(read, move.namespace(), null, List.of()));
      } else {
        series.computeIfAbsent(move.namespace(), _ -> new ArrayList<>(1)).add(move.series());
      }
    }
    series.forEach((key, names) ->
        names.stream()
            .gather(Gatherers.windowFixed(Math.min(names.size(), ROWS_PER_READ)))
            .forEach(part -> tasks.addFirst(read -> judge(read, key, part))));
  }

  private int work(View view) {
    Read read = new Read(view, new LineForecast(view, wall, false));
    int rows = 0;
    while (rows < ROWS_PER_READ && !tasks.isEmpty()) {
      rows += tasks.remove().applyAsInt(read);
    }
    return rows;
  }

  private int scanNamespaces(Read read, @Nullable NamespaceKey from) {
    List<NamespaceRecord> rows = new ArrayList<>();
    BiPredicate<NamespaceKey, NamespaceRecord> collect =
        (_, row) -> rows.add(row) && rows.size() <= ROWS_PER_READ;
    if (from == null) {
      read.view().table(NamespaceRecord.TABLE).scanAll(collect);
    } else {
      read.view().table(NamespaceRecord.TABLE).scan(from, collect);
    }
    if (rows.size() > ROWS_PER_READ) {
      NamespaceKey next = rows.removeLast().key();
      tasks.add(later -> scanNamespaces(later, next));
    }
    for (NamespaceRecord row : rows) {
      if (row.deleted() || Lines.areBySeries(row)) {
        tasks.addFirst(later -> scanSeries(later, row.key(), null, List.of()));
      } else {
        remember(row, assess(read, row, Stream.empty()));
      }
    }
    return rows.size();
  }

  /**
   * Judges a whole namespace, a part of its series at a time.
   *
   * @param notable the most urgent of the earlier parts
   */
  private int scanSeries(
      Read read, NamespaceKey key, @Nullable RequestHash after, List<String> notable) {
    NamespaceRecord namespace = findOrForget(read, key);
    if (namespace == null) {
      return 1;
    }
    LinkedHashMap<RequestHash, String> part = new LinkedHashMap<>();
    if (Lines.areBySeries(namespace)) {
      SeriesRecord.scan(
          read.view(),
          namespace,
          after,
          (hash, series) -> {
            part.put(hash, series.name());
            return part.size() < ROWS_PER_READ;
          });
    }
    WatchedNamespace found =
        assess(read, namespace, Stream.concat(notable.stream(), part.values().stream()));
    if (part.size() < ROWS_PER_READ) {
      remember(namespace, found);
    } else {
      RequestHash last = part.lastEntry().getKey();
      List<String> soFar = WatchedNamespace.seriesOf(found.outlooks()).toList();
      tasks.addFirst(later -> scanSeries(later, key, last, soFar));
    }
    return 1 + part.size();
  }

  /** Judges a namespace by the series that have moved, and those that are remembered. */
  private int judge(Read read, NamespaceKey key, List<String> moved) {
    NamespaceRecord namespace = findOrForget(read, key);
    if (namespace != null) {
      WatchedNamespace found = assess(read, namespace, moved.stream());
      WatchedNamespace known = watched.get(key);
      if (known != null
          && Lines.areBySeries(namespace)
          && found.supply().compareTo(known.supply()) > 0) {
        tasks.addFirst(later -> scanSeries(later, key, null, List.of()));
      } else {
        remember(namespace, found);
      }
    }
    return 1 + moved.size();
  }

  private WatchedNamespace assess(Read read, NamespaceRecord namespace, Stream<String> series) {
    List<String> all =
        Lines.areBySeries(namespace)
            ? Stream.concat(notableSeries(namespace.key()).stream(), series).distinct().toList()
            : List.of();
    return WatchedNamespace.of(read.view(), namespace, read.forecast().of(namespace, all));
  }

  private @Nullable NamespaceRecord findOrForget(Read read, NamespaceKey key) {
    NamespaceRecord stored = read.view().table(NamespaceRecord.TABLE).get(key);
    if (stored != null && !stored.deleted()) {
      return stored;
    }
    forget(key);
    return null;
  }

  private void forget(NamespaceKey key) {
    watched.remove(key);
    droppable.remove(key);
  }

  /** A namespace with series stays, because only a scan could find its nearest end again. */
  private void remember(NamespaceRecord namespace, WatchedNamespace found) {
    NamespaceKey key = namespace.key();
    moves.setEndless(namespace, found.risks().isEmpty() && LineForecast.isEndless(namespace));
    if (!found.risks().isEmpty() || (Lines.areBySeries(namespace) && !found.outlooks().isEmpty())) {
      watched.put(key, found);
      droppable.remove(key);
    } else if (found.outlooks().stream().anyMatch(Outlook::isWorthWatching)) {
      watched.put(key, found);
      droppable.add(key);
      if (droppable.size() > 4 * HEALTHY_KEPT) {
        dropFarthest();
      }
    } else {
      forget(key);
    }
  }

  private void dropFarthest() {
    List<WatchedNamespace> healthy =
        droppable.stream().flatMap(key -> Stream.ofNullable(watched.get(key))).toList();
    Set<NamespaceKey> dropped = new HashSet<>(droppable);
    for (Comparator<Outlook> order : List.of(Outlook.SOONEST_FIRST, Outlook.FULLEST_FIRST)) {
      healthy.stream()
          .sorted(Comparator.comparing(each -> Collections.min(each.outlooks(), order), order))
          .limit(HEALTHY_KEPT)
          .forEach(each -> dropped.remove(each.key()));
    }
    dropped.forEach(this::forget);
  }
}
