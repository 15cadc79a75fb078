package io.tidemark.node.operate;

import io.tidemark.core.document.RefRecord;
import io.tidemark.core.limit.LimitCommand;
import io.tidemark.core.limit.LimitOutcome;
import io.tidemark.core.limit.TableLimits;
import io.tidemark.core.state.HistoryLimits;
import io.tidemark.core.state.IdempotencyBatch;
import io.tidemark.core.state.View;
import io.tidemark.core.transaction.TransactionRecord;
import io.tidemark.node.log.ClientCommands;
import io.tidemark.node.log.LeaderTracker;
import io.tidemark.node.log.QuorumRead;
import io.tidemark.node.log.StateReader;
import io.tidemark.node.service.ClusterLimits;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;

/** Reads and changes the limits of the history, through the replicated log. */
public final class LimitService implements ClusterLimits {

  private final ClientCommands commands;
  private final StateReader state;
  private final QuorumRead quorumRead;
  private final LeaderTracker leaderTracker;

  public LimitService(
      ClientCommands commands,
      StateReader state,
      QuorumRead quorumRead,
      LeaderTracker leaderTracker) {
    this.commands = commands;
    this.state = state;
    this.quorumRead = quorumRead;
    this.leaderTracker = leaderTracker;
  }

  @Override
  public Result<Status> get(RequestContext context) {
    Problem readFailure = quorumRead.confirm(leaderTracker.deadlineNanos());
    return readFailure == null
        ? Result.of(state.read(view -> status(view, HistoryLimits.of(view))))
        : Result.failure(readFailure);
  }

  @Override
  public Result<Status> set(RequestContext context, LimitCommand.SetLimits change) {
    // The log must contain only what older members know.
    if (!isSupported()) {
      Problem readFailure = quorumRead.confirm(leaderTracker.deadlineNanos());
      if (readFailure != null) {
        return Result.failure(readFailure);
      }
      if (!isSupported()) {
        return Result.failure(
            Problem.refused(
                Problem.Code.UNKNOWN_FEATURE,
                "the limits are fixed below feature level %d; upgrade every member and finish the upgrade first"
                    .formatted(HistoryLimits.TABLE.featureLevel())));
      }
    }
    Result<HistoryLimits> result =
        commands.untilProposed(
            context,
            change,
            (outcome, _) -> outcome instanceof LimitOutcome.LimitsSet set ? set.limits() : null);
    return switch (result) {
      case Result.Failure<HistoryLimits>(Problem problem) -> Result.failure(problem);
      case Result.Success<HistoryLimits>(HistoryLimits limits) ->
          Result.of(state.read(view -> status(view, limits)));
    };
  }

  private boolean isSupported() {
    return state.read(view -> view.cluster().featureLevel() >= HistoryLimits.TABLE.featureLevel());
  }

  static Status status(View view, HistoryLimits limits) {
    return new Status(
        limits,
        TableLimits.used(view, RefRecord.TABLE),
        TableLimits.used(view, TransactionRecord.TABLE),
        TableLimits.used(view, IdempotencyBatch.TABLE));
  }
}
