package io.tidemark.http.api.register;

import static io.tidemark.http.json.ApiJson.emptyToNull;

import io.tidemark.http.json.LongAsString;
import io.tidemark.node.register.gap.GapService;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Consecutive numbers that are not assigned to any document.
 *
 * @param first the first number, formatted
 * @param last the last number, formatted
 * @param count how many numbers the gap contains
 * @param offset how many numbers of the period and series come before the gap
 * @param cause the cause of the gap: open, voided, expired, cancelled, raised, restored, unknown,
 *     external, not_imported
 * @param reason the reason given by the caller
 * @param time when the gap was recorded
 * @param by the principal that caused it; null for the cluster itself
 * @param transaction the transaction that held the numbers
 * @param series null if the numbers belong to no series
 * @param period null if the sequence never resets
 * @param explained false if an import skipped the numbers, and nobody has given a reason
 */
public record Gap(
    String first,
    String last,
    @LongAsString long count,
    @LongAsString @Nullable Long offset,
    String cause,
    @Nullable String reason,
    Instant time,
    @Nullable String by,
    @Nullable String transaction,
    @Nullable String series,
    @Nullable String period,
    boolean explained) {

  /** Converts the node's result. */
  public static Gap of(GapService.Gap gap) {
    return new Gap(
        gap.first(),
        gap.last(),
        gap.count(),
        gap.offset(),
        gap.cause(),
        emptyToNull(gap.reason()),
        gap.time(),
        emptyToNull(gap.by()),
        emptyToNull(gap.transaction()),
        emptyToNull(gap.series()),
        emptyToNull(gap.period()),
        gap.explained());
  }
}
