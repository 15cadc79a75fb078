package io.tidemark.http.api.cluster;

import io.tidemark.http.json.FieldErrors;
import io.tidemark.http.json.Validated;
import java.time.Instant;

/**
 * The request that accepts a held step of replicated time.
 *
 * @param time the true time. The majority's clocks must be within ten minutes of it
 */
public record AcceptTimeRequest(Instant time) implements Validated {

  @Override
  public void validate(FieldErrors errors) {
    if (time.isBefore(Instant.EPOCH) || time.isAfter(Instant.ofEpochMilli(Long.MAX_VALUE))) {
      errors.addError("time", "is out of range");
    }
  }
}
