package io.tidemark.core.access;

import io.tidemark.access.AccessKeyId;
import io.tidemark.access.AccessMode;
import io.tidemark.access.Grants;
import io.tidemark.access.SecretHash;
import io.tidemark.core.command.Command;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.TenantId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Commands that change keys, tenants, token issuers and the access mode. */
public sealed interface AccessCommand extends Command
    permits AccessCommand.CreateKey,
        AccessCommand.ConfirmSecret,
        AccessCommand.DeleteTenant,
        AccessCommand.BootstrapAccess,
        AccessCommand.NoteKeyUse,
        AccessCommand.PutTenant,
        AccessCommand.ResetRootKey,
        AccessCommand.RevokeKey,
        AccessCommand.RotateKey,
        AccessCommand.SetAccessMode,
        AccessCommand.TakeQuota,
        AccessCommand.UpdateKey,
        TokenCommand {

  @Override
  default int featureLevel() {
    return FeatureLevel.ACCESS;
  }

  /**
   * Creates a key in the envelope's tenant. A root key always belongs to {@link TenantId#DEFAULT}.
   * Where the command sets no limit, the key {@linkplain Restrictions#inheritedBy inherits} one.
   *
   * @param networks the networks from which the key is accepted; empty for any
   * @param idsPerSecond the rate limit on each node; 0 for unlimited
   * @param lifeMillis how long the key is valid; 0 if it never expires
   */
  record CreateKey(
      AccessKeyId id,
      SecretHash secret,
      String description,
      Grants grants,
      List<String> networks,
      long idsPerSecond,
      long lifeMillis)
      implements AccessCommand {

    public CreateKey {
      networks = List.copyOf(networks);
    }

    @Override
    public int featureLevel() {
      return ClusterRoles.featureLevel(grants);
    }
  }

  /**
   * Replaces the secret of a key.
   *
   * @param overlapMillis how long the previous secret stays valid
   * @param presented if the key rotates itself, the secret that the caller presented. It then stays
   *     valid at least until {@link ConfirmSecret}, and can repeat the rotation until then
   */
  record RotateKey(
      AccessKeyId id, SecretHash secret, long overlapMillis, @Nullable SecretHash presented)
      implements AccessCommand {

    /** Creates a command that awaits no confirmation. */
    public RotateKey(AccessKeyId id, SecretHash secret, long overlapMillis) {
      this(id, secret, overlapMillis, null);
    }

    @Override
    public int featureLevel() {
      return presented == null
          ? AccessCommand.super.featureLevel()
          : FeatureLevel.CONFIRMED_SECRETS;
    }
  }

  /** Changes what a key allows, and keeps its secrets. */
  record UpdateKey(AccessKeyId id, KeyChange change, Precondition precondition)
      implements AccessCommand {

    @Override
    public int featureLevel() {
      return FeatureLevel.KEY_UPDATES;
    }
  }

  /** Records that a key which rotated itself has presented its new secret. */
  record ConfirmSecret(AccessKeyId id, SecretHash secret) implements AccessCommand {

    @Override
    public int featureLevel() {
      return FeatureLevel.CONFIRMED_SECRETS;
    }
  }

  /** Revokes a key immediately and permanently. */
  record RevokeKey(AccessKeyId id) implements AccessCommand {}

  /** Sets how unauthorized requests are treated. */
  record SetAccessMode(AccessMode mode) implements AccessCommand {}

  /**
   * Replaces all root keys with a new one. Requires read access to the proposer's data directory.
   */
  record ResetRootKey(AccessKeyId id, SecretHash secret) implements AccessCommand {}

  /**
   * Enables access enforcement in a new or restored cluster. The root key is stored only if the
   * cluster never had one.
   */
  record BootstrapAccess(AccessKeyId id, SecretHash secret) implements AccessCommand {}

  /**
   * Records that keys were used recently.
   *
   * @param ids at most {@link #IDS_MAX}
   */
  record NoteKeyUse(List<AccessKeyId> ids) implements AccessCommand {

    /** The maximum number of keys in one command. */
    public static final int IDS_MAX = 500;

    public NoteKeyUse {
      ids = List.copyOf(ids);
    }
  }

  /**
   * Allocates part of the tenant's daily quota to the proposer.
   *
   * @param countMin the smallest acceptable number of IDs
   * @param countWanted the preferred number of IDs
   */
  record TakeQuota(long countMin, long countWanted) implements AccessCommand {}

  /** Creates a tenant, or changes its limits. */
  record PutTenant(
      TenantId tenant, TenantLimits limits, TenantLimits.Kept kept, Precondition precondition)
      implements AccessCommand {

    /** Creates a command that replaces all limits. */
    public PutTenant(TenantId tenant, TenantLimits limits) {
      this(tenant, limits, TenantLimits.Kept.NONE, Precondition.none());
    }

    @Override
    public int featureLevel() {
      if (!(precondition instanceof Precondition.None)) {
        return FeatureLevel.ACCESS_PRECONDITIONS;
      }
      return kept.equals(TenantLimits.Kept.NONE)
          ? AccessCommand.super.featureLevel()
          : FeatureLevel.KEPT_FIELDS;
    }
  }

  /** Deletes a tenant that has no keys and no live namespaces. */
  record DeleteTenant(TenantId tenant, Precondition precondition) implements AccessCommand {

    public DeleteTenant(TenantId tenant) {
      this(tenant, Precondition.none());
    }

    @Override
    public int featureLevel() {
      return precondition instanceof Precondition.None
          ? FeatureLevel.ACCESS
          : FeatureLevel.ACCESS_PRECONDITIONS;
    }
  }
}
