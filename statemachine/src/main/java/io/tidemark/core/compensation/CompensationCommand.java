package io.tidemark.core.compensation;

import io.tidemark.access.NamePattern;
import io.tidemark.core.command.Command;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.NamespaceName;
import java.util.List;

/**
 * Commands on compensations, decided by {@link CompensationRules}, and on their allowed
 * destinations, decided by {@link DestinationRules}.
 */
public sealed interface CompensationCommand extends Command {

  @Override
  default int featureLevel() {
    return FeatureLevel.COMPENSATIONS;
  }

  /**
   * Adds a compensation to an open transaction; a duplicate is ignored.
   *
   * @param attempt the transaction's attempt, or 0 if it was never reopened
   * @param scope the namespaces in which the caller may issue; empty if it is not restricted
   */
  record Register(String transaction, Compensation call, long attempt, List<NamePattern> scope)
      implements CompensationCommand {

    public Register {
      scope = List.copyOf(scope);
    }

    @Override
    public int featureLevel() {
      if (!scope.isEmpty()) {
        return FeatureLevel.SCOPED_COMMANDS;
      }
      return attempt == 0 ? FeatureLevel.COMPENSATIONS : FeatureLevel.TRANSACTION_ATTEMPTS;
    }
  }

  /**
   * Records that a call is about to be made. A node may call only after this command succeeds.
   *
   * @param attempt the number of previous calls plus one
   */
  record BeginCall(String saga, int step, int attempt) implements CompensationCommand {}

  /**
   * Records the result of a call.
   *
   * @param attempt as in {@link BeginCall}
   * @param status the HTTP status; 0 if there was no response
   * @param detail why there was no response; may be empty
   * @param retryAfterMillis the delay that the receiver requested before the next call; 0 if none
   */
  record EndCall(
      String saga, int step, int attempt, int status, String detail, long retryAfterMillis)
      implements CompensationCommand {

    @Override
    public int featureLevel() {
      return retryAfterMillis == 0 ? FeatureLevel.COMPENSATIONS : FeatureLevel.COMPENSATION_BACKOFF;
    }
  }

  /** Makes a compensation due immediately and resets its failure count. */
  record Retry(String saga, int step) implements CompensationCommand {}

  /** Marks a compensation as unnecessary or as done manually. */
  record Dismiss(String saga, int step, String reason) implements CompensationCommand {}

  /**
   * Creates or replaces a destination that a tenant's compensations may call.
   *
   * @param secret the signing secret, used if the destination is new or {@code renews} is set
   * @param renews whether to rotate an existing secret
   */
  record PutDestination(NamespaceName name, String url, WebhookSecret secret, boolean renews)
      implements CompensationCommand {}

  /** Deletes a destination. */
  record DeleteDestination(NamespaceName name) implements CompensationCommand {}
}
