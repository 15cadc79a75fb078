package io.tidemark.node.access;

import io.tidemark.access.KeyId;
import io.tidemark.access.KeyText;
import io.tidemark.core.value.ClusterSecret;
import java.security.SecureRandom;

/** Generates unguessable API keys. */
public final class ApiKeyGenerator {

  private final KeyIds ids;
  private final SecureRandom random;

  /** Creates a generator for the cluster with this secret. */
  public ApiKeyGenerator(ClusterSecret secret, SecureRandom random) {
    this.ids = new KeyIds(secret);
    this.random = random;
  }

  /** Generates a new key. */
  public KeyText generate() {
    return secretFor(ids.of(letters(KeyIds.RANDOM_LENGTH, random)), random);
  }

  /** Generates a key for a cluster that doesn't exist yet. */
  public static KeyText forNewCluster(SecureRandom random) {
    return secretFor(new KeyId(letters(KeyId.LENGTH, random)), random);
  }

  /** Generates the id of a token signing key. */
  static KeyId signingKeyId(ClusterSecret secret, SecureRandom random) {
    return KeyIds.ofSigningKeys(secret).of(letters(KeyIds.RANDOM_LENGTH, random));
  }

  private static String letters(int count, SecureRandom random) {
    StringBuilder letters = new StringBuilder();
    for (int i = 0; i < count; i++) {
      letters.append(KeyIds.SYMBOLS.charAt(random.nextInt(KeyIds.SYMBOLS.length())));
    }
    return letters.toString();
  }

  /** Generates a new secret for the key with this id. */
  static KeyText secretFor(KeyId id, SecureRandom random) {
    byte[] bytes = new byte[KeyText.SECRET_BYTES];
    random.nextBytes(bytes);
    return KeyText.of(id, bytes);
  }
}
