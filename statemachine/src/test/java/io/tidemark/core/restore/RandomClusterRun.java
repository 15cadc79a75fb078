package io.tidemark.core.restore;

import io.tidemark.core.ReplicatedState;
import io.tidemark.core.TestCommands;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Entry;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.incarnation.IncarnationOutcome;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.LineOutcome;
import io.tidemark.core.line.LineRecord;
import io.tidemark.core.line.Lines;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.LineStarts;
import io.tidemark.core.namespace.NamespaceCommand;
import io.tidemark.core.namespace.NamespaceOutcome;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.namespace.SequenceRule.RangeSize;
import io.tidemark.core.state.Store;
import io.tidemark.core.state.Tables;
import io.tidemark.core.state.View;
import io.tidemark.core.value.ClusterSecret;
import io.tidemark.core.value.IdRange;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.Membership;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.TenantId;
import io.tidemark.core.value.TimeWindow;
import io.tidemark.core.window.WindowOutcome;
import io.tidemark.core.window.WindowOwner;
import io.tidemark.core.window.WorkerClass;
import io.tidemark.core.window.WorkerKey;
import io.tidemark.layout.TimestampLayout;
import io.tidemark.period.Period;
import io.tidemark.period.Reset;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A cluster with seeded random activity: processes register, namespaces are created and deleted,
 * and ranges and windows are reserved. Every restored cluster uses the same names and rules. After
 * the backup, the activity stays within the restore's bounds.
 */
final class RandomClusterRun {

  /** The total clock skew: clocks may be off by half of this in either direction. */
  static final long CLOCK_ERROR_MILLIS_MAX = 10_000;

  private static final long HOUR = 3_600_000;
  private static final long DAY = 24 * HOUR;
  private static final List<NodeName> NODES =
      List.of(new NodeName("n1"), new NodeName("n2"), new NodeName("n3"));
  private static final NamespaceName EVENTS = new NamespaceName("events");
  private static final List<WorkerClass> CLASSES =
      List.of(new WorkerClass(1, 1), new WorkerClass(1_000, 1), WorkerClass.DEFAULT);

  /** A name always has the same rule, because under another rule new values could print old IDs. */
  private static final Map<NamespaceName, SequenceRule> RULES =
      Map.of(
          new NamespaceName("plain"),
          SequenceRule.DEFAULT,
          new NamespaceName("monotonic"),
          SequenceRule.DEFAULT.withMode(SequenceMode.MONOTONIC),
          new NamespaceName("steps"),
          SequenceRule.plain(SequenceMode.RANGE, 7, 13, 9_000, new RangeSize(1, 100)),
          new NamespaceName("steps-of-one-by-one"),
          SequenceRule.plain(
              SequenceMode.MONOTONIC, 0, 1_000_000_000, 1L << 62, new RangeSize(1, 100)),
          new NamespaceName("last"),
          SequenceRule.plain(
              SequenceMode.RANGE,
              SequenceRule.VALUE_MAX - 1_000,
              9,
              SequenceRule.VALUE_MAX,
              new RangeSize(1, 100)),
          new NamespaceName("short"),
          SequenceRule.DEFAULT.withTemplate("S{seq:2}", Reset.NONE, "UTC"),
          new NamespaceName("opaque"),
          SequenceRule.DEFAULT.withTemplate("{opaque:6}", Reset.NONE, "UTC"),
          new NamespaceName("daily"),
          SequenceRule.DEFAULT
              .withTemplate("{date:yyyyMMdd}-{seq:5}", Reset.DAILY, "Europe/Berlin")
              .withLate(2 * DAY),
          new NamespaceName("hourly"),
          SequenceRule.DEFAULT
              .withMode(SequenceMode.MONOTONIC)
              .withTemplate("{date:yyyyMMddHH}-{seq:5}", Reset.HOURLY, "UTC"));

  /**
   * How much this cluster may still reserve. A line that it hasn't used yet may rise by the full
   * bound.
   */
  record Bounds(long valuesMax, long incarnationsMax) {}

  private final Store store;
  private final Random random;
  private final Allocations allocations;
  private final Set<NamespaceName> usedBefore;
  private final List<NamespaceName> names = RULES.keySet().stream().sorted().toList();
  private final Map<NodeName, Long> timeShift = new HashMap<>();
  private final Map<String, Long> risen = new HashMap<>();
  private Bounds bounds = new Bounds(1 << 20, 1 << 20);
  private long nowMillis;
  private long lastNonce;
  private long incarnations;

