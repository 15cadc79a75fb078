package io.tidemark.node.namespace.mark;

import io.tidemark.core.command.Command;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.document.IdempotentCommand;
import io.tidemark.core.document.IdempotentOutcome;
import io.tidemark.core.line.GapRecord;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.LineOutcome.HighWaterMarkRaised;
import io.tidemark.core.line.LineRecord;
import io.tidemark.core.line.Lines;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.series.SeriesCommand;
import io.tidemark.core.series.SeriesCounters;
import io.tidemark.core.state.View;
import io.tidemark.core.value.FieldFault;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.RequestHash;
import io.tidemark.core.value.TenantId;
import io.tidemark.layout.TimestampLayout;
import io.tidemark.node.cluster.peer.Peers;
import io.tidemark.node.issue.SeriesRoom;
import io.tidemark.node.issue.StoredNamespaces;
import io.tidemark.node.issue.period.PeriodCalendar;
import io.tidemark.node.issue.period.PeriodSpan;
import io.tidemark.node.issue.support.SequencePrinting;
import io.tidemark.node.log.ClientCommands;
import io.tidemark.node.log.ClusterState;
import io.tidemark.node.log.DiskGuard;
import io.tidemark.node.log.TenantShares;
import io.tidemark.node.namespace.mark.LeaderRanges.Move;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.period.Period;
import io.tidemark.template.Template;
import java.time.InstantSource;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Moves the high-water marks of sequences. */
public final class MarkService {

  /** How long the response to a change waits for all members to apply it. */
  static final long IN_FORCE_MILLIS_MAX = 1_000;

  private static final String WAY_BACK =
      "; if an earlier continue or import went too far, keep the gap, or stop using this namespace,"
          + " create a new namespace with the same rule, import the documents, and continue that"
          + " one after the right ID";

  private final ClientCommands commands;
  private final Peers peers;
  private final ClusterState state;
  private final LeaderRanges leader;
  private final TenantShares shares;
  private final DiskGuard disk;
  private final InstantSource wall;
  private final SequencePrinting printing;
  private final LineEnds ends;

  public MarkService(
      ClientCommands commands,
      Peers peers,
      ClusterState state,
      LeaderRanges leader,
      TenantShares shares,
      DiskGuard disk,
      InstantSource wall,
      SequencePrinting printing) {
    this.commands = commands;
    this.peers = peers;
    this.state = state;
    this.leader = leader;
    this.shares = shares;
    this.disk = disk;
    this.wall = wall;
    this.printing = printing;
    this.ends = new LineEnds(printing);
  }

  /**
   * Raises a high-water mark.
   *
   * @param key the idempotency key; null if there is none
   */
  public Raised raise(
      RequestContext context, NamespaceName name, Raise raise, @Nullable String key) {
    Raising raising = raising(context, name, raise, /* dryRun= */ false);
    Move<Command> move = raising.command();
    Move<Command> command =
        key == null
            ? move
            : (to, skip) ->
                idempotent(context, key, name, raise, move.to(raise.to(), null), move.to(to, skip));
    var committed =
        leader.moveMark(
            raising.namespace(),
            raising.label(),
            raise.to(),
            /* dryRun= */ false,
            (to, skip) -> commands.untilDecided(context, command.to(to, skip), Outcome.class));
    if (!isCounterSet(raise, raising.namespace())) {
      List<NodeName> applied = peers.applied(committed.position(), IN_FORCE_MILLIS_MAX).join();
      raising =
          raising.unconfirmedBy(
              peers.nodes().stream().filter(node -> !applied.contains(node)).toList());
    }
    return committed.outcome() instanceof IdempotentOutcome.Executed executed
        ? raised(
            raise, raising, (HighWaterMarkRaised) executed.stored().outcome(), executed.replayed())
        : raised(raise, raising, (HighWaterMarkRaised) committed.outcome(), false);
  }

  /** Returns whether it is a Redis {@code SET} of a key of which no node holds values. */
  private static boolean isCounterSet(Raise raise, @Nullable NamespaceRecord namespace) {
    SequenceRule rule = namespace == null ? null : namespace.rule().sequence();
    return rule != null
        && rule.mode() == SequenceMode.MONOTONIC
        && raise.reason().equals(GapRecord.REDIS_SET_REASON);
  }

  /** See {@link LeaderRanges#position}. */
  public Optional<LeaderRanges.Position> position(NamespaceRecord namespace) {
    return leader.position(namespace, PeriodLabel.NONE);
  }

  /**
   * Returns where a {@code timestamp} namespace stands: every ID that was issued is below its next
   * value, and no later one is.
   */
  public LeaderRanges.Position positionOfTimestamps(NamespaceRecord namespace) {
    long floor = TimestampLayout.first(state.readLocal(View::cluster).floor().timeMillis());
    return position(namespace)
        .map(line ->
            new LeaderRanges.Position(
                Math.max(line.next(), floor), Math.max(line.mark(), floor), line.inRange(), false))
        .orElseGet(() -> new LeaderRanges.Position(floor, floor, false, false));
  }

