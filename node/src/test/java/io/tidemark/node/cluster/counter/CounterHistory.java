package io.tidemark.node.cluster.counter;

import io.tidemark.core.value.IdRange;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Checks the responses of one counter. A floor is what it allowed when the request began. */
final class CounterHistory {

  static final String OUT_OF_ORDER = "was next before";
  static final String REPEATED = "was issued twice";
  static final String EQUAL_SETS = "equal SETs succeeded";

  /** The ways in which a request succeeds. */
  enum Path {
    TAKE,
    DIRECT_INCREMENT,
    RETRIED_INCREMENT,
    FORCED_INCREMENT,
    READ_OF_THE_MARK,
    READ_AT_THE_LEADER,
    SET_ABOVE_THE_MARK,
    SET_WITHIN_THE_RANGE,
    SET_TO_THE_PRESENT_VALUE,
    RELEASE
  }

  final List<String> violations = new ArrayList<>();
  final Map<Path, Integer> successes = new EnumMap<>(Path.class);
  private final Set<Long> issued = new HashSet<>();

  /** The targets of the SETs that succeeded, and whether the first of them skipped values. */
  private final Map<Long, Boolean> sets = new HashMap<>();

  private long seen;
  private long releasedEnd;

  /** No response so far allows a value below this. */
  long seen() {
    return seen;
  }

  /** Like {@link #seen}, for requests that issue values. */
  long issuable() {
    return Math.max(seen, releasedEnd);
  }

  void reported(Path path, long next, long floor) {
    checkOrder(path, next, floor);
    seen = Math.max(seen, next);
  }

  void issued(Path path, IdRange range, long count, long floor) {
    reported(path, range.first(), floor);
    seen = Math.max(seen, range.end());
    if (range.count() != count) {
      violations.add("%s of %d values got %s".formatted(path, count, range));
    }
    for (long value = range.first(); value < range.end(); value++) {
      if (!issued.add(value)) {
        violations.add(value + " " + REPEATED);
      }
    }
  }

  /** Reads may go on reporting a released value until the raise has moved the mark. */
  void released(IdRange range, long limit, long floor) {
    checkOrder(Path.RELEASE, range.first(), floor);
    releasedEnd = Math.max(releasedEnd, range.first() < limit ? range.end() : range.first());
  }

  /** Equal SETs may only both succeed if neither has skipped values. */
  void set(Path path, long to, long floor) {
    reported(path, to, floor);
    boolean skips = path != Path.SET_TO_THE_PRESENT_VALUE;
    Boolean earlier = sets.putIfAbsent(to, skips);
    if (earlier != null && (earlier || skips)) {
      violations.add("two %s at %d, the second as %s".formatted(EQUAL_SETS, to, path));
    }
  }

  private void checkOrder(Path path, long next, long floor) {
    successes.merge(path, 1, Integer::sum);
    if (next < floor) {
      violations.add("%s got %d, although %d %s".formatted(path, next, floor, OUT_OF_ORDER));
    }
  }
}
