package io.tidemark.tools.bench;

import io.tidemark.tools.client.Endpoint;
import java.time.Duration;
import java.util.List;

/**
 * The parameters of a benchmark run.
 *
 * @param endpoints the nodes that connections are spread over
 * @param body the request body
 * @param count IDs per request
 * @param connections the maximum number of concurrent requests
 * @param rate total requests per second, or 0 for as fast as possible
 * @param warmUp the unmeasured time at the start
 * @param duration the measured time after the warm-up
 * @param idsMax the number of IDs to check for duplicates; the run ends at this limit
 */
record BenchPlan(
    List<Endpoint> endpoints,
    String body,
    int count,
    int connections,
    double rate,
    Duration warmUp,
    Duration duration,
    long idsMax) {

  BenchPlan {
    endpoints = List.copyOf(endpoints);
  }

  boolean isOpen() {
    return rate > 0;
  }
}
