package io.tidemark.node.cluster.counter;

import io.tidemark.core.command.Command;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.Outcome.Rejected;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.line.GapRecord;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.line.LineCommand.LeaderSkip;
import io.tidemark.core.line.LineCommand.Route;
import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.LineOutcome.HighWaterMarkRaised;
import io.tidemark.core.line.LineOutcome.RangeReserved;
import io.tidemark.core.line.LineRecord;
import io.tidemark.core.line.RangeKey;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.TimeWindow;
import io.tidemark.node.cluster.counter.CounterHistory.Path;
import io.tidemark.node.cluster.counter.CounterSimulation.Mutant;
import io.tidemark.node.issue.TestingNode;
import io.tidemark.node.log.Proposal;
import io.tidemark.node.log.counter.CounterRequest;
import io.tidemark.node.log.counter.CounterResponse;
import io.tidemark.node.log.counter.CounterValues;
import io.tidemark.node.log.counter.OrderedCounters;
import io.tidemark.node.service.request.RequestContext;
import java.util.HashSet;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The requests of a {@link CounterSimulation}. They take the steps of {@code DirectIncrement},
 * {@code LeaderRanges} and {@code CounterRaise}, which block and so can't run in its one thread.
 * Each step is a message. The core and the leader decide as in the product.
 */
final class CounterCallers {

  private final TestingNode node;
  private final NamespaceRecord namespace;
  private final LineKey key;
  private final Consumer<Runnable> network;
  private final Random random;
  private final Mutant mutant;
  private final CounterHistory history;
  private long lastTarget = 1;

  /** The committed line. */
  private record Stored(long mark, long term, boolean showsRange) {}

  /**
   * Starts the line.
   *
   * @param node commits commands at once
   */
  CounterCallers(
      TestingNode node,
      NamespaceRecord namespace,
      Consumer<Runnable> network,
      Random random,
      Mutant mutant,
      CounterHistory history) {
    this.node = node;
    this.namespace = namespace;
    this.key = new LineKey(namespace.tenant(), namespace.number(), PeriodLabel.NONE);
    this.network = network;
    this.random = random;
    this.mutant = mutant;
    this.history = history;
    var first = (RangeReserved) commit(reservation(1, Route.ANY), node.proposer.nextNonce());
    history.issued(Path.FORCED_INCREMENT, first.range(), 1, 0);
  }

  /** Returns whether the line shows the leader's range. */
  boolean seeARange() {
    return stored().showsRange();
  }

  /** Increments on a node that calls the counter busy. */
  void take(OrderedCounters leader) {
    take(leader, 1 + random.nextInt(3), /* busy= */ true, history.issuable());
  }

  private void take(OrderedCounters leader, long count, boolean busy, long floor) {
    var take =
        new CounterRequest.Take(
            namespace.key(),
            PeriodLabel.NONE,
            namespace.generation(),
            TimeWindow.EMPTY,
            count,
            busy);
    leader
        .submit(take)
        .thenApply(CounterResponse::values)
        .thenAccept(response -> {
          if (response.isPresent()) {
            history.issued(Path.TAKE, response.get().range(), count, floor);
          } else if (random.nextInt(50) == 0) { // More fallbacks would leave few ranges alive.
            force(count, floor);
          }
        });
  }

  /** Increments like a ref, which ends the leader's range. */
  void force() {
    force(1, history.issuable());
  }

  private void force(long count, long floor) {
    send(
        () -> commit(reservation(count, Route.ANY), node.proposer.nextNonce()),
        outcome ->
            history.issued(Path.FORCED_INCREMENT, ((RangeReserved) outcome).range(), count, floor));
  }

