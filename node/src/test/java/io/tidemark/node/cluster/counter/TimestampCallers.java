package io.tidemark.node.cluster.counter;

import io.tidemark.core.line.LineCommand.ReserveTimestamps;
import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.LineOutcome.RangeReserved;
import io.tidemark.core.line.LineRecord;
import io.tidemark.core.line.TimestampRules;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.value.IdRange;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.layout.TimestampLayout;
import io.tidemark.node.cluster.counter.CounterHistory.Path;
import io.tidemark.node.cluster.counter.CounterSimulation.Mutant;
import io.tidemark.node.issue.TestingNode;
import io.tidemark.node.log.counter.CounterRequest;
import io.tidemark.node.log.counter.CounterResponse;
import io.tidemark.node.log.counter.OrderedCounters;
import java.util.Random;
import java.util.function.Consumer;

/**
 * The requests of a {@link CounterSimulation} for timestamps, from nodes whose clocks are wrong now
 * and then. No value may be of an earlier millisecond than its requester's, or much more than a
 * second ahead of the fastest clock.
 */
final class TimestampCallers {

  static final String WRONG_TIME = "has the wrong time";

  private static final long AHEAD_MILLIS_MAX = 1_010;

  final CounterHistory history = new CounterHistory();

  private final TestingNode node;
  private final NamespaceRecord namespace;
  private final Consumer<Runnable> network;
  private final Random random;
  private final Mutant mutant;
  private long fastestMillis;

  /**
   * @param node commits commands at once, and has the true time
   */
  TimestampCallers(TestingNode node, Consumer<Runnable> network, Random random, Mutant mutant) {
    this.node = node;
    this.namespace = node.put("events", NamespaceRule.of(Kind.TIMESTAMP));
    this.network = network;
    this.random = random;
    this.mutant = mutant;
  }

  void request(OrderedCounters leader, boolean onlyReads) {
    node.clock.stepMillis(random.nextInt(50) == 0 ? 1_500 : random.nextInt(3));
    if (onlyReads || random.nextInt(10) == 0) {
      read(leader);
      return;
    }
    long millis =
        node.clock.millis() + (random.nextInt(100) == 0 ? random.nextInt(-20_000, 4_000) : 0);
    fastestMillis = Math.max(fastestMillis, millis);
    long stamp = TimestampLayout.start(millis, random.nextLong());
    long count = 1L + random.nextInt(3);
    long floor = history.issuable();
    long sent = mutant == Mutant.STAMP_IGNORED ? TimestampLayout.first(millis - 500) : stamp;
    var _ =
        leader
            .submit(
                CounterRequest.Take.ofTimestamps(
                    namespace.key(), namespace.generation(), count, sent))
            .thenApply(CounterResponse::values)
            .thenAccept(response -> {
              if (response.isPresent()) {
                issued(Path.TAKE, response.get().range(), stamp, count, floor);
              } else if (random.nextInt(10) == 0) {
                network.accept(() -> fallBack(stamp, count, floor));
              }
            });
  }

  private void fallBack(long stamp, long count, long floor) {
    var reserved =
        (RangeReserved)
            node.outcomeOf(
                new ReserveTimestamps(
                    namespace.name(),
                    namespace.generation(),
                    stamp,
                    count,
                    ReserveTimestamps.NO_END));
    IdRange range =
        mutant == Mutant.STAMP_ISSUED_BELOW_THE_MARK
            ? new IdRange(stamp, stamp + count, 1)
            : reserved.range();
    network.accept(() -> issued(Path.FORCED_INCREMENT, range, stamp, count, floor));
  }

  private void issued(Path path, IdRange range, long stamp, long count, long floor) {
    history.issued(path, range, count, floor);
    long millis = TimestampLayout.millis(range.first());
    if (millis < TimestampLayout.millis(stamp)
        || millis > Math.max(fastestMillis, node.clock.millis()) + AHEAD_MILLIS_MAX) {
      history.violations.add("%s for the stamp %d %s".formatted(range, stamp, WRONG_TIME));
    }
  }

  private void read(OrderedCounters leader) {
    long floor = history.seen();
    network.accept(() -> {
      if (showsRange() && mutant != Mutant.READ_IGNORES_THE_RANGE) {
        var _ =
            leader
                .submit(new CounterRequest.Read(namespace.key(), PeriodLabel.NONE))
                .thenApply(CounterResponse::values)
                .thenAccept(response ->
                    response.ifPresent(held ->
                        history.reported(Path.READ_AT_THE_LEADER, held.range().first(), floor)));
      } else {
        long next = node.log.store().read(view -> TimestampRules.unreserved(view, namespace));
        network.accept(() -> history.reported(Path.READ_OF_THE_MARK, next, floor));
      }
    });
  }

  private boolean showsRange() {
    LineKey key = new LineKey(namespace.tenant(), namespace.number(), PeriodLabel.NONE);
    return node.log
        .store()
        .read(view -> {
          LineRecord line = view.table(LineRecord.TABLE).get(key);
          return line != null && line.showsRangeOf(view.cluster().applied().term());
        });
  }
}
