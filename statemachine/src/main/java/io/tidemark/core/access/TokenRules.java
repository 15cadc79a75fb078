package io.tidemark.core.access;

import io.tidemark.access.AccessKeyId;
import io.tidemark.access.Permission;
import io.tidemark.core.access.Restrictions.Handout;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.Outcome.Rejected;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.state.Transition;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.TenantId;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Decides changes to signing keys and trusted token issuers. */
public final class TokenRules {

  private TokenRules() {}

  public static Outcome decide(Transition transition, Envelope envelope, TokenCommand command) {
    return switch (command) {
      case TokenCommand.RegisterSigningKey c -> register(transition, envelope, c);
      case TokenCommand.PutTokenIssuer c -> put(transition, envelope, c);
      case TokenCommand.DeleteTokenIssuer c -> delete(transition, envelope, c);
      case TokenCommand.RenewTokenIssuerKeys c -> renew(transition, c);
    };
  }

  private static Outcome register(
      Transition transition, Envelope envelope, TokenCommand.RegisterSigningKey command) {
    SigningKeyRecord stored = transition.view().table(SigningKeyRecord.TABLE).get(command.id());
    if (stored != null) {
      return stored.incarnation().equals(envelope.incarnation())
              && stored.publicKey().equals(command.publicKey())
          ? new TokenOutcome.SigningKeyRegistered(stored)
          : Rejected.of(
              RejectionReason.BAD_COMMAND, "signing key %s exists already".formatted(command.id()));
    }
    if (command.publicKey().length() > SigningKeyRecord.PUBLIC_KEY_LENGTH_MAX) {
      return Rejected.of(RejectionReason.BAD_COMMAND, "the public key is too long");
    }
    removeEnded(transition);
    if (transition.isNearlyFull(SigningKeyRecord.TABLE)) {
      return Rejected.of(
          RejectionReason.LIMIT_REACHED,
          "too many processes have signed tokens lately; their signing keys expire after two days");
    }
    SigningKeyRecord key =
        new SigningKeyRecord(
            command.id(),
            envelope.incarnation(),
            command.publicKey(),
            transition.lifetimeStartMillis(envelope) + SigningKeyRecord.LIFE_MILLIS);
    transition.put(SigningKeyRecord.TABLE, key.id(), key);
    return new TokenOutcome.SigningKeyRegistered(key);
  }

  private static Outcome put(
      Transition transition, Envelope envelope, TokenCommand.PutTokenIssuer command) {
    Authority own = Authority.of(transition, envelope);
    Rejected denied = own.denied(Permission.ROOT);
    if (denied != null && !ConfigRoles.isPlanning(transition, envelope)) {
      return denied;
    }
    Rejected excessive = own.restrictions().refusal(Restrictions.NONE, Handout.TOKEN_ISSUER);
    if (denied == null && excessive != null) {
      return excessive;
    }
    if (!command.trusted().isValid() || !TokenIssuerRecord.areValid(command.keys())) {
      return Rejected.of(RejectionReason.BAD_COMMAND, "a field of the issuer is out of bounds");
    }
    if (TenantRecord.of(transition.view(), envelope.tenant()) == null) {
      return AccessRules.unknownTenant(envelope.tenant());
    }
    Rejected misplaced =
        ClusterRoles.refusal(transition, envelope.tenant(), command.trusted().grants());
    if (misplaced != null) {
      return misplaced;
    }
    TokenIssuerRecord stored = transition.view().table(TokenIssuerRecord.TABLE).get(command.name());
    Rejected unmet = unmet(command.name(), command.precondition(), stored);
    if (unmet != null) {
      return unmet;
    }
    // A request that omits the tenant would give a customer's users roles in the default one.
    if (stored != null
        && envelope.tenant().equals(TenantId.DEFAULT)
        && !stored.tenant().equals(TenantId.DEFAULT)
        && transition.featureLevel() >= FeatureLevel.KEPT_FIELDS) {
      return Rejected.of(
          RejectionReason.BAD_COMMAND,
          "token issuer %1$s belongs to tenant %2$s; name that tenant (--tenant %2$s), or distrust the issuer first"
              .formatted(command.name(), stored.tenant()));
    }
    TokenIssuer trusted = command.trusted();
    if (stored != null && trusted.claims().isEmpty() && !command.removesClaims()) {
      trusted = trusted.withClaims(stored.trusted().claims());
    }
    if (stored != null && command.keepsSubjects()) {
      trusted = trusted.withSubjects(stored.trusted().subjects());
    }
    Rejected shared = SharedAudiences.refusal(trusted);
    if (shared != null && transition.featureLevel() >= FeatureLevel.SHARED_AUDIENCE_CHECK) {
      return shared;
    }
    if (transition.featureLevel() >= FeatureLevel.TOKEN_ISSUER_OVERLAP_CHECK) {
      List<TokenIssuerRecord> all = new ArrayList<>();
      transition.view().table(TokenIssuerRecord.TABLE).scanAll((name, issuer) -> all.add(issuer));
      Rejected overlap =
          TokenIssuerOverlaps.refusal(command.name(), envelope.tenant(), trusted, all);
      if (overlap != null) {
        return overlap;
      }
    }
    if (stored == null && transition.isNearlyFull(TokenIssuerRecord.TABLE)) {
      return Rejected.of(RejectionReason.LIMIT_REACHED, "there is no room for another issuer");
    }
    if (stored != null
        && stored.tenant().equals(envelope.tenant())
        && stored.trusted().equals(trusted)
        && stored.keys().equals(command.keys())
        && stored.matchesClientId()
        && transition.featureLevel() >= FeatureLevel.DESCRIBED_CHANGES) {
      return new TokenOutcome.TokenIssuerStored(stored, false);
    }
    return store(
        transition,
        new TokenIssuerRecord(
            command.name(),
            envelope.tenant(),
            trusted,
            command.keys(),
            transition.replicatedTimeMillis(),
            stored == null ? 1 : stored.revision() + 1,
            transition.featureLevel() >= FeatureLevel.TOKEN_CLAIMS),
        stored == null);
  }

