package io.tidemark.core.access;

import io.tidemark.core.command.Outcome.Rejected;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.value.FeatureLevel;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds token issuers that would accept the same tokens. The log refuses new overlaps from {@link
 * FeatureLevel#TOKEN_ISSUER_OVERLAP_CHECK} on; those that were stored earlier stay.
 */
public final class TokenIssuerOverlaps {

  private TokenIssuerOverlaps() {}

  /** Returns the names of the other stored issuers that overlap with this one. */
  public static List<String> of(
      TokenIssuerName name, TokenIssuer trusted, List<TokenIssuerRecord> stored) {
    return stored.stream()
        .filter(other -> !other.name().equals(name) && other.trusted().overlaps(trusted))
        .map(other -> other.name().value())
        .toList();
  }

  /** Returns a rejection if the issuer overlaps with a stored one, or null. */
  public static @Nullable Rejected refusal(
      TokenIssuerName name, TokenIssuer trusted, List<TokenIssuerRecord> stored) {
    List<String> others = of(name, trusted, stored);
    return others.isEmpty()
        ? null
        : Rejected.of(
            RejectionReason.BAD_COMMAND,
            ("the subjects of %s overlap with those of %s, which has the same issuer and audience;"
                    + " give each its own subjects or audience, or remove one of them")
                .formatted(name, String.join(", ", others)));
  }
}
