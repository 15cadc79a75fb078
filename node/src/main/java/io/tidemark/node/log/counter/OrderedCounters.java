package io.tidemark.node.log.counter;

import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.template.Template;
import java.util.concurrent.CompletableFuture;

/**
 * A node's access to the leader's counters, wherever the leader is. Requests are linearizable, also
 * with the commands of the log. Thread-safe; never blocks.
 */
@FunctionalInterface
public interface OrderedCounters {

  /**
   * Sends a request once.
   *
   * @return completes normally, within a bounded time, on a thread that must not block. It has no
   *     values if the leader has declined or didn't respond; any values that it took are then
   *     burned
   */
  CompletableFuture<CounterResponse> submit(CounterRequest request);

  /** Returns whether the leader may hold values of a sequence with this rule. */
  static boolean cover(SequenceRule rule) {
    Template template = rule.compiled();
    return rule.mode() == SequenceMode.MONOTONIC
        && rule.rangeSize().max() > 1
        && !rule.hasSeries()
        && !rule.hasUnprintedSeries()
        && !rule.numbering().chronological()
        && (template == null || !template.printsNode());
  }
}
