package io.tidemark.core.access;

import io.tidemark.access.AccessKeyId;
import io.tidemark.core.state.TableId;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.IncarnationNumber;

/**
 * The public key of a process that signs tokens. The private key exists only in that process's
 * memory, so a copy of the state is not enough to sign a token.
 *
 * @param incarnation the process that owns the key
 * @param publicKey a JWK
 * @param endMillis the replicated time by which all tokens signed with it have expired
 */
public record SigningKeyRecord(
    AccessKeyId id, IncarnationNumber incarnation, String publicKey, long endMillis) {

  /** Where these records are stored. */
  public static final TableId<AccessKeyId, SigningKeyRecord> TABLE =
      new TableId<>("signing_keys", 10, FeatureLevel.ACCESS, 10_000);

  /** The maximum lifetime of a token. */
  public static final long TOKEN_MILLIS_MAX = 24 * 3_600_000L;

  /** How long a signing key is valid. A process generates a new one about once a day. */
  public static final long LIFE_MILLIS = 2 * TOKEN_MILLIS_MAX;

  /** The maximum length of a public key. */
  public static final int PUBLIC_KEY_LENGTH_MAX = 1_024;
}
