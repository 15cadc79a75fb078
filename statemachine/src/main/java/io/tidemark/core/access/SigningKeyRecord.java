package io.tidemark.core.access;

import io.tidemark.access.KeyId;
import io.tidemark.core.state.TableId;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.IncarnationNumber;

/**
 * The public half of a key by which a process signs tokens. The other half is in its memory only,
 * so that whoever has the whole state can sign nothing.
 *
 * @param incarnation whose it is
 * @param publicKey as a JWK
 * @param endMillis when every token that it signed has ended, by replicated time
 */
public record SigningKeyRecord(
    KeyId id, IncarnationNumber incarnation, String publicKey, long endMillis) {

  /** Where these records are stored. */
  public static final TableId<KeyId, SigningKeyRecord> TABLE =
      new TableId<>("signing_keys", 10, FeatureLevel.ACCESS, 10_000);

  /** The longest that a token can be made to count. */
  public static final long TOKEN_MILLIS_MAX = 24 * 3_600_000L;

  /** How long the tokens of one key count: a process draws another one about once a day. */
  public static final long LIFE_MILLIS = 2 * TOKEN_MILLIS_MAX;

  /** The most characters of a public key. */
  public static final int PUBLIC_KEY_LENGTH_MAX = 1_024;
}
