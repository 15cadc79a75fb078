package io.tidemark.node.access;

import io.tidemark.access.AccessKeyId;
import io.tidemark.core.access.AccessRecord;
import io.tidemark.core.access.ApiKeyRecord;
import io.tidemark.core.access.TenantRecord;
import io.tidemark.core.value.ClusterSecret;
import io.tidemark.core.value.TenantId;
import org.jspecify.annotations.Nullable;

/**
 * Port: reads the access control data in this node's copy of the replicated state. Never blocks.
 * Thread-safe.
 */
public interface AccessState {

  /** Returns the access mode and the root keys. */
  AccessRecord access();

  /** Returns the key with this id, or null if it doesn't exist. */
  @Nullable ApiKeyRecord key(AccessKeyId id);

  /**
   * Returns whether a key that {@link #key} has not returned is known to be absent. An issuer loads
   * keys on demand, with its next linearizable read.
   */
  default boolean isAbsent(AccessKeyId id) {
    return true;
  }

  /** Returns the tenant with this name, or null if it doesn't exist. */
  @Nullable TenantRecord tenant(TenantId name);

  /** Returns whether any tenant other than the default one exists. */
  boolean hasTenants();

  /** Returns whether any tenant is known to have been deleted. */
  boolean hasDeletedTenants();

  /** Returns the secret used to generate key ids, or null if the cluster has none. */
  @Nullable ClusterSecret secret();

  /** Returns replicated time in Unix milliseconds, or 0 if there is none yet. */
  long replicatedMillis();
}
