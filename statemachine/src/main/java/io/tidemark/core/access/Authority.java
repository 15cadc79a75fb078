package io.tidemark.core.access;

import io.tidemark.access.Grants;
import io.tidemark.access.Permission;
import io.tidemark.access.Principal;
import io.tidemark.core.access.ApiKeyRecord.Rate;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome.Rejected;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.state.Transition;
import io.tidemark.core.value.FeatureLevel;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the key behind a command allows at the time when the command is applied.
 *
 * @param grants those in the envelope's tenant; none without a live key
 * @param restrictions those that it passes on
 * @param rates the limits that it shares with the keys that it creates
 */
record Authority(Principal principal, Grants grants, Restrictions restrictions, List<Rate> rates) {

  static Authority of(Transition transition, Envelope envelope) {
    Principal principal = new Principal(envelope.principal());
    ApiKeyRecord key =
        principal.key().map(id -> transition.view().table(ApiKeyRecord.TABLE).get(id)).orElse(null);
    if (key == null
        || !key.isLive(transition.replicatedTimeMillis())
        || !(key.tenant().equals(envelope.tenant()) || key.terms().grants().isRoot())) {
      return new Authority(principal, Grants.NONE, Restrictions.NONE, List.of());
    }
    boolean passesOn = transition.featureLevel() >= FeatureLevel.INHERITED_RESTRICTIONS;
    return new Authority(
        principal,
        key.terms().grants(),
        passesOn ? Restrictions.of(key) : Restrictions.NONE,
        transition.featureLevel() >= FeatureLevel.SHARED_RATES ? key.rates() : List.of());
  }

  /** Returns whether a secret of that key would add to the rate that the caller commands. */
  boolean gainsRateFrom(ApiKeyRecord key) {
    // A key from before shared rates has its own, but its maker has had its secret anyway.
    return !key.rates().containsAll(rates) && !key.lifetime().createdBy().equals(principal.text());
  }

  /** Returns a rejection if the permission is lacking, or null. */
  @Nullable Rejected denied(Permission permission) {
    return grants.allow(permission, null)
        ? null
        : Rejected.of(
            RejectionReason.NOT_ALLOWED,
            "this needs a key with permission %s; %s has none"
                .formatted(permission.word(), principal));
  }
}
