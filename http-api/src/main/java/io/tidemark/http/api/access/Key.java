package io.tidemark.http.api.access;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_EMPTY;
import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;
import static io.tidemark.http.json.ApiJson.emptyToNull;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.tidemark.core.access.ApiKeyRecord;
import io.tidemark.core.access.ClusterRoles;
import io.tidemark.http.api.HoldingNode;
import io.tidemark.node.access.AccessControlService.Issued;
import io.tidemark.node.access.AccessControlService.Propagation;
import io.tidemark.node.access.AccessControlService.Updated;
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
    return of(stored, expired, null, null, List.of());
  }

  /** Converts a new or rotated key. This is the only response that contains the secret. */
  public static Key withSecret(Issued issued) {
    return withSecret(issued, List.of());
  }

  /** Also warns of the namespaces that the key names, but that don't exist. */
  public static Key withSecret(Issued issued, List<String> missingNamespaces) {
    return of(
        issued.record(),
        /* expired= */ false,
        issued.key().reveal(),
        issued.inForce(),
        missing(missingNamespaces));
  }

  /** Converts a changed key, and warns of what else the change has reached. */
  public static Key of(Updated updated, List<String> missingNamespaces) {
    List<String> warnings = new ArrayList<>(missing(missingNamespaces));
    if (updated.followers() > 0) {
      warnings.add(
          "the new rate also applies to the keys that descend from this one, %d in all"
              .formatted(updated.followers()));
    }
    if (updated.widensFormerSecret()) {
      warnings.add(
          "the former secret is still valid, and has the new grants too; if it has leaked, rotate"
              + " the key without an overlap");
    }
    return of(updated.record(), /* expired= */ false, null, updated.inForce(), warnings);
  }

  private static List<String> missing(List<String> namespaces) {
    return namespaces.stream()
        .map("namespace %s does not exist; create it, or check the spelling"::formatted)
        .toList();
  }

  private static Key of(
      ApiKeyRecord stored,
      boolean expired,
      @Nullable String secret,
      @Nullable Propagation inForce,
      List<String> ofChange) {
    List<String> warnings =
        new ArrayList<>(ClusterRoles.warnings(stored.tenant(), stored.terms().grants()));
    warnings.addAll(ofChange);
    return new Key(
        secret,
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
        inForce == null ? null : Conversions.inForceOn(inForce),
        inForce == null ? null : Conversions.stillHolding(inForce));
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
