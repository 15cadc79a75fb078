package io.tidemark.node.access.jwt;

import io.tidemark.core.access.TokenIssuerRecord;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Explains why a correctly signed token matches no entry. The entries may be those of other
 * tenants, so it quotes only the token's own values, and never an entry's name or accepted values.
 */
public final class Mismatch {

  private static final int CLAIMS_MAX = 4;
  private static final int VALUES_LENGTH_MAX = 200;

  private Mismatch() {}

  /**
   * Returns the reason for the refusal.
   *
   * @param entries the entries whose keys verify the token
   */
  public static String describe(SignedToken token, List<TokenIssuerRecord> entries) {
    List<TokenIssuerRecord> ofAudience =
        entries.stream().filter(entry -> EntryMatching.matchesAudience(entry, token)).toList();
    if (ofAudience.isEmpty()) {
      return "the token's audience is not trusted: "
          + quote(token, "aud")
          + (token.hasAudience() ? "" : "; " + quote(token, EntryMatching.CLIENT_ID));
    }
    List<TokenIssuerRecord> ofSubject =
        ofAudience.stream().filter(entry -> EntryMatching.matchesSubject(entry, token)).toList();
    return ofSubject.isEmpty()
        ? "the token's issuer is not trusted for its subject: " + quote(token, "sub")
        : "the token's claims don't match: " + unmetClaims(token, ofSubject);
  }

  /** Describes the unmet claims of the entries that the token misses by the fewest. */
  private static String unmetClaims(SignedToken token, List<TokenIssuerRecord> entries) {
    List<List<String>> unmet =
        entries.stream().map(entry -> EntryMatching.unmetClaims(entry, token)).toList();
    int fewest = unmet.stream().mapToInt(List::size).min().orElseThrow();
    return unmet.stream()
        .filter(names -> names.size() == fewest)
        .flatMap(List::stream)
        .map(name ->
            mayName(name, token, entries) ? quote(token, name) : "a required claim is missing")
        .distinct()
        .limit(CLAIMS_MAX)
        .collect(Collectors.joining("; "));
  }

  /** Even a name can reveal a tenant, as {@code resource_access.acme.roles} does. */
  private static boolean mayName(String name, SignedToken token, List<TokenIssuerRecord> entries) {
    return !token.values(name).isEmpty()
        || EntryMatching.shareTenant(entries)
        || entries.stream()
            .allMatch(entry -> entry.trusted().claims().accepted().containsKey(name));
  }

  /** The result is safe for a log line and for a Redis error. */
  private static String quote(SignedToken token, String name) {
    List<String> values = token.values(name);
    String text = values.isEmpty() ? "missing" : "'" + String.join("', '", values) + "'";
    if (text.length() > VALUES_LENGTH_MAX) {
      text = text.substring(0, VALUES_LENGTH_MAX) + "...";
    }
    return (name + " is " + text).replaceAll("[\\p{C}\\p{Zl}\\p{Zp}]", "?");
  }
}