  RandomClusterRun(Store store, Random random, Allocations allocations, long nowMillis) {
    this.store = store;
    this.random = random;
    this.allocations = allocations;
    this.nowMillis = nowMillis;
    this.usedBefore = allocations.names();
    store.writeOnly(tables ->
        ReplicatedState.changeMembers(
            tables, next(tables), Membership.ofVoters(Set.copyOf(NODES))));
    NODES.forEach(this::register);
  }

  long nowMillis() {
    return nowMillis;
  }

  /** Limits how much the cluster reserves from now on. */
  void limitTo(Bounds limits) {
    bounds = limits;
    risen.clear();
    incarnations = 0;
  }

  void run(int steps) {
    for (int i = 0; i < steps; i++) {
      step();
    }
  }

  private void step() {
    NodeName node = oneOf(NODES);
    switch (random.nextInt(13)) {
      case 0 -> register(node);
      case 1 -> passTime();
      case 2 ->
          propose(node, new NamespaceCommand.DeleteNamespace(oneOf(names), Precondition.none()));
      case 3, 4 -> put(node, oneOf(names));
      case 5 -> claim(node);
      case 6 -> raise(node, oneOf(names));
      case 7 -> stamp(node);
      default -> reserve(node, oneOf(names));
    }
  }

  private void passTime() {
    nowMillis += random.nextInt(4) == 0 ? random.nextLong(8 * HOUR) : random.nextLong(30_000);
    NODES.forEach(node -> propose(node, new IncarnationCommand.ReportClock()));
  }

  private void register(NodeName node) {
    if (incarnations >= bounds.incarnationsMax()) {
      return;
    }
    incarnations++;
    // The time zone data of any two nodes may differ by the bound.
    timeShift.put(
        node,
        random.nextLong(LineStarts.TABLES_DIFFER_MILLIS_MAX)
            - LineStarts.TABLES_DIFFER_MILLIS_MAX / 2);
    Outcome outcome =
        apply(
            node,
            IncarnationNumber.NONE,
            TestCommands.registerIncarnation(
                "process-" + random.nextLong(), ClusterSecret.of(new byte[ClusterSecret.BYTES])));
    if (outcome
        instanceof IncarnationOutcome.IncarnationRegistered(IncarnationNumber number, long epoch)) {
      allocations.incarnation(number);
    }
  }

  /** The operator truthfully declares that some names were never used. */
  private void put(NodeName node, NamespaceName name) {
    boolean neverIssued = random.nextBoolean() && !usedBefore.contains(name);
    Outcome outcome =
        propose(
            node,
            new NamespaceCommand.PutNamespace(
                name,
                NamespaceRule.of(Objects.requireNonNull(RULES.get(name))),
                Precondition.none(),
                neverIssued,
                false));
    if (outcome instanceof NamespaceOutcome.NamespacePut(NamespaceRecord namespace, boolean created)
        && namespace.generation() == 1
        && created) {
      allocations.namespaceNumber(namespace.number());
    }
  }

  /** Reserves timestamps by a clock that may be far off, also in a namespace that was deleted. */
  private void stamp(NodeName node) {
    if (random.nextInt(4) == 0) {
      propose(node, new NamespaceCommand.DeleteNamespace(EVENTS, Precondition.none()));
      return;
    }
    propose(
        node,
        TestCommands.putNamespace(EVENTS, NamespaceRule.of(Kind.TIMESTAMP), Precondition.none()));
    long millis = nowMillis + random.nextLong(-70_000, 70_000);
    Command command =
        new LineCommand.ReserveTimestamps(
            EVENTS,
            Objects.requireNonNull(run(EVENTS)).generation(),
            TimestampLayout.start(millis, random.nextLong()),
            1 + random.nextInt(60),
            millis + random.nextLong(20_000));
    if (propose(node, command) instanceof LineOutcome.RangeReserved reserved) {
      allocations.values(EVENTS, reserved.label(), reserved.range());
    }
  }

  private void claim(NodeName node) {
    WorkerClass workerClass = oneOf(CLASSES);
    long end = nowMillis + random.nextLong(70_000);
    if (propose(node, TestCommands.claimWorker(workerClass, end))
        instanceof WindowOutcome.WorkerClaimed(WorkerKey worker, TimeWindow window)) {
      allocations.window(worker, window, current(node));
      Command extend =
          TestCommands.extendWindow(
              new WindowOwner.Worker(worker), window.endMillis(), end + random.nextLong(20_000));
      if (propose(node, extend) instanceof WindowOutcome.WindowExtended(TimeWindow next)) {
        allocations.window(worker, next, current(node));
      }
    }
  }

