package io.tidemark.http.api.cluster;

import io.tidemark.core.state.HistoryLimits;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import org.jspecify.annotations.Nullable;

/**
 * The request that changes limits. An omitted limit keeps its value.
 *
 * @param documents how many refs can have a number
 * @param transactions how many transactions can be stored
 * @param idempotencyRecords how many results of requests with an idempotency key can be stored
 */
public record LimitsRequest(
    @Min(1) @Max(HistoryLimits.MAX) @Nullable Long documents,
    @Min(1) @Max(HistoryLimits.MAX) @Nullable Long transactions,
    @Min(1) @Max(HistoryLimits.MAX) @Nullable Long idempotencyRecords) {}
