package io.tidemark.node.log;

import io.tidemark.node.service.request.RequestContext;
import java.util.function.Function;

/** Runs another service's change without proposing its command. Blocks; thread-safe. */
public record DryRunService(ClusterState state) {

  /**
   * Returns or throws what a change would on the latest state.
   *
   * @param change must have no effect but one command, which it gives to {@link ClientCommands}
   *     with the context that it receives
   */
  public <R> R run(RequestContext context, Function<RequestContext, R> change) {
    state.catchUp();
    return state.gated(() -> change.apply(context.asDryRun()));
  }
}
