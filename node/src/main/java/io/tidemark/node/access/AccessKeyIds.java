package io.tidemark.node.access;

import io.tidemark.access.AccessKeyId;
import io.tidemark.core.value.ClusterSecret;
import io.tidemark.crypto.Hmac;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;

/**
 * Builds and verifies key ids. An id ends with an HMAC that only this cluster can compute, so a
 * node can reject a made-up id without a quorum read.
 */
public final class AccessKeyIds {

  static final String SYMBOLS = "0123456789abcdefghijklmnopqrstuvwxyz";

  private static final int CODE_LENGTH = 6;

  /** The number of random characters in an id. */
  static final int RANDOM_LENGTH = AccessKeyId.LENGTH - CODE_LENGTH;

  private static final String API_KEYS = "tidemark api key id ";
  private static final String SIGNING_KEYS = "tidemark signing key id ";

  private final byte[] secret;
  private final String purpose;

  /** Creates the scheme for API key ids. */
  public AccessKeyIds(ClusterSecret secret) {
    this(secret, API_KEYS);
  }

  private AccessKeyIds(ClusterSecret secret, String purpose) {
    this.secret = secret.bytes();
    this.purpose = purpose;
  }

  /** Returns the scheme for the ids of token signing keys. */
  static AccessKeyIds ofSigningKeys(ClusterSecret secret) {
    return new AccessKeyIds(secret, SIGNING_KEYS);
  }

  /** Returns the id that starts with these random characters. */
  AccessKeyId of(String randomPart) {
    return new AccessKeyId(randomPart + code(randomPart));
  }

  /** Returns whether this cluster could have generated the id. */
  public boolean isOwn(AccessKeyId id) {
    return MessageDigest.isEqual(
        bytes(id.value()), bytes(of(id.value().substring(0, RANDOM_LENGTH)).value()));
  }

  private String code(String randomPart) {
    byte[] digest = Hmac.withKey(secret).doFinal(bytes(purpose + randomPart));
    StringBuilder code = new StringBuilder();
    for (int i = 0; i < CODE_LENGTH; i++) {
      code.append(SYMBOLS.charAt((digest[i] & 0xFF) % SYMBOLS.length()));
    }
    return code.toString();
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.US_ASCII);
  }
}
