package io.tidemark.http.api.lease;

import io.tidemark.core.lease.LeaseCommand;
import io.tidemark.http.json.DurationString;
import io.tidemark.http.json.FieldErrors;
import io.tidemark.http.json.Validated;
import io.tidemark.node.service.request.DurationText;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The request that acquires or renews a lease.
 *
 * @param holder identifies one run of the application
 * @param ttl the lease duration, such as 30s
 */
public record LeaseRequest(
    @NotNull(message = LeaseChecks.HOLDER_SIZE) @Size(min = 1, max = LeaseCommand.HOLDER_LENGTH_MAX)
        String holder,
    @DurationString @Nullable String ttl)
    implements Validated {

  private static final Duration TTL_DEFAULT = Duration.ofSeconds(30);

  @Override
  public void validate(FieldErrors errors) {
    LeaseChecks.checkHolder(errors, holder);
    LeaseChecks.checkTtl(errors, timeToLive());
  }

  /** Returns the lease duration, or its default. */
  public Duration timeToLive() {
    return DurationText.duration(ttl).orElse(TTL_DEFAULT);
  }
}
