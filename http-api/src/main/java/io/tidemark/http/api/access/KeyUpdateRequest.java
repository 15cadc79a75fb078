package io.tidemark.http.api.access;

import io.tidemark.access.Grants;
import io.tidemark.core.access.ApiKeyRecord;
import io.tidemark.core.access.KeyChange;
import io.tidemark.http.json.DurationString;
import io.tidemark.http.json.FieldErrors;
import io.tidemark.http.json.JsonFields;
import io.tidemark.http.json.NotJustSpaces;
import io.tidemark.http.json.Validated;
import io.tidemark.node.service.request.DurationText;
import jakarta.validation.constraints.Size;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The request that changes an API key. Omitted fields stay, and null removes a limit.
 *
 * @param description free-form text
 * @param grants all roles that the key is to have, and their namespaces
 * @param networks networks from which the key is valid, such as 10.1.0.0/16
 * @param limits the key's rate limit
 * @param expiresIn the key's lifetime from now, such as 90d or 1y
 */
public record KeyUpdateRequest(
    @Size(max = ApiKeyRecord.DESCRIPTION_LENGTH_MAX) @NotJustSpaces @Nullable String description,
    @Size(max = Grants.COUNT_MAX) @Nullable List<RoleGrant> grants,
    @Size(max = ApiKeyRecord.NETWORKS_MAX) @Nullable List<String> networks,
    @Nullable KeyLimits limits,
    @DurationString(years = true) @Nullable String expiresIn)
    implements Validated {

  /** The error message for a request that would remove all grants. */
  public static final String NO_GRANTS =
      "can't be empty; omit it to keep the grants, or revoke the key";

  @Override
  public void validate(FieldErrors errors) {
    KeyRequest.checkNetworks(errors, networks);
    if (grants != null && grants.isEmpty()) {
      errors.addError("grants", NO_GRANTS);
    }
  }

  /**
   * Returns the change of a valid request.
   *
   * @param body the same request, unconsumed, which tells null from an omission
   */
  public KeyChange toChange(JsonFields body) {
    boolean keepsRate =
        body.omits("limits")
            || body.object("limits").filter(given -> given.omits("ids_per_second")).isPresent();
    long rate = limits == null ? 0 : Limits.toNode(limits.idsPerSecond());
    long lifeMillis = expiresIn == null ? 0 : DurationText.parseWithYears(expiresIn).orElseThrow();
    return new KeyChange(
        body.omits("description") ? null : Objects.requireNonNullElse(description, ""),
        grants == null ? null : new Grants(grants.stream().map(RoleGrant::toGrant).toList()),
        body.omits("networks") ? null : KeyRequest.canonical(networks),
        keepsRate ? null : rate,
        body.omits("expires_in") ? null : lifeMillis);
  }
}
