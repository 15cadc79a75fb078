package io.tidemark.simulation;

import io.tidemark.core.CompositeCommands;
import io.tidemark.core.StableClusterFields;
import io.tidemark.core.access.AccessOutcome;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.ProposalId;
import io.tidemark.core.command.Reply;
import io.tidemark.core.compensation.CompensationOutcome;
import io.tidemark.core.document.IdempotentOutcome;
import io.tidemark.core.event.EventOutcome;
import io.tidemark.core.incarnation.IncarnationOutcome;
import io.tidemark.core.issuer.IssuerCommand;
import io.tidemark.core.issuer.IssuerOutcome;
import io.tidemark.core.lease.LeaseOutcome;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.LineOutcome;
import io.tidemark.core.line.LineRecord;
import io.tidemark.core.namespace.NamespaceOutcome;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.series.SeriesOutcome;
import io.tidemark.core.state.ClusterRecord;
import io.tidemark.core.state.EventHead;
import io.tidemark.core.transaction.TransactionOutcome;
import io.tidemark.core.value.IdRange;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.window.WindowCommand;
import io.tidemark.core.window.WindowOutcome;
import io.tidemark.core.window.WindowOwner;
import io.tidemark.core.window.WorkerKey;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The checker. It observes every applied entry and every issued ID, and fails the run at the first
 * violated {@link Invariant}. It tracks its own state and never relies on the core for a verdict.
 */
final class Ledger {

  private record Decided(List<Reply> replies, long digest) {}

  private final Scenario scenario;
  private final Coverage coverage;
  private final Scheduler scheduler;
  private final List<Decided> decided = new ArrayList<>();
  private final LineLedger lines = new LineLedger();
  private final TimeLedger times;
  private final AccessLedger access;
  private final IssuerLedger issuers;
  private final DocumentLedger documents;
  private final RegisterLedger register;
  private final SeriesLedger series;
  private final AttemptLedger attempts = new AttemptLedger();
  private final LeaseLedger leases = new LeaseLedger();
  private final UsageLedger usage = new UsageLedger();
  private final EventLedger events = new EventLedger();
  private final CompensationLedger compensations;
  private final Map<IncarnationNumber, EnumSet<Service>> served = new HashMap<>();
  private final Map<Long, NamespaceKey> namespaces = new HashMap<>();
  private final Map<Rule, Long> rulesReplaced = new HashMap<>();

  /** The state after the latest entry. */
  private long lastRowsDigest;

  private @Nullable ClusterRecord lastCluster;

  private record Rule(long namespace, long generation) {}

  /** How long the rules keep past periods open, by namespace number. */
  private final Map<Long, Long> lateMillis = new HashMap<>();

  Ledger(Scenario scenario, Coverage coverage, Scheduler scheduler) {
    this.scenario = scenario;
    this.coverage = coverage;
    this.scheduler = scheduler;
    this.access = new AccessLedger(coverage);
    this.issuers = new IssuerLedger(scenario, coverage, scheduler);
    this.documents = new DocumentLedger(coverage, lines);
    this.register = new RegisterLedger(coverage);
    this.series = new SeriesLedger(coverage);
    this.compensations = new CompensationLedger(coverage);
    this.times =
        new TimeLedger(coverage, scenario.mutant() != Mutant.SUPERSEDED_NOT_FENCED_NOR_WATCHED);
  }

  /** Records that the cluster starts with these rows, which were restored from a backup. */
  void restoredFrom(LostCluster old, SimulatedStore rows) {
    times.beginAt(LostCluster.TIME_MILLIS);
    events.beginAt(EventHead.of(rows));
    register.restoredFrom(old);
    series.restoredFrom(old);
    usage.applied(List.of(), rows);
  }

