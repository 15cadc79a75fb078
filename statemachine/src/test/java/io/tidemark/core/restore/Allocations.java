package io.tidemark.core.restore;

import io.tidemark.core.value.IdRange;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.TimeWindow;
import io.tidemark.core.window.WorkerKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Everything allocated by a cluster and by the clusters restored from its backups. It is keyed by
 * what survives a restore: names, labels, values, worker numbers, times and incarnations.
 */
final class Allocations {

  /** Something was allocated twice. */
  static final class DuplicateAllocationException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    DuplicateAllocationException(String what) {
      super(what);
    }
  }

  private final Map<String, List<IdRange>> values = new HashMap<>();
  private final Set<NamespaceName> names = new HashSet<>();
  private final Map<WorkerKey, Map<TimeWindow, IncarnationNumber>> windows = new HashMap<>();
  private final Set<IncarnationNumber> incarnations = new HashSet<>();
  private final Set<Long> namespaceNumbers = new HashSet<>();

  void values(NamespaceName name, PeriodLabel label, IdRange range) {
    names.add(name);
    List<IdRange> before = values.computeIfAbsent(name + "/" + label, line -> new ArrayList<>());
    for (IdRange other : before) {
      if (range.first() < other.end() && other.first() < range.end()) {
        throw new DuplicateAllocationException(
            "%s of %s/%s overlaps %s".formatted(range, name, label, other));
      }
    }
    before.add(range);
  }

  void window(WorkerKey worker, TimeWindow window, IncarnationNumber owner) {
    Map<TimeWindow, IncarnationNumber> before =
        windows.computeIfAbsent(worker, key -> new HashMap<>());
    before.forEach((other, holder) -> {
      boolean same = other.equals(window) && holder.equals(owner);
      if (!same
          && window.startMillis() < other.endMillis()
          && other.startMillis() < window.endMillis()) {
        throw new DuplicateAllocationException(
            "%s of %s overlaps %s".formatted(window, worker, other));
      }
    });
    before.put(window, owner);
  }

  void incarnation(IncarnationNumber number) {
    if (!incarnations.add(number)) {
      throw new DuplicateAllocationException("incarnation " + number);
    }
  }

  void namespaceNumber(long number) {
    if (!namespaceNumbers.add(number)) {
      throw new DuplicateAllocationException("namespace number " + number);
    }
  }

  /** The names under which values have been allocated so far. */
  Set<NamespaceName> names() {
    return Set.copyOf(names);
  }

  /** The number of allocations, so that a test can check that something happened. */
  int lines() {
    return values.size();
  }

  int workers() {
    return windows.size();
  }
}
