package io.tidemark.simulation;

import io.tidemark.core.TestCommands;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.LineOutcome;
import io.tidemark.core.line.LineRecord;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.value.IdRange;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.TenantId;
import io.tidemark.period.Reset;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Issues sequence values in mode {@code range}: reserves ahead, issues from memory. */
final class RangeGenerator {

  private static final int RANGES_HELD_MAX = 2;
  private static final int RANGE_VALUES_MAX = 40;

  /** A range in memory, and how much of it has been issued. */
  static final class Holding {
    private final LineKey line;
    private final IdRange range;
    private final long generation;
    private final HeldSince since;
    private long issued;

    Holding(LineKey line, IdRange range, long generation, HeldSince since) {
      this.line = line;
      this.range = range;
      this.generation = generation;
      this.since = since;
    }

    boolean isUsedUp(boolean endToo) {
      return issued >= range.count() + (endToo ? 1 : 0);
    }

    LineCommand.SealRange sealing() {
      return new LineCommand.SealRange(
          line.namespaceNumber(), line.label(), range.first(), range.valueAt(issued));
    }
  }

  private static final class Buffer {
    private final Deque<Holding> held = new ArrayDeque<>();
    private boolean refilling;
  }

  private final World world;
  private final IssuingProcess process;
  private final Map<NamespaceName, Buffer> buffers = new TreeMap<>();

  RangeGenerator(World world, IssuingProcess process) {
    this.world = world;
    this.process = process;
  }

  void issue(NamespaceName name, int count) {
    Buffer buffer = buffer(name);
    for (int i = 0; i < count; i++) {
      Holding holding = usable(name, buffer);
      if (holding == null) {
        break;
      }
      issueFrom(holding);
    }
    refill(name, buffer);
  }

  private void issueFrom(Holding holding) {
    if (process.hasExpired(holding.since)) {
      world.coverage.saw(Happening.RANGE_KEPT_FOR_LONG);
    }
    long value = holding.range.valueAt(holding.issued++);
    world.ledger.issued(process.incarnation(), holding.line, value, holding.generation);
  }

  /** Requests a value of a past hour. It is reserved for this request only. */
  void issueLate(NamespaceName name, int hoursBack) {
    NamespaceRecord namespace = process.namespace(name);
    if (namespace == null) {
      return;
    }
    SimulatedCalendar.Span span =
        SimulatedCalendar.of(process.member().name())
            .before(process.member().clock().wallMillis(), hoursBack);
    HeldSince since = process.holdingFromNow();
    process
        .proposer()
        .propose(
            TestCommands.reserveRange(
                name, namespace.generation(), span.label(), 1, 1, span.window(), true),
            OutcomeCallback.of(outcome -> issuedLate(outcome, since), () -> {}));
  }

  private void issuedLate(Outcome outcome, HeldSince since) {
    if (outcome instanceof LineOutcome.RangeReserved reserved && !process.hasExpired(since)) {
      LineKey line = new LineKey(TenantId.DEFAULT, reserved.namespaceNumber(), reserved.label());
      world.ledger.issued(
          process.incarnation(), line, reserved.range().first(), reserved.generation());
    }
  }

  /** Returns a value from memory, for callers that don't need ordering. */
  @Nullable Long takeOrNull(NamespaceName name) {
    Buffer buffer = buffer(name);
    Holding holding = usable(name, buffer);
    refill(name, buffer);
    return holding == null ? null : holding.range.valueAt(holding.issued++);
  }

  void sealAll() {
    for (Buffer buffer : buffers.values()) {
      while (!buffer.held.isEmpty()) {
        seal(buffer, buffer.held.element());
      }
    }
  }

  List<Holding> held() {
    List<Holding> all = new ArrayList<>();
    buffers.values().forEach(buffer -> all.addAll(buffer.held));
    return all;
  }

  /** Takes over the ranges of the previous process. Only a mutant does this. */
  void keep(List<Holding> kept) {
    for (Holding holding : kept) {
      for (NamespaceName name : Workload.SEQUENCES) {
        NamespaceRecord namespace = process.namespace(name);
        if (namespace != null && namespace.number() == holding.line.namespaceNumber()) {
          buffer(name).held.add(holding);
        }
      }
    }
  }

