package io.tidemark.core.access;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The claims that a token must have: all of them, each with at least one of its accepted values.
 *
 * @param accepted the accepted values, by the claim's name
 */
public record RequiredClaims(SortedMap<String, List<String>> accepted) {

  /** Requires nothing. */
  public static final RequiredClaims NONE = new RequiredClaims(new TreeMap<>());

  /** The maximum number of claims. */
  public static final int CLAIMS_MAX = 8;

  /** The maximum number of accepted values of a claim. */
  public static final int VALUES_MAX = 16;

  public RequiredClaims {
    SortedMap<String, List<String>> copy = new TreeMap<>();
    accepted.forEach((name, values) -> copy.put(name, List.copyOf(values)));
    accepted = Collections.unmodifiableSortedMap(copy);
  }

  public boolean isEmpty() {
    return accepted.isEmpty();
  }

  /** Returns the number of accepted values of all claims. */
  public int valueCount() {
    return accepted.values().stream().mapToInt(List::size).sum();
  }

  /** Returns the names of the claims for which a token has none of the accepted values. */
  public List<String> unmetBy(Function<String, List<String>> valuesOfToken) {
    return accepted.entrySet().stream()
        .filter(
            claim -> Collections.disjoint(claim.getValue(), valuesOfToken.apply(claim.getKey())))
        .map(claim -> claim.getKey())
        .toList();
  }

  /** Returns whether every token that meets these requirements also meets the others. */
  boolean implies(RequiredClaims others) {
    return others.accepted.entrySet().stream()
        .allMatch(other -> {
          List<String> own = accepted.get(other.getKey());
          return own != null && other.getValue().containsAll(own);
        });
  }

  /** Returns whether all counts and lengths are within their limits. */
  public boolean isValid() {
    return accepted.size() <= CLAIMS_MAX
        && accepted.keySet().stream().allMatch(RequiredClaims::fits)
        && accepted.values().stream().allMatch(RequiredClaims::areValid);
  }

  private static boolean areValid(List<String> values) {
    return !values.isEmpty()
        && values.size() <= VALUES_MAX
        && values.stream().allMatch(RequiredClaims::fits);
  }

  private static boolean fits(String text) {
    return !text.isEmpty() && text.length() <= TokenIssuer.LENGTH_MAX;
  }
}
