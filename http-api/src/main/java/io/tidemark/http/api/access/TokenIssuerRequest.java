package io.tidemark.http.api.access;

import io.swagger.v3.oas.annotations.media.Schema;
import io.tidemark.access.Grants;
import io.tidemark.access.Role;
import io.tidemark.core.access.RequiredClaims;
import io.tidemark.core.access.TokenIssuer;
import io.tidemark.http.json.FieldErrors;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The request that trusts a token issuer.
 *
 * @param tenant the owning tenant; defaults to the caller's
 * @param issuer the {@code iss} of its tokens
 * @param audience the {@code aud} of tokens for this cluster, or the {@code client_id} of those
 *     without one
 * @param algorithms accepted signature algorithms
 * @param subjects accepted subjects. If omitted, stored subjects stay; null or an empty list
 *     accepts any
 * @param claims the claims that a token must have, each with a value or a list of alternatives.
 *     Dots lead into nested claims. If omitted, stored claims stay; an empty object removes them
 * @param grants the roles granted, and their namespaces
 * @param jwksUri the URL from which its public keys are fetched
 * @param jwks its public keys, if they are not fetched
 */
public record TokenIssuerRequest(
    @Nullable String tenant,
    @NotNull(message = ISSUER_REQUIRED)
        @Size(min = 1, max = TokenIssuer.LENGTH_MAX, message = ISSUER_REQUIRED)
        String issuer,
    @NotNull(message = AUDIENCE_REQUIRED)
        @Size(min = 1, max = TokenIssuer.LENGTH_MAX, message = AUDIENCE_REQUIRED)
        String audience,
    @NotNull(message = ALGORITHMS_REQUIRED) List<String> algorithms,
    @Size(max = TokenIssuer.SUBJECTS_MAX, message = SUBJECTS_SIZE) @Nullable List<String> subjects,
    @Nullable Map<String, Object> claims,
    @NotNull(message = GRANTS_REQUIRED) @Size(max = Grants.COUNT_MAX) List<RoleGrant> grants,
    @Nullable String jwksUri,
    // Untyped, so that the CLI sends a file as it is and the server reports what is wrong with it.
    @Schema(implementation = KeySet.class, description = "Its public keys, if they are not fetched")
        @Nullable Object jwks)
    implements GrantingRequest {

  private static final String LENGTH = "up to " + TokenIssuer.LENGTH_MAX + " characters";
  private static final String ISSUER_REQUIRED =
      "is required: the iss of its tokens, such as https://id.example.com, " + LENGTH;
  private static final String AUDIENCE_REQUIRED =
      "is required: the aud of tokens for this cluster, " + LENGTH;
  private static final String ALGORITHMS_REQUIRED =
      "is required: one or more of ES256, ES384, ES512, PS256, PS384, PS512, RS256, RS384, RS512";
  private static final String SUBJECTS_SIZE =
      "must have at most " + TokenIssuer.SUBJECTS_MAX + " items of " + LENGTH;

  @Override
  public void validate(FieldErrors errors) {
    GrantingRequest.super.validate(errors);
    if (algorithms.isEmpty() || !TokenIssuer.ALGORITHMS.containsAll(algorithms)) {
      errors.addError("algorithms", ALGORITHMS_REQUIRED);
    }
    if (subjects != null
        && subjects.stream().anyMatch(subject -> subject.length() > TokenIssuer.LENGTH_MAX)) {
      errors.addError("subjects", SUBJECTS_SIZE);
    }
    if (!ClaimsField.parse(claims).isValid()) {
      errors.addError(
          "claims",
          "must have at most %d claims with 1 to %d values each; names and values have 1 to %d characters"
              .formatted(
                  RequiredClaims.CLAIMS_MAX, RequiredClaims.VALUES_MAX, TokenIssuer.LENGTH_MAX));
    }
    if (grants.stream().anyMatch(grant -> grant.role().equals(Role.ROOT.word()))) {
      errors.addError("grants", "can't have role root, which needs a key");
    }
  }

  /** Returns the issuer of a valid request. */
  public TokenIssuer toIssuer() {
    return new TokenIssuer(
        issuer,
        audience,
        algorithms,
        subjects == null ? List.of() : subjects,
        jwksUri == null ? "" : jwksUri,
        toGrants(),
        ClaimsField.parse(claims));
  }
}