  /** See {@link LastRaise#below}. */
  public Optional<GapRecord> lastRaise(NamespaceRecord namespace, long mark) {
    return state.readLocal(view -> Optional.ofNullable(LastRaise.below(view, namespace, mark)));
  }

  /** Returns or throws what {@link #raise} would, and changes nothing. */
  public Raised previewRaise(RequestContext context, NamespaceName name, Raise raise) {
    Raising raising = raising(context, name, raise, /* dryRun= */ true);
    HighWaterMarkRaised outcome =
        leader.moveMark(
            raising.namespace(),
            raising.label(),
            raise.to(),
            /* dryRun= */ true,
            (to, skip) -> dryRun(context, raising.command().to(to, skip)));
    return raised(raise, raising, outcome, false);
  }

  /**
   * A raise that is ready to propose. Its namespace may be missing, because a retry is replayed
   * even after a deletion.
   *
   * @param command creates the command for a new mark
   */
  private record Raising(
      Move<Command> command,
      @Nullable NamespaceRecord namespace,
      String series,
      PeriodLabel label,
      List<String> warnings) {

    /** Adds a warning if nodes that have not applied the raise may hold ranges. */
    Raising unconfirmedBy(List<NodeName> nodes) {
      SequenceRule rule = namespace == null ? null : namespace.rule().sequence();
      if (nodes.isEmpty() || rule == null || rule.mode() != SequenceMode.RANGE) {
        return this;
      }
      String warning =
          "the mark is raised, but the nodes %s did not confirm it, and may issue lower values until limits.hold_millis_max has passed"
              .formatted(nodes);
      return new Raising(
          command,
          namespace,
          series,
          label,
          Stream.concat(warnings.stream(), Stream.of(warning)).toList());
    }
  }

  private Raised raised(
      Raise raise, Raising raising, HighWaterMarkRaised outcome, boolean replayed) {
    NamespaceRecord namespace = raising.namespace();
    // Redis' SET fails on any warning.
    boolean advises = !replayed && !raise.reason().equals(GapRecord.REDIS_SET_REASON);
    return state
        .ungated()
        .readLocal(view ->
            new Raised(
                outcome.from(),
                outcome.to(),
                replayed,
                namespace == null || namespace.rule().sequence() == null
                    ? null
                    : printing.nextId(
                        view, namespace, raising.series(), raising.label(), outcome.to()),
                Stream.concat(
                        raising.warnings().stream(),
                        advises && namespace != null
                            ? prefetchWarning(view, namespace, raising.series(), raising.label())
                            : Stream.empty())
                    .toList()));
  }

  /** Clients can hold IDs only of a line that has issued some, and never of a gapless one. */
  private static Stream<String> prefetchWarning(
      View view, NamespaceRecord namespace, String series, PeriodLabel label) {
    LineKey key = namespace.isGapless() ? null : Lines.key(view, namespace, series, label);
    LineRecord line = key == null ? null : view.table(LineRecord.TABLE).get(key);
    return line == null || line.reservedTotal() == 0
        ? Stream.empty()
        : Stream.of(
            "clients that prefetch IDs can still hand out lower numbers, by default for a minute;"
                + " wait that long before you insert rows with such numbers");
  }

  private static boolean isPlain(Raise raise) {
    return raise.series().isEmpty() && raise.reason().isEmpty();
  }

  private Raising raising(RequestContext context, NamespaceName name, Raise raise, boolean dryRun) {
    commands.requireReady();
    if (raise.reason().equals(GapRecord.REDIS_SET_REASON)) {
      requireRoomForGap(context.tenant());
    }
    // The command names the rule's generation, so a SET needs no round before it.
    if (dryRun
        || !state
            .ungated()
            .readLocal(
                view -> isCounterSet(raise, StoredNamespaces.find(view, context.tenant(), name)))) {
      state.catchUp();
    }
    Raising raising = state.readLocal(view -> raising(view, context.tenant(), name, raise));
    NamespaceRecord namespace = raising.namespace();
    if (namespace != null && SeriesCounters.areIn(namespace) && !raise.series().isEmpty()) {
      new SeriesRoom(disk, shares).require(namespace, List.of(raise.series()));
    }
    return raising;
  }