  private @Nullable Holding usable(NamespaceName name, Buffer buffer) {
    NamespaceRecord namespace = process.namespace(name);
    if (!process.isConfirmed()) {
      world.coverage.saw(Happening.RULES_NOT_CONFIRMED);
      return null;
    }
    boolean endToo = world.scenario.mutant() == Mutant.RANGE_END_ISSUED;
    for (Holding head = buffer.held.peek(); head != null; head = buffer.held.peek()) {
      if (namespace == null || namespace.generation() != head.generation) {
        seal(buffer, head);
      } else if (isOver(head)) {
        world.coverage.saw(Happening.PERIOD_LEFT);
        seal(buffer, head);
      } else if (head.isUsedUp(endToo)) {
        buffer.held.remove(head);
      } else {
        return head;
      }
    }
    return null;
  }

  /** Drops the range before proposing the seal. */
  private void seal(Buffer buffer, Holding holding) {
    if (world.scenario.mutant() == Mutant.SEALED_BEFORE_DROPPED) {
      process.proposer().propose(holding.sealing(), OutcomeCallback.IGNORED);
      buffer.held.remove(holding);
      process.later(world.chance.between(1, 50), () -> issueFromSealed(holding));
      return;
    }
    buffer.held.remove(holding);
    process.proposer().propose(holding.sealing(), OutcomeCallback.IGNORED);
  }

  private void issueFromSealed(Holding holding) {
    if (!holding.isUsedUp(false)) {
      issueFrom(holding);
    }
  }

  private void refill(NamespaceName name, Buffer buffer) {
    NamespaceRecord namespace = process.namespace(name);
    if (namespace == null || buffer.refilling || buffer.held.size() >= RANGES_HELD_MAX) {
      return;
    }
    buffer.refilling = true;
    long wanted = world.chance.between(1, RANGE_VALUES_MAX);
    HeldSince since = process.holdingFromNow();
    if (world.scenario.mutant() == Mutant.PUBLISHED_BEFORE_COMMIT) {
      publishEarly(buffer, namespace, wanted, since);
    }
    process
        .proposer()
        .propose(
            reservation(namespace, wanted),
            OutcomeCallback.of(
                outcome -> reserved(buffer, outcome, since), () -> buffer.refilling = false));
  }

  private void reserved(Buffer buffer, Outcome outcome, HeldSince since) {
    buffer.refilling = false;
    if (!(outcome instanceof LineOutcome.RangeReserved reserved)
        || world.scenario.mutant() == Mutant.PUBLISHED_BEFORE_COMMIT) {
      return;
    }
    if (!process.serves()) {
      world.coverage.saw(Happening.RANGE_BURNED);
      return;
    }
    LineKey line = new LineKey(TenantId.DEFAULT, reserved.namespaceNumber(), reserved.label());
    buffer.held.add(new Holding(line, reserved.range(), reserved.generation(), since));
  }

  private LineCommand.ReserveRange reservation(NamespaceRecord namespace, long wanted) {
    SequenceRule rule = namespace.rule().sequence();
    if (rule == null || rule.periods().reset() == Reset.NONE) {
      return TestCommands.reserveRange(
          namespace.name(), namespace.generation(), PeriodLabel.NONE, 1, wanted);
    }
    SimulatedCalendar.Span span = present();
    return TestCommands.reserveRange(
        namespace.name(), namespace.generation(), span.label(), 1, wanted, span.window());
  }

  /** Whether the process's clock has left the period of the holding. */
  private boolean isOver(Holding holding) {
    PeriodLabel label = holding.line.label();
    return !label.equals(PeriodLabel.NONE) && !label.equals(present().label());
  }

  private SimulatedCalendar.Span present() {
    return SimulatedCalendar.of(process.member().name()).at(process.member().clock().wallMillis());
  }

  private void publishEarly(Buffer buffer, NamespaceRecord namespace, long count, HeldSince since) {
    LineKey line = Workload.line(namespace.number());
    Replica replica = process.member().replica();
    LineRecord stored = replica == null ? null : replica.store().table(LineRecord.TABLE).get(line);
    if (stored != null && namespace.rule().sequence() != null) {
      long first = stored.highWaterMark();
      long step = namespace.rule().sequence().step();
      buffer.held.add(
          new Holding(
              line, new IdRange(first, first + count * step, step), namespace.generation(), since));
    }
  }

  private Buffer buffer(NamespaceName name) {
    return buffers.computeIfAbsent(name, ignored -> new Buffer());
  }
}
