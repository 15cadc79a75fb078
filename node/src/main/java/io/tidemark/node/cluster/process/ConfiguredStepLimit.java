package io.tidemark.node.cluster.process;

import io.tidemark.core.state.TimeStepRecord;
import io.tidemark.core.state.View;
import io.tidemark.core.time.TimeCommand;
import io.tidemark.core.time.TimeOutcome;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.node.log.Proposal;
import io.tidemark.node.log.Proposer;
import io.tidemark.node.log.StateReader;
import io.tidemark.node.service.request.RequestContext;
import java.util.OptionalLong;

/**
 * Proposes the setting {@code step_limit} once after a start, unless the cluster has a limit of its
 * own. One thread polls.
 */
public final class ConfiguredStepLimit {

  public static final long POLL_MILLIS = 1_000;

  private final OptionalLong limitMillis;
  private final Proposer proposer;
  private final StateReader state;
  private volatile boolean due;

  public ConfiguredStepLimit(OptionalLong limitMillis, Proposer proposer, StateReader state) {
    this.limitMillis = limitMillis;
    this.proposer = proposer;
    this.state = state;
    this.due = limitMillis.isPresent();
  }

  public void poll() {
    if (!due || !state.read(ConfiguredStepLimit::canRecordLimit)) {
      return;
    }
    due = false;
    if (state.read(TimeStepRecord::of).limitsJumps(FeatureLevel.CLOCK_LEADS)) {
      var _ =
          proposer
              .propose(
                  new TimeCommand.SetStepLimit(limitMillis.orElseThrow()), RequestContext.ofNode())
              .thenAccept(
                  proposal -> due = !(proposal instanceof Proposal.Decided(_, TimeOutcome _, _)));
    }
  }

  private static boolean canRecordLimit(View view) {
    return view.cluster().featureLevel() >= FeatureLevel.SERVED_MIN
        && !TimeStepRecord.of(view).isHeld();
  }
}
