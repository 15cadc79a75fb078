package io.tidemark.simulation;

import io.tidemark.core.TestCommands;
import io.tidemark.core.command.Command;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.line.LineKey;
import io.tidemark.core.namespace.Form;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespaceCommand;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.namespace.SequenceRule.RangeSize;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.TenantId;
import io.tidemark.core.window.WindowCommand;
import io.tidemark.core.window.WindowOwner;
import io.tidemark.core.window.WorkerClass;
import io.tidemark.core.window.WorkerKey;
import io.tidemark.period.Reset;
import java.util.List;
import java.util.TreeMap;

/** Generates valid and invalid requests from clients and operators. */
final class Workload {

  private static final NamespaceName ORDERS = new NamespaceName("orders");
  private static final NamespaceName PARCELS = new NamespaceName("parcels");
  private static final NamespaceName INVOICES = new NamespaceName("invoices");
  private static final NamespaceName TICKETS = new NamespaceName("tickets");
  private static final NamespaceName HOURS = new NamespaceName("hours");

  /** All sequences that clients request values from. */
  static final List<NamespaceName> SEQUENCES = List.of(ORDERS, PARCELS, TICKETS, INVOICES, HOURS);

  /** How long past hours may be kept open. A simulated hour lasts eight seconds. */
  private static final List<Long> LATE_MILLIS = List.of(0L, 6_000L, 20_000L);

  /** Includes a class whose ticks don't divide a second, and one with very few numbers. */
  static final List<WorkerClass> WORKER_CLASSES =
      List.of(
          WorkerClass.DEFAULT,
          new WorkerClass(10, 3),
          new WorkerClass(300, 3),
          new WorkerClass(1_000, 3),
          new WorkerClass(1, 1));

  private final World world;
  private final Chance chance;
  private final AccessWorkload accessWorkload;
  private final DocumentWorkload documentWorkload;
  private final CompensationWorkload compensationWorkload;
  private final RegisterWorkload registerWorkload;
  private final SeriesWorkload seriesWorkload;
  private boolean quiet;

  Workload(World world) {
    this.world = world;
    this.chance = world.chance;
    this.accessWorkload = new AccessWorkload(chance);
    this.compensationWorkload = new CompensationWorkload(chance);
    this.documentWorkload = new DocumentWorkload(chance, compensationWorkload);
    this.registerWorkload = new RegisterWorkload(chance, world.books);
    this.seriesWorkload = new SeriesWorkload(chance);
  }

  /** The only line of a namespace without periods. */
  static LineKey line(long namespaceNumber) {
    return new LineKey(TenantId.DEFAULT, namespaceNumber, PeriodLabel.NONE);
  }

  void begin() {
    requests();
    operations();
  }

  /** Generates only plain requests from now on. */
  void becomeQuiet() {
    quiet = true;
  }

  private void requests() {
    for (Member member : world.machines) {
      for (IssuingProcess process : member.processes()) {
        if (process.serves() && chance.percent(70)) {
          request(process);
        }
      }
    }
    world.scheduler.after(chance.between(50L, quiet ? 600L : 300L), this::requests);
  }

  private void request(IssuingProcess process) {
    if (quiet) {
      process.issueFromRange(ORDERS, 1);
      process.issueInOrder(INVOICES);
      process.issueStamp();
      process.issueSnowflake(WorkerClass.DEFAULT);
      return;
    }
    // Issuers forward requests that name a period.
    switch (chance.between(0, process.member().isIssuer() ? 11 : 12)) {
      case 12 -> process.issueLate(HOURS, chance.between(1, 4));
      case 10, 11 -> process.issueFromRange(HOURS, chance.between(1, 6));
      case 0, 1 -> process.issueFromRange(ORDERS, chance.between(1, 6));
      case 2 -> process.issueFromRange(PARCELS, chance.between(1, 6));
      case 3 -> process.issueFromRange(TICKETS, chance.between(1, 6));
      case 4, 5 -> process.issueInOrder(INVOICES);
      case 6, 7 -> issueStamps(process);
      case 8 -> issueSnowflakes(process);
      default -> process.reportClock();
    }
  }

  private void issueStamps(IssuingProcess process) {
    int count = chance.between(1, 8);
    for (int i = 0; i < count && process.isAlive(); i++) {
      process.issueStamp();
    }
  }

  private void issueSnowflakes(IssuingProcess process) {
    WorkerClass workerClass = workerClass();
    int count = chance.between(1, 6);
    for (int i = 0; i < count; i++) {
      process.issueSnowflake(workerClass);
    }
  }

  /** Often picks the same class, so that a number is claimed again soon after its release. */
  private WorkerClass workerClass() {
    return chance.percent(60) ? WorkerClass.DEFAULT : chance.oneOf(WORKER_CLASSES);
  }

