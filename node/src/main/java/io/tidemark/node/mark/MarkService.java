package io.tidemark.node.mark;

import io.tidemark.core.command.Command;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.document.IdempotentCommand;
import io.tidemark.core.document.IdempotentOutcome;
import io.tidemark.core.line.GapRecord;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.LineOutcome;
import io.tidemark.core.line.LineRecord;
import io.tidemark.core.line.Lines;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.RestoreHistory;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.registry.RegistryCommand;
import io.tidemark.core.registry.RegistryOutcome;
import io.tidemark.core.state.View;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.FieldFault;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.RequestHash;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.issue.IssuingService;
import io.tidemark.node.issue.period.PeriodCalendar;
import io.tidemark.node.issue.period.PeriodSpan;
import io.tidemark.node.issue.support.SequencePrinting;
import io.tidemark.node.log.ClientCommands;
import io.tidemark.node.log.LeaderTracker;
import io.tidemark.node.log.QuorumRead;
import io.tidemark.node.log.StateReader;
import io.tidemark.node.peer.Peers;
import io.tidemark.node.service.Marks;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import io.tidemark.period.Period;
import io.tidemark.period.Reset;
import java.time.InstantSource;
import java.time.LocalDate;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Moves high-water marks through the replicated log. */
public final class MarkService implements Marks {

  /** How long the response to a change waits for all members to apply it. */
  private static final long IN_FORCE_MILLIS_MAX = 1_000;

  private final ClientCommands commands;
  private final Peers peers;
  private final StateReader state;
  private final QuorumRead quorumRead;
  private final LeaderTracker leaderTracker;
  private final InstantSource wall;
  private final LineEnds ends;

  public MarkService(
      ClientCommands commands,
      Peers peers,
      StateReader state,
      QuorumRead quorumRead,
      LeaderTracker leaderTracker,
      InstantSource wall,
      SequencePrinting printing) {
    this.commands = commands;
    this.peers = peers;
    this.state = state;
    this.quorumRead = quorumRead;
    this.leaderTracker = leaderTracker;
    this.wall = wall;
    this.ends = new LineEnds(printing);
  }

  @Override
  public Result<Raised> raise(
      RequestContext context, NamespaceName name, Raise raise, @Nullable String key) {
    return afterRead(
        () -> {
          Command command = state.read(view -> raising(view, context.tenant(), name, raise));
          return move(
              context, key == null ? command : idempotent(context, key, name, raise, command));
        });
  }

  private Command raising(View view, TenantId tenant, NamespaceName name, Raise raise) {
    if (raise.series().isEmpty() && raise.reason().isEmpty()) {
      PeriodSpan span = spanOf(find(view, tenant, name), name, raise.period());
      return new LineCommand.RaiseHighWaterMark(name, span.label(), raise.to(), span.proposed());
    }
    requireRegistry(view, "a raise with a reason or a series");
    NamespaceRecord namespace = live(view, tenant, name);
    PeriodSpan span = spanOf(namespace, name, raise.period());
    return new LineCommand.SkipValues(
        name,
        namespace.generation(),
        raise.series(),
        span.label(),
        span.proposed(),
        raise.to(),
        GapRecord.Cause.RAISED,
        raise.reason());
  }

  /** Returns the period that a raise names. */
  private PeriodSpan spanOf(
      @Nullable NamespaceRecord namespace, NamespaceName name, Optional<String> period) {
    SequenceRule rule = namespace == null ? null : namespace.rule().sequence();
    if (rule == null || (rule.reset() == Reset.NONE && period.isEmpty())) {
      return PeriodSpan.ENDLESS;
    }
    Optional<Period> parsed = period.flatMap(label -> Period.parse(rule.recurrence(), label));
    Optional<PeriodCalendar> calendar = PeriodCalendar.of(rule);
    if (parsed.isEmpty() || calendar.isEmpty()) {
      String detail =
          rule.reset() == Reset.NONE
              ? "is not for a namespace that never resets; leave it out"
              : "must be the label of the period to raise, such as %s"
                  .formatted(
                      rule.recurrence()
                          .periodOf(LocalDate.ofEpochDay(wall.millis() / 86_400_000), 0)
                          .label());
      throw new RefusedException(
          Problem.refused(
              Problem.Code.RULE_INVALID,
              "the mark of %s can't be raised: period %s".formatted(name, detail),
              List.of(new FieldFault("period", detail))));
    }
    return calendar.get().spanOf(parsed.get());
  }

