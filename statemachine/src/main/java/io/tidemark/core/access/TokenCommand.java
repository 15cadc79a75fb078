package io.tidemark.core.access;

import io.tidemark.access.KeyId;
import java.util.List;

/** What changes whose tokens count, decided by {@link TokenRules}. */
public sealed interface TokenCommand extends AccessCommand {

  /**
   * Makes known by which key the proposing process signs tokens. A node does it by itself: what a
   * token allows comes from the key that it was made for.
   *
   * @param publicKey a JWK, at most {@link SigningKeyRecord#PUBLIC_KEY_LENGTH_MAX} characters
   */
  record RegisterSigningKey(KeyId id, String publicKey) implements TokenCommand {}

  /**
   * Trusts an issuer, in the place of whoever had the name. The tokens reach the envelope's tenant.
   *
   * @param keys as in {@link TokenIssuerRecord}
   */
  record PutTokenIssuer(IssuerName name, TokenIssuer trusted, List<String> keys)
      implements TokenCommand {

    public PutTokenIssuer {
      keys = List.copyOf(keys);
    }

    @Override
    public int featureLevel() {
      return Math.max(
          ClusterRoles.featureLevel(trusted.grants()), TokenIssuerRecord.featureLevel(keys));
    }
  }

  /** Trusts an issuer no longer. */
  record DeleteTokenIssuer(IssuerName name) implements TokenCommand {}

  /**
   * Takes the keys that an issuer publishes now. A node does it by itself.
   *
   * @param revision of the record that the proposer saw
   */
  record RenewIssuerKeys(IssuerName name, long revision, List<String> keys)
      implements TokenCommand {

    public RenewIssuerKeys {
      keys = List.copyOf(keys);
    }

    @Override
    public int featureLevel() {
      return TokenIssuerRecord.featureLevel(keys);
    }
  }
}
