package io.tidemark.http.api.cluster;

import io.tidemark.core.state.HistoryLimits;
import io.tidemark.http.json.FieldErrors;
import io.tidemark.http.json.Validated;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import org.jspecify.annotations.Nullable;

/**
 * The request that changes limits. An omitted limit keeps its value.
 *
 * @param documents how many refs can have a number
 * @param transactions how many transactions can be stored
 * @param idempotencyRecords how many results of requests with an idempotency key can be stored
 * @param secondSpellings true makes a second spelling of a new Redis key another counter, for good.
 *     An upgraded cluster refuses such a key until then
 */
public record LimitsRequest(
    @Min(1) @Max(HistoryLimits.MAX) @Nullable Long documents,
    @Min(1) @Max(HistoryLimits.MAX) @Nullable Long transactions,
    @Min(1) @Max(HistoryLimits.MAX) @Nullable Long idempotencyRecords,
    @Nullable Boolean secondSpellings)
    implements Validated {

  @Override
  public void validate(FieldErrors errors) {
    if (Boolean.FALSE.equals(secondSpellings)) {
      errors.addError("second_spellings", "can't be turned off; leave it out");
    }
  }
}