  /**
   * Records that a replica applied an entry. The first replica to do so is the reference for the
   * others.
   */
  void applied(NodeName replica, Logged logged, List<Reply> replies, SimulatedStore after) {
    int index = (int) logged.position().index();
    Decided now = new Decided(replies, after.digest());
    if (index < decided.size()) {
      if (!decided.get(index).equals(now)) {
        throw new InvariantViolation(
            Invariant.REPLICAS_AGREE,
            "%s differs from the others after %s: %s, not %s"
                .formatted(replica, logged, now, decided.get(index)));
      }
      return;
    }
    decided.add(now);
    checkRefusals(logged, replies, after);
    switch (logged) {
      case Logged.Nothing ignored -> {}
      case Logged.Voters voters -> times.membersAre(voters.names(), voters.listeners());
      case Logged.Commands commands -> {
        List<Envelope> envelopes = commands.entry().envelopes();
        for (int i = 0; i < envelopes.size(); i++) {
          checkReply(envelopes.get(i), replies.get(i), after);
        }
        times.checkJump(commands.entry(), replies, after);
        if (replies.stream().anyMatch(reply -> reply.outcome() instanceof AccessOutcome)) {
          access.checkRows(after);
        }
        documents.checkRows(after, after.cluster().replicatedTimeMillis());
        register.applied(after);
        events.checkChain(replies, after);
        compensations.checkRows(after);
        issuers.applied(after);
        usage.applied(replies, after);
      }
    }
  }

  private void checkRefusals(Logged logged, List<Reply> replies, SimulatedStore after) {
    ClusterRecord before = lastCluster;
    boolean refused =
        !replies.isEmpty()
            && replies.stream().allMatch(reply -> reply.outcome() instanceof Outcome.Rejected);
    if (refused
        && before != null
        && scenario.mutant().leavesTablesToTheCore()
        && (after.rowsDigest() != lastRowsDigest
            || !StableClusterFields.of(after.cluster()).equals(StableClusterFields.of(before)))) {
      throw new InvariantViolation(
          Invariant.REFUSAL_LEAVES_NOTHING,
          "%s was refused, %s, and changed the state".formatted(logged, replies));
    }
    lastRowsDigest = after.rowsDigest();
    lastCluster = after.cluster();
  }

  /** Returns the largest value that any client has received from a monotonic line. */
  long largestReceived(LineKey line) {
    return lines.receivedMax(line);
  }

  void issuedInOrder(IncarnationNumber by, LineKey line, long value, long largestReceived) {
    lines.issued(by, line, value);
    lines.received(line, value, largestReceived);
    served(by, Service.MONOTONIC);
  }

  void issued(IncarnationNumber by, LineKey line, long value, long generation) {
    checkRule(by, line.namespaceNumber(), generation);
    issuers.issued(by, line.namespaceNumber(), generation);
    lines.issued(by, line, value);
    served(by, Service.RANGE);
  }

  /** A client was told that every issuer but these has applied the rule. */
  void reportedInForce(NamespaceRecord rule, Set<IncarnationNumber> pending) {
    issuers.reportedInForce(rule, pending);
  }

  /** A UUIDv7 or ULID. */
  void issuedStamp(IncarnationNumber by, WindowStamper.Stamp stamp) {
    checkAge(by, stamp.since());
    times.stamped(new WindowOwner.TimeLine(by), by, 1, stamp);
    served(by, Service.STAMP);
  }

  void issuedSnowflake(IncarnationNumber by, WorkerKey worker, WindowStamper.Stamp stamp) {
    checkAge(by, stamp.since());
    int unitMillis = worker.workerClass().timeUnitMillis();
    times.stamped(new WindowOwner.Worker(worker), by, unitMillis, stamp);
    served(by, Service.SNOWFLAKE);
  }

  /** What the incarnation has issued since {@link #watchService()}. */
  EnumSet<Service> servedBy(IncarnationNumber incarnation) {
    return served.getOrDefault(incarnation, EnumSet.noneOf(Service.class));
  }

  void watchService() {
    served.clear();
  }

  long replicatedTimeMillis() {
    return times.replicatedTimeMillis();
  }

  private void served(IncarnationNumber by, Service service) {
    coverage.issued(service);
    served.computeIfAbsent(by, ignored -> EnumSet.noneOf(Service.class)).add(service);
  }

  private void checkAge(IncarnationNumber by, HeldSince since) {
    long ageMillis = scheduler.nowMillis() - since.trueMillis();
    if (ageMillis > scenario.holdMillisMax()) {
      throw new InvariantViolation(
          Invariant.HOLDING_EXPIRES,
          "incarnation %s issued from a holding %d ms old, the bound is %d ms"
              .formatted(by, ageMillis, scenario.holdMillisMax()));
    }
  }

