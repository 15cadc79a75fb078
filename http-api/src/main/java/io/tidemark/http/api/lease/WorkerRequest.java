package io.tidemark.http.api.lease;

import io.tidemark.core.lease.PoolRecord;
import io.tidemark.core.value.WorkerRange;
import io.tidemark.http.json.DurationString;
import io.tidemark.http.json.FieldErrors;
import io.tidemark.http.json.Validated;
import io.tidemark.node.service.request.DurationText;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The request that acquires or renews a worker number.
 *
 * @param bits width of the worker number
 * @param ttl the lease duration, such as 60s
 * @param workers the numbers to choose from, such as 512-1023. The pool keeps them for requests
 *     that omit the field; null allows all again
 */
public record WorkerRequest(
    @Min(1) @Max(PoolRecord.BITS_MAX) @Nullable Integer bits,
    @DurationString @Nullable String ttl,
    @Nullable String workers)
    implements Validated {

  private static final int BITS_DEFAULT = 10;
  private static final Duration TTL_DEFAULT = Duration.ofSeconds(60);

  @Override
  public void validate(FieldErrors errors) {
    LeaseChecks.checkTtl(errors, timeToLive());
    WorkerRange range = range();
    if (workers != null && range == null) {
      errors.addError("workers", WorkerRange.FAULT);
    } else if (range != null && width() >= 1 && width() <= PoolRecord.BITS_MAX) {
      range.fault(width()).ifPresent(fault -> errors.addError(fault.field(), fault.detail()));
    }
  }

  /** Returns the numbers to choose from, or null if none are given. */
  public @Nullable WorkerRange range() {
    return workers == null ? null : WorkerRange.parse(workers).orElse(null);
  }

  /** Returns the width of the worker number, or its default. */
  public int width() {
    return bits == null ? BITS_DEFAULT : bits;
  }

  /** Returns the lease duration, or its default. */
  public Duration timeToLive() {
    return DurationText.duration(ttl).orElse(TTL_DEFAULT);
  }
}
