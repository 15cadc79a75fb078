package io.tidemark.core.access;

import io.tidemark.access.Grants;
import java.util.List;
import java.util.Set;

/**
 * The configuration of a trusted token issuer. Tokens are checked against it, so they can't choose
 * their own algorithm, keys or grants.
 *
 * @param issuer the required {@code iss} claim
 * @param audience the required {@code aud} claim
 * @param algorithms the allowed signature algorithms
 * @param subjects the allowed subjects, where a trailing {@code *} matches any suffix; empty for
 *     all
 * @param keysFrom the URL of the issuer's public keys; empty if the keys are static
 * @param grants the grants of each subject; never root
 * @param claims what else a token must have
 */
public record TokenIssuer(
    String issuer,
    String audience,
    List<String> algorithms,
    List<String> subjects,
    String keysFrom,
    Grants grants,
    RequiredClaims claims) {

  /** The supported algorithms. All are asymmetric, so only the issuer can sign. */
  public static final Set<String> ALGORITHMS =
      Set.of("RS256", "RS384", "RS512", "PS256", "PS384", "PS512", "ES256", "ES384", "ES512");

  /** The maximum length of each text field. */
  public static final int LENGTH_MAX = 255;

  /** The maximum number of subjects. */
  public static final int SUBJECTS_MAX = 16;

  public TokenIssuer {
    algorithms = List.copyOf(algorithms);
    subjects = List.copyOf(subjects);
  }

  public TokenIssuer withSubjects(List<String> allowed) {
    return new TokenIssuer(issuer, audience, algorithms, allowed, keysFrom, grants, claims);
  }

  public TokenIssuer withClaims(RequiredClaims required) {
    return new TokenIssuer(issuer, audience, algorithms, subjects, keysFrom, grants, required);
  }

  /** Returns whether it requires neither a subject nor a claim. */
  public boolean isUnrestricted() {
    return subjects.isEmpty() && claims.isEmpty();
  }

  /** Returns whether the subject is allowed. */
  public boolean allowsSubject(String subject) {
    return specificity(subject) >= 0;
  }

  /**
   * Returns how closely the best pattern matches the subject: the length of its prefix, more than
   * any prefix for an exact match, or -1 if none matches.
   */
  public int specificity(String subject) {
    return patterns().stream()
        .filter(pattern -> matches(pattern, subject))
        .mapToInt(pattern -> pattern.endsWith("*") ? pattern.length() - 1 : Integer.MAX_VALUE)
        .max()
        .orElse(-1);
  }

  /** Returns whether both are for the same issuer and audience, and some subject matches both. */
  public boolean overlaps(TokenIssuer other) {
    return issuer.equals(other.issuer)
        && audience.equals(other.audience)
        && (matchesShortestOf(other) || other.matchesShortestOf(this));
  }

  /** Two patterns share a subject exactly if one matches the shortest subject of the other. */
  private boolean matchesShortestOf(TokenIssuer other) {
    return other.patterns().stream().map(TokenIssuer::shortestMatch).anyMatch(this::allowsSubject);
  }

  /** Returns whether every subject that begins with the prefix is allowed. */
  public boolean allowsAllFrom(String prefix) {
    return patterns().stream()
        .anyMatch(pattern -> pattern.endsWith("*") && matches(pattern, prefix));
  }

  private List<String> patterns() {
    return subjects.isEmpty() ? List.of("*") : subjects;
  }

  private static boolean matches(String pattern, String subject) {
    return pattern.endsWith("*")
        ? subject.startsWith(shortestMatch(pattern))
        : subject.equals(pattern);
  }

  private static String shortestMatch(String pattern) {
    return pattern.endsWith("*") ? pattern.substring(0, pattern.length() - 1) : pattern;
  }

  boolean isValid() {
    return !issuer.isEmpty()
        && !audience.isEmpty()
        && issuer.length() <= LENGTH_MAX
        && audience.length() <= LENGTH_MAX
        && keysFrom.length() <= LENGTH_MAX
        && !algorithms.isEmpty()
        && ALGORITHMS.containsAll(algorithms)
        && algorithms.size() <= ALGORITHMS.size()
        && subjects.size() <= SUBJECTS_MAX
        && subjects.stream().allMatch(subject -> subject.length() <= LENGTH_MAX)
        && claims.isValid()
        && !grants.isRoot();
  }
}
