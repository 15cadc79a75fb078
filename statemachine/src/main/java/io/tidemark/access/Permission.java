package io.tidemark.access;

import java.util.Locale;

/** An action that a principal may be allowed to perform. Every operation requires exactly one. */
public enum Permission {
  /** Generate IDs, from a namespace or by format. */
  ISSUE(PermissionScope.NAMESPACE),
  /** Read namespace rules and decode IDs. */
  READ(PermissionScope.NAMESPACE),
  /** Create a plain counter that is missing, at any start. {@link #MANAGE} allows that too. */
  CREATE(PermissionScope.NAMESPACE),
  /** Change namespace rules and raise high-water marks. */
  MANAGE(PermissionScope.NAMESPACE),
  /** Read a tenant's keys and reports. */
  AUDIT(PermissionScope.TENANT),
  /** Create, rotate and revoke a tenant's keys. */
  KEYS(PermissionScope.TENANT),
  /** Read the status of the cluster and its nodes. */
  MONITOR(PermissionScope.CLUSTER),
  /** Change the membership, drain nodes and inspect them. */
  OPERATE(PermissionScope.CLUSTER),
  /** Read the events of all tenants, wherever {@link #AUDIT} reads those of one. */
  CLUSTER_AUDIT(PermissionScope.CLUSTER),
  /** Download a copy of the whole state. */
  BACKUP(PermissionScope.CLUSTER),
  /** Read all tenants, their namespace rules and the token issuers, and try changes to them. */
  CONFIG_READ(PermissionScope.CLUSTER),
  /** Create tenants and namespaces, and change their quotas and rules. */
  CONFIG_WRITE(PermissionScope.CLUSTER),
  /** Manage access control for the whole cluster. */
  ROOT(PermissionScope.CLUSTER);

  /** The scope of a permission. */
  public enum PermissionScope {
    /** The namespaces that a grant names. */
    NAMESPACE,
    /** The whole tenant. */
    TENANT,
    /** All tenants. */
    CLUSTER
  }

  private final PermissionScope scope;

  Permission(PermissionScope reach) {
    this.scope = reach;
  }

  public PermissionScope scope() {
    return scope;
  }

  /**
   * Returns whether the permission leads to other tenants' data or a secret wherever it is used.
   */
  public boolean isConfidential() {
    return switch (this) {
      case CLUSTER_AUDIT, BACKUP, CONFIG_READ, CONFIG_WRITE, ROOT -> true;
      case ISSUE, READ, CREATE, MANAGE, AUDIT, KEYS, MONITOR, OPERATE -> false;
    };
  }

  /** Returns the name used in the API and the CLI. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}
