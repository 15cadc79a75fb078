package io.tidemark.core.access;

import io.tidemark.access.AccessMode;
import io.tidemark.access.Grants;
import io.tidemark.access.KeyId;
import io.tidemark.access.Permission;
import io.tidemark.access.Principal;
import io.tidemark.access.SecretHash;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.Outcome.Rejected;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.fault.BrokenInvariantException;
import io.tidemark.core.state.OneRow;
import io.tidemark.core.state.Transition;
import io.tidemark.core.value.TenantId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides who may have access.
 *
 * <ol>
 *   <li>It changes only by a key that may change it, or by proof of a node's disk, whatever the
 *       mode: while access is open, nobody can make himself a key that outlives its opening.
 *   <li>The key is judged here again, so that a command that was on its way when its key was
 *       revoked changes nothing.
 *   <li>Nobody gives away more than he has.
 *   <li>While access is enforced, there is a key that may do everything and has no end.
 * </ol>
 */
public final class AccessRules {

  /** The longest that a key, or a former secret, can be made to count. */
  private static final long LIFE_MILLIS_MAX = 100L * 366 * 24 * 3_600_000;

  /** Use is noted to the hour: a finer time would cost an entry of the log for every call. */
  private static final long USE_MILLIS = 3_600_000;

  private AccessRules() {}

  public static Outcome create(
      Transition transition, Envelope envelope, AccessCommand.CreateKey command) {
    KeyRecord stored = transition.view().table(KeyRecord.TABLE).get(command.id());
    if (stored != null) {
      return stored.isChangeOf(envelope)
          ? new AccessOutcome.KeyStored(stored)
          : Rejected.of(
              RejectionReason.BAD_COMMAND, "key %s exists already".formatted(command.id()));
    }
    Grants own = grantsOf(transition, envelope);
    Rejected denied = denied(own, envelope, Permission.KEYS);
    if (denied != null) {
      return denied;
    }
    if (!own.cover(command.grants())) {
      return Rejected.of(
          RejectionReason.NOT_ALLOWED,
          "%s can't give away more than it has".formatted(new Principal(envelope.principal())));
    }
    Rejected misplaced = ClusterRoles.refusal(transition, envelope.tenant(), command.grants());
    if (misplaced != null) {
      return misplaced;
    }
    if (!isWithinBounds(command)) {
      return Rejected.of(RejectionReason.BAD_COMMAND, "a field of the key is out of bounds");
    }
    return store(
        transition,
        record(
            transition,
            envelope,
            command.id(),
            command.secret(),
            command.description(),
            command.grants(),
            command.networks(),
            command.idsPerSecond(),
            command.lifeMillis()));
  }

  public static Outcome rotate(
      Transition transition, Envelope envelope, AccessCommand.RotateKey command) {
    KeyRecord stored = ownKey(transition, envelope, command.id());
    if (stored == null) {
      return unknown(command.id());
    }
    if (stored.isChangeOf(envelope)) {
      return new AccessOutcome.KeyStored(stored);
    }
    Grants own = grantsOf(transition, envelope);
    Rejected denied = denied(own, envelope, Permission.KEYS);
    if (denied != null) {
      return denied;
    }
    if (!own.cover(stored.grants())) {
      return Rejected.of(
          RejectionReason.NOT_ALLOWED, "key %s may do more than yours".formatted(command.id()));
    }
    Rejected misplaced = ClusterRoles.refusal(transition, stored.tenant(), stored.grants());
    if (misplaced != null) {
      return misplaced;
    }
    if (command.overlapMillis() < 0 || command.overlapMillis() > LIFE_MILLIS_MAX) {
      return Rejected.of(RejectionReason.BAD_COMMAND, "the overlap is out of bounds");
    }
    // Without an overlap the former secret ends now, not when replicated time has caught up.
    long formerEndMillis =
        command.overlapMillis() == 0
            ? 0
            : transition.soonMillis(envelope) + command.overlapMillis();
    KeyRecord rotated = stored.rotated(command.secret(), formerEndMillis, envelope);
    transition.put(KeyRecord.TABLE, stored.id(), rotated);
    changed(transition);
    return new AccessOutcome.KeyStored(rotated);
  }

  public static Outcome revoke(
      Transition transition, Envelope envelope, AccessCommand.RevokeKey command) {
    KeyRecord stored = ownKey(transition, envelope, command.id());
    if (stored == null) {
      return unknown(command.id());
    }
    Grants own = grantsOf(transition, envelope);
    Rejected denied = denied(own, envelope, Permission.KEYS);
    if (denied != null) {
      return denied;
    }
    if (!own.cover(stored.grants())) {
      return Rejected.of(
          RejectionReason.NOT_ALLOWED, "key %s may do more than yours".formatted(command.id()));
    }
    AccessRecord access = AccessRecord.of(transition.view());
    if (access.mode() == AccessMode.ENFORCE
        && !hasLasting(transition, access.without(stored.id()))) {
      return lastRoot();
    }
    remove(transition, stored);
    return new AccessOutcome.KeyRevoked(command.id());
  }