  /** Increments on a node that calls the counter quiet. */
  void incrementDirectly(OrderedCounters leader) {
    long floor = history.issuable();
    long count = mutant == Mutant.RETRY_GETS_ANOTHER_RANGE ? 1 : 1 + random.nextInt(3);
    long nonce = node.proposer.nextNonce();
    Command command = reservation(count, Route.DIRECT);
    Path path = random.nextInt(4) == 0 ? Path.RETRIED_INCREMENT : Path.DIRECT_INCREMENT;
    if (path == Path.RETRIED_INCREMENT) {
      // This attempt gets no reply, and commits before or after the other.
      network.accept(() -> commit(command, nonce));
    }
    boolean borrows = path == Path.RETRIED_INCREMENT && mutant == Mutant.RETRY_GETS_ANOTHER_RANGE;
    send(
        () -> commit(command, borrows ? lastNonce() : nonce),
        outcome -> {
          if (isRejected(outcome, RejectionReason.HELD_BY_LEADER)) {
            take(leader, count, /* busy= */ false, floor);
          } else {
            history.issued(path, ((RangeReserved) outcome).range(), count, floor);
          }
        });
  }

  void get(OrderedCounters leader) {
    long floor = history.seen();
    send(
        this::stored,
        line -> {
          if (line.showsRange() && mutant != Mutant.READ_IGNORES_THE_RANGE) {
            read(
                leader,
                held -> history.reported(Path.READ_AT_THE_LEADER, held.range().first(), floor));
          } else {
            history.reported(Path.READ_OF_THE_MARK, line.mark(), floor);
          }
        });
  }

  /** Reads as below the level of direct increments, where no line shows a range. */
  void getFromLeader(OrderedCounters leader) {
    long floor = history.seen();
    read(leader, held -> history.reported(Path.READ_AT_THE_LEADER, held.range().first(), floor));
  }

  /** Begins a raise as below the level of direct increments. */
  void release(OrderedCounters leader) {
    long floor = history.seen();
    var release = new CounterRequest.Release(namespace.key(), PeriodLabel.NONE, floor + 2);
    ask(leader, release, held -> history.released(held.range(), release.limit(), floor));
  }

  /** Sets the counter to a value from its next one to just above the mark. */
  void set(OrderedCounters leader) {
    long mark = stored().mark();
    lastTarget =
        switch (random.nextInt(8)) {
          case 0 -> mark + 1;
          case 1 -> history.seen();
          case 2, 3, 4 -> mark;
          default -> random.nextLong(history.seen(), mark + 1);
        };
    setAgain(leader);
  }

  /** Sends a SET that equals the last one. */
  void setAgain(OrderedCounters leader) {
    long floor = history.seen();
    long to = lastTarget;
    if (random.nextInt(4) == 0) { // The node's own state is below the target.
      raise(leader, to, floor);
      return;
    }
    send(
        this::stored,
        line -> {
          if (line.showsRange()) {
            read(
                leader,
                held -> setFrom(leader, held.range().first(), held.mayFollowRaise(), to, floor));
          } else {
            setFrom(leader, line.mark(), /* mayFollowRaise= */ false, to, floor);
          }
        });
  }

  private void setFrom(
      OrderedCounters leader, long next, boolean mayFollowRaise, long to, long floor) {
    if (next < to) {
      raise(leader, to, floor);
    } else if (next == to
        && (!mayFollowRaise || mutant == Mutant.SET_IGNORES_THE_LAST_TAKE)
        && (!gapEnds().contains(to) || mutant == Mutant.SET_IGNORES_THE_GAP)) {
      history.set(Path.SET_TO_THE_PRESENT_VALUE, to, floor);
    }
  }

  private void raise(OrderedCounters leader, long to, long floor) {
    untilDecided(
        () -> raising(to, null),
        outcome -> {
          if (succeeded(outcome)) {
            history.set(Path.SET_ABOVE_THE_MARK, to, floor);
          } else {
            send(
                this::stored,
                line -> {
                  if (line.showsRange()) {
                    skip(leader, to, line.term(), floor);
                  }
                });
          }
        });
  }

