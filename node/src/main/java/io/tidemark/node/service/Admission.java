package io.tidemark.node.service;

import io.tidemark.access.AccessMode;
import io.tidemark.access.Permission;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.Credential;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.service.request.Result;
import org.jspecify.annotations.Nullable;

/** Authenticates callers and authorizes their requests. Thread-safe. */
public interface Admission {

  /**
   * Authenticates a credential from memory.
   *
   * @return null if that requires a quorum read; call {@link #authenticate} then
   */
  @Nullable Caller authenticateCached(Credential credential);

  /**
   * Authenticates a credential. If this node doesn't know it, the call can block until the request
   * deadline, so make it from a virtual thread.
   *
   * @return a failure only if the credential can't be checked right now
   */
  Result<Caller> authenticate(Credential credential);

  /**
   * Returns the caller acting in the given tenant. Another one than its own needs root, or a role
   * for the definitions of all tenants, which is then all that it has.
   */
  Result<Caller> switchTenant(Caller caller, TenantId tenant);

  /**
   * Returns the caller as it is judged for other tenants' data and for secrets. These can exist
   * once the cluster has had a root key, and then only the caller's grants count, in every mode.
   */
  Caller forConfidential(Caller caller);

  /**
   * Returns why the caller may not perform an operation, or null if it may.
   *
   * @param namespace the affected namespace; null if there is none, or if any namespace that the
   *     caller can see will do
   */
  @Nullable Problem refusal(
      Caller caller, Permission permission, @Nullable NamespaceName namespace);

  /** Throws the {@link #refusal}, if there is one. */
  default void require(Caller caller, Permission permission, @Nullable NamespaceName namespace) {
    Problem refusal = refusal(caller, permission, namespace);
    if (refusal != null) {
      throw new ProblemException(refusal);
    }
  }

  /**
   * Refuses a caller that has a permission, but not in enough namespaces. If access isn't enforced,
   * the request goes on.
   *
   * @param detail what the caller needs
   */
  default void deny(Caller caller, Permission permission, String detail) {
    if (!caller.open()) {
      throw ProblemException.refused(Problem.Code.NOT_ALLOWED, detail);
    }
  }

  /**
   * Returns whether this node's access state is fresh enough to check the permission. Never blocks.
   */
  boolean isInForce(Permission permission);

  /**
   * Waits until {@link #isInForce} holds. Can block until the request deadline if a quorum read is
   * needed. If {@link #generation} has increased afterwards, callers must be authenticated again.
   *
   * @return null on success, or why the state could not be confirmed
   */
  @Nullable Problem confirm(Permission permission);

  /** Returns a counter that increases whenever earlier authentication results may be outdated. */
  long generation();

  /** Returns the access mode as last known to this node. */
  AccessMode mode();
}
