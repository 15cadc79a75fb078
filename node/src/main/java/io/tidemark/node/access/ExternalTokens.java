package io.tidemark.node.access;

import io.tidemark.core.access.TokenIssuer;
import io.tidemark.core.access.TokenIssuerName;
import io.tidemark.core.access.TokenIssuerRecord;
import io.tidemark.node.access.TokenVerifier.Verification;
import io.tidemark.node.access.jwt.PublishedKeys;
import io.tidemark.node.access.jwt.SignedToken;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Verifies tokens of external issuers. The issuer's stored configuration decides how a token is
 * verified; the token only selects the issuer (RFC 8725).
 *
 * <p>Thread-safe.
 */
final class ExternalTokens {

  /** The tolerated clock skew of a token issuer. */
  private static final long SKEW_MILLIS = 60_000;

  private final TokenState tokens;
  private final Set<TokenIssuerName> wanted = ConcurrentHashMap.newKeySet();

  ExternalTokens(TokenState tokens) {
    this.tokens = tokens;
  }

  /** Returns the issuers whose tokens named unknown keys since the last call. */
  Set<TokenIssuerName> takeWanted() {
    Set<TokenIssuerName> taken = Set.copyOf(wanted);
    wanted.removeAll(taken);
    return taken;
  }

  Verification read(SignedToken token, long nowMillis) {
    List<TokenIssuerRecord> known =
        tokens.tokenIssuers().stream()
            .filter(entry -> entry.trusted().issuer().equals(token.issuer()))
            .filter(entry -> token.audience().contains(entry.trusted().audience()))
            .toList();
    if (known.isEmpty()) {
      return new Verification.Invalid("the token's issuer or audience is not trusted");
    }
    String subject = token.subject();
    List<TokenIssuerRecord> matching =
        known.stream().filter(entry -> entry.trusted().allowsSubject(subject)).toList();
    if (subject.isEmpty()
        || subject.length() > TokenIssuer.LENGTH_MAX
        || subject.chars().anyMatch(Character::isISOControl) // The subject is written to logs.
        || matching.isEmpty()) {
      return new Verification.Invalid("the token's issuer is not trusted for its subject");
    }
    TokenIssuerRecord tokenIssuer = choose(matching, subject);
    return tokenIssuer == null
        ? new Verification.Invalid(
            "the token matches several trusted issuers that grant different access; an"
                + " administrator must narrow or remove one (tidemark token issuers)")
        : verify(token, tokenIssuer, nowMillis);
  }

  /**
   * Returns the entry that fits the subject most closely. Several match if an earlier version
   * stored an overlap, or if the token has several audiences.
   *
   * @return null if the choice would decide the caller's tenant, or the closest entries differ in
   *     their grants
   */
  private static @Nullable TokenIssuerRecord choose(
      List<TokenIssuerRecord> matching, String subject) {
    ToIntFunction<TokenIssuerRecord> fit = entry -> entry.trusted().specificity(subject);
    TokenIssuerRecord best = matching.stream().max(Comparator.comparingInt(fit)).orElseThrow();
    for (TokenIssuerRecord other : matching) {
      if (!other.tenant().equals(best.tenant())
          || (fit.applyAsInt(other) == fit.applyAsInt(best)
              && !other.trusted().grants().equals(best.trusted().grants()))) {
        return null;
      }
    }
    return best;
  }

  private Verification verify(SignedToken token, TokenIssuerRecord tokenIssuer, long nowMillis) {
    TokenIssuer trusted = tokenIssuer.trusted();
    if (!trusted.algorithms().contains(token.algorithm())) {
      return new Verification.Invalid(
          "the token is signed by another algorithm than "
              + String.join(", ", trusted.algorithms()));
    }
    if (token.endMillis() + SKEW_MILLIS <= nowMillis) {
      return new Verification.Invalid("the token has expired");
    }
    if (token.beginMillis() - SKEW_MILLIS > nowMillis) {
      return new Verification.Invalid("the token is not valid yet");
    }
    return signed(token, tokenIssuer);
  }

  /**
   * Checks the signature. An unknown key only schedules a rate-limited fetch, so that clients can't
   * make a node send requests at will.
   */
  private Verification signed(SignedToken token, TokenIssuerRecord tokenIssuer) {
    List<String> named =
        tokenIssuer.keys().stream()
            .filter(key -> PublishedKeys.isNamed(key, token.keyId()))
            .toList();
    if (named.isEmpty()) {
      wanted.add(tokenIssuer.name());
      return new Verification.Invalid(
          "the token is signed by a key that issuer %s has not published, or published only just now"
              .formatted(tokenIssuer.name()));
    }
    return named.stream().anyMatch(token::isSignedBy)
        ? new Verification.OfTokenIssuer(
            tokenIssuer, token.subject(), token.endMillis() + SKEW_MILLIS)
        : new Verification.Invalid("the signature of the token is wrong");
  }
}
