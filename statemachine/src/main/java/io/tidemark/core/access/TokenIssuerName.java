package io.tidemark.core.access;

import io.tidemark.core.value.Names;

/** The name of a trusted token issuer within the cluster. */
public record TokenIssuerName(String value) implements Comparable<TokenIssuerName> {

  /**
   * @param value 1 to 63 characters of {@code [a-z0-9._-]}, the first a letter or a digit
   * @throws IllegalArgumentException otherwise
   */
  public TokenIssuerName {
    Names.require("issuer", value);
  }

  @Override
  public int compareTo(TokenIssuerName other) {
    return value.compareTo(other.value);
  }

  @Override
  public String toString() {
    return value;
  }
}
