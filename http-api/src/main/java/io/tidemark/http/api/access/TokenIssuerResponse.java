package io.tidemark.http.api.access;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_EMPTY;
import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;
import static io.tidemark.http.json.ApiJson.emptyToNull;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.swagger.v3.oas.annotations.media.Schema;
import io.tidemark.core.access.TokenIssuer;
import io.tidemark.core.access.TokenIssuerRecord;
import io.tidemark.http.api.HoldingNode;
import io.tidemark.http.api.definition.ChangePlan;
import io.tidemark.node.access.AccessControlService.Propagation;
import io.tidemark.node.access.TokenIssuerService;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An external issuer whose tokens the cluster accepts.
 *
 * @param name the name under which the issuer is registered
 * @param tenant the tenant that its tokens give access to
 * @param issuer the {@code iss} of its tokens
 * @param audience the {@code aud} of tokens for this cluster
 * @param algorithms accepted signature algorithms
 * @param subjects accepted subjects; empty means any
 * @param claims the claims that a token must have, each with a value or a list of alternatives;
 *     omitted if there are none
 * @param matchesClientId whether the audience also matches the {@code client_id} of a token without
 *     {@code aud}; false for an entry that was stored below feature level 10
 * @param jwksUri the URL from which its public keys are fetched
 * @param jwks its public keys
 * @param grants the roles granted, and their namespaces
 * @param keysChangedAt when its public keys last changed
 * @param warnings issues that an operator should fix; omitted if there are none
 * @param kept the fields that a PUT omitted, and whose stored values stayed
 * @param inForceOn members and issuers that have applied the change
 * @param stillHolding members and issuers that may still use the previous state
 * @param dryRun present if the change was only checked
 * @param plan present in the response to a dry run
 */
@Schema(name = "TokenIssuer")
public record TokenIssuerResponse(
    String name,
    String tenant,
    String issuer,
    String audience,
    List<String> algorithms,
    List<String> subjects,
    @JsonInclude(NON_EMPTY) @Nullable Map<String, Object> claims,
    @JsonInclude(NON_NULL) @Nullable Boolean matchesClientId,
    @Nullable String jwksUri,
    KeySet jwks,
    List<RoleGrant> grants,
    @Nullable Instant keysChangedAt,
    @JsonInclude(NON_EMPTY) @Nullable List<String> warnings,
    @JsonInclude(NON_EMPTY) @Nullable List<String> kept,
    @JsonInclude(NON_NULL) @Nullable List<String> inForceOn,
    @JsonInclude(NON_NULL) @Nullable List<HoldingNode> stillHolding,
    @JsonInclude(NON_NULL) @Nullable Boolean dryRun,
    @JsonInclude(NON_NULL) @Nullable ChangePlan plan) {

  /**
   * Converts the node's result. The propagation is null for a read, and the plan unless it is a dry
   * run.
   */
  public static TokenIssuerResponse of(
      TokenIssuerService.Entry entry,
      @Nullable Propagation propagation,
      @Nullable ChangePlan plan) {
    TokenIssuerRecord stored = entry.tokenIssuer();
    TokenIssuer trusted = stored.trusted();
    return new TokenIssuerResponse(
        stored.name().value(),
        stored.tenant().value(),
        trusted.issuer(),
        trusted.audience(),
        trusted.algorithms(),
        trusted.subjects(),
        ClaimsField.of(trusted.claims()),
        stored.matchesClientId(),
        emptyToNull(trusted.keysFrom()),
        KeySet.of(stored.keys()),
        RoleGrant.of(trusted.grants()),
        Conversions.time(stored.keysMillis()),
        entry.warnings(),
        entry.kept(),
        propagation == null ? null : Conversions.inForceOn(propagation),
        propagation == null ? null : Conversions.stillHolding(propagation),
        plan == null ? null : true,
        plan);
  }
}