  public static Outcome setMode(
      Transition transition, Envelope envelope, AccessCommand.SetAccessMode command) {
    Rejected denied = denied(grantsOf(transition, envelope), envelope, Permission.ROOT);
    if (denied != null) {
      return denied;
    }
    AccessRecord access = AccessRecord.of(transition.view());
    if (access.mode() == command.mode()) {
      return new AccessOutcome.AccessSet(access);
    }
    if (command.mode() == AccessMode.ENFORCE && !hasLasting(transition, access)) {
      return lastRoot();
    }
    return new AccessOutcome.AccessSet(put(transition, access.in(command.mode())));
  }

  /** Ends all keys that may do everything, and makes a new one for whoever can read the disk. */
  public static Outcome resetRoot(
      Transition transition, Envelope envelope, AccessCommand.ResetRootKey command) {
    KeyRecord stored = transition.view().table(KeyRecord.TABLE).get(command.id());
    if (stored != null && stored.isChangeOf(envelope)) {
      return new AccessOutcome.KeyStored(stored);
    }
    if (!new Principal(envelope.principal()).isDiskOf(envelope.proposer().value())) {
      return Rejected.of(
          RejectionReason.NOT_ALLOWED, "a new root key needs proof of the disk of a node");
    }
    for (KeyId root : AccessRecord.of(transition.view()).roots()) {
      remove(transition, rootOf(transition, root));
    }
    return store(transition, rootKey(transition, envelope, command.id(), command.secret()));
  }

  /**
   * Begins a new cluster with enforced access. Does nothing once anything was said about access.
   */
  public static Outcome found(
      Transition transition, Envelope envelope, AccessCommand.FoundAccess command) {
    AccessRecord access = transition.view().table(AccessRecord.TABLE).get(OneRow.KEY);
    if (access != null) {
      return new AccessOutcome.AccessSet(access);
    }
    Outcome stored =
        store(transition, rootKey(transition, envelope, command.id(), command.secret()));
    return stored instanceof Rejected
        ? stored
        : new AccessOutcome.AccessSet(
            put(transition, AccessRecord.of(transition.view()).in(AccessMode.ENFORCE)));
  }

  /** Takes note of which keys were used. Says nothing of those that have ended meanwhile. */
  public static Outcome noteUse(Transition transition, AccessCommand.NoteKeyUse command) {
    long hour = transition.replicatedTimeMillis() / USE_MILLIS * USE_MILLIS;
    for (KeyId id : command.ids()) {
      KeyRecord stored = transition.view().table(KeyRecord.TABLE).get(id);
      if (stored != null && stored.usedMillis() < hour) {
        transition.put(KeyRecord.TABLE, id, stored.used(hour));
      }
    }
    return new AccessOutcome.KeyUseNoted();
  }

  /** Why whoever proposed this may not do it; null if he may. */
  public static @Nullable Rejected denied(
      Transition transition, Envelope envelope, Permission permission) {
    return denied(grantsOf(transition, envelope), envelope, permission);
  }

  private static @Nullable Rejected denied(
      Grants grants, Envelope envelope, Permission permission) {
    return grants.allow(permission, null)
        ? null
        : Rejected.of(
            RejectionReason.NOT_ALLOWED,
            "this needs a key with permission %s; %s has none"
                .formatted(permission.word(), new Principal(envelope.principal())));
  }

  /** What the proposer's key allows now, in the tenant that the command is about. */
  private static Grants grantsOf(Transition transition, Envelope envelope) {
    KeyRecord key =
        new Principal(envelope.principal())
            .key()
            .map(id -> transition.view().table(KeyRecord.TABLE).get(id))
            .orElse(null);
    return key != null
            && key.isLive(transition.replicatedTimeMillis())
            && (key.tenant().equals(envelope.tenant()) || key.grants().isRoot())
        ? key.grants()
        : Grants.NONE;
  }

  /** The key, if it is of the tenant that the command is about. */
  private static @Nullable KeyRecord ownKey(Transition transition, Envelope envelope, KeyId id) {
    KeyRecord stored = transition.view().table(KeyRecord.TABLE).get(id);
    return stored == null || !stored.tenant().equals(envelope.tenant()) ? null : stored;
  }

