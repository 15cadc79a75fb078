package io.tidemark.core.compensation;

import io.tidemark.core.command.Command;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.NamespaceName;

/**
 * What becomes of the compensations of transactions, decided by {@link CompensationRules}, and
 * where they may go, decided by {@link DestinationRules}.
 */
public sealed interface CompensationCommand extends Command {

  @Override
  default int featureLevel() {
    return FeatureLevel.ACCESS;
  }

  /**
   * Adds a compensation to an open transaction; the same again is the same.
   *
   * @param attempt of the transaction, or 0 for the current one
   */
  record Register(String transaction, Compensation call, long attempt)
      implements CompensationCommand {

    /** For whichever attempt is current. */
    public Register(String transaction, Compensation call) {
      this(transaction, call, 0);
    }

    @Override
    public int featureLevel() {
      return attempt == 0 ? FeatureLevel.ACCESS : FeatureLevel.REGISTRY;
    }
  }

  /**
   * Says that a compensation is about to be called. Only whoever is granted this may do so.
   *
   * @param attempt one more than there were
   */
  record BeginCall(String saga, int step, int attempt) implements CompensationCommand {}

  /**
   * Says what came of a call.
   *
   * @param attempt as it was begun
   * @param status of the answer; 0 if there was none
   * @param detail why there was none; may be empty
   * @param retryAfterMillis how long the receiver asked to wait before the next call; 0 if it
   *     didn't
   */
  record EndCall(
      String saga, int step, int attempt, int status, String detail, long retryAfterMillis)
      implements CompensationCommand {

    /** Without {@code Retry-After}. */
    public EndCall(String saga, int step, int attempt, int status, String detail) {
      this(saga, step, attempt, status, detail, 0);
    }

    @Override
    public int featureLevel() {
      return retryAfterMillis == 0 ? FeatureLevel.ACCESS : FeatureLevel.REGISTRY;
    }
  }

  /** Has a compensation called at once, and its failures forgotten. */
  record Retry(String saga, int step) implements CompensationCommand {}

  /** Says that a compensation is not needed, or was made by hand. */
  record Dismiss(String saga, int step, String reason) implements CompensationCommand {}

  /**
   * Lets a tenant's compensations go somewhere, in place of where the name allowed before.
   *
   * @param secret for a name that has none
   * @param renews whether it replaces one that there is
   */
  record PutDestination(NamespaceName name, String url, WebhookSecret secret, boolean renews)
      implements CompensationCommand {}

  /** Allows it no longer. */
  record DeleteDestination(NamespaceName name) implements CompensationCommand {}
}
