package io.tidemark.node.random;

import io.tidemark.core.namespace.RestoreHistory;
import io.tidemark.core.restore.Restoration;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.node.service.IssuedIds;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The unprinted series, as their clients' responses imply them.
 *
 * <ol>
 *   <li>A series issues exactly its next number. Only a seed, a raise or a restore skips any.
 *   <li>That number is above all that it has issued, also before a deletion or in a lost cluster.
 * </ol>
 *
 * <p>Numbers are counted in steps from the start, which is the same in all these namespaces.
 */
final class SeriesLedger {

  /** A series of a namespace. */
  record Series(NamespaceKey namespace, String name) {}

  private record Mark(long next, boolean deleted, boolean restored) {}

  private final Map<Series, Mark> marks = new HashMap<>();
  private final Map<Series, Long> highestIssued = new HashMap<>();
  private final List<Restoration> restores = new ArrayList<>();

  /** The requests that were executed with an idempotency key, each with its IDs. */
  private final Set<List<Object>> responses = new HashSet<>();

  private Map<Series, Mark> backup = Map.of();

  void issued(Cluster cluster, Series series, long number) {
    Long highest = highestIssued.put(series, number);
    if (highest != null && number <= highest) {
      throw new Violation(
          "a series repeats no number", "%s issued %d after %d".formatted(series, number, highest));
    }
    if (number != next(series)) {
      throw new Violation(
          "a series is dense", "%s issued %d, not %d".formatted(series, number, next(series)));
    }
    Mark before = marks.put(series, new Mark(number + 1, false, false));
    if (before != null && before.deleted()) {
      cluster.reached(Coverage.Milestone.DELETED_SERIES_CONTINUED);
    }
    if (before != null && before.restored()) {
      cluster.reached(Coverage.Milestone.RESTORED_SERIES_CONTINUED);
    }
  }

  void responded(Object request, IssuedIds ids) {
    if (responses.add(List.of(request, ids.ids())) && ids.replayed()) {
      throw new Violation("a replay has the numbers of its request", request + " got " + ids.ids());
    }
  }

  void advance(Series series, long to) {
    marks.put(series, new Mark(Math.max(next(series), to), false, false));
  }

  void delete(Series series) {
    marks.computeIfPresent(series, (_, mark) -> new Mark(mark.next(), true, mark.restored()));
  }

  boolean exists(Series series) {
    Mark mark = marks.get(series);
    return mark != null && !mark.deleted();
  }

  long next(Series series) {
    return next(marks, series);
  }

  private long next(Map<Series, Mark> known, Series series) {
    Mark mark = known.get(series);
    return mark != null
        ? mark.next()
        : restores.stream().mapToLong(restore -> boundOf(restore, series)).sum();
  }

  void backUp() {
    backup = Map.copyOf(marks);
  }

  /** Returns, for each namespace, the most that one of its series has advanced since the backup. */
  Map<NamespaceKey, Long> advanced() {
    Map<NamespaceKey, Long> advanced = new HashMap<>();
    marks.forEach((series, mark) ->
        advanced.merge(series.namespace(), mark.next() - next(backup, series), Math::max));
    return advanced;
  }

  void restore(Restoration restore) {
    restores.add(restore);
    marks.clear();
    backup.forEach((series, mark) -> {
      long bound = boundOf(restore, series);
      marks.put(series, new Mark(mark.next() + bound, mark.deleted(), bound > 0));
    });
  }

  private static long boundOf(Restoration restore, Series series) {
    return restore.namespaces().bounds().stream()
        .filter(bound -> bound.pattern().matches(series.namespace()))
        .mapToLong(RestoreHistory.Bound::values)
        .max()
        .orElse(restore.valuesMax());
  }
}