  private void reserve(NodeName node, NamespaceName name) {
    NamespaceRecord namespace = run(name);
    if (namespace == null) {
      return;
    }
    Line line = line(node, name);
    long left = bounds.valuesMax() - risen.getOrDefault(line.key(), 0L);
    if (left < 1) {
      return;
    }
    LineCommand.ReserveRange command =
        TestCommands.reserveRange(
            name,
            namespace.generation(),
            line.label(),
            1,
            Math.min(left, 1 + random.nextInt(60)),
            line.period(),
            line.late());
    if (propose(node, command)
        instanceof
        LineOutcome.RangeReserved(
            long number,
            PeriodLabel label,
            IdRange range,
            long generation,
            TimeWindow period,
            _)) {
      risen.merge(line.key(), range.count(), Long::sum);
      allocations.values(name, label, range);
    }
  }

  private void raise(NodeName node, NamespaceName name) {
    NamespaceRecord namespace = run(name);
    if (namespace == null) {
      return;
    }
    SequenceRule rule = Objects.requireNonNull(RULES.get(name));
    Line line = line(node, name);
    LineKey key = new LineKey(namespace.tenant(), namespace.number(), line.label());
    LineRecord stored =
        store.read(view -> Optional.ofNullable(view.table(LineRecord.TABLE).get(key))).orElse(null);
    long mark =
        stored == null
            ? store.read(view -> Lines.firstValue(view, namespace, line.label(), line.period()))
            : stored.highWaterMark();
    long left = bounds.valuesMax() - risen.getOrDefault(line.key(), 0L);
    long by = Math.min(left, random.nextInt(20));
    Command command =
        new LineCommand.RaiseHighWaterMark(
            name, line.label(), mark + by * rule.step(), line.period());
    if (mark <= SequenceRule.VALUE_MAX - by * rule.step()
        && propose(node, command) instanceof LineOutcome.HighWaterMarkRaised(long from, long to)) {
      risen.merge(line.key(), (to - from) / rule.step(), Long::sum);
    }
  }

  private record Line(String key, PeriodLabel label, TimeWindow period, boolean late) {}

  /** Picks the line of the node's current period, of the next one, or of an earlier one. */
  private Line line(NodeName node, NamespaceName name) {
    SequenceRule rule = Objects.requireNonNull(RULES.get(name));
    if (rule.periods().reset() == Reset.NONE) {
      return new Line(name.value(), PeriodLabel.NONE, TimeWindow.EMPTY, false);
    }
    boolean tabled = !rule.periods().zone().equals(SequenceRule.ZONE_DEFAULT);
    long shift = tabled ? timeShift.getOrDefault(node, 0L) : 0;
    boolean late = rule.periods().lateMillis() > 0 && random.nextInt(4) == 0;
    long back = late ? random.nextLong(3 * DAY) : 0;
    long local = nowMillis + shift + random.nextLong(60_000) - back;
    LocalDate day = LocalDate.ofEpochDay(Math.floorDiv(local, DAY));
    boolean daily = rule.periods().reset() == Reset.DAILY;
    int hour = daily ? 0 : (int) (Math.floorMod(local, DAY) / HOUR);
    Period period = rule.periods().reset().periodOf(day, hour);
    long begin = day.toEpochDay() * DAY + hour * HOUR - shift;
    return new Line(
        name + "/" + period.label(),
        new PeriodLabel(period.label()),
        new TimeWindow(begin, begin + (daily ? DAY : HOUR)),
        late);
  }

  private @Nullable NamespaceRecord run(NamespaceName name) {
    return store
        .read(view ->
            Optional.ofNullable(
                view.table(NamespaceRecord.TABLE).get(new NamespaceKey(TenantId.DEFAULT, name))))
        .filter(namespace -> !namespace.deleted())
        .orElse(null);
  }

  private IncarnationNumber current(NodeName node) {
    return store.read(View::cluster).current().getOrDefault(node, IncarnationNumber.NONE);
  }

  private Outcome propose(NodeName node, Command command) {
    return apply(node, current(node), command);
  }

  private Outcome apply(NodeName node, IncarnationNumber incarnation, Command command) {
    long clock = nowMillis + random.nextLong(CLOCK_ERROR_MILLIS_MAX) - CLOCK_ERROR_MILLIS_MAX / 2;
    Envelope envelope =
        new Envelope(node, incarnation, clock, ++lastNonce, TenantId.DEFAULT, "", "", 1, command);
    return store
        .write(tables -> ReplicatedState.apply(tables, next(tables), new Entry(List.of(envelope))))
        .getFirst()
        .outcome();
  }

  private static LogPosition next(Tables tables) {
    return new LogPosition(1, tables.cluster().applied().index() + 1);
  }

  private <T> T oneOf(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