  private static boolean isWithinBounds(AccessCommand.CreateKey command) {
    return command.description().length() <= KeyRecord.DESCRIPTION_LENGTH_MAX
        && command.networks().size() <= KeyRecord.NETWORKS_MAX
        && command.networks().stream()
            .allMatch(network -> network.length() <= KeyRecord.NETWORK_LENGTH_MAX)
        && command.idsPerSecond() >= 0
        && command.lifeMillis() >= 0
        && command.lifeMillis() <= LIFE_MILLIS_MAX;
  }

  private static KeyRecord rootKey(
      Transition transition, Envelope envelope, KeyId id, SecretHash secret) {
    return record(transition, envelope, id, secret, "root", Grants.ROOT, List.of(), 0, 0);
  }

  private static KeyRecord record(
      Transition transition,
      Envelope envelope,
      KeyId id,
      SecretHash secret,
      String description,
      Grants grants,
      List<String> networks,
      long idsPerSecond,
      long lifeMillis) {
    return new KeyRecord(
        id,
        grants.isRoot() ? TenantId.DEFAULT : envelope.tenant(),
        description,
        grants,
        networks,
        idsPerSecond,
        secret,
        null,
        0,
        transition.replicatedTimeMillis(),
        envelope.principal(),
        lifeMillis == 0 ? 0 : transition.soonMillis(envelope) + lifeMillis,
        0,
        envelope.nonce(),
        envelope.incarnation());
  }

  private static Outcome store(Transition transition, KeyRecord key) {
    TenantRecord tenant = TenantRecord.of(transition.view(), key.tenant());
    if (tenant == null) {
      return unknownTenant(key.tenant());
    }
    AccessRecord access = AccessRecord.of(transition.view());
    boolean root = key.grants().isRoot();
    // What others have used up must not keep anybody from getting back in.
    boolean full =
        root
            ? access.roots().size() >= AccessRecord.ROOTS_MAX
            : tenant.keys() >= KeyRecord.PER_TENANT_MAX || transition.isNearlyFull(KeyRecord.TABLE);
    if (full) {
      return Rejected.of(
          RejectionReason.LIMIT_REACHED,
          "tenant %s has %d keys, %d of them root keys, and may have no further one; revoke some that nobody uses"
              .formatted(key.tenant(), tenant.keys(), access.roots().size()));
    }
    transition.put(TenantRecord.TABLE, tenant.name(), tenant.withKeys(tenant.keys() + 1));
    transition.put(KeyRecord.TABLE, key.id(), key);
    put(transition, root ? access.with(key.id()) : access);
    return new AccessOutcome.KeyStored(key);
  }

  private static void remove(Transition transition, KeyRecord key) {
    TenantRecord tenant = TenantRecord.of(transition.view(), key.tenant());
    if (tenant == null || tenant.keys() < 1) {
      throw new BrokenInvariantException(
          "tenant %s of key %s counts no keys".formatted(key.tenant(), key.id()));
    }
    transition.put(TenantRecord.TABLE, tenant.name(), tenant.withKeys(tenant.keys() - 1));
    transition.delete(KeyRecord.TABLE, key.id());
    put(transition, AccessRecord.of(transition.view()).without(key.id()));
  }

  /** Has everybody judge anew. */
  public static void changed(Transition transition) {
    put(transition, AccessRecord.of(transition.view()));
  }

  /** The one place where the access of a cluster changes. */
  private static AccessRecord put(Transition transition, AccessRecord access) {
    AccessRecord changed = access.next();
    transition.put(AccessRecord.TABLE, OneRow.KEY, changed);
    return changed;
  }

  /** Whether one of the root keys has no end. */
  private static boolean hasLasting(Transition transition, AccessRecord access) {
    return access.roots().stream().anyMatch(id -> rootOf(transition, id).endMillis() == 0);
  }

  private static KeyRecord rootOf(Transition transition, KeyId id) {
    KeyRecord root = transition.view().table(KeyRecord.TABLE).get(id);
    if (root == null) {
      throw new BrokenInvariantException("root key %s is missing".formatted(id));
    }
    return root;
  }

  private static Rejected unknown(KeyId id) {
    return Rejected.of(
        RejectionReason.KEY_NOT_FOUND, "key %s does not exist, or no longer".formatted(id));
  }

  private static Rejected lastRoot() {
    return Rejected.of(
        RejectionReason.LAST_ROOT_KEY,
        "no root key without an end would be left, so that nobody could change access any more;"
            + " make another one first");
  }

  public static Rejected unknownTenant(TenantId name) {
    return Rejected.of(
        RejectionReason.TENANT_NOT_FOUND, "tenant %s does not exist".formatted(name));
  }
}
