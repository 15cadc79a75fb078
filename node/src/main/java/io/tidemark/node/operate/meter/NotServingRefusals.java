package io.tidemark.node.operate.meter;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.tidemark.node.service.request.Problem;

/**
 * The requests that a node refuses while it starts, is drained or stops. Every restart has some,
 * and clients go to another node, so the alert rules subtract them from the failures.
 */
public final class NotServingRefusals {

  private NotServingRefusals() {}

  public static boolean includes(Problem problem) {
    return problem.code() == Problem.Code.DRAINING || problem.code() == Problem.Code.NOT_READY;
  }

  /** Returns the counter that all protocols share. */
  public static Counter counter(MeterRegistry registry) {
    return Counter.builder("tidemark.not.serving.refusals")
        .description(
            "Requests for IDs and Redis commands refused while this node starts, is drained or"
                + " stops")
        .register(registry);
  }
}
