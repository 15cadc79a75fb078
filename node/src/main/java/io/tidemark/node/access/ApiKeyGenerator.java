package io.tidemark.node.access;

import io.tidemark.access.AccessKeyId;
import io.tidemark.access.ApiKeyText;
import io.tidemark.core.value.ClusterSecret;
import java.security.SecureRandom;

/** Generates unguessable API keys. */
public final class ApiKeyGenerator {

  private final AccessKeyIds ids;
  private final SecureRandom random;

  /** Creates a generator for the cluster with this secret. */
  public ApiKeyGenerator(ClusterSecret secret, SecureRandom random) {
    this.ids = new AccessKeyIds(secret);
    this.random = random;
  }

  /** Generates a new key. */
  public ApiKeyText generate() {
    return secretFor(ids.of(letters(AccessKeyIds.RANDOM_LENGTH, random)), random);
  }

  /** Generates a key for a cluster that doesn't exist yet. */
  public static ApiKeyText forNewCluster(SecureRandom random) {
    return secretFor(new AccessKeyId(letters(AccessKeyId.LENGTH, random)), random);
  }

  /** Generates the id of a token signing key. */
  static AccessKeyId signingKeyId(ClusterSecret secret, SecureRandom random) {
    return AccessKeyIds.ofSigningKeys(secret).of(letters(AccessKeyIds.RANDOM_LENGTH, random));
  }

  private static String letters(int count, SecureRandom random) {
    StringBuilder letters = new StringBuilder();
    for (int i = 0; i < count; i++) {
      letters.append(AccessKeyIds.SYMBOLS.charAt(random.nextInt(AccessKeyIds.SYMBOLS.length())));
    }
    return letters.toString();
  }

  /** Generates a new secret for the key with this id. */
  static ApiKeyText secretFor(AccessKeyId id, SecureRandom random) {
    byte[] bytes = new byte[ApiKeyText.SECRET_BYTES];
    random.nextBytes(bytes);
    return ApiKeyText.of(id, bytes);
  }
}
