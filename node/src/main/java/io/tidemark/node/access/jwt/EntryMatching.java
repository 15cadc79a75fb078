package io.tidemark.node.access.jwt;

import io.tidemark.access.Grant;
import io.tidemark.access.Grants;
import io.tidemark.core.access.TokenIssuer;
import io.tidemark.core.access.TokenIssuerRecord;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;

/**
 * Decides which of a provider's entries apply to a token. It doesn't check signatures.
 *
 * <ol>
 *   <li>Every matching entry with claims applies, as a person can be in several groups.
 *   <li>Of those without claims, only the one that fits the subject most closely applies. Several
 *       match if an earlier version stored an overlap, or if the token has several audiences.
 *   <li>The choice never decides the caller's tenant.
 * </ol>
 */
public final class EntryMatching {

  static final String CLIENT_ID = "client_id";

  private EntryMatching() {}

  /** Returns whether the token has the entry's audience, subject and claims. */
  public static boolean matches(TokenIssuerRecord entry, SignedToken token) {
    return matchesAudience(entry, token)
        && matchesSubject(entry, token)
        && unmetClaims(entry, token).isEmpty();
  }

  static boolean matchesAudience(TokenIssuerRecord entry, SignedToken token) {
    String audience = entry.trusted().audience();
    return token.hasAudience()
        ? token.audience().contains(audience)
        : entry.matchesClientId() && token.claim(CLIENT_ID).equals(audience);
  }

  static boolean matchesSubject(TokenIssuerRecord entry, SignedToken token) {
    String subject = token.subject();
    return !subject.isEmpty()
        && subject.length() <= TokenIssuer.LENGTH_MAX
        && subject.chars().noneMatch(Character::isISOControl) // The subject is written to logs.
        && entry.trusted().allowsSubject(subject);
  }

  static List<String> unmetClaims(TokenIssuerRecord entry, SignedToken token) {
    return entry.trusted().claims().unmetBy(token::values);
  }

  static boolean shareTenant(List<TokenIssuerRecord> entries) {
    return entries.stream().map(TokenIssuerRecord::tenant).distinct().count() == 1;
  }

  /** Returns the matching entries that apply, ordered by name; none if that is ambiguous. */
  public static List<TokenIssuerRecord> applying(List<TokenIssuerRecord> matching, String subject) {
    List<TokenIssuerRecord> applying = new ArrayList<>();
    List<TokenIssuerRecord> withoutClaims = new ArrayList<>();
    for (TokenIssuerRecord entry : matching) {
      (entry.trusted().claims().isEmpty() ? withoutClaims : applying).add(entry);
    }
    ToIntFunction<TokenIssuerRecord> fit = entry -> entry.trusted().specificity(subject);
    int best = withoutClaims.stream().mapToInt(fit).max().orElse(0);
    List<TokenIssuerRecord> closest =
        withoutClaims.stream().filter(entry -> fit.applyAsInt(entry) == best).toList();
    if (!shareTenant(matching)
        || closest.stream().map(entry -> entry.trusted().grants()).distinct().count() > 1) {
      return List.of();
    }
    Comparator<TokenIssuerRecord> byName = Comparator.comparing(TokenIssuerRecord::name);
    closest.stream().min(byName).ifPresent(applying::add);
    applying.sort(byName);
    return List.copyOf(applying);
  }

  /** Returns the grants of all entries, unless they are more than a principal can have. */
  public static Optional<Grants> grantsOf(List<TokenIssuerRecord> entries) {
    List<Grant> all =
        entries.stream()
            .flatMap(entry -> entry.trusted().grants().list().stream())
            .distinct()
            .toList();
    return all.size() > Grants.COUNT_MAX ? Optional.empty() : Optional.of(new Grants(all));
  }
}
