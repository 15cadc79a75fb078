package io.tidemark.access;

import java.util.Locale;

/** What somebody may do. Every operation needs exactly one. */
public enum Permission {
  /** Get IDs, by the rule of a namespace or of a kind. */
  ISSUE(Reach.NAMESPACE),
  /** See the rules of namespaces, and what an ID tells. */
  READ(Reach.NAMESPACE),
  /** Change the rules of namespaces, and move their marks. */
  MANAGE(Reach.NAMESPACE),
  /** See a tenant's keys, and all that is reported of it. */
  AUDIT(Reach.TENANT),
  /** Make, rotate and revoke the keys of a tenant. */
  KEYS(Reach.TENANT),
  /** See how the cluster and its nodes are. */
  MONITOR(Reach.CLUSTER),
  /** Change the members and their duties, and look into nodes. */
  OPERATE(Reach.CLUSTER),
  /** Read the events of all tenants, wherever {@link #AUDIT} reads those of one. */
  CLUSTER_AUDIT(Reach.CLUSTER),
  /** Download a copy of the whole state. */
  BACKUP(Reach.CLUSTER),
  /** Decide who has access at all. */
  ROOT(Reach.CLUSTER);

  /** What a permission is about. */
  public enum Reach {
    /** Those namespaces that a grant names. */
    NAMESPACE,
    /** All that a tenant has. */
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

  /** As people write it. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}
