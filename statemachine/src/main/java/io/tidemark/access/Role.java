package io.tidemark.access;

import static io.tidemark.access.Permission.AUDIT;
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
  /** All there is, in every tenant. */
  ROOT(EnumSet.allOf(Permission.class)),
  /** Looks after nodes and members. */
  OPERATOR(EnumSet.of(OPERATE, Permission.MONITOR)),
  /** Looks after a tenant: its namespaces, keys and reports. */
  ADMIN(EnumSet.of(ISSUE, READ, MANAGE, AUDIT, KEYS)),
  /** A program that needs IDs. */
  ISSUER(EnumSet.of(ISSUE)),
  /** Sees rules and what IDs tell. */
  READER(EnumSet.of(READ)),
  /** Sees who did what, and changes nothing. */
  AUDITOR(EnumSet.of(READ, AUDIT)),
  /** A program that watches the cluster. */
  MONITOR(EnumSet.of(Permission.MONITOR)),
  /** An auditor of the default tenant that also reads the events of all other tenants. */
  CLUSTER_AUDITOR(EnumSet.of(READ, AUDIT, Permission.CLUSTER_AUDIT)),
  /** A job that saves backups. */
  BACKUP(EnumSet.of(Permission.BACKUP));

  @SuppressWarnings("ImmutableEnumChecker") // Nobody can change it.
  private final Set<Permission> permissions;

  Role(EnumSet<Permission> permissions) {
    this.permissions = Collections.unmodifiableSet(permissions);
  }

  /** In the order of {@link Permission}. */
  public Set<Permission> permissions() {
    return permissions;
  }

  /** Whether some permission of the role can't be had for chosen namespaces only. */
  public boolean isWhole() {
    return permissions.stream()
        .anyMatch(permission -> permission.reach() == Permission.Reach.CLUSTER);
  }

  /** As people write it. */
  public String word() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
