package io.tidemark.core.issuer;

import io.tidemark.core.state.OneRow;
import io.tidemark.core.state.TableId;
import io.tidemark.core.state.Transition;
import io.tidemark.core.value.FeatureLevel;

/**
 * Limits how fast issuers register, by the generic cell rate algorithm. A restore skips the
 * incarnation numbers that can have been assigned since its backup, and so needs a bound on that
 * rate.
 *
 * @param dueMillis the replicated time by which all registrations so far would have happened at the
 *     steady rate
 */
public record RegistrationPace(long dueMillis) {
  /** Where this record is stored. */
  public static final TableId<OneRow, RegistrationPace> TABLE =
      new TableId<>("issuer_pace", 57, FeatureLevel.ISSUERS, 1);

  /** The steady rate is one registration in this time: half of what a restore assumes. */
  static final long INTERVAL_MILLIS = 200;

  /** How many registrations are allowed at once, after a pause. */
  static final int BURST = 300;

  /** Counts a registration, unless it would be too fast. */
  static boolean tryTake(Transition transition) {
    long now = transition.replicatedTimeMillis();
    RegistrationPace last = transition.view().table(TABLE).get(OneRow.KEY);
    long due = Math.max(now, last == null ? 0 : last.dueMillis()) + INTERVAL_MILLIS;
    if (due - now > BURST * INTERVAL_MILLIS) {
      return false;
    }
    transition.put(TABLE, OneRow.KEY, new RegistrationPace(due));
    return true;
  }
}
