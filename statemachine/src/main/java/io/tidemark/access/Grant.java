package io.tidemark.access;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Grants a role on some namespaces of a tenant.
 *
 * @param namespaces 1 to {@link #NAMESPACES_MAX} patterns; must be {@link NamePattern#ANY} for a
 *     role with cluster-wide permissions
 */
public record Grant(Role role, List<NamePattern> namespaces) {

  /** The maximum number of patterns in a grant. */
  public static final int NAMESPACES_MAX = 32;

  public Grant {
    namespaces = List.copyOf(namespaces);
    if (namespaces.isEmpty() || namespaces.size() > NAMESPACES_MAX) {
      throw new IllegalArgumentException(
          "a grant names 1 to %d patterns, not %d".formatted(NAMESPACES_MAX, namespaces.size()));
    }
    if (role.isClusterWide() && !namespaces.equals(List.of(NamePattern.ANY))) {
      throw new IllegalArgumentException(
          "role %s applies to the whole cluster and can't be limited to namespaces"
              .formatted(role.word()));
    }
  }

  /** Grants the role on all namespaces. */
  public Grant(Role role) {
    this(role, List.of(NamePattern.ANY));
  }

  /**
   * Returns whether the permission is granted.
   *
   * @param namespace the namespace to check; null to accept any namespace
   */
  public boolean allows(Permission permission, @Nullable String namespace) {
    if (!role.permissions().contains(permission)) {
      return false;
    }
    if (permission.scope() != Permission.PermissionScope.NAMESPACE) {
      return namespaces.contains(NamePattern.ANY);
    }
    return namespace == null || matches(namespace);
  }

  /**
   * Returns whether the holder may delegate the permission for all names that match the pattern.
   */
  boolean allows(Permission permission, NamePattern wanted) {
    return role.permissions().contains(permission)
        && namespaces.stream().anyMatch(pattern -> pattern.covers(wanted));
  }

  private boolean matches(String namespace) {
    for (NamePattern pattern : namespaces) {
      if (pattern.matches(namespace)) {
        return true;
      }
    }
    return false;
  }

  @Override
  public String toString() {
    return namespaces.equals(List.of(NamePattern.ANY))
        ? role.word()
        : "%s of %s".formatted(role.word(), String.join(", ", texts()));
  }

  private List<String> texts() {
    return namespaces.stream().map(NamePattern::text).toList();
  }
}
