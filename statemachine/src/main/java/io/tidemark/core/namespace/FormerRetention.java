package io.tidemark.core.namespace;

import io.tidemark.core.state.AgeRecord;
import io.tidemark.core.state.Transition;
import io.tidemark.core.state.View;
import io.tidemark.core.value.FeatureLevel;
import java.util.function.BooleanSupplier;

/**
 * The retention that stays in force for seven days after a rule has shortened it, so that a mistake
 * can be taken back before any document expires.
 *
 * @param millis 0 for ever
 * @param untilMillis in served time, so that an outage doesn't use up the wait
 */
public record FormerRetention(long millis, long untilMillis) {

  /** The rule's own retention is in force. */
  public static final FormerRetention NONE = new FormerRetention(0, 0);

  public static final long WAIT_MILLIS = 7 * 86_400_000L;

  /** Returns whether it is still in force at a replicated time. */
  public boolean isInForce(View view, long nowMillis) {
    return !equals(NONE) && nowMillis < endMillis(view);
  }

  /** Returns the replicated time at which it ends, unless an outage postpones that. */
  public long endMillis(View view) {
    return untilMillis + AgeRecord.lostMillis(view);
  }

  /** Returns what to store with the rule of a command. */
  static FormerRetention after(
      Transition transition,
      NamespaceRecord stored,
      NamespaceCommand.PutNamespace command,
      BooleanSupplier hasDocuments) {
    if (command.immediateRetention()
        || transition.featureLevel() < FeatureLevel.DELAYED_RETENTION) {
      return NONE;
    }
    long next = command.rule().retentionMillis();
    if (next == stored.rule().retentionMillis()) {
      return stored.formerRetention();
    }
    long inForce = stored.retentionMillis(transition.view(), transition.replicatedTimeMillis());
    return isShorter(next, inForce) && hasDocuments.getAsBoolean()
        ? new FormerRetention(inForce, transition.servedMillis() + WAIT_MILLIS)
        : NONE;
  }

  /** Compares two retentions, of which 0 is the longest. */
  public static boolean isShorter(long millis, long thanMillis) {
    return millis != 0 && (thanMillis == 0 || millis < thanMillis);
  }
}
