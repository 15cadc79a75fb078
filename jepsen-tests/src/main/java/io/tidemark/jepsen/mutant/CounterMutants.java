package io.tidemark.jepsen.mutant;

import io.tidemark.jepsen.mutant.Mutant.Edit;
import java.util.List;

/** Broken builds of quiet and busy counters, unprinted series and timestamps. */
final class CounterMutants {
  private static final String CORE = "statemachine/src/main/java/io/tidemark/core/";
  private static final String NODE = "node/src/main/java/io/tidemark/node/";
  private static final String HELD_VALUES = NODE + "log/counter/HeldValues.java";
  private static final String BUSY_COUNTERS = NODE + "issue/sequence/BusyCounters.java";
  private static final String BEHIND_STAMP =
      "TimestampLayout.millis(next) < TimestampLayout.millis(stamp)";

  /** No bug: it only sends every request to the leader, however slow the machine is. */
  private static final Edit ALWAYS_BUSY =
      new Edit(BUSY_COUNTERS, "if (!isDirect()) {", "if (true) {");

  /** No bug either: the leader then holds values at once. */
  private static final Edit LONG_RANGES =
      new Edit(
          NODE + "log/counter/LeaderCounter.java",
          "busy ? withReserve(open, missing, now) : missing",
          "missing + 1_000");

  private CounterMutants() {}

  static List<Mutant> all() {
    return List.of(
        withoutFault(
            "increments-of-one-entry-share-values",
            "monotonic",
            "unique",
            new Edit(
                CORE + "line/LineRules.java",
                "stored.lastRange().isRetriedBy(envelope)",
                "stored.lastRange().reservedMillis() == transition.replicatedTimeMillis()")),
        withoutFault(
            "read-ignores-the-leaders-range",
            "monotonic",
            "monotonic",
            new Edit(
                NODE + "namespace/mark/LeaderRanges.java",
                "if (line.showsRange()) {",
                "if (false) {"),
            ALWAYS_BUSY,
            LONG_RANGES),
        withoutFault(
            "raise-skips-nothing-of-the-leaders-range",
            "monotonic",
            "monotonic",
            new Edit(
                HELD_VALUES,
                "remove(within ? Math.ceilDiv(to - next, step) : 0)",
                "new IdRange(next, within ? to : next, step)"),
            ALWAYS_BUSY,
            LONG_RANGES),
        withoutFault(
            "deleted-series-begins-anew",
            "monotonic",
            "unique",
            new Edit(
                CORE + "series/SeriesCounters.java",
                "series == null ? first",
                "series == null || series.isDeleted() ? first")),
        new Mutant(
            "series-restored-without-raise",
            "monotonic",
            List.of("restore-backup"),
            "unique",
            false,
            1,
            List.of(
                new Edit(CORE + "series/UnprintedSeries.java", "first > storedFirst", "false"))),
        withoutFault(
            "timestamps-fall-behind-the-clock",
            "timestamp",
            "true-time",
            new Edit(HELD_VALUES, BEHIND_STAMP, "false")),
        new Mutant(
            "timestamps-follow-a-clock-backwards",
            "timestamp",
            List.of("clock-drift"),
            "monotonic",
            false,
            List.of(new Edit(HELD_VALUES, BEHIND_STAMP, "true"))));
  }

  /** Creates a mutant that shows on a single node. */
  private static Mutant withoutFault(String name, String workload, String caughtBy, Edit... edits) {
    return new Mutant(name, workload, List.of(), caughtBy, true, 1, List.of(edits));
  }
}
