package io.tidemark.http.api.lease;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_EMPTY;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.tidemark.http.json.LongAsString;
import io.tidemark.node.issue.lease.LeaseService;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A leased worker number and its timestamp range.
 *
 * @param worker the worker number
 * @param notBefore the earliest timestamp that the generator may use
 * @param notAfter use only timestamps before this, regardless of the local clock
 * @param token a fencing token, larger than that of any previous holder
 * @param kept lists "workers" if the request omitted it, and the pool has a range
 */
public record WorkerNumber(
    long worker,
    Instant notBefore,
    Instant notAfter,
    @LongAsString long token,
    @JsonInclude(NON_EMPTY) @Nullable List<String> kept) {

  /** Converts the node's result. */
  public static WorkerNumber of(LeaseService.WorkerNumber number) {
    return new WorkerNumber(
        number.worker(),
        number.notBefore(),
        number.notAfter(),
        number.token(),
        number.keptWorkers() ? List.of("workers") : List.of());
  }
}
