package io.tidemark.core.compensation;

import static io.tidemark.core.compensation.CompensationState.PENDING;
import static io.tidemark.core.compensation.CompensationState.WAITING;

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
 * @param changedMillis the replicated time of the last change
 * @param by the principal that retried or dismissed it; may be empty
 */
public record CompensationRecord(
    String transaction,
    Compensation call,
    CompensationState state,
    CallSchedule schedule,
    CallResult result,
    long changedMillis,
    String by) {

  /**
   * The calls so far, and the next one.
   *
   * @param attempts how many calls were started
   * @param attemptsBeforeRetry how many of them preceded a manual retry, and so don't count toward
   *     the limit
   * @param underway whether a response may still arrive, to the last call or to one of the next
   *     step
   * @param dueMillis when the next call may start, in replicated time; 0 unless it is pending
   */
  public record CallSchedule(
      int attempts, int attemptsBeforeRetry, boolean underway, long dueMillis) {

    private CallSchedule next(boolean responseOutstanding, long millis) {
      return new CallSchedule(attempts, attemptsBeforeRetry, responseOutstanding, millis);
    }
  }

  /**
   * How the last call ended.
   *
   * @param status the HTTP status of the last response; 0 if there was none
   * @param detail why the last call failed or the compensation was dismissed; may be empty
   */
  public record CallResult(int status, String detail) {}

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
    CallSchedule none = new CallSchedule(0, 0, false, 0);
    return new CompensationRecord(
        transaction, call, WAITING, none, new CallResult(0, ""), nowMillis, "");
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

  CompensationTurn turn(CompensationKey key) {
    return new CompensationTurn(schedule.dueMillis(), key);
  }

  /** Returns whether all attempts are used up. */
  boolean hasNoAttemptsLeft() {
    return schedule.attempts() - schedule.attemptsBeforeRetry() >= ATTEMPTS_MAX;
  }

  /**
   * Returns the backoff after a failed call: twice the previous one, or the receiver's {@code
   * Retry-After} if that is longer, but at most an hour. Jitter of up to a quarter is added. It is
   * derived from the key, so that all replicas agree.
   */
  long pauseMillis(CompensationKey key, long retryAfterMillis, int featureLevel) {
    int doublings = Math.clamp(schedule.attempts() - schedule.attemptsBeforeRetry() - 1, 0, 12);
    long pause =
        Math.min(Math.max(PAUSE_MILLIS_MIN << doublings, retryAfterMillis), PAUSE_MILLIS_MAX);
    long jitter =
        featureLevel < FeatureLevel.COMPENSATION_BACKOFF
            ? pause / 4
            : Math.max(pause / 4, JITTER_MILLIS_MIN);
    return pause + Math.floorMod((key.id() + schedule.attempts()).hashCode(), jitter);
  }

  CompensationRecord due(boolean responseOutstanding, long millis, long nowMillis) {
    CallSchedule next = schedule.next(responseOutstanding, millis);
    return new CompensationRecord(transaction, call, PENDING, next, result, nowMillis, by);
  }

  /**
   * @param waitStartMillis from when the response is awaited, on the clock that decides what is due
   */
  CompensationRecord called(long nowMillis, long waitStartMillis) {
    long dueMillis = waitStartMillis + RESPONSE_MILLIS_MAX;
    CallSchedule next =
        new CallSchedule(schedule.attempts() + 1, schedule.attemptsBeforeRetry(), true, dueMillis);
    return new CompensationRecord(transaction, call, PENDING, next, result, nowMillis, by);
  }

  CompensationRecord failed(int httpStatus, String why, long millis, long nowMillis) {
    CallSchedule next = schedule.next(false, millis);
    return new CompensationRecord(
        transaction, call, PENDING, next, new CallResult(httpStatus, why), nowMillis, by);
  }

  public CompensationRecord ended(
      CompensationState as, int httpStatus, String why, long nowMillis, String principal) {
    CallSchedule next = schedule.next(false, 0);
    return new CompensationRecord(
        transaction, call, as, next, new CallResult(httpStatus, why), nowMillis, principal);
  }

  /** Returns a pending copy whose failure count is reset. */
  CompensationRecord retriedManually(long millis, long nowMillis, String principal) {
    CallSchedule next = new CallSchedule(schedule.attempts(), schedule.attempts(), false, millis);
    return new CompensationRecord(transaction, call, PENDING, next, result, nowMillis, principal);
  }
}