  private void skip(OrderedCounters leader, long to, long term, long floor) {
    ask(
        leader,
        new CounterRequest.Skip(namespace.key(), PeriodLabel.NONE, to),
        skipped -> {
          if (skipped.range().count() == 0) {
            return;
          }
          Supplier<Command> recording =
              () ->
                  raising(
                      to,
                      new LeaderSkip(
                          skipped.range().first(),
                          mutant == Mutant.SKIP_RECORDED_IN_ANY_TERM ? stored().term() : term));
          // The pause lets elections and equal SETs come between the skip and its record.
          afterMessages(
              random.nextBoolean() ? 0 : random.nextInt(60),
              () ->
                  untilDecided(
                      recording,
                      outcome -> {
                        if (succeeded(outcome)) {
                          history.set(Path.SET_WITHIN_THE_RANGE, to, floor);
                        }
                      }));
        });
  }

  private void afterMessages(int count, Runnable action) {
    network.accept(count == 0 ? action : () -> afterMessages(count - 1, action));
  }

  /** Commits a command, and sometimes repeats it as if its reply was lost. */
  private void untilDecided(Supplier<Command> command, Consumer<Outcome> then) {
    long nonce = node.proposer.nextNonce();
    Supplier<Outcome> attempt = () -> commit(command.get(), nonce);
    send(attempt, random.nextInt(4) == 0 ? _ -> send(attempt, then) : then);
  }

  private <R> void send(Supplier<R> request, Consumer<R> then) {
    network.accept(() -> {
      R response = request.get();
      network.accept(() -> then.accept(response));
    });
  }

  private void read(OrderedCounters leader, Consumer<CounterValues> then) {
    ask(leader, new CounterRequest.Read(namespace.key(), PeriodLabel.NONE), then);
  }

  private static void ask(
      OrderedCounters leader, CounterRequest request, Consumer<CounterValues> then) {
    leader
        .submit(request)
        .thenApply(CounterResponse::values)
        .thenAccept(response -> response.ifPresent(then));
  }

  private Outcome commit(Command command, long nonce) {
    return ((Proposal.Decided)
            node.proposer.propose(command, nonce, RequestContext.ofNode()).join())
        .outcome();
  }

  private Command reservation(long count, Route route) {
    return new LineCommand.ReserveRange(
        namespace.name(),
        namespace.generation(),
        PeriodLabel.NONE,
        count,
        count,
        TimeWindow.EMPTY,
        route);
  }

  private Command raising(long to, @Nullable LeaderSkip byLeader) {
    return new LineCommand.SkipValues(
        namespace.name(),
        namespace.generation(),
        "",
        PeriodLabel.NONE,
        TimeWindow.EMPTY,
        to,
        GapRecord.Cause.RAISED,
        GapRecord.REDIS_SET_REASON,
        byLeader);
  }

  /** Returns whether a raise succeeded. It may only fail because the counter is too far. */
  private boolean succeeded(Outcome outcome) {
    if (outcome instanceof Rejected rejected
        && !isRejected(outcome, RejectionReason.MARK_NOT_RAISED)) {
      history.violations.add("a SET was " + rejected);
    }
    return outcome instanceof HighWaterMarkRaised;
  }

  private static boolean isRejected(Outcome outcome, RejectionReason reason) {
    return outcome instanceof Rejected rejected && rejected.reason() == reason;
  }

  private LineRecord line() {
    return node.log
        .store()
        .read(view -> Objects.requireNonNull(view.table(LineRecord.TABLE).get(key)));
  }

  private Stored stored() {
    LineRecord line = line();
    long term = node.log.store().read(view -> view.cluster().applied().term());
    return new Stored(line.highWaterMark(), term, line.showsRangeOf(term));
  }

  private long lastNonce() {
    return line().lastRange().nonce();
  }

  private Set<Long> gapEnds() {
    return node.log
        .store()
        .read(view -> {
          Set<Long> ends = new HashSet<>();
          view.table(GapRecord.TABLE)
              .scanGroup(
                  new RangeKey(key, 0),
                  gap -> gap.line().equals(key),
                  (_, gap) -> {
                    ends.add(gap.end());
                    return true;
                  });
          return ends;
        });
  }
}