  private void operations() {
    List<Member> running = world.running();
    if (!running.isEmpty()) {
      List<IssuingProcess> processes = chance.oneOf(running).processes();
      IssuingProcess process = chance.oneOf(processes);
      if (process.serves()) {
        operation(process);
        if (!quiet && chance.percent(25)) {
          documentWorkload.operate(process);
        }
        if (!quiet && chance.percent(40)) {
          compensationWorkload.operate(process);
        }
        if (!quiet && world.scenario.register() && chance.percent(70)) {
          registerWorkload.operate(process);
        }
        if (!quiet && chance.percent(15)) {
          seriesWorkload.operate(process);
        }
      }
    }
    world.scheduler.after(chance.between(100L, 900L), this::operations);
  }

  private void operation(IssuingProcess process) {
    if (quiet) {
      for (NamespaceName name : SEQUENCES) {
        if (process.namespace(name) == null) {
          propose(process, put(name, ruleOf(name), new Precondition.Absent()));
        }
      }
      return;
    }
    NamespaceName name = chance.oneOf(SEQUENCES);
    switch (chance.between(0, 17)) {
      case 15, 16, 17 -> accessWorkload.operate(process);
      case 0, 1, 2 -> propose(process, put(name, ruleOf(name), new Precondition.Absent()));
      case 3 -> propose(process, put(name, relabelled(name), precondition(process, name)));
      case 4 -> changeFrozen(process, name);
      case 5 -> propose(process, delete(name, precondition(process, name)));
      case 6 -> propose(process, raise(process, name));
      case 7, 8, 9 -> process.releaseWorker(workerClass());
      case 10 -> process.sealRanges();
      case 11 -> propose(process, put(passing(), ruleOf(ORDERS), Precondition.none()));
      case 12 -> reserveBoth(process, name, chance.oneOf(SEQUENCES));
      default -> invalidCommand(process, name);
    }
  }

  /**
   * The second namespace may not exist or may have no values for this period. The first reservation
   * is then rolled back.
   */
  private void reserveBoth(IssuingProcess process, NamespaceName first, NamespaceName second) {
    NamespaceRecord namespace = process.namespace(first);
    if (namespace != null) {
      LineCommand.ReserveRange command =
          TestCommands.reserveRange(
              first, namespace.generation(), PeriodLabel.NONE, 1, chance.between(1, 6));
      process.proposer().proposeBoth(command, second, OutcomeCallback.IGNORED);
    }
  }

  /** Well-formed commands that make no sense. Each must be refused, and none may throw. */
  private void invalidCommand(IssuingProcess process, NamespaceName name) {
    long any = chance.oneOf(List.of(Long.MIN_VALUE, -1L, 0L, 1L, Long.MAX_VALUE, chance.anyLong()));
    long generation = chance.between(0, 3);
    WorkerKey worker = new WorkerKey(chance.oneOf(WORKER_CLASSES), chance.between(0, 1));
    Command command =
        switch (chance.between(0, 12)) {
          case 11, 12 -> stretched(process);
          case 0 -> TestCommands.reserveRange(name, generation, PeriodLabel.NONE, any, any);
          case 1 -> TestCommands.reserveRange(name, generation, new PeriodLabel("2030"), 1, 1);
          case 2 -> TestCommands.reserveRange(NamespaceName.DEFAULT, 1, PeriodLabel.NONE, 1, 1);
          case 3 ->
              TestCommands.extendWindow(
                  new WindowOwner.TimeLine(new IncarnationNumber(chance.between(0, 9))), any, any);
          case 4 -> TestCommands.extendWindow(new WindowOwner.Worker(worker), any, any);
          case 5 -> TestCommands.claimWorker(worker.workerClass(), any);
          case 6 -> TestCommands.releaseWorker(new WorkerKey(new WorkerClass(7, 2), 3), any);
          case 7 -> new LineCommand.SealRange(any, PeriodLabel.NONE, chance.anyLong(), any);
          case 8 -> TestCommands.raiseHighWaterMark(name, PeriodLabel.NONE, any);
          case 9 -> delete(NamespaceName.DEFAULT, Precondition.none());
          default -> new Command.Unrecognized("from-the-future");
        };
    if (isHarmless(process, command)) {
      int level = chance.percent(10) ? FeatureLevel.LATEST + 1 : command.featureLevel();
      process.proposer().proposeAtLevel(command, level, OutcomeCallback.IGNORED);
    }
  }

  /** Excludes extensions of the process's own time line, which could be granted by accident. */
  private boolean isHarmless(IssuingProcess process, Command command) {
    return !(command
            instanceof WindowCommand.ExtendWindow(WindowOwner.TimeLine line, long a, long b, _)
        && line.incarnation().equals(process.incarnation()));
  }

