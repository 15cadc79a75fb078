package io.tidemark.node.cluster.process;

import io.tidemark.core.state.ClusterRecord;
import io.tidemark.core.state.TimeStepRecord;
import io.tidemark.core.state.View;
import io.tidemark.node.log.StateReader;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs when a hold of replicated time begins and ends. One thread polls; any thread may read. */
public final class HeldTimeWatch {

  /** Why a node that starts during a hold is not ready. */
  public static final String HELD =
      "replicated time is held, because most voters' clocks have jumped ahead; see: tidemark"
          + " cluster time";

  public static final long POLL_MILLIS = 1_000;

  private static final Logger LOG = LoggerFactory.getLogger(HeldTimeWatch.class);

  private final StateReader state;
  private volatile boolean held;

  public HeldTimeWatch(StateReader state) {
    this.state = state;
  }

  public void poll() {
    String hold = state.read(HeldTimeWatch::describe);
    if (!held && !hold.isEmpty()) {
      LOG.warn("{}", hold);
    } else if (held && hold.isEmpty()) {
      LOG.info("replicated time is no longer held");
    }
    held = !hold.isEmpty();
  }

  public boolean isHeld() {
    return held;
  }

  /** Returns why a node that has no time window yet is not ready. */
  public String windowlessReason() {
    return held ? HELD : ClockWatch.WINDOWLESS;
  }

  private static String describe(View view) {
    TimeStepRecord step = TimeStepRecord.of(view);
    ClusterRecord cluster = view.cluster();
    return step.isHeld() && !step.awaitsReports(cluster)
        ? step.describeHold(cluster, cluster.replicatedTimeMillis())
        : "";
  }
}
