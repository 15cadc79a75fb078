package io.tidemark.node.service.request;

import io.tidemark.access.ApiKeyText;
import io.tidemark.access.Grants;
import io.tidemark.access.Permission;
import io.tidemark.access.Principal;
import io.tidemark.core.transaction.TransactionScope;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.TenantId;
import org.jspecify.annotations.Nullable;

/**
 * The sender of a request, as authenticated by this node.
 *
 * @param tenant the tenant that the caller acts in
 * @param grants the caller's roles in that tenant
 * @param open whether everything in the tenant is allowed regardless of grants, because access is
 *     not enforced
 * @param fault why the presented credential is invalid; empty if it is valid or absent
 * @param from the client address; empty if it is not needed
 * @param quota the caller's ID quota
 * @param pending the credential, if authenticating it requires a quorum read; otherwise null
 * @param temporary whether the credential only stands in for a key: one of its tokens, or its
 *     previous secret during the overlap
 * @param secret the credential, if it is a valid API key
 */
public record Caller(
    Principal principal,
    TenantId tenant,
    Grants grants,
    boolean open,
    String fault,
    String from,
    IdQuota quota,
    @Nullable Credential pending,
    boolean temporary,
    @Nullable ApiKeyText secret) {

  /** A caller without credentials while access control is off. */
  public static final Caller ANYONE = named(TenantId.DEFAULT, "");

  /** Creates a caller whose authentication is complete. */
  public Caller(
      Principal principal,
      TenantId tenant,
      Grants grants,
      boolean open,
      String fault,
      String from,
      IdQuota quota) {
    this(principal, tenant, grants, open, fault, from, quota, null, false, null);
  }

  /** Returns an unrestricted caller that has only a name. */
  static Caller named(TenantId tenant, String principal) {
    return new Caller(
        new Principal(principal), tenant, Grants.NONE, true, "", "", IdQuota.UNLIMITED);
  }

  /** Returns a caller without a valid credential. */
  public static Caller unknown(boolean open, String fault, String from) {
    return new Caller(
        Principal.ANONYMOUS, TenantId.DEFAULT, Grants.NONE, open, fault, from, IdQuota.UNLIMITED);
  }

  /** Returns a caller whose credential this node doesn't know yet. */
  public static Caller pending(Credential credential) {
    return new Caller(
        Principal.ANONYMOUS,
        TenantId.DEFAULT,
        Grants.NONE,
        false,
        "",
        "",
        IdQuota.UNLIMITED,
        credential,
        false,
        null);
  }

  /** Returns a caller that proved read access to this node's data directory. */
  public static Caller ofDisk(String node) {
    return new Caller(
        Principal.ofDisk(node), TenantId.DEFAULT, Grants.NONE, false, "", "", IdQuota.UNLIMITED);
  }

  /** Returns whether the caller is unauthenticated. */
  public boolean isAnonymous() {
    return principal.equals(Principal.ANONYMOUS);
  }

  /**
   * Returns whether the caller has a permission, without recording a denial.
   *
   * @param namespace the affected namespace; null for none or any
   */
  public boolean may(Permission permission, @Nullable NamespaceName namespace) {
    return open || grants.allow(permission, namespace == null ? null : namespace.value());
  }

  /**
   * Returns whether one of the permissions extends to a transaction, without recording a denial.
   */
  public boolean mayReach(TransactionScope transaction, Permission... anyOf) {
    return open || transaction.isWithin(grants.namespaces(anyOf));
  }

  /**
   * Returns whether the caller may be shown something of a tenant. For another one than its own,
   * the permission must be granted, in every access mode.
   *
   * @param owner null if there are several
   */
  public boolean maySee(@Nullable TenantId owner, Permission permission) {
    return tenant.equals(owner) || grants.allow(permission, null);
  }

  /**
   * Returns whether metrics and findings may name every tenant and its namespaces. Older releases
   * let any tenant grant the role monitor, so it counts only in the default tenant.
   */
  public boolean monitorsAllTenants() {
    return grants.isRoot()
        || (tenant.equals(TenantId.DEFAULT) && grants.allow(Permission.MONITOR, null));
  }

  /** Returns whether the caller may be shown the IDs of a namespace. */
  public boolean mayReadOrIssue(NamespaceName namespace) {
    return may(Permission.READ, namespace) || may(Permission.ISSUE, namespace);
  }

  /** Returns whether the caller may be shown the rule and the status of a namespace. */
  public boolean mayReadRule(NamespaceName namespace) {
    return may(Permission.READ, namespace) || grants.allow(Permission.CONFIG_READ, null);
  }

  /** Returns whether a role for all tenants' definitions allows a change, or its dry run. */
  public boolean mayConfigure(boolean dryRun) {
    return grants.allow(dryRun ? Permission.CONFIG_READ : Permission.CONFIG_WRITE, null);
  }

  /** Returns a copy that acts in another tenant, with only the grants that apply there. */
  public Caller in(TenantId other) {
    return new Caller(
        principal,
        other,
        grants.inOtherTenants(),
        false,
        fault,
        from,
        quota,
        pending == null ? null : pending.in(other),
        temporary,
        secret);
  }

  /** Returns a copy that may do only what its grants allow, as if access were enforced. */
  public Caller enforced() {
    return new Caller(
        principal, tenant, grants, false, fault, from, quota, pending, temporary, secret);
  }

  /** Returns a copy with another quota. */
  public Caller with(IdQuota other) {
    return new Caller(
        principal, tenant, grants, open, fault, from, other, pending, temporary, secret);
  }

  /** Returns a copy with the given client address. */
  public Caller at(String address) {
    return new Caller(
        principal, tenant, grants, open, fault, address, quota, null, temporary, secret);
  }

  /**
   * Returns a copy that has presented a credential of its key.
   *
   * @param presented null for a token
   */
  public Caller presenting(@Nullable ApiKeyText presented, boolean isTemporary) {
    return new Caller(
        principal, tenant, grants, open, fault, from, quota, pending, isTemporary, presented);
  }
}
