package io.tidemark.http.api.access;

import io.swagger.v3.oas.annotations.media.Schema;
import io.tidemark.access.Grant;
import io.tidemark.access.Grants;
import io.tidemark.access.NamePattern;
import io.tidemark.access.Role;
import io.tidemark.http.json.ApiNames;
import io.tidemark.http.json.FieldErrors;
import io.tidemark.http.json.Validated;
import jakarta.validation.constraints.NotNull;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A role and the namespaces that it applies to.
 *
 * @param role the role that is granted
 * @param namespaces the namespaces it applies to, up to 32; a trailing {@code *} matches any suffix
 */
@Schema(name = "Grant")
public record RoleGrant(
    @NotNull(message = "is required: one of " + ROLES) @Schema(oneOf = Role.class) String role,
    @Nullable List<String> namespaces)
    implements Validated {

  static final String ROLES =
      "root, operator, admin, issuer, reader, auditor, monitor, cluster-auditor, backup, counter,"
          + " config-reader, config-writer";

  static RoleGrant of(Grant grant) {
    return new RoleGrant(
        grant.role().word(), grant.namespaces().stream().map(NamePattern::text).toList());
  }

  static List<RoleGrant> of(Grants grants) {
    return grants.list().stream().map(RoleGrant::of).toList();
  }

  @Override
  public void validate(FieldErrors errors) {
    if (!patterns().stream().allMatch(NamePattern::isValid)) {
      errors.addError("namespaces", "must be namespace names, or name prefixes followed by *");
    } else if (patterns().size() > Grant.NAMESPACES_MAX) {
      errors.addError("namespaces", "has more than %d items".formatted(Grant.NAMESPACES_MAX));
    } else if (ApiNames.find(Role.class, role).filter(Role::isClusterWide).isPresent()
        && !patterns().equals(List.of(NamePattern.ANY.text()))) {
      errors.addError(
          "namespaces",
          "can't be given with role %s, which applies to the whole cluster".formatted(role));
    }
  }

  Grant toGrant() {
    return new Grant(
        ApiNames.find(Role.class, role).orElseThrow(),
        patterns().stream().map(NamePattern::new).toList());
  }

  private List<String> patterns() {
    return namespaces == null || namespaces.isEmpty()
        ? List.of(NamePattern.ANY.text())
        : namespaces;
  }
}
