package io.tidemark.core.compensation;

import io.tidemark.core.state.OneRow;
import io.tidemark.core.state.TableId;
import io.tidemark.core.state.View;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.TenantId;
import java.util.function.BiPredicate;

/**
 * A compensation and its delivery state.
 *
 * @param transaction the transaction whose step it undoes
 * @param attempts how many calls were started
 * @param attemptsBeforeRetry how many of them preceded a manual retry, and so don't count toward
 *     the limit
 * @param underway whether a response may still arrive, to the last call or to one of the next step
 * @param dueMillis when the next call may start, in replicated time; 0 unless it is pending
 * @param status the HTTP status of the last response; 0 if there was none
 * @param detail why the last call failed or the compensation was dismissed; may be empty
 * @param changedMillis the replicated time of the last change
 * @param by the principal that retried or dismissed it; may be empty
 */
public record CompensationRecord(
    String transaction,
    Compensation call,
    CompensationState state,
    int attempts,
    int attemptsBeforeRetry,
    boolean underway,
    long dueMillis,
    int status,
    String detail,
    long changedMillis,
    String by) {

  static final long ROWS_MAX = 1_000_000;

  /** Where these records are stored. */
  public static final TableId<CompensationKey, CompensationRecord> TABLE =
      new TableId<>("compensations", 34, FeatureLevel.COMPENSATIONS, ROWS_MAX);

  /** The index of {@linkplain CompensationState#DEAD dead} compensations. */
  public static final TableId<CompensationKey, OneRow> DEAD =
      new TableId<>("compensations_dead", 36, FeatureLevel.COMPENSATIONS, ROWS_MAX);

  /** How many calls may fail before an operator must intervene. They take about a day. */
  public static final int ATTEMPTS_MAX = 30;

  /**
   * How long to wait for a response before a call is considered lost. The next leader's clock may
   * be a minute ahead, so the real wait can be as short as one minute.
   */
  public static final long RESPONSE_MILLIS_MAX = 120_000;

  /** The maximum length of a detail. */
  public static final int DETAIL_LENGTH_MAX = 255;

  private static final long PAUSE_MILLIS_MIN = 1_000;
  private static final long PAUSE_MILLIS_MAX = 3_600_000;

  /** Leaders look for due calls a few times a second, so less jitter would not separate them. */
  private static final long JITTER_MILLIS_MIN = 1_000;

  public static CompensationRecord waiting(String transaction, Compensation call, long nowMillis) {
    return new CompensationRecord(
        transaction, call, CompensationState.WAITING, 0, 0, false, 0, 0, "", nowMillis, "");
  }

  /** Visits the compensations of a transaction in the order in which they were registered. */
  public static void scan(
      View view,
      TenantId tenant,
      String saga,
      BiPredicate<? super CompensationKey, ? super CompensationRecord> visitor) {
    CompensationKey first = new CompensationKey(tenant, saga, 1);
    view.table(TABLE).scanGroup(first, first::isOfSameSaga, visitor);
  }

  /** Returns whether all attempts are used up. */
  boolean hasNoAttemptsLeft() {
    return attempts - attemptsBeforeRetry >= ATTEMPTS_MAX;
  }

  /**
   * Returns the backoff after a failed call: twice the previous one, or the receiver's {@code
   * Retry-After} if that is longer, but at most an hour. Jitter of up to a quarter is added. It is
   * derived from the key, so that all replicas agree.
   */
  long pauseMillis(CompensationKey key, long retryAfterMillis, int featureLevel) {
    int doublings = Math.clamp(attempts - attemptsBeforeRetry - 1, 0, 12);
    long pause =
        Math.min(Math.max(PAUSE_MILLIS_MIN << doublings, retryAfterMillis), PAUSE_MILLIS_MAX);
    long jitter =
        featureLevel < FeatureLevel.COMPENSATION_BACKOFF
            ? pause / 4
            : Math.max(pause / 4, JITTER_MILLIS_MIN);
    return pause + Math.floorMod((key.id() + attempts).hashCode(), jitter);
  }

  CompensationRecord due(boolean responseOutstanding, long millis, long nowMillis) {
    return with(
        CompensationState.PENDING,
        attempts,
        responseOutstanding,
        millis,
        status,
        detail,
        nowMillis,
        by);
  }

  /**
   * @param waitStartMillis from when the response is awaited, on the clock that decides what is due
   */
  CompensationRecord called(long nowMillis, long waitStartMillis) {
    return with(
        CompensationState.PENDING,
        attempts + 1,
        true,
        waitStartMillis + RESPONSE_MILLIS_MAX,
        status,
        detail,
        nowMillis,
        by);
  }

  CompensationRecord failed(int httpStatus, String why, long millis, long nowMillis) {
    return with(CompensationState.PENDING, attempts, false, millis, httpStatus, why, nowMillis, by);
  }

  public CompensationRecord ended(
      CompensationState as, int httpStatus, String why, long nowMillis, String principal) {
    return with(as, attempts, false, 0, httpStatus, why, nowMillis, principal);
  }

  /** Returns a pending copy whose failure count is reset. */
  CompensationRecord retriedManually(long millis, long nowMillis, String principal) {
    return new CompensationRecord(
        transaction,
        call,
        CompensationState.PENDING,
        attempts,
        attempts,
        false,
        millis,
        status,
        detail,
        nowMillis,
        principal);
  }

  private CompensationRecord with(
      CompensationState as,
      int calls,
      boolean open,
      long due,
      int httpStatus,
      String why,
      long now,
      String principal) {
    return new CompensationRecord(
        transaction,
        call,
        as,
        calls,
        attemptsBeforeRetry,
        open,
        due,
        httpStatus,
        why,
        now,
        principal);
  }
}
