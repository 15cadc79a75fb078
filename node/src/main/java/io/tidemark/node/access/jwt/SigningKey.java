package io.tidemark.node.access.jwt;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.KeyUse;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import io.tidemark.access.AccessKeyId;
import io.tidemark.access.Principal;
import io.tidemark.core.access.ApiKeyRecord;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.Date;

/** The key with which this process signs tokens. It exists only in the memory of the process. */
public final class SigningKey {

  /** The algorithm of all the cluster's tokens: ECDSA with P-256 and SHA-256. */
  public static final String ALGORITHM = "ES256";

  /** The claim that ties a token to one of the secrets that its key has had. */
  public static final String SECRET_CLAIM = "key_secret";

  /** The claim that names the key's tenant. */
  static final String TENANT_CLAIM = "tenant";

  /** The prefix of every cluster's issuer name. */
  public static final String ISSUER = "urn:tidemark:cluster:";

  private static final JOSEObjectType CHECKPOINT = new JOSEObjectType("tidemark-checkpoint+jwt");

  private final ECKey key;

  private SigningKey(ECKey key) {
    this.key = key;
  }

  public static SigningKey generate(AccessKeyId id, SecureRandom random) {
    try {
      return new SigningKey(
          new ECKeyGenerator(Curve.P_256)
              .keyID(id.value())
              .keyUse(KeyUse.SIGNATURE)
              .algorithm(JWSAlgorithm.ES256)
              .secureRandom(random)
              .generate());
    } catch (JOSEException e) {
      throw new IllegalStateException("the JDK lacks P-256", e);
    }
  }

  /** Returns the {@code iss} claim of a cluster's tokens. */
  public static String issuerOf(String clusterId) {
    return ISSUER + clusterId;
  }

  public AccessKeyId id() {
    return new AccessKeyId(key.getKeyID());
  }

  /** Returns the public key as a JWK. */
  public String publicKey() {
    return key.toPublicJWK().toJSONString();
  }

  /**
   * Creates a token.
   *
   * @param holder the API key that the token acts as
   * @param secret identifies the presented secret of that key; see {@code TokenVerifier#nameOf}
   */
  public String sign(
      String clusterId, ApiKeyRecord holder, String secret, long nowMillis, long endMillis) {
    return signed(
        JOSEObjectType.JWT,
        new JWTClaimsSet.Builder()
            .issuer(issuerOf(clusterId))
            .audience(clusterId)
            .subject(Principal.of(holder.id()).text())
            .issueTime(Date.from(Instant.ofEpochMilli(nowMillis)))
            .expirationTime(Date.from(Instant.ofEpochMilli(endMillis)))
            .claim(TENANT_CLAIM, holder.tenant().value())
            .claim(SECRET_CLAIM, secret)
            .build());
  }

  /**
   * Signs a checkpoint for an event and all before it. It has no audience, so it can't be used as a
   * token.
   */
  public String signCheckpoint(String clusterId, String event, String hash, Instant time) {
    return signed(
        CHECKPOINT,
        new JWTClaimsSet.Builder()
            .issuer(issuerOf(clusterId))
            .issueTime(Date.from(time))
            .claim("event", event)
            .claim("hash", hash)
            .build());
  }

  private String signed(JOSEObjectType type, JWTClaimsSet claims) {
    SignedJWT signed =
        new SignedJWT(
            new JWSHeader.Builder(JWSAlgorithm.ES256).keyID(key.getKeyID()).type(type).build(),
            claims);
    try {
      signed.sign(new ECDSASigner(key));
    } catch (JOSEException e) {
      throw new IllegalStateException("signing failed", e);
    }
    return signed.serialize();
  }
}
