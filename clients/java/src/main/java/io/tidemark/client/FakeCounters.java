package io.tidemark.client;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/** The counters of {@link FakeTidemark}, whose lock guards them. */
final class FakeCounters {
  /** The IDs that a key or an item of a transaction covers, unless they come from a sequence. */
  static final int KEPT_IDS_MAX = 100;

  private static final int UUID_COUNTER_BITS = 12;
  private static final int SERIES_MAX = 1_000;
  private static final int NAME_LENGTH_MAX = 255;

  /** Unless a test declares it, a namespace's first use decides between the first two. */
  enum Kind {
    PLAIN,
    PRINTED_SERIES,
    UNPRINTED_SERIES,
    TIMESTAMP,
    UUID
  }

  /** The series is empty if the namespace has none. */
  private record Line(String namespace, String series) {}

  private final Map<String, Kind> kinds = new HashMap<>(Map.of("default", Kind.UUID));
  private final Map<Line, Long> last = new HashMap<>();
  private final Set<Line> deleted = new HashSet<>();

  void declare(String namespace, Kind kind) {
    if (kinds.computeIfAbsent(namespace, _ -> kind) != kind) {
      throw new IllegalStateException(namespace + " is already a namespace of another kind");
    }
  }

  private Kind kind(String namespace, String series) {
    return kinds.getOrDefault(namespace, series.isEmpty() ? Kind.PLAIN : Kind.PRINTED_SERIES);
  }

  boolean isUnprinted(String namespace) {
    return kinds.get(namespace) == Kind.UNPRINTED_SERIES;
  }

  boolean isSequence(String namespace) {
    return kinds.get(namespace) != Kind.TIMESTAMP && kinds.get(namespace) != Kind.UUID;
  }

  void checkDocuments(String namespace) {
    if (isUnprinted(namespace)) {
      throw FakeProblem.of(
          422, "wrong_kind", "unprinted series have no refs, dates or transactions");
    }
  }

  /** Checks an item of a transaction, and fixes the kind that its commit will find. */
  void checkItem(FakeItem item) {
    check(item.namespace(), item.series(), item.date());
    checkDocuments(item.namespace());
    if (item.count() > KEPT_IDS_MAX && !isSequence(item.namespace())) {
      throw FakeProblem.of(
          422, "rule_invalid", "an item has at most 100 IDs of " + item.namespace());
    }
    kinds.put(item.namespace(), kind(item.namespace(), item.series()));
  }

  /** Refuses a series or date that the namespace can't have, or the lack of its series. */
  void check(String namespace, String series, String date) {
    switch (kind(namespace, series)) {
      case UNPRINTED_SERIES -> checkUnprinted(namespace, List.of(series));
      case PRINTED_SERIES -> {
        if (!series.matches(FakeFields.LABEL)) {
          throw invalid(namespace + " needs a series of 1 to 64 of A-Z a-z 0-9 _ . -");
        }
      }
      case PLAIN, TIMESTAMP, UUID -> {
        if (!series.isEmpty()) {
          throw invalid(namespace + " has no series");
        }
      }
    }
    if (!date.isEmpty() && !isSequence(namespace)) {
      throw FakeProblem.of(422, "wrong_kind", namespace + " is not a sequence, so it has no dates");
    }
  }

  private void checkUnprinted(String namespace, List<String> names) {
    if (!isUnprinted(namespace)) {
      throw invalid(namespace + " has no unprinted series; call the fake's withUnprintedSeries");
    }
    if (names.isEmpty()
        || names.size() > SERIES_MAX
        || names.stream().anyMatch(name -> name.isEmpty() || name.length() > NAME_LENGTH_MAX)) {
      throw invalid("name 1 to 1,000 series, each of 1 to 255 characters");
    }
  }

  private static TidemarkException invalid(String detail) {
    return FakeProblem.of(422, "series_invalid", detail);
  }

  String next(String namespace, String series) {
    Kind kind = kind(namespace, series);
    kinds.put(namespace, kind);
    Line line = new Line(namespace, series);
    long floor =
        switch (kind) {
          case PLAIN, PRINTED_SERIES, UNPRINTED_SERIES -> 0;
          case TIMESTAMP -> System.currentTimeMillis() << Timestamps.COUNTER_BITS;
          case UUID -> System.currentTimeMillis() << UUID_COUNTER_BITS;
        };
    long value = Math.max(floor, last.getOrDefault(line, 0L) + 1);
    last.put(line, value);
    deleted.remove(line);
    return switch (kind) {
      case PLAIN, UNPRINTED_SERIES, TIMESTAMP -> Long.toString(value);
      case PRINTED_SERIES -> series + "-" + value;
      case UUID -> uuid7(value);
    };
  }

  private static String uuid7(long value) {
    long high = (value >> UUID_COUNTER_BITS << 16) | 0x7000 | (value & 0xfff);
    return new UUID(high, UUID.randomUUID().getLeastSignificantBits()).toString();
  }

  List<String> nextInEach(String namespace, List<String> names) {
    checkUnprinted(namespace, names);
    List<String> ids = new ArrayList<>();
    names.forEach(name -> ids.add(next(namespace, name)));
    return ids;
  }

  Object read(String namespace, List<String> names) {
    checkUnprinted(namespace, names);
    List<Object> series = new ArrayList<>();
    for (String name : names) {
      Line line = new Line(namespace, name);
      Long value = deleted.contains(line) ? null : last.get(line);
      series.add(Map.of("name", name, "last", value == null ? Json.NULL : value.toString()));
    }
    return Map.of("series", series);
  }

  Object delete(String namespace, List<String> names) {
    checkUnprinted(namespace, names);
    long count = 0;
    for (String name : names) {
      Line line = new Line(namespace, name);
      if (last.containsKey(line) && deleted.add(line)) {
        count++;
      }
    }
    return Map.of("deleted", count);
  }

  Object counter(String namespace) {
    long beforeFirst = kinds.get(namespace) == Kind.TIMESTAMP ? -1 : 0;
    long next = last.getOrDefault(new Line(namespace, ""), beforeFirst) + 1;
    return switch (kind(namespace, "")) {
      case PLAIN, TIMESTAMP -> Map.of("name", namespace, "next", Long.toString(next));
      case PRINTED_SERIES, UNPRINTED_SERIES, UUID -> Map.of("name", namespace);
    };
  }

  Object rule(String namespace) {
    return switch (kind(namespace, "")) {
      case PLAIN, PRINTED_SERIES, UNPRINTED_SERIES ->
          Map.of("kind", "sequence", "mode", "monotonic");
      case TIMESTAMP -> Map.of("kind", "timestamp");
      case UUID -> Map.of("kind", "uuid7");
    };
  }
}