  /**
   * Applications may send {@code SET} in a loop, and each leaves a gap record. This check comes
   * before that of the namespace, so that a dry run can ask before a deleted key is revived.
   */
  private void requireRoomForGap(TenantId tenant) {
    disk.requireRoom();
    if (shares.isUsedUp(TenantShares.GAPS, tenant)) {
      throw ProblemException.refused(
          Problem.Code.LIMIT_REACHED,
          "tenant %s has used up its share of the cluster's gap records, and each SET that raises a key adds one; use tidemark namespace raise, or else %s"
              .formatted(tenant, shares.advice()));
    }
  }

  private Raising raising(View view, TenantId tenant, NamespaceName name, Raise raise) {
    if (isPlain(raise)) {
      NamespaceRecord namespace = StoredNamespaces.find(view, tenant, name);
      PeriodSpan span = spanOf(namespace, name, raise.period());
      Move<Command> command =
          (to, skip) ->
              skip == null || namespace == null
                  ? new LineCommand.RaiseHighWaterMark(name, span.label(), to, span.proposed())
                  : skipping(namespace, "", span, GapRecord.Cause.RAISED, "").to(to, skip);
      return new Raising(command, namespace, "", span.label(), opaqueWarning(namespace).toList());
    }
    NamespaceRecord namespace = StoredNamespaces.require(view, tenant, name);
    PeriodSpan span = spanOf(namespace, name, raise.period());
    if (SeriesCounters.areIn(namespace) && !raise.series().isEmpty()) {
      return new Raising(
          (to, _) -> new SeriesCommand.Raise(name, raise.series(), to),
          namespace,
          "",
          span.label(),
          List.of());
    }
    Move<Command> command =
        skipping(namespace, raise.series(), span, GapRecord.Cause.RAISED, raise.reason());
    String series = Lines.areBySeries(namespace) ? raise.series() : "";
    return new Raising(
        command,
        namespace,
        series,
        span.label(),
        Stream.concat(SeriesWarnings.of(view, namespace, series).stream(), opaqueWarning(namespace))
            .toList());
  }

  private static Move<Command> skipping(
      NamespaceRecord namespace,
      String series,
      PeriodSpan span,
      GapRecord.Cause cause,
      String reason) {
    return (to, skip) ->
        new LineCommand.SkipValues(
            namespace.name(),
            namespace.generation(),
            series,
            span.label(),
            span.proposed(),
            to,
            cause,
            reason,
            skip);
  }

  private static Stream<String> opaqueWarning(@Nullable NamespaceRecord namespace) {
    SequenceRule rule = namespace == null ? null : namespace.rule().sequence();
    Template template = rule == null ? null : rule.compiled();
    return template != null && template.isOpaque()
        ? Stream.of("each {opaque} sequence has its own order, so " + LastId.OPAQUE_ADVICE)
        : Stream.empty();
  }

  /** Returns the period that a raise names. */
  private PeriodSpan spanOf(
      @Nullable NamespaceRecord namespace, NamespaceName name, Optional<String> period) {
    SequenceRule rule = namespace == null ? null : namespace.rule().sequence();
    if (rule == null || (!rule.resets() && period.isEmpty())) {
      return PeriodSpan.ENDLESS;
    }
    Optional<Period> parsed = period.flatMap(label -> Period.parse(rule.recurrence(), label));
    Optional<PeriodCalendar> calendar = PeriodCalendar.of(rule);
    if (parsed.isEmpty() || calendar.isEmpty()) {
      String detail =
          !rule.resets()
              ? "is not for a namespace that never resets; leave it out"
              : "must be the label of the period to raise, such as %s"
                  .formatted(
                      rule.recurrence()
                          .periodOf(LocalDate.ofEpochDay(wall.millis() / 86_400_000), 0)
                          .label());
      throw ProblemException.refused(
          Problem.Code.RULE_INVALID,
          "the mark of %s can't be raised: period %s".formatted(name, detail),
          List.of(new FieldFault("period", detail)));
    }
    return calendar.get().spanOf(parsed.get());
  }

  private static Command idempotent(
      RequestContext context,
      String key,
      NamespaceName name,
      Raise raise,
      Command requested,
      Command command) {
    // Stored fingerprints contain the text of the plain command. The other one has the generation,
    // which may change between a request and its retry.
    List<String> fingerprint =
        requested instanceof LineCommand.RaiseHighWaterMark
            ? List.of(requested.toString())
            : List.of(
                name.value(),
                raise.period().orElse(""),
                raise.series(),
                Long.toString(raise.to()),
                raise.reason());
    return new IdempotentCommand.Execute(
        RequestHash.of(List.of(context.principal(), "raise", key)),
        RequestHash.of(fingerprint),
        command);
  }

  /**
   * Continues one line after the last ID that another system issued. Repeatable.
   *
   * @param reason shown in the gap report; may be empty
   */
  public Moved continueAfter(RequestContext context, NamespaceName name, String id, String reason) {
    return continueAfter(context, name, id, reason, /* dryRun= */ false);
  }

