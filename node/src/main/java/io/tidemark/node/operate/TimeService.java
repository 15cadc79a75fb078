package io.tidemark.node.operate;

import io.tidemark.core.state.ClockLeadRecord;
import io.tidemark.core.state.TimeStepRecord;
import io.tidemark.core.state.View;
import io.tidemark.core.time.TimeCommand;
import io.tidemark.core.time.TimeOutcome;
import io.tidemark.node.log.ClientCommands;
import io.tidemark.node.log.ClusterState;
import io.tidemark.node.service.request.RequestContext;

/** Reads replicated time, changes its step limit, and accepts a held step. Needs no time window. */
public final class TimeService {

  private final ClientCommands commands;
  private final ClusterState state;

  public TimeService(ClientCommands commands, ClusterState state) {
    this.commands = commands;
    this.state = state;
  }

  /**
   * The state of replicated time.
   *
   * @param heldMillis where the held step leads; 0 if there is none
   * @param jumpLimitMillis the limit for clocks that jump while the voters run
   */
  public record Status(
      long replicatedMillis, long heldMillis, long limitMillis, long jumpLimitMillis) {}

  public Status get() {
    return state.read(TimeService::status);
  }

  public Status change(RequestContext context, TimeCommand command) {
    var _ = commands.untilProposed(context, command, TimeOutcome.TimeRunning.class);
    return get();
  }

  private static Status status(View view) {
    TimeStepRecord step = TimeStepRecord.of(view);
    int level = view.cluster().featureLevel();
    long limitMillis = step.limitMillis();
    return new Status(
        view.cluster().replicatedTimeMillis(),
        step.heldMillis(),
        limitMillis,
        step.limitsJumps(level) ? ClockLeadRecord.JUMP_MILLIS_MAX : limitMillis);
  }
}
