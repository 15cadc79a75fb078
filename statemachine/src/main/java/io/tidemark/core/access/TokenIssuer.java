package io.tidemark.core.access;

import io.tidemark.access.Grants;
import java.util.List;
import java.util.Set;

/**
 * Whose tokens count, and for what. All that a token could lie about is said here.
 *
 * @param issuer whom the tokens name as their issuer
 * @param audience for whom they must be
 * @param algorithms by which they may be signed
 * @param subjects whom they may be about; a {@code *} at the end stands for any further characters;
 *     none for anybody
 * @param keysFrom where the issuer's public keys are fetched; empty if they were given and stay
 * @param grants what each of the subjects may do; never everything
 */
public record TokenIssuer(
    String issuer,
    String audience,
    List<String> algorithms,
    List<String> subjects,
    String keysFrom,
    Grants grants) {

  /** What signs with a key that nobody else has. */
  public static final Set<String> ALGORITHMS =
      Set.of("RS256", "RS384", "RS512", "PS256", "PS384", "PS512", "ES256", "ES384", "ES512");

  /** The most characters of each text. */
  public static final int LENGTH_MAX = 255;

  /** The most subjects. */
  public static final int SUBJECTS_MAX = 16;

  public TokenIssuer {
    algorithms = List.copyOf(algorithms);
    subjects = List.copyOf(subjects);
  }

  /** Whether a token may be about this subject. */
  public boolean isAbout(String subject) {
    return specificity(subject) >= 0;
  }

  /**
   * How closely the best pattern fits the subject: the length of its prefix, or more than any
   * prefix if it is exact; -1 if none matches.
   */
  public int specificity(String subject) {
    return patterns().stream()
        .filter(pattern -> matches(pattern, subject))
        .mapToInt(pattern -> pattern.endsWith("*") ? pattern.length() - 1 : Integer.MAX_VALUE)
        .max()
        .orElse(-1);
  }

  /** Whether both are for the same issuer and audience, and some subject matches both. */
  public boolean overlaps(TokenIssuer other) {
    return issuer.equals(other.issuer)
        && audience.equals(other.audience)
        && (matchesShortestOf(other) || other.matchesShortestOf(this));
  }

  /** Two patterns share a subject exactly if one matches the shortest subject of the other. */
  private boolean matchesShortestOf(TokenIssuer other) {
    return other.patterns().stream().map(TokenIssuer::shortestMatch).anyMatch(this::isAbout);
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
        && !grants.isRoot();
  }
}
