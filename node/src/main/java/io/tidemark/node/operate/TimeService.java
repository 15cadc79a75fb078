package io.tidemark.node.operate;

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
   * @param limitMillis 0 if the feature level has no limit
   */
  public record Status(long replicatedMillis, long heldMillis, long limitMillis) {}

  public Status get() {
    return state.read(TimeService::status);
  }

  public Status change(RequestContext context, TimeCommand command) {
    int needed = command.featureLevel();
    state.requireFeatureLevel(
        needed,
        _ ->
            "replicated time has no step limit below feature level %d; upgrade every member and finish the upgrade first"
                .formatted(needed));
    var running = commands.untilProposed(context, command, TimeOutcome.TimeRunning.class).outcome();
    return new Status(running.replicatedMillis(), 0, running.limitMillis());
  }

  private static Status status(View view) {
    TimeStepRecord step = TimeStepRecord.of(view);
    boolean limited = view.cluster().featureLevel() >= TimeStepRecord.TABLE.featureLevel();
    return new Status(
        view.cluster().replicatedTimeMillis(), step.heldMillis(), limited ? step.limitMillis() : 0);
  }
}