  private static Outcome delete(
      Transition transition, Envelope envelope, TokenCommand.DeleteTokenIssuer command) {
    Rejected denied = AccessRules.denied(transition, envelope, Permission.ROOT);
    if (denied != null) {
      return denied;
    }
    TokenIssuerRecord stored = transition.view().table(TokenIssuerRecord.TABLE).get(command.name());
    if (stored == null) {
      return unknown(command.name());
    }
    Rejected unmet = unmet(command.name(), command.precondition(), stored);
    if (unmet != null) {
      return unmet;
    }
    transition.delete(TokenIssuerRecord.TABLE, command.name());
    AccessRules.changed(transition);
    return new TokenOutcome.TokenIssuerDeleted(command.name());
  }

  /** Several nodes may have fetched the keys; the first one wins. */
  private static Outcome renew(Transition transition, TokenCommand.RenewTokenIssuerKeys command) {
    TokenIssuerRecord stored = transition.view().table(TokenIssuerRecord.TABLE).get(command.name());
    if (stored == null) {
      return unknown(command.name());
    }
    if (!TokenIssuerRecord.areValid(command.keys())) {
      return Rejected.of(RejectionReason.BAD_COMMAND, "the keys are out of bounds");
    }
    long now = transition.replicatedTimeMillis();
    if (stored.revision() != command.revision()
        || (transition.featureLevel() < FeatureLevel.PROMPT_KEY_RENEWAL
            && now - stored.keysMillis() < TokenIssuerRecord.KEYS_PAUSE_MILLIS)) {
      return Rejected.of(
          RejectionReason.STALE_GENERATION,
          "the keys of issuer %s were just changed".formatted(command.name()));
    }
    return store(
        transition,
        new TokenIssuerRecord(
            stored.name(),
            stored.tenant(),
            stored.trusted(),
            command.keys(),
            now,
            stored.revision() + 1,
            stored.matchesClientId()),
        false);
  }

  private static Outcome store(Transition transition, TokenIssuerRecord issuer, boolean created) {
    transition.put(TokenIssuerRecord.TABLE, issuer.name(), issuer);
    AccessRules.changed(transition);
    return new TokenOutcome.TokenIssuerStored(issuer, created);
  }

  private static @Nullable Rejected unmet(
      TokenIssuerName name, Precondition precondition, @Nullable TokenIssuerRecord stored) {
    return Fingerprints.unmet("token issuer " + name, precondition, Fingerprints.of(stored));
  }

  private static Rejected unknown(TokenIssuerName name) {
    return Rejected.of(
        RejectionReason.TOKEN_ISSUER_NOT_FOUND, "issuer %s is not trusted".formatted(name));
  }

  private static void removeEnded(Transition transition) {
    List<AccessKeyId> ended = new ArrayList<>();
    transition
        .view()
        .table(SigningKeyRecord.TABLE)
        .scanAll((id, key) -> {
          if (key.endMillis() <= transition.replicatedTimeMillis()) {
            ended.add(id);
          }
          return true;
        });
    ended.forEach(id -> transition.delete(SigningKeyRecord.TABLE, id));
  }
}
