package io.tidemark.core.access;

import io.tidemark.core.state.TableId;
import io.tidemark.core.state.View;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.TenantId;
import java.util.ArrayList;
import java.util.List;

/**
 * A trusted token issuer, with the public keys that nodes use to verify its tokens.
 *
 * @param tenant the tenant in which the tokens are valid
 * @param keys 1 to {@link #KEYS_MAX} JWKs
 * @param keysMillis the replicated time at which the keys last changed
 * @param revision increases with every change
 * @param matchesClientId whether {@code client_id} stands in for a missing {@code aud}. It is false
 *     for an entry from before {@link FeatureLevel#TOKEN_CLAIMS}, so that an upgrade admits no new
 *     tokens
 */
public record TokenIssuerRecord(
    TokenIssuerName name,
    TenantId tenant,
    TokenIssuer trusted,
    List<String> keys,
    long keysMillis,
    long revision,
    boolean matchesClientId) {

  /** Where these records are stored. */
  public static final TableId<TokenIssuerName, TokenIssuerRecord> TABLE =
      new TableId<>("token_issuers", 11, FeatureLevel.ACCESS, 100);

  /** The maximum number of keys of a token issuer. */
  public static final int KEYS_MAX = 100;

  /** The maximum number of keys below {@link FeatureLevel#MORE_TOKEN_ISSUER_KEYS}. */
  private static final int LEVEL_5_KEYS_MAX = 16;

  /** The maximum length of a key. */
  public static final int KEY_LENGTH_MAX = 1_024;

  /**
   * The minimum interval between automatic updates of a token issuer's keys, below {@link
   * FeatureLevel#PROMPT_KEY_RENEWAL}.
   */
  public static final long KEYS_PAUSE_MILLIS = 60_000;

  public TokenIssuerRecord {
    keys = List.copyOf(keys);
  }

  /** Returns the names of a tenant's token issuers, in order. */
  public static List<TokenIssuerName> namesOf(View view, TenantId tenant) {
    List<TokenIssuerRecord> all = new ArrayList<>();
    view.table(TABLE).scanAll((_, issuer) -> all.add(issuer));
    return all.stream()
        .filter(issuer -> issuer.tenant().equals(tenant))
        .map(TokenIssuerRecord::name)
        .toList();
  }

  /** Returns the lowest feature level that can store this many keys. */
  static int featureLevel(List<String> keys) {
    return keys.size() > LEVEL_5_KEYS_MAX
        ? FeatureLevel.MORE_TOKEN_ISSUER_KEYS
        : FeatureLevel.ACCESS;
  }

  static boolean areValid(List<String> keys) {
    return !keys.isEmpty()
        && keys.size() <= KEYS_MAX
        && keys.stream().allMatch(key -> key.length() <= KEY_LENGTH_MAX);
  }
}