  private static Command idempotent(
      RequestContext context, String key, NamespaceName name, Raise raise, Command command) {
    // Stored fingerprints contain the text of the plain command. The other one has the generation,
    // which may change between a request and its retry.
    List<String> fingerprint =
        command instanceof LineCommand.RaiseHighWaterMark
            ? List.of(command.toString())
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

  private Result<Raised> move(RequestContext context, Command command) {
    return commands.untilDecided(
        context,
        command,
        (outcome, position) -> {
          boolean replayed =
              outcome instanceof IdempotentOutcome.Executed executed && executed.replayed();
          Outcome done =
              outcome instanceof IdempotentOutcome.Executed executed
                  ? executed.stored().outcome()
                  : outcome;
          return done instanceof LineOutcome.HighWaterMarkRaised(long from, long to)
              ? inForce(position, new Raised(from, to, replayed))
              : null;
        });
  }

  @Override
  public Result<Moved> continueAfter(
      RequestContext context, NamespaceName name, String id, String reason) {
    return afterRead(
        () -> {
          NamespaceRecord namespace =
              state.read(
                  view -> {
                    requireRegistry(view, "continuing after an ID");
                    return live(view, context.tenant(), name);
                  });
          LastId last = LastId.parse(namespace, id);
          if (state.read(view -> wouldBeForgotten(view, namespace, last))) {
            throw LastId.invalid(
                id,
                "is before the rule's start, which feature level 6 can't record; remove start from"
                    + " the rule and try again, or finish the upgrade");
          }
          Command command =
              new LineCommand.SkipValues(
                  name,
                  namespace.generation(),
                  last.series(),
                  last.span().label(),
                  last.span().proposed(),
                  last.mark(),
                  GapRecord.Cause.EXTERNAL,
                  reason);
          return commands.untilDecided(
              context,
              command,
              (outcome, position) ->
                  outcome instanceof LineOutcome.HighWaterMarkRaised raised
                      ? inForce(position, new Moved(raised.from(), last.lineEnd()))
                      : null);
        });
  }

  /** Returns whether the cluster would acknowledge the ID, and leave {@code start} changeable. */
  private static boolean wouldBeForgotten(View view, NamespaceRecord namespace, LastId last) {
    return view.cluster().featureLevel() < FeatureLevel.CONSISTENT_RULES
        && !namespace.isFrozen()
        && last.mark() <= namespace.sequenceAt(namespace.templateVersion()).start();
  }

  @Override
  public Result<Hold> hold(
      RequestContext context, NamespaceName name, int limit, Optional<String> pageToken) {
    return afterRead(
        () ->
            Result.of(
                state.read(
                    view -> {
                      NamespaceRecord namespace = live(view, context.tenant(), name);
                      return RestoreHistory.isHeld(view, namespace)
                          ? ends.page(view, namespace, Math.clamp(limit, 1, PAGE_MAX), pageToken)
                          : new Hold(false, List.of(), Optional.empty());
                    })));
  }

  @Override
  public Result<List<LineEnd>> resume(
      RequestContext context, NamespaceName name, List<String> after, boolean dryRun) {
    return afterRead(
        () -> {
          NamespaceRecord namespace =
              state.read(
                  view -> {
                    requireRegistry(view, "resuming a namespace");
                    return live(view, context.tenant(), name);
                  });
          List<LastId> lasts = after.stream().map(id -> LastId.parse(namespace, id)).toList();
          List<LineEnd> lines = state.read(view -> checked(view, namespace, lasts));
          if (dryRun) {
            return Result.of(lines);
          }
          Command command =
              new RegistryCommand.Resume(
                  name,
                  namespace.generation(),
                  lasts.stream().map(last -> last.value(namespace)).toList());
          Result<Boolean> wasHeld =
              commands.untilDecided(
                  context,
                  command,
                  (outcome, position) ->
                      outcome instanceof RegistryOutcome.Resumed resumed
                          ? inForce(position, resumed.wasHeld())
                          : null);
          return switch (wasHeld) {
            case Result.Failure<Boolean>(Problem problem) -> Result.failure(problem);
            case Result.Success<Boolean>(Boolean held) when held -> Result.of(lines);
            // The command was ignored. If another request resumed it first, the marks may be too
            // low.
            case Result.Success<Boolean> _ ->
                afterRead(() -> Result.of(state.read(view -> checked(view, namespace, lasts))));
          };
        });
  }

  /** Returns the lines of the IDs, unless the IDs contradict each other or the register. */
  private static List<LineEnd> checked(View view, NamespaceRecord namespace, List<LastId> lasts) {
    boolean held = RestoreHistory.isHeld(view, namespace);
    Set<List<String>> lines = new HashSet<>();
    for (LastId last : lasts) {
      if (!lines.add(List.of(last.series(), last.span().label().value()))) {
        throw LastId.invalid(
            last.id(), "is the second ID of its period and series; give only the highest");
      }
      LineKey key = Lines.key(view, namespace, last.series(), last.span().label());
      LineRecord line = key == null ? null : view.table(LineRecord.TABLE).get(key);
      long mark = line == null ? 0 : line.highWaterMark();
      if (held ? mark > last.mark() : mark < last.mark()) {
        throw new RefusedException(
            Problem.refused(
                Problem.Code.MARK_NOT_RAISED,
                held
                    ? "%s is not the last ID of its line, whose next value is already %d; give a later ID, or leave it out"
                        .formatted(last.id(), mark)
                    : "%s is not on hold, so resuming does not move it past %s; use POST /v1/namespaces/%s/continue"
                        .formatted(namespace.name(), last.id(), namespace.name())));
      }
      String invalid =
          held
              ? last.value(namespace).invalidIn(namespace, view.cluster().replicatedTimeMillis())
              : null;
      if (invalid != null) {
        throw LastId.invalid(last.id(), "can't have been issued: " + invalid);
      }
    }
    return lasts.stream().map(LastId::lineEnd).toList();
  }

  /** Waits until the members have applied the change and dropped their ranges. */
  private <T> T inForce(LogPosition position, T result) {
    peers.applied(position, IN_FORCE_MILLIS_MAX).join();
    return result;
  }

  /** Handles a request once this node's state is current. */
  private <T> Result<T> afterRead(Supplier<Result<T>> request) {
    Problem unready = commands.unready();
    Problem failure = unready != null ? unready : quorumRead.confirm(leaderTracker.deadlineNanos());
    try {
      return failure == null ? request.get() : Result.failure(failure);
    } catch (RefusedException e) {
      return Result.failure(e.problem());
    }
  }

  private static void requireRegistry(View view, String feature) {
    int level = view.cluster().featureLevel();
    if (level < FeatureLevel.REGISTRY) {
      throw new RefusedException(
          Problem.refused(
              Problem.Code.UNKNOWN_FEATURE,
              "%s needs feature level %d, the cluster is at %d; upgrade every member and finish the upgrade first"
                  .formatted(feature, FeatureLevel.REGISTRY, level)));
    }
  }

  private static NamespaceRecord live(View view, TenantId tenant, NamespaceName name) {
    NamespaceRecord namespace = find(view, tenant, name);
    if (namespace == null) {
      throw new RefusedException(IssuingService.unknown(tenant, name));
    }
    return namespace;
  }

  private static @Nullable NamespaceRecord find(View view, TenantId tenant, NamespaceName name) {
    NamespaceRecord stored = view.table(NamespaceRecord.TABLE).get(new NamespaceKey(tenant, name));
    return stored == null || stored.deleted() ? null : stored;
  }
}
