package io.tidemark.node.log.counter;

import io.tidemark.node.log.StateReader;
import java.util.List;

/** Ordered counters without a cluster. */
public final class TestCounters {

  private TestCounters() {}

  /** Serves every request on the calling thread, as the only leader that there ever is. */
  public static OrderedCounters servedBy(LeaderCounters leader) {
    return request -> {
      CounterCall call = new CounterCall(request);
      leader.serve(1, List.of(call));
      return call.response();
    };
  }

  /** A leader that can't reserve, so that all values come from the log. */
  public static OrderedCounters declining(StateReader state) {
    return servedBy(new LeaderCounters(state, () -> 1, () -> 0));
  }
}
