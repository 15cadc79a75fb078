package io.tidemark.node.access;

import io.tidemark.access.AccessKeyId;
import io.tidemark.access.ApiKeyText;
import io.tidemark.access.SecretHash;
import io.tidemark.core.value.ClusterSecret;
import io.tidemark.crypto.Hmac;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import org.jspecify.annotations.Nullable;

/** Generates unguessable API keys. */
public final class ApiKeyGenerator {

  private final ClusterSecret secret;
  private final AccessKeyIds ids;
  private final SecureRandom random;

  /** Creates a generator for the cluster with this secret. */
  public ApiKeyGenerator(ClusterSecret secret, SecureRandom random) {
    this.secret = secret;
    this.ids = new AccessKeyIds(secret);
    this.random = random;
  }

  /** Generates a new key. */
  public ApiKeyText generate() {
    return secretFor(ids.of(letters(AccessKeyIds.RANDOM_LENGTH, random)), random);
  }

  /**
   * Computes the secret for an idempotent request, so that a retry gets it again although it is not
   * stored. Neither a backup nor the caller's secret alone reveals it.
   *
   * @param replaced the secret that a rotation replaces. Like a new key's id, it keeps a request
   *     from bringing back an earlier secret after its idempotency key has expired
   */
  ApiKeyText derive(
      ApiKeyText caller, String idempotencyKey, AccessKeyId id, @Nullable SecretHash replaced) {
    String input =
        String.join(
            " ",
            "tidemark api key secret",
            caller.reveal(),
            id.value(),
            replaced == null ? "new" : replaced.hex(),
            idempotencyKey);
    return ApiKeyText.of(
        id, Hmac.withKey(secret.bytes()).doFinal(input.getBytes(StandardCharsets.UTF_8)));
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
