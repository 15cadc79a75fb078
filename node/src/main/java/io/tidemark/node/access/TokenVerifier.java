package io.tidemark.node.access;

import io.tidemark.access.AccessKeyId;
import io.tidemark.access.Grants;
import io.tidemark.access.Principal;
import io.tidemark.access.SecretHash;
import io.tidemark.core.access.ApiKeyRecord;
import io.tidemark.core.access.SigningKeyRecord;
import io.tidemark.core.access.TokenIssuerRecord;
import io.tidemark.core.value.ClusterSecret;
import io.tidemark.node.access.jwt.SignedToken;
import io.tidemark.node.access.jwt.SigningKey;
import io.tidemark.node.service.Caches;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Verifies tokens.
 *
 * <ol>
 *   <li>The verifier, never the token, decides which algorithm is acceptable.
 *   <li>A signing key id that this cluster never generated is rejected without a quorum read,
 *       because valid ids end with an HMAC that only the cluster can compute.
 *   <li>The signature of one of the cluster's own tokens is verified once. Expiry is checked every
 *       time.
 * </ol>
 *
 * <p>Thread-safe.
 */
final class TokenVerifier {

  private static final int SECRET_NAME_LENGTH = 16;

  private final AccessState access;
  private final TokenState tokens;
  private final ExternalTokens external;
  private final Map<String, Verification.OfKey> cached = new ConcurrentHashMap<>();

  TokenVerifier(AccessState access, TokenState tokens, UnknownKeys unknownKeys) {
    this.access = access;
    this.tokens = tokens;
    this.external = new ExternalTokens(tokens, unknownKeys);
  }

  /** The result of verifying a token. */
  sealed interface Verification {

    /**
     * A token of this cluster, which acts as an API key.
     *
     * @param secret identifies the key's secret that the token was created with
     */
    record OfKey(AccessKeyId key, String secret, long endMillis) implements Verification {

      /**
       * Returns when the token or its secret expires, whichever is first; 0 if the key no longer
       * has that secret.
       */
      long endOf(ApiKeyRecord stored) {
        SecretHash former = stored.secrets().former();
        if (nameOf(stored.secrets().current()).equals(secret)) {
          return Math.min(endMillis, stored.endOf(stored.secrets().current()));
        }
        return former != null && nameOf(former).equals(secret)
            ? Math.min(endMillis, stored.endOf(former))
            : 0;
      }
    }

    /**
     * A token of an external issuer, with the first of the entries that apply to it and the grants
     * of all.
     */
    record OfTokenIssuer(
        TokenIssuerRecord tokenIssuer, Grants grants, String subject, long endMillis)
        implements Verification {}

    /** A token of an external issuer whose key these entries may get with their next fetch. */
    record KeyPending(SecretHash token, List<TokenIssuerRecord> entries) implements Verification {
      static final String DETAIL =
          "the token is signed by a key that has not been fetched from its issuer yet";
    }

    /** An invalid token. */
    record Invalid(String fault) implements Verification {}

    /**
     * A token that is invalid unless the quorum has a signing key that this node hasn't applied.
     */
    record UnknownKey(String fault) implements Verification {}
  }

  /** Returns an identifier for a secret that reveals nothing about it, for use in a token. */
  static String nameOf(SecretHash secret) {
    return secret.hex().substring(0, SECRET_NAME_LENGTH);
  }

  Verification read(String text) {
    Verification.OfKey known = cached.get(text);
    Verification reading = known == null ? verify(text) : known;
    if (!(reading instanceof Verification.OfKey ofKey)) {
      return reading;
    }
    if (known == null) {
      Caches.put(cached, Caches.ENTRIES_MAX, text, ofKey);
    }
    return isExpired(ofKey.endMillis()) ? new Verification.Invalid("the token has expired") : ofKey;
  }

  /** Returns whether an entry of this name is stored for the same tenant and provider. */
  boolean isStillTrusted(TokenIssuerRecord entry) {
    return tokens.tokenIssuers().stream()
        .anyMatch(stored ->
            stored.name().equals(entry.name())
                && stored.tenant().equals(entry.tenant())
                && stored.trusted().issuer().equals(entry.trusted().issuer()));
  }

  private Verification verify(String text) {
    SignedToken token = SignedToken.parse(text);
    if (token == null) {
      return new Verification.Invalid("the token is not a signed JWT, or is incomplete");
    }
    String cluster = tokens.clusterId();
    if (!token.issuer().startsWith(SigningKey.ISSUER)) {
      return external.read(token, access.replicatedMillis());
    }
    if (!token.issuer().equals(SigningKey.issuerOf(cluster))
        || !token.audience().contains(cluster)) {
      return new Verification.Invalid("the token is not for cluster " + cluster);
    }
    if (!token.algorithm().equals(SigningKey.ALGORITHM)) {
      return new Verification.Invalid(
          "the token is signed by another algorithm than " + SigningKey.ALGORITHM);
    }
    if (isExpired(token.endMillis())) {
      return new Verification.Invalid("the token has expired");
    }
    return signed(token);
  }

  private Verification signed(SignedToken token) {
    ClusterSecret secret = access.secret();
    if (secret == null
        || !AccessKeyId.isValid(token.keyId())
        || !AccessKeyIds.ofSigningKeys(secret).isOwn(new AccessKeyId(token.keyId()))) {
      return new Verification.Invalid("the token is signed by a key that this cluster never had");
    }
    SigningKeyRecord signer = tokens.signingKey(new AccessKeyId(token.keyId()));
    if (signer == null) {
      return new Verification.UnknownKey("the token is signed by a key that has expired");
    }
    AccessKeyId holder = new Principal(token.subject()).key().orElse(null);
    return holder == null || !token.isSignedBy(signer.publicKey())
        ? new Verification.Invalid("the signature of the token is wrong")
        : new Verification.OfKey(holder, token.claim(SigningKey.SECRET_CLAIM), token.endMillis());
  }

  private boolean isExpired(long endMillis) {
    return endMillis <= access.replicatedMillis();
  }
}