  private Moved continueAfter(
      RequestContext context, NamespaceName name, String id, String reason, boolean dryRun) {
    commands.requireReady();
    NamespaceRecord namespace =
        state.read(view -> StoredNamespaces.require(view, context.tenant(), name));
    if (SeriesCounters.areIn(namespace)) {
      throw ProblemException.refused(
          Problem.Code.WRONG_KIND,
          "the IDs of namespace %1$s don't show their series; continue them with POST /v1/namespaces/%1$s/series/seed"
              .formatted(name));
    }
    LastId last = state.readLocal(view -> LastId.parse(view, namespace, id));
    SequenceRule rule = namespace.sequenceAt(namespace.templateVersion());
    long valueMax =
        state.readLocal(view -> rule.bounded(last.series(), view.cluster().epoch()).max());
    if (last.mark() - rule.step() > valueMax) {
      throw LastId.invalid(
          id,
          "is longer than the max_length of %d characters; check the ID, or raise max_length"
              .formatted(rule.numbering().maxLength()));
    }
    Move<Command> command =
        skipping(namespace, last.series(), last.span(), GapRecord.Cause.EXTERNAL, reason);
    List<String> warnings =
        state.readLocal(view ->
            Stream.of(
                    SeriesWarnings.of(view, namespace, last.series()).stream(),
                    UnusedPeriods.ofContinuing(view, namespace, last, wall.millis()).stream(),
                    prefetchWarning(view, namespace, last.series(), last.span().label()))
                .flatMap(Function.identity())
                .toList());
    try {
      PeriodLabel label = last.span().label();
      HighWaterMarkRaised moved =
          continueAt(
              namespace,
              label,
              last.mark(),
              dryRun,
              (mark, skip) ->
                  dryRun
                      ? dryRun(context, command.to(mark, skip))
                      : move(context, command.to(mark, skip)));
      LineEnd line = state.readLocal(view -> ends.after(view, namespace, last, moved.to()));
      return new Moved(moved.from(), line, warnings);
    } catch (ProblemException e) {
      throw e.isRefusal(Problem.Code.MARK_NOT_RAISED)
          ? ProblemException.refused(Problem.Code.MARK_NOT_RAISED, e.problem().detail() + WAY_BACK)
          : e;
    }
  }

  /** Unlike a raise, this may name the value that is next anyway. */
  private HighWaterMarkRaised continueAt(
      NamespaceRecord namespace,
      PeriodLabel label,
      long next,
      boolean dryRun,
      Move<HighWaterMarkRaised> move) {
    return leader
            .position(namespace, label)
            .filter(line -> line.inRange() && line.next() == next)
            .isPresent()
        ? new HighWaterMarkRaised(next, next)
        : leader.moveMark(namespace, label, next, dryRun, move);
  }

  /** Returns or throws what {@link #continueAfter} would, and changes nothing. */
  public Moved previewContinue(RequestContext context, NamespaceName name, String id) {
    return continueAfter(context, name, id, "", /* dryRun= */ true);
  }

  private HighWaterMarkRaised dryRun(RequestContext context, Command command) {
    return state.gated(() -> commands.dryRun(context, command, HighWaterMarkRaised.class));
  }

  /** Commits a change, and waits until the members have applied it and dropped their ranges. */
  private HighWaterMarkRaised move(RequestContext context, Command command) {
    var committed = commands.untilDecided(context, command, HighWaterMarkRaised.class);
    peers.applied(committed.position(), IN_FORCE_MILLIS_MAX).join();
    return committed.outcome();
  }

  /**
   * A request to raise a mark.
   *
   * @param period the label of the line; empty for a namespace that never resets
   * @param series empty unless each series has its own counter
   * @param reason shown in the gap report; may be empty
   */
  public record Raise(Optional<String> period, String series, long to, String reason) {}

  /**
   * A high-water mark that was raised.
   *
   * @param replayed whether the request was a replay and changed nothing
   * @param nextId the ID at the new mark; null if none is left
   * @param warnings signs of a mistake, such as a mistyped series
   */
  public record Raised(
      long from, long to, boolean replayed, @Nullable String nextId, List<String> warnings) {}

  /**
   * Where a line ends.
   *
   * @param series null unless each series has its own counter
   * @param period null for a namespace that never resets
   * @param lastId the ID of the value before the mark; null if the mark is at the start
   * @param nextId the ID at the mark; null if none is left
   */
  public record LineEnd(
      @Nullable String series,
      @Nullable String period,
      @Nullable String lastId,
      long highWaterMark,
      @Nullable String nextId) {}

  /**
   * A line whose mark was moved.
   *
   * @param from the previous mark
   * @param warnings signs of a mistyped series, and lower numbers that may still appear
   */
  public record Moved(long from, LineEnd line, List<String> warnings) {}
}