  private static Command put(NamespaceName name, NamespaceRule rule, Precondition precondition) {
    return TestCommands.putNamespace(name, rule, precondition);
  }

  private static Command delete(NamespaceName name, Precondition precondition) {
    return new NamespaceCommand.DeleteNamespace(name, precondition);
  }

  /** A past period, with its end moved past the present. */
  private Command stretched(IssuingProcess process) {
    NamespaceRecord namespace = process.namespace(HOURS);
    SimulatedCalendar.Span span =
        SimulatedCalendar.of(process.member().name())
            .stretched(process.member().clock().wallMillis(), chance.between(1, 3));
    return TestCommands.reserveRange(
        HOURS, namespace == null ? 1 : namespace.generation(), span.label(), 1, 5, span.window());
  }

  private Command raise(IssuingProcess process, NamespaceName name) {
    if (name.equals(HOURS)) {
      SimulatedCalendar.Span span =
          SimulatedCalendar.of(process.member().name()).at(process.member().clock().wallMillis());
      return new LineCommand.RaiseHighWaterMark(
          name, span.label(), chance.between(0, 200), span.window());
    }
    NamespaceRecord namespace = process.namespace(name);
    Replica replica = process.member().replica();
    long mark =
        namespace == null || replica == null
            ? 0
            : replica.store().highWaterMarkOrZero(line(namespace.number()));
    return TestCommands.raiseHighWaterMark(
        name, PeriodLabel.NONE, mark + chance.between(-20L, 60L));
  }

  private static void propose(IssuingProcess process, Command command) {
    process.proposer().propose(command, OutcomeCallback.IGNORED);
  }

  private NamespaceName passing() {
    return new NamespaceName("passing-" + chance.between(0, 99));
  }

  private Precondition precondition(IssuingProcess process, NamespaceName name) {
    NamespaceRecord namespace = process.namespace(name);
    long generation = namespace == null ? 1 : namespace.generation();
    return chance.oneOf(
        List.of(
            Precondition.none(),
            new Precondition.Present(),
            new Precondition.AtGeneration(generation)));
  }

  private static NamespaceRule ruleOf(NamespaceName name) {
    SequenceRule rule = SequenceRule.DEFAULT;
    if (name.equals(INVOICES)) {
      rule = rule.withMode(SequenceMode.MONOTONIC);
    } else if (name.equals(PARCELS)) {
      rule =
          SequenceRule.plain(
              SequenceMode.RANGE, 5, 7, SequenceRule.VALUE_MAX, new RangeSize(1, 100));
    } else if (name.equals(TICKETS)) {
      rule = SequenceRule.plain(SequenceMode.RANGE, 0, 3, 1_000, new RangeSize(1, 100));
    } else if (name.equals(HOURS)) {
      rule = rule.withTemplate("{date:yyyyMMddHH}-{seq:3}", Reset.HOURLY, "Europe/Berlin");
    }
    return NamespaceRule.of(rule);
  }

  private NamespaceRule relabelled(NamespaceName name) {
    TreeMap<String, String> labels = new TreeMap<>();
    labels.put("colour", chance.oneOf(List.of("red", "green")));
    NamespaceRule rule = ruleOf(name);
    SequenceRule sequence = rule.sequence();
    if (name.equals(HOURS) && sequence != null) {
      sequence = sequence.withLate(chance.oneOf(LATE_MILLIS));
    }
    return new NamespaceRule(
        rule.kind(), sequence, rule.description(), labels, Form.standardOf(rule.kind()), 0);
  }

  private void changeFrozen(IssuingProcess process, NamespaceName name) {
    NamespaceRecord namespace = process.namespace(name);
    boolean frozen = namespace != null && namespace.pastUse().reserved();
    propose(process, put(frozen ? name : passing(), otherwise(name), Precondition.none()));
  }

  /** Returns a rule that prints different IDs, or an invalid one. */
  private NamespaceRule otherwise(NamespaceName name) {
    return switch (chance.between(0, 2)) {
      case 0 -> NamespaceRule.of(Kind.ULID);
      case 1 ->
          NamespaceRule.of(
              SequenceRule.plain(
                  ruleMode(name), 2, 2, SequenceRule.VALUE_MAX, new RangeSize(1, 9)));
      default ->
          new NamespaceRule(
              Kind.SEQUENCE, null, "", new TreeMap<>(), Form.standardOf(Kind.SEQUENCE), 0);
    };
  }

  private static SequenceMode ruleMode(NamespaceName name) {
    return name.equals(INVOICES) ? SequenceMode.MONOTONIC : SequenceMode.RANGE;
  }
}
