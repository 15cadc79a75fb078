package io.tidemark.core.access;

import io.tidemark.access.AccessMode;
import io.tidemark.access.Grants;
import io.tidemark.access.KeyId;
import io.tidemark.access.SecretHash;
import io.tidemark.core.command.Command;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.TenantId;
import java.util.List;

/** What changes who may do what, decided by {@link AccessRules} and {@code TenantRules}. */
public sealed interface AccessCommand extends Command
    permits AccessCommand.CreateKey,
        AccessCommand.DeleteTenant,
        AccessCommand.FoundAccess,
        AccessCommand.NoteKeyUse,
        AccessCommand.PutTenant,
        AccessCommand.ResetRootKey,
        AccessCommand.RevokeKey,
        AccessCommand.RotateKey,
        AccessCommand.SetAccessMode,
        AccessCommand.TakeAllowance,
        TokenCommand {

  @Override
  default int featureLevel() {
    return FeatureLevel.ACCESS;
  }

  /**
   * Makes a key in the tenant that the envelope names; a root key belongs to {@link
   * TenantId#DEFAULT}.
   *
   * @param networks from which it counts; none for any
   * @param idsPerSecond how many IDs it gets in a second of each node; 0 for as many as there are
   * @param lifeMillis how long it counts; 0 for ever
   */
  record CreateKey(
      KeyId id,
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
   * Gives a key another secret.
   *
   * @param overlapMillis how long the former one counts as well
   */
  record RotateKey(KeyId id, SecretHash secret, long overlapMillis) implements AccessCommand {}

  /** Ends a key at once, and for ever. */
  record RevokeKey(KeyId id) implements AccessCommand {}

  /** Says what becomes of requests that nobody granted. */
  record SetAccessMode(AccessMode mode) implements AccessCommand {}

  /** Puts one new root key in the place of all, for whoever can read the proposer's directory. */
  record ResetRootKey(KeyId id, SecretHash secret) implements AccessCommand {}

  /** Begins a new cluster with enforced access and this root key. */
  record FoundAccess(KeyId id, SecretHash secret) implements AccessCommand {}

  /**
   * Takes note that keys were used lately.
   *
   * @param ids at most {@link #IDS_MAX}
   */
  record NoteKeyUse(List<KeyId> ids) implements AccessCommand {

    /** The most keys of one command. */
    public static final int IDS_MAX = 500;

    public NoteKeyUse {
      ids = List.copyOf(ids);
    }
  }

  /**
   * Takes a share of what the envelope's tenant may use today, for the proposer to give out.
   *
   * @param countMin the fewest IDs of use to the proposer
   * @param countWanted the most
   */
  record TakeAllowance(long countMin, long countWanted) implements AccessCommand {}

  /** Creates a tenant, or changes what it may use. */
  record PutTenant(TenantId tenant, TenantLimits limits) implements AccessCommand {}

  /** Deletes a tenant that has no keys and no live namespaces. */
  record DeleteTenant(TenantId tenant) implements AccessCommand {}
}
