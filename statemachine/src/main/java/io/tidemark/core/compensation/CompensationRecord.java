package io.tidemark.core.compensation;

import io.tidemark.core.state.OneRow;
import io.tidemark.core.state.TableId;
import io.tidemark.core.state.View;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.TenantId;
import java.util.function.BiPredicate;

/**
 * A compensation and what has become of it.
 *
 * @param transaction whose step it undoes
 * @param attempts how many calls were begun
 * @param forgiven how many of them don't count, because a person had it tried again
 * @param underway whether an answer may still come: of the last call, or of one of the next step
 * @param dueMillis when the next call may begin, by replicated time; 0 if it is not its turn
 * @param status of the last answer; 0 if there was none
 * @param detail why the last call failed or the compensation was dismissed; may be empty
 * @param changedMillis when it changed last, by replicated time
 * @param by who had it tried again or dismissed it; may be empty
 */
public record CompensationRecord(
    String transaction,
    Compensation call,
    CompensationState state,
    int attempts,
    int forgiven,
    boolean underway,
    long dueMillis,
    int status,
    String detail,
    long changedMillis,
    String by) {

  static final long ROWS_MAX = 1_000_000;

  /** Where these records are stored. */
  public static final TableId<CompensationKey, CompensationRecord> TABLE =
      new TableId<>("compensations", 34, FeatureLevel.ACCESS, ROWS_MAX);

  /** Which of them are {@linkplain CompensationState#DEAD dead}. */
  public static final TableId<CompensationKey, OneRow> DEAD =
      new TableId<>("compensations_dead", 36, FeatureLevel.ACCESS, ROWS_MAX);

  /** How many calls may fail before a person has to decide: they take about a day. */
  public static final int ATTEMPTS_MAX = 30;

  /**
   * How long the cluster waits for the answer of a call before it takes it for lost. The next
   * leader's clock may be a minute ahead, so that by others no more than a minute has passed.
   */
  public static final long ANSWER_MILLIS_MAX = 120_000;

  /** The most characters of a detail. */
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

  /** Whether one more failure is one too many. */
  boolean isWornOut() {
    return attempts - forgiven >= ATTEMPTS_MAX;
  }

  /**
   * How long to wait after a failed call: twice as long as before, or as long as the receiver asked
   * if that is longer, but at most an hour. Jitter of up to a quarter is added. It is derived from
   * the key, so that all replicas agree.
   */
  long pauseMillis(CompensationKey key, long retryAfterMillis, int featureLevel) {
    int doublings = Math.clamp(attempts - forgiven - 1, 0, 12);
    long pause =
        Math.min(Math.max(PAUSE_MILLIS_MIN << doublings, retryAfterMillis), PAUSE_MILLIS_MAX);
    long jitter =
        featureLevel < FeatureLevel.REGISTRY ? pause / 4 : Math.max(pause / 4, JITTER_MILLIS_MIN);
    return pause + Math.floorMod((key.id() + attempts).hashCode(), jitter);
  }

  CompensationRecord due(boolean answerToCome, long millis, long nowMillis) {
    return with(
        CompensationState.PENDING, attempts, answerToCome, millis, status, detail, nowMillis, by);
  }

  CompensationRecord called(long nowMillis) {
    return with(
        CompensationState.PENDING,
        attempts + 1,
        true,
        nowMillis + ANSWER_MILLIS_MAX,
        status,
        detail,
        nowMillis,
        by);
  }

  CompensationRecord failed(int answer, String why, long millis, long nowMillis) {
    return with(CompensationState.PENDING, attempts, false, millis, answer, why, nowMillis, by);
  }

  public CompensationRecord ended(
      CompensationState as, int answer, String why, long nowMillis, String who) {
    return with(as, attempts, false, 0, answer, why, nowMillis, who);
  }

  /** As if it had never failed. */
  CompensationRecord forgiven(long millis, long nowMillis, String who) {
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
        who);
  }

  private CompensationRecord with(
      CompensationState as,
      int calls,
      boolean open,
      long due,
      int answer,
      String why,
      long now,
      String who) {
    return new CompensationRecord(
        transaction, call, as, calls, forgiven, open, due, answer, why, now, who);
  }
}
