package io.tidemark.core.access;

import io.tidemark.access.AccessKeyId;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.Precondition;
import java.util.List;

/** Commands on signing keys and trusted token issuers, decided by {@link TokenRules}. */
public sealed interface TokenCommand extends AccessCommand {

  /**
   * Publishes the key with which the proposing process signs tokens. It needs no permission,
   * because a token's grants come from the API key that it was issued for.
   *
   * @param publicKey a JWK, at most {@link SigningKeyRecord#PUBLIC_KEY_LENGTH_MAX} characters
   */
  record RegisterSigningKey(AccessKeyId id, String publicKey) implements TokenCommand {}

  /**
   * Creates or replaces a trusted issuer. Its tokens are valid in the envelope's tenant.
   *
   * @param keys as in {@link TokenIssuerRecord}
   * @param removesClaims whether the stored claims are dropped if {@code trusted} has none.
   *     Otherwise they stay, so that a client that doesn't know about claims can't remove them by
   *     accident
   * @param keepsSubjects whether stored subjects take the place of those of {@code trusted}
   */
  record PutTokenIssuer(
      TokenIssuerName name,
      TokenIssuer trusted,
      List<String> keys,
      boolean removesClaims,
      boolean keepsSubjects,
      Precondition precondition)
      implements TokenCommand {

    public PutTokenIssuer {
      keys = List.copyOf(keys);
    }

    /** Creates an unconditional command. */
    public PutTokenIssuer(
        TokenIssuerName name,
        TokenIssuer trusted,
        List<String> keys,
        boolean removesClaims,
        boolean keepsSubjects) {
      this(name, trusted, keys, removesClaims, keepsSubjects, Precondition.none());
    }

    @Override
    public int featureLevel() {
      if (!(precondition instanceof Precondition.None)) {
        return FeatureLevel.ACCESS_PRECONDITIONS;
      }
      int ofRoles = ClusterRoles.featureLevel(trusted.grants());
      if (ofRoles >= FeatureLevel.CONFIG_ROLES) {
        return ofRoles;
      }
      if (keepsSubjects) {
        return FeatureLevel.KEPT_FIELDS;
      }
      if (removesClaims || !trusted.claims().isEmpty()) {
        return FeatureLevel.TOKEN_CLAIMS;
      }
      return Math.max(ofRoles, TokenIssuerRecord.featureLevel(keys));
    }
  }

  /** Deletes a trusted issuer. */
  record DeleteTokenIssuer(TokenIssuerName name, Precondition precondition)
      implements TokenCommand {

    public DeleteTokenIssuer(TokenIssuerName name) {
      this(name, Precondition.none());
    }

    @Override
    public int featureLevel() {
      return precondition instanceof Precondition.None
          ? FeatureLevel.ACCESS
          : FeatureLevel.ACCESS_PRECONDITIONS;
    }
  }

  /**
   * Stores the keys that a token issuer currently publishes. Nodes propose this on their own.
   *
   * @param revision the revision of the record that the proposer read
   */
  record RenewTokenIssuerKeys(TokenIssuerName name, long revision, List<String> keys)
      implements TokenCommand {

    public RenewTokenIssuerKeys {
      keys = List.copyOf(keys);
    }

    @Override
    public int featureLevel() {
      return TokenIssuerRecord.featureLevel(keys);
    }
  }
}
