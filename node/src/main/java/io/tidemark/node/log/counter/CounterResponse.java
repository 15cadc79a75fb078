package io.tidemark.node.log.counter;

import java.util.Optional;

/**
 * The result of a {@link CounterRequest}.
 *
 * @param values empty if it was declined
 */
public record CounterResponse(Optional<CounterValues> values, CounterReason reason) {

  public static CounterResponse served(CounterValues values, CounterReason reason) {
    return new CounterResponse(Optional.of(values), reason);
  }

  public static CounterResponse declined(CounterReason reason) {
    return new CounterResponse(Optional.empty(), reason);
  }
}