  private void checkRule(IncarnationNumber by, long namespace, long generation) {
    Long replacedMillis = rulesReplaced.get(new Rule(namespace, generation));
    if (replacedMillis != null
        && scheduler.nowMillis() - replacedMillis > scenario.holdMillisMax()) {
      throw new InvariantViolation(
          Invariant.RULE_ENDS,
          "incarnation %s issued by generation %d of namespace %d, replaced %d ms ago; the bound is %d ms"
              .formatted(
                  by,
                  generation,
                  namespace,
                  scheduler.nowMillis() - replacedMillis,
                  scenario.holdMillisMax()));
    }
  }

  /** All earlier generations have been replaced by now. */
  private void ruleIs(NamespaceRecord namespace) {
    rulesReplaced.putIfAbsent(
        new Rule(namespace.number(), namespace.generation() - 1), scheduler.nowMillis());
  }

  private void checkReply(Envelope envelope, Reply reply, SimulatedStore after) {
    times.passed(envelope, reply);
    LateCommits.check(envelope.command(), reply, after.cluster().featureLevel(), coverage);
    DateEnds.check(envelope.command(), reply);
    series.decided(envelope, reply.outcome());
    if (register.decided(envelope.command(), reply)) {
      return;
    }
    if (CompositeCommands.isComposed(envelope)) {
      coverage.saw(
          reply.outcome() instanceof Outcome.Rejected
              ? Happening.TWO_REFUSED_AT_ONCE
              : Happening.TWO_RESERVED_AT_ONCE);
    }
    switch (reply.outcome()) {
      case IncarnationOutcome.IncarnationRegistered registered ->
          times.registered(envelope, registered.number());
      case IssuerOutcome.Leased(IncarnationNumber number) -> {
        if (envelope.command() instanceof IssuerCommand.Register command) {
          times.assigned(number, command.processNonce());
        } else {
          coverage.saw(Happening.ISSUER_RENEWED);
          issuers.checkLeased(envelope, reply.outcome());
        }
      }
      case IssuerOutcome.Left ignored -> coverage.saw(Happening.ISSUER_LEFT);
      case IncarnationOutcome.ClockReported ignored -> {}
      case EventOutcome.Recorded ignored -> {}
      case AccessOutcome changed -> access.decided(envelope, reply, changed);
      case IdempotentOutcome idempotent -> documents.decided(envelope, idempotent);
      case SeriesOutcome granted -> checkProposer(envelope, granted);
      case LeaseOutcome lease -> leases.decided(envelope, reply, lease);
      case TransactionOutcome.TransactionStored stored -> {
        attempts.decided(envelope.command(), stored);
        attempts.checkReopening(envelope.command(), stored, after.cluster());
        attempts.checkSharing(envelope.command(), stored, after.cluster().featureLevel());
        documents.decided(envelope, reply, stored);
        compensations.decided(envelope, stored);
      }
      case CompensationOutcome.CompensationStored stored -> {
        attempts.decided(envelope.command(), stored);
        compensations.decided(envelope, reply, stored, after);
      }
      case CompensationOutcome ignored -> {}
      case LineOutcome.RangeReserved reserved -> {
        checkProposer(envelope, reserved);
        checkRange(envelope, reserved);
        if (!reserved.label().equals(PeriodLabel.NONE)) {
          checkPeriod(envelope, reserved, reply.replicatedTimeMillis(), after);
        }
      }
      case WindowOutcome.WindowExtended extended -> {
        checkProposer(envelope, extended);
        if (envelope.command() instanceof WindowCommand.ExtendWindow command) {
          coverage.saw(Happening.WINDOW_EXTENDED);
          times.granted(command.owner(), envelope, extended.window());
        }
      }
      case WindowOutcome.WorkerClaimed claimed -> {
        checkProposer(envelope, claimed);
        times.granted(new WindowOwner.Worker(claimed.worker()), envelope, claimed.window());
      }
      case WindowOutcome.WorkerReleased ignored -> {
        if (envelope.command()
            instanceof WindowCommand.ReleaseWorker(WorkerKey worker, long until, _)) {
          coverage.saw(Happening.WORKER_RELEASED);
          times.released(worker, envelope.incarnation(), until);
        }
      }
      case NamespaceOutcome.NamespacePut put -> {
        checkNumber(put.namespace());
        ruleIs(put.namespace());
        register.ruleIs(envelope.command(), put.namespace());
        SequenceRule sequence = put.namespace().rule().sequence();
        lateMillis.put(
            put.namespace().number(), sequence == null ? 0L : sequence.periods().lateMillis());
        coverage.saw(Happening.NAMESPACE_CHANGED);
        if (put.created() && put.namespace().generation() > 1) {
          coverage.saw(Happening.NAMESPACE_RECREATED);
        }
      }
      case NamespaceOutcome.NamespaceDeleted gone -> {
        checkNumber(gone.tombstone());
        ruleIs(gone.tombstone());
      }
      case LineOutcome.RangeSealed ignored -> {
        if (envelope.command() instanceof LineCommand.SealRange seal) {
          coverage.saw(Happening.RANGE_SEALED);
          LineKey line = new LineKey(envelope.tenant(), seal.namespaceNumber(), seal.label());
          lines.sealed(line, seal.first(), seal.usedEnd());
        }
      }
      case LineOutcome.HighWaterMarkRaised ignored -> {
        if (envelope.command() instanceof LineCommand.RaiseHighWaterMark raise) {
          coverage.saw(Happening.MARK_RAISED);
          lines.raised(envelope.tenant(), raise, after);
        }
      }
      case Outcome.Rejected rejected -> {
        coverage.refused(rejected.reason());
        access.refused(envelope, rejected);
      }
      default -> throw new AssertionError("unknown outcome " + reply.outcome());
    }
  }

