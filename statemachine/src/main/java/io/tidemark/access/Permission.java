package io.tidemark.access;

import java.util.Locale;

/** An action that a principal may be allowed to perform. Every operation requires exactly one. */
public enum Permission {
  /** Generate IDs, from a namespace or by format. */
  ISSUE(Reach.NAMESPACE),
  /** Read namespace rules and decode IDs. */
  READ(Reach.NAMESPACE),
  /** Change namespace rules and raise high-water marks. */
  MANAGE(Reach.NAMESPACE),
  /** Read a tenant's keys and reports. */
  AUDIT(Reach.TENANT),
  /** Create, rotate and revoke a tenant's keys. */
  KEYS(Reach.TENANT),
  /** Read the status of the cluster and its nodes. */
  MONITOR(Reach.CLUSTER),
  /** Change the membership, drain nodes and inspect them. */
  OPERATE(Reach.CLUSTER),
  /** Read the events of all tenants, wherever {@link #AUDIT} reads those of one. */
  CLUSTER_AUDIT(Reach.CLUSTER),
  /** Download a copy of the whole state. */
  BACKUP(Reach.CLUSTER),
  /** Manage access control for the whole cluster. */
  ROOT(Reach.CLUSTER);

  /** The scope of a permission. */
  public enum Reach {
    /** The namespaces that a grant names. */
    NAMESPACE,
    /** The whole tenant. */
    TENANT,
    /** All tenants. */
    CLUSTER
  }

  private final Reach reach;

  Permission(Reach reach) {
    this.reach = reach;
  }

  public Reach reach() {
    return reach;
  }

  /** Returns the name used in the API and the CLI. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}
