package io.tidemark.http.api.access;

import io.swagger.v3.oas.annotations.media.Schema;
import io.tidemark.access.AccessKeyId;
import io.tidemark.access.Permission;
import io.tidemark.http.api.NameChecks;
import io.tidemark.http.json.FieldErrors;
import io.tidemark.http.json.Validated;
import jakarta.validation.constraints.NotNull;
import org.jspecify.annotations.Nullable;

/**
 * The request that checks a key's permission.
 *
 * @param key the id of the key
 * @param permission the permission to check
 * @param namespace the namespace to check
 */
public record AccessCheck(
    @NotNull(message = KEY_REQUIRED) String key,
    @NotNull(message = PERMISSION_REQUIRED) @Schema(oneOf = Permission.class) String permission,
    @Nullable String namespace)
    implements Validated {

  private static final String KEY_REQUIRED = "is required: the id of a key, not the key itself";
  private static final String PERMISSION_REQUIRED =
      "is required: issue, read, create, manage, audit, keys, monitor, operate, cluster_audit,"
          + " backup, config_read, config_write, root";

  @Override
  public void validate(FieldErrors errors) {
    if (!AccessKeyId.isValid(key)) {
      errors.addError("key", KEY_REQUIRED);
    }
    NameChecks.checkNamespace(errors, "namespace", namespace);
  }
}
