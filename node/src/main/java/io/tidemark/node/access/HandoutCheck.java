package io.tidemark.node.access;

import io.tidemark.core.access.AccessCommand.CreateKey;
import io.tidemark.core.access.ApiKeyRecord;
import io.tidemark.core.access.Restrictions;
import io.tidemark.core.access.Restrictions.Handout;
import io.tidemark.core.command.Outcome.Rejected;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.node.log.ClusterState;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;

/**
 * Keeps a caller from handing out more access than it has, where the log can't: the log doesn't
 * know which credential stood for a key, and ignores {@link Restrictions} until an upgrade is
 * finished.
 */
record HandoutCheck(ClusterState state, Caller caller) {

  /** How long a command can take to reach the log, where the lifetime of a new key begins. */
  private static final long PROPOSAL_MILLIS_MAX = 60_000;

  /** Refuses a credential that ends before its key does, because the change would outlast it. */
  void requireCurrentSecret() {
    if (caller.temporary()) {
      throw ProblemException.refused(
          Problem.Code.NOT_ALLOWED,
          "a token, or a secret that was rotated out, can't manage keys and token issuers or open"
              + " the cluster; send the current secret of %s".formatted(caller.principal()));
    }
  }

  /** Refuses the request unless the caller may hand out access with these restrictions. */
  void requireWithinOwn(Restrictions wanted, Handout handout) {
    requireCurrentSecret();
    Rejected refusal = isLeftToLog() ? null : own().refusal(wanted, handout);
    if (refusal != null) {
      throw ProblemException.of(refusal);
    }
  }

  /** Returns the command with the restrictions that it inherits, unless the log adds them. */
  CreateKey restricted(CreateKey key, long wallMillis) {
    requireCurrentSecret();
    if (isLeftToLog()) {
      return key;
    }
    long replicatedMillis = state.readLocal(view -> view.cluster().replicatedTimeMillis());
    long startMillis = Math.max(wallMillis, replicatedMillis) + PROPOSAL_MILLIS_MAX;
    Restrictions granted = own().inheritedBy(key, startMillis);
    requireWithinOwn(granted, Handout.NEW_KEY);
    if (granted.endMillis() != 0 && granted.endMillis() <= startMillis) {
      throw ProblemException.refused(
          Problem.Code.NOT_ALLOWED,
          "your key expires within a minute, and so would the new one; use a key that lasts"
              + " longer");
    }
    return new CreateKey(
        key.id(),
        key.secret(),
        key.description(),
        key.grants(),
        granted.networks(),
        granted.idsPerSecond(),
        granted.endMillis() == 0 ? 0 : granted.endMillis() - startMillis);
  }

  private boolean isLeftToLog() {
    return state.featureLevel() >= FeatureLevel.INHERITED_RESTRICTIONS;
  }

  /** The log refuses a caller without a stored key. */
  private Restrictions own() {
    return caller
        .principal()
        .key()
        .flatMap(id -> state.ungated().findLocal(ApiKeyRecord.TABLE, id))
        .map(Restrictions::of)
        .orElse(Restrictions.NONE);
  }
}
