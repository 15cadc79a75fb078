package io.tidemark.node.service;

import io.tidemark.access.AccessMode;
import io.tidemark.access.Grant;
import io.tidemark.access.Grants;
import io.tidemark.access.KeyId;
import io.tidemark.access.KeyText;
import io.tidemark.access.Permission;
import io.tidemark.access.Principal;
import io.tidemark.core.access.KeyRecord;
import io.tidemark.core.access.TenantLimits;
import io.tidemark.core.access.TenantRecord;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Manages the access mode, API keys and tenants. Every method can block until the request deadline,
 * so call it from a virtual thread.
 */
public interface AccessControl {

  /**
   * Returns the path of the file whose content proves read access to this node's data directory.
   * The path is not secret.
   */
  Path proofFile();

  /** Returns the status of access control. */
  Result<AccessStatus> access(RequestContext context);

  /** Sets the access mode, which decides what happens to unauthorized requests. */
  Result<Changed<AccessMode>> setMode(RequestContext context, AccessMode mode);

  /**
   * Replaces all root keys with a new one, for a caller that can read this node's data directory.
   *
   * @param proof the content of {@link #proofFile}
   */
  Result<Issued> resetRootKey(RequestContext context, String proof);

  /**
   * Creates an API key.
   *
   * @param networks the addresses or CIDR blocks from which the key is valid; empty for any
   * @param idsPerSecond the key's rate limit on each node; 0 for unlimited
   * @param life how long the key is valid; empty if it never expires
   */
  Result<Issued> createKey(
      RequestContext context,
      String description,
      Grants grants,
      List<String> networks,
      long idsPerSecond,
      Optional<Duration> life);

  /** Gives a key a new secret. The previous secret stays valid during the overlap. */
  Result<Issued> rotateKey(RequestContext context, KeyId id, Duration overlap);

  /** Revokes a key immediately and permanently. */
  Result<Changed<KeyId>> revokeKey(RequestContext context, KeyId id);

  /** Returns one of the tenant's keys, without its secret. */
  Result<KeyRecord> key(RequestContext context, KeyId id);

  /** Returns the tenant's keys, ordered by id. */
  Result<List<KeyRecord>> keys(RequestContext context, @Nullable KeyId after, int limit);

  /** Checks whether a key has a permission, and through which grant. */
  Result<Verdict> check(
      RequestContext context, KeyId id, Permission permission, Optional<NamespaceName> namespace);

  /** Creates a tenant or changes its limits. */
  Result<TenantChange> putTenant(RequestContext context, TenantId name, TenantLimits limits);

  /** Deletes an empty tenant. */
  Result<Changed<TenantId>> deleteTenant(RequestContext context, TenantId name);

  /** Returns the tenant with this name. */
  Result<TenantRecord> tenant(RequestContext context, TenantId name);

  /** Returns all tenants, ordered by name. */
  Result<List<TenantRecord>> tenants(RequestContext context);

  /**
   * The status of access control.
   *
   * @param rootKeys the number of root keys
   * @param denials recent unauthorized requests on this node, newest first
   */
  record AccessStatus(AccessMode mode, int rootKeys, List<Denial> denials) {}

  /**
   * A group of identical unauthorized requests.
   *
   * @param from the client address
   * @param fault why the credential was invalid; empty if it was valid or absent
   */
  record Denial(
      Principal principal,
      String from,
      Permission permission,
      @Nullable NamespaceName namespace,
      String fault,
      long times,
      Instant last) {}

  /**
   * A key that was created or rotated.
   *
   * @param key the secret, which is returned only this once
   */
  record Issued(KeyText key, KeyRecord record, Propagation inForce) {}

  /** A committed change. */
  record Changed<T>(T value, Propagation inForce) {}

  /** A tenant that was created or changed. */
  record TenantChange(TenantRecord tenant, boolean created, Propagation inForce) {}

  /**
   * The result of a permission check.
   *
   * @param grant the grant that allows the operation; null if none does
   */
  record Verdict(boolean allowed, @Nullable Grant grant, String detail) {}

  /**
   * How far a change has propagated.
   *
   * @param on the members that have applied it
   * @param others the members that may still use the previous state
   * @param until when those members stop using it at the latest; null if there are none
   */
  record Propagation(List<NodeName> on, List<NodeName> others, @Nullable Instant until) {}
}
