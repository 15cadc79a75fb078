package io.tidemark.http.api.access;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_EMPTY;
import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;
import static io.tidemark.http.json.ApiJson.emptyToNull;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.tidemark.core.access.ApiKeyRecord;
import io.tidemark.core.access.ClusterRoles;
import io.tidemark.http.api.HoldingNode;
import io.tidemark.node.access.AccessControlService.Issued;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An API key.
 *
 * @param key the secret API key, returned only once
 * @param id the key id
 * @param tenant the tenant that owns the key
 * @param description free-form text
 * @param grants the roles granted, and their namespaces
 * @param networks networks from which the key is valid; empty means any
 * @param limits the key's rate limit
 * @param createdAt when the key was created
 * @param createdBy the principal that created the key
 * @param expiresAt when the key expires
 * @param expired whether it has expired; it can then only be revoked
 * @param lastUsed when the key was last used
 * @param formerSecretUntil when the previous secret expires, after a rotation
 * @param newSecretUnused true after the key has rotated itself, until its new secret is first used.
 *     The previous secret doesn't expire before that, and can repeat the rotation
 * @param warnings issues that an operator should fix; omitted if there are none
 * @param inForceOn members and issuers that have applied the change
 * @param stillHolding members and issuers that may still use the previous state
 */
public record Key(
    @JsonInclude(NON_NULL) @Nullable String key,
    String id,
    String tenant,
    String description,
    List<RoleGrant> grants,
    List<String> networks,
    KeyLimits limits,
    @Nullable Instant createdAt,
    @Nullable String createdBy,
    @Nullable Instant expiresAt,
    @Nullable Boolean expired,
    @Nullable Instant lastUsed,
    @JsonInclude(NON_NULL) @Nullable Instant formerSecretUntil,
    @JsonInclude(NON_NULL) @Nullable Boolean newSecretUnused,
    @JsonInclude(NON_EMPTY) @Nullable List<String> warnings,
    @JsonInclude(NON_NULL) @Nullable List<String> inForceOn,
    @JsonInclude(NON_NULL) @Nullable List<HoldingNode> stillHolding) {

  /** Converts a key's metadata. */
  public static Key of(ApiKeyRecord stored, boolean expired) {
    return of(stored, expired, null, List.of());
  }

  /** Converts a new or rotated key. This is the only response that contains the secret. */
  public static Key withSecret(Issued issued) {
    return withSecret(issued, List.of());
  }

  /** Also warns of the namespaces that the key names, but that don't exist. */
  public static Key withSecret(Issued issued, List<String> missingNamespaces) {
    return of(issued.record(), /* expired= */ false, issued, missingNamespaces);
  }

  private static Key of(
      ApiKeyRecord stored,
      boolean expired,
      @Nullable Issued issued,
      List<String> missingNamespaces) {
    List<String> warnings =
        new ArrayList<>(ClusterRoles.warnings(stored.tenant(), stored.terms().grants()));
    for (String name : missingNamespaces) {
      warnings.add("namespace %s does not exist; create it, or check the spelling".formatted(name));
    }
    return new Key(
        issued == null ? null : issued.key().reveal(),
        stored.id().value(),
        stored.tenant().value(),
        stored.terms().description(),
        RoleGrant.of(stored.terms().grants()),
        stored.terms().networks(),
        new KeyLimits(Limits.toApi(stored.terms().idsPerSecond())),
        Conversions.time(stored.lifetime().createdMillis()),
        emptyToNull(stored.lifetime().createdBy()),
        Conversions.time(stored.lifetime().endMillis()),
        expired,
        Conversions.time(stored.usedMillis()),
        stored.secrets().former() == null
            ? null
            : Conversions.time(stored.secrets().formerEndMillis()),
        stored.unconfirmed() ? true : null,
        warnings,
        issued == null ? null : Conversions.inForceOn(issued.inForce()),
        issued == null ? null : Conversions.stillHolding(issued.inForce()));
  }

  /** Returns the secret of a new or rotated key. */
  public String requireSecret() {
    return Objects.requireNonNull(key, "the response has no key");
  }

  /** Omits the secret. */
  @Override
  public String toString() {
    return "Key[%s]".formatted(id);
  }
}
