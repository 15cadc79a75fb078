package io.tidemark.core.command;

import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.NodeName;
import java.util.List;
import java.util.Map;

/**
 * One entry of the replicated log: a batch of commands, applied in order.
 *
 * @param clockMillis the wall clocks of other voters, as they reported them to the proposer within
 *     the last second. They advance replicated time from {@link FeatureLevel#ENTRY_CLOCKS} on, and
 *     are ignored below it
 * @param leadMillis how far the proposer's wall clock has outrun elapsed time; negative if it has
 *     fallen behind. Ignored below {@link FeatureLevel#CLOCK_LEADS}
 */
public record Entry(List<Envelope> envelopes, Map<NodeName, Long> clockMillis, long leadMillis) {

  public Entry {
    envelopes = List.copyOf(envelopes);
    clockMillis = Map.copyOf(clockMillis);
  }

  /** An entry that carries only its proposer's clock. */
  public Entry(List<Envelope> envelopes) {
    this(envelopes, Map.of());
  }

  /** An entry whose proposer's clock has not jumped. */
  public Entry(List<Envelope> envelopes, Map<NodeName, Long> clockMillis) {
    this(envelopes, clockMillis, 0);
  }
}
