package io.tidemark.node.mark;

import io.tidemark.core.command.Command;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.document.IdempotentCommand;
import io.tidemark.core.document.IdempotentOutcome;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.line.LineOutcome;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.state.View;
import io.tidemark.core.value.FieldFault;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.RequestHash;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.issue.period.PeriodCalendar;
import io.tidemark.node.issue.period.PeriodSpan;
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
import java.util.List;
import java.util.Optional;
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

  public MarkService(
      ClientCommands commands,
      Peers peers,
      StateReader state,
      QuorumRead quorumRead,
      LeaderTracker leaderTracker,
      InstantSource wall) {
    this.commands = commands;
    this.peers = peers;
    this.state = state;
    this.quorumRead = quorumRead;
    this.leaderTracker = leaderTracker;
    this.wall = wall;
  }

  @Override
  public Result<Raised> raise(
      RequestContext context,
      NamespaceName name,
      Optional<String> period,
      long to,
      @Nullable String key) {
    Problem readFailure = readBeforeChange();
    if (readFailure != null) {
      return Result.failure(readFailure);
    }
    Result<Command> raising =
        state.read(view -> raising(live(view, context.tenant(), name), name, period, to));
    return switch (raising) {
      case Result.Failure<Command>(Problem problem) -> Result.failure(problem);
      case Result.Success<Command>(Command command) ->
          raise(context, key == null ? command : idempotent(context, key, command));
    };
  }

  private static Command idempotent(RequestContext context, String key, Command command) {
    return new IdempotentCommand.Execute(
        RequestHash.of(List.of(context.principal(), "raise", key)),
        RequestHash.of(List.of(command.toString())),
        command);
  }

  private Result<Raised> raise(RequestContext context, Command command) {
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
          if (done instanceof LineOutcome.HighWaterMarkRaised(long from, long raised)) {
            peers.applied(position, IN_FORCE_MILLIS_MAX).join();
            return new Raised(from, raised, replayed);
          }
          return null;
        });
  }

  /** Returns the command that raises the high-water mark of a period's line. */
  private Result<Command> raising(
      @Nullable NamespaceRecord namespace, NamespaceName name, Optional<String> period, long to) {
    SequenceRule rule = namespace == null ? null : namespace.rule().sequence();
    if (rule == null || (rule.reset() == Reset.NONE && period.isEmpty())) {
      return Result.of(new LineCommand.RaiseHighWaterMark(name, PeriodLabel.NONE, to));
    }
    Optional<Period> parsed = period.flatMap(label -> Period.parse(rule.recurrence(), label));
    Optional<PeriodCalendar> calendar = PeriodCalendar.of(rule);
    if (parsed.isEmpty() || calendar.isEmpty()) {
      String detail =
          rule.reset() == Reset.NONE
              ? "is not for a namespace that never resets; leave it out"
              : "must name the period whose mark is meant, as %s does"
                  .formatted(
                      rule.recurrence()
                          .periodOf(LocalDate.ofEpochDay(wall.millis() / 86_400_000), 0)
                          .label());
      return Result.failure(
          Problem.refused(
              Problem.Code.RULE_INVALID,
              "the mark of %s can't be raised: period %s".formatted(name, detail),
              List.of(new FieldFault("period", detail))));
    }
    PeriodSpan span = calendar.get().spanOf(parsed.get());
    return Result.of(new LineCommand.RaiseHighWaterMark(name, span.label(), to, span.proposed()));
  }

  private static @Nullable NamespaceRecord live(View view, TenantId tenant, NamespaceName name) {
    NamespaceRecord stored = view.table(NamespaceRecord.TABLE).get(new NamespaceKey(tenant, name));
    return stored == null || stored.deleted() ? null : stored;
  }

  private @Nullable Problem readBeforeChange() {
    Problem unready = commands.unready();
    return unready != null ? unready : quorumRead.confirm(leaderTracker.deadlineNanos());
  }
}
