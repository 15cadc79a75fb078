package io.tidemark.core.access;

import io.tidemark.core.state.TableId;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.TenantId;
import java.util.List;

/**
 * Somebody whose tokens count, with the public keys by which every node verifies them.
 *
 * @param tenant whose things the tokens reach
 * @param keys as JWKs, 1 to {@link #KEYS_MAX}
 * @param keysMillis when they changed last, by replicated time
 * @param revision grows with every change
 */
public record TokenIssuerRecord(
    IssuerName name,
    TenantId tenant,
    TokenIssuer trusted,
    List<String> keys,
    long keysMillis,
    long revision) {

  /** Where these records are stored. */
  public static final TableId<IssuerName, TokenIssuerRecord> TABLE =
      new TableId<>("token_issuers", 11, FeatureLevel.ACCESS, 100);

  /** The most keys of an issuer. */
  public static final int KEYS_MAX = 100;

  /** The most keys of an issuer below {@link FeatureLevel#REGISTRY}. */
  private static final int LEVEL_5_KEYS_MAX = 16;

  /** The most characters of a key. */
  public static final int KEY_LENGTH_MAX = 1_024;

  /** The keys of an issuer change no faster than this, whatever it publishes. */
  public static final long KEYS_PAUSE_MILLIS = 60_000;

  public TokenIssuerRecord {
    keys = List.copyOf(keys);
  }

  /** The most keys of an issuer in a cluster at this feature level. */
  public static int keysMax(int featureLevel) {
    return featureLevel < FeatureLevel.REGISTRY ? LEVEL_5_KEYS_MAX : KEYS_MAX;
  }

  /** The lowest feature level that stores so many keys. */
  static int featureLevel(List<String> keys) {
    return keys.size() > LEVEL_5_KEYS_MAX ? FeatureLevel.REGISTRY : FeatureLevel.ACCESS;
  }

  static boolean areValid(List<String> keys) {
    return !keys.isEmpty()
        && keys.size() <= KEYS_MAX
        && keys.stream().allMatch(key -> key.length() <= KEY_LENGTH_MAX);
  }
}
