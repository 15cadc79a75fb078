package io.tidemark.access;

import static io.tidemark.access.Permission.AUDIT;
import static io.tidemark.access.Permission.CREATE;
import static io.tidemark.access.Permission.ISSUE;
import static io.tidemark.access.Permission.KEYS;
import static io.tidemark.access.Permission.MANAGE;
import static io.tidemark.access.Permission.OPERATE;
import static io.tidemark.access.Permission.READ;

import java.util.Collections;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;

/** A fixed set of permissions. */
public enum Role {
  /** Has all permissions in every tenant. */
  ROOT(EnumSet.allOf(Permission.class)),
  /** Manages nodes and membership. */
  OPERATOR(EnumSet.of(OPERATE, Permission.MONITOR)),
  /** Manages a tenant: its namespaces, keys and reports. */
  ADMIN(EnumSet.of(ISSUE, READ, CREATE, MANAGE, AUDIT, KEYS)),
  /** An application that generates IDs. */
  ISSUER(EnumSet.of(ISSUE)),
  /** Reads rules and decodes IDs. */
  READER(EnumSet.of(READ)),
  /** Reads the audit trail, and changes nothing. */
  AUDITOR(EnumSet.of(READ, AUDIT)),
  /** A monitoring system. */
  MONITOR(EnumSet.of(Permission.MONITOR)),
  /** An auditor of the default tenant that also reads the events of all other tenants. */
  CLUSTER_AUDITOR(EnumSet.of(READ, AUDIT, Permission.CLUSTER_AUDIT)),
  /** A job that saves backups. */
  BACKUP(EnumSet.of(Permission.BACKUP)),

  /** An application that creates its own counters, as Redis clients do. */
  COUNTER(EnumSet.of(ISSUE, READ, CREATE)),
  /** A job that compares the definitions of all tenants with a file. */
  CONFIG_READER(EnumSet.of(Permission.CONFIG_READ)),
  /** A job that applies such a file, except for its token issuers. */
  CONFIG_WRITER(EnumSet.of(Permission.CONFIG_READ, Permission.CONFIG_WRITE));

  @SuppressWarnings("ImmutableEnumChecker") // The set is unmodifiable.
  private final Set<Permission> permissions;

  Role(EnumSet<Permission> permissions) {
    this.permissions = Collections.unmodifiableSet(permissions);
  }

  /** Returns the permissions in declaration order. */
  public Set<Permission> permissions() {
    return permissions;
  }

  /**
   * Returns whether the role has a cluster-wide permission, so it can't be limited to namespaces.
   */
  public boolean isClusterWide() {
    return permissions.stream()
        .anyMatch(permission -> permission.scope() == Permission.PermissionScope.CLUSTER);
  }

  /** Returns the name used in the API and the CLI. */
  public String word() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