  private void checkProposer(Envelope envelope, Outcome granted) {
    if (issuers.isIssuer(envelope.incarnation())) {
      issuers.checkLeased(envelope, granted);
    } else {
      times.checkCurrent(envelope, granted);
    }
  }

  private void checkRange(Envelope envelope, LineOutcome.RangeReserved reserved) {
    LineKey line = lineOf(envelope, reserved);
    boolean creates = envelope.command() instanceof LineCommand.CreateCounter;
    boolean direct =
        envelope.command() instanceof LineCommand.ReserveRange command
            && command.route() == LineCommand.Route.DIRECT;
    if (!creates && !direct) {
      lines.reserved(line, reserved.range(), envelope.incarnation());
    } else if (lines.incremented(line, reserved.range(), ProposalId.of(envelope))) {
      coverage.saw(Happening.INCREMENT_REPEATED);
    } else if (creates) {
      coverage.saw(Happening.COUNTER_CREATED);
    }
  }

  private static LineKey lineOf(Envelope envelope, LineOutcome.RangeReserved reserved) {
    IdRange range = reserved.range();
    if (range.count() < 1) {
      throw new InvariantViolation(Invariant.RANGES_DISJOINT, "an empty range: " + reserved);
    }
    return new LineKey(envelope.tenant(), reserved.namespaceNumber(), reserved.label());
  }

  private void checkPeriod(
      Envelope envelope,
      LineOutcome.RangeReserved reserved,
      long timeMillis,
      SimulatedStore after) {
    LineKey line = lineOf(envelope, reserved);
    boolean late =
        envelope.command() instanceof LineCommand.ReserveRange requested && requested.late();
    long lateMillisMax = late ? lateMillis.getOrDefault(reserved.namespaceNumber(), 0L) : 0;
    lines.periodIs(line, reserved.period(), timeMillis, lateMillisMax);
    if (reserved.period().endMillis() <= timeMillis) {
      coverage.saw(Happening.ISSUED_LATE);
    }
    if (envelope.command() instanceof LineCommand.ReserveRange command
        && !command.period().equals(reserved.period())) {
      coverage.saw(Happening.PERIOD_OF_OTHER_TABLES);
    }
    for (LineRecord closed : after.linesOf(reserved.namespaceNumber())) {
      if (closed.period().endMillis() <= timeMillis && closed.rangesKept() == 0) {
        coverage.saw(Happening.CLOSED_PERIOD_SHRUNK);
      }
    }
  }

  private void checkNumber(NamespaceRecord namespace) {
    NamespaceKey key = namespaces.putIfAbsent(namespace.number(), namespace.key());
    if (key != null && !key.equals(namespace.key())) {
      throw new InvariantViolation(
          Invariant.NAMESPACE_NUMBER_GIVEN_ONCE,
          "number %d belongs to both %s and %s"
              .formatted(namespace.number(), key, namespace.key()));
    }
  }
}
