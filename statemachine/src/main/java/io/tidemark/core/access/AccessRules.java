package io.tidemark.core.access;

import io.tidemark.access.AccessKeyId;
import io.tidemark.access.AccessMode;
import io.tidemark.access.Permission;
import io.tidemark.access.Principal;
import io.tidemark.access.SecretHash;
import io.tidemark.core.access.ApiKeyRecord.Lifetime;
import io.tidemark.core.access.ApiKeyRecord.Secrets;
import io.tidemark.core.access.ApiKeyRecord.Terms;
import io.tidemark.core.access.Restrictions.Handout;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.Outcome.Rejected;
import io.tidemark.core.command.ProposalId;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.fault.BrokenInvariantException;
import io.tidemark.core.state.OneRow;
import io.tidemark.core.state.Transition;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.TenantId;
import org.jspecify.annotations.Nullable;

/**
 * Decides changes to keys and the access mode.
 *
 * <ol>
 *   <li>In every mode, a change needs a key with the right permission, or proof of access to a
 *       node's disk. So a caller can't use an open cluster to create a key that survives
 *       enforcement.
 *   <li>The caller's key is checked again here, so a command that was in flight when the key was
 *       revoked has no effect.
 *   <li>A caller can only grant permissions that it has, and only within its {@link Restrictions}.
 *       Revoking compares only permissions, so that any administrator can revoke a leaked key.
 *   <li>All keys whose secrets a caller can obtain share its rate.
 *   <li>A key that rotates itself keeps its secret until the new one is used. From then on, the old
 *       one can't rotate it.
 *   <li>While access is enforced, at least one root key without an expiry exists. Only a restored
 *       cluster whose backup had none can lack it, until {@link #resetRoot}.
 * </ol>
 */
public final class AccessRules {

  /** The maximum lifetime of a key, and the maximum overlap of a rotated secret. */
  private static final long LIFE_MILLIS_MAX = 100L * 366 * 24 * 3_600_000;

  /** Last use is recorded to the hour, because a finer time would cost a log entry per request. */
  private static final long USE_MILLIS = 3_600_000;

  private AccessRules() {}

  public static Outcome create(
      Transition transition, Envelope envelope, AccessCommand.CreateKey command) {
    ApiKeyRecord stored = transition.view().table(ApiKeyRecord.TABLE).get(command.id());
    if (stored != null) {
      return stored.lastChange().isRetriedBy(envelope)
          ? new AccessOutcome.ApiKeyStored(stored)
          : Rejected.of(
              RejectionReason.BAD_COMMAND, "key %s exists already".formatted(command.id()));
    }
    Authority own = Authority.of(transition, envelope);
    Rejected denied = own.denied(Permission.KEYS);
    if (denied != null) {
      return denied;
    }
    if (!own.grants().cover(command.grants())) {
      return Rejected.of(
          RejectionReason.NOT_ALLOWED,
          "%s can't grant permissions that it does not have".formatted(own.principal()));
    }
    Rejected misplaced = ClusterRoles.refusal(transition, envelope.tenant(), command.grants());
    if (misplaced != null) {
      return misplaced;
    }
    Terms wanted =
        new Terms(
            command.description(), command.grants(), command.networks(), command.idsPerSecond());
    Rejected invalid = outOfBounds(wanted, command.lifeMillis());
    if (invalid != null) {
      return invalid;
    }
    Restrictions granted =
        own.restrictions().inheritedBy(command, transition.lifetimeStartMillis(envelope));
    Rejected excessive = own.restrictions().refusal(granted, Handout.NEW_KEY);
    if (excessive != null) {
      return excessive;
    }
    Terms terms =
        new Terms(
            command.description(), command.grants(), granted.networks(), granted.idsPerSecond());
    ApiKeyRecord key =
        record(transition, envelope, command.id(), command.secret(), terms, granted.endMillis())
            .sharing(own.rates());
    if (key.rates().size() > ApiKeyRecord.RATES_MAX) {
      return Rejected.of(
          RejectionReason.LIMIT_REACHED,
          "your key is already under %d nested rate limits; leave the rate out to pass yours on"
              .formatted(ApiKeyRecord.RATES_MAX));
    }
    return store(transition, key);
  }

  public static Outcome rotate(
      Transition transition, Envelope envelope, AccessCommand.RotateKey command) {
    ApiKeyRecord stored = ownKey(transition, envelope, command.id());
    if (stored == null) {
      return unknown(command.id());
    }
    if (stored.lastChange().isRetriedBy(envelope)) {
      return new AccessOutcome.ApiKeyStored(stored);
    }
    Authority own = Authority.of(transition, envelope);
    Rejected denied = own.denied(Permission.KEYS);
    if (denied != null) {
      return denied;
    }
    if (!own.grants().cover(stored.terms().grants())) {
      return Rejected.of(
          RejectionReason.NOT_ALLOWED,
          "key %s has permissions that yours lacks".formatted(command.id()));
    }
    Rejected misplaced = ClusterRoles.refusal(transition, stored.tenant(), stored.terms().grants());
    if (misplaced != null) {
      return misplaced;
    }
    Rejected excessive = own.restrictions().refusal(Restrictions.of(stored), Handout.NEW_SECRET);
    if (excessive != null) {
      return excessive;
    }
    if (own.gainsRateFrom(stored)) {
      return Rejected.of(
          RejectionReason.NOT_ALLOWED,
          "your key has a rate limit, and can't rotate key %s, which doesn't share it; use a key without a rate, or revoke that one"
              .formatted(command.id()));
    }
    SecretHash presented = command.presented();
    if (presented != null && !stored.secretInUse().isSame(presented)) {
      return Rejected.of(
          RejectionReason.NOT_ALLOWED,
          "this secret was rotated out; send the current secret of key " + command.id());
    }
    if (command.overlapMillis() < 0 || command.overlapMillis() > LIFE_MILLIS_MAX) {
      return Rejected.of(RejectionReason.BAD_COMMAND, "the overlap is out of bounds");
    }
    // Without an overlap, the old secret expires now, even if replicated time is behind.
    long formerEndMillis =
        command.overlapMillis() == 0
            ? 0
            : transition.lifetimeStartMillis(envelope) + command.overlapMillis();
    ApiKeyRecord rotated =
        stored.rotated(command.secret(), formerEndMillis, presented != null, envelope);
    transition.put(ApiKeyRecord.TABLE, stored.id(), rotated);
    changed(transition);
    return new AccessOutcome.ApiKeyStored(rotated);
  }

  /** Changes nothing if the secret is confirmed already, or has been replaced. */
  public static Outcome confirm(Transition transition, AccessCommand.ConfirmSecret command) {
    ApiKeyRecord stored = transition.view().table(ApiKeyRecord.TABLE).get(command.id());
    if (stored == null || !stored.awaits(command.secret())) {
      return new AccessOutcome.ApiKeyUseNoted();
    }
    ApiKeyRecord confirmed = stored.confirmed();
    transition.put(ApiKeyRecord.TABLE, stored.id(), confirmed);
    changed(transition);
    return new AccessOutcome.ApiKeyStored(confirmed);
  }

  public static Outcome revoke(
      Transition transition, Envelope envelope, AccessCommand.RevokeKey command) {
    ApiKeyRecord stored = ownKey(transition, envelope, command.id());
    if (stored == null) {
      return unknown(command.id());
    }
    Authority own = Authority.of(transition, envelope);
    Rejected denied = own.denied(Permission.KEYS);
    if (denied != null) {
      return denied;
    }
    if (!own.grants().cover(stored.terms().grants())) {
      return Rejected.of(
          RejectionReason.NOT_ALLOWED,
          "key %s has permissions that yours lacks".formatted(command.id()));
    }
    AccessRecord access = AccessRecord.of(transition.view());
    if (access.mode() == AccessMode.ENFORCE
        && !hasPermanentRoot(transition, access.without(stored.id()))) {
      return lastRoot();
    }
    remove(transition, stored);
    return new AccessOutcome.ApiKeyRevoked(command.id());
  }

  public static Outcome setMode(
      Transition transition, Envelope envelope, AccessCommand.SetAccessMode command) {
    Authority own = Authority.of(transition, envelope);
    Rejected denied = own.denied(Permission.ROOT);
    if (denied != null) {
      return denied;
    }
    AccessRecord access = AccessRecord.of(transition.view());
    if (access.mode() == command.mode()) {
      return new AccessOutcome.AccessSet(access);
    }
    if (command.mode() == AccessMode.ENFORCE && !hasPermanentRoot(transition, access)) {
      return lastRoot();
    }
    Rejected excessive = own.restrictions().refusal(Restrictions.NONE, Handout.OPEN_ACCESS);
    if (access.mode() == AccessMode.ENFORCE && excessive != null) {
      return excessive;
    }
    return new AccessOutcome.AccessSet(put(transition, access.in(command.mode())));
  }

  /** Replaces all root keys with a new one, for a caller that can read the node's disk. */
  public static Outcome resetRoot(
      Transition transition, Envelope envelope, AccessCommand.ResetRootKey command) {
    ApiKeyRecord stored = transition.view().table(ApiKeyRecord.TABLE).get(command.id());
    if (stored != null && stored.lastChange().isRetriedBy(envelope)) {
      return new AccessOutcome.ApiKeyStored(stored);
    }
    if (!isByDisk(envelope)) {
      return Rejected.of(
          RejectionReason.NOT_ALLOWED, "a new root key needs proof of access to a node's disk");
    }
    for (AccessKeyId root : AccessRecord.of(transition.view()).roots()) {
      remove(transition, rootOf(transition, root));
    }
    return store(transition, rootKey(transition, envelope, command.id(), command.secret()));
  }

  /**
   * Enables enforcement in a new or restored cluster. If access was ever configured, it does so
   * only for a node that vouches with its disk, as a restored one does, and adds no key: a revoked
   * key leaves no row, so it can't be told from a new one.
   */
  public static Outcome bootstrap(
      Transition transition, Envelope envelope, AccessCommand.BootstrapAccess command) {
    AccessRecord access = transition.view().table(AccessRecord.TABLE).get(OneRow.KEY);
    boolean overrules =
        transition.featureLevel() >= FeatureLevel.ENFORCED_RESTORES && isByDisk(envelope);
    if (access != null && (access.mode() == AccessMode.ENFORCE || !overrules)) {
      return new AccessOutcome.AccessSet(access);
    }
    if (access == null) {
      ApiKeyRecord root = rootKey(transition, envelope, command.id(), command.secret());
      if (store(transition, root) instanceof Rejected rejected) {
        return rejected;
      }
    }
    return new AccessOutcome.AccessSet(
        put(transition, AccessRecord.of(transition.view()).in(AccessMode.ENFORCE)));
  }

  private static boolean isByDisk(Envelope envelope) {
    return new Principal(envelope.principal()).isDiskOf(envelope.proposer().value());
  }

  /** Records the last use of keys. Ignores keys that no longer exist. */
  public static Outcome noteUse(Transition transition, AccessCommand.NoteKeyUse command) {
    long hour = transition.replicatedTimeMillis() / USE_MILLIS * USE_MILLIS;
    for (AccessKeyId id : command.ids()) {
      ApiKeyRecord stored = transition.view().table(ApiKeyRecord.TABLE).get(id);
      if (stored != null && stored.usedMillis() < hour) {
        transition.put(ApiKeyRecord.TABLE, id, stored.used(hour));
      }
    }
    return new AccessOutcome.ApiKeyUseNoted();
  }

  /** Returns a rejection if the caller lacks the permission, or null. */
  public static @Nullable Rejected denied(
      Transition transition, Envelope envelope, Permission permission) {
    return Authority.of(transition, envelope).denied(permission);
  }

  /** Returns the key if it belongs to the envelope's tenant, or null. */
  static @Nullable ApiKeyRecord ownKey(Transition transition, Envelope envelope, AccessKeyId id) {
    ApiKeyRecord stored = transition.view().table(ApiKeyRecord.TABLE).get(id);
    return stored == null || !stored.tenant().equals(envelope.tenant()) ? null : stored;
  }

  static @Nullable Rejected outOfBounds(Terms terms, long lifeMillis) {
    boolean within =
        terms.description().length() <= ApiKeyRecord.DESCRIPTION_LENGTH_MAX
            && terms.networks().size() <= ApiKeyRecord.NETWORKS_MAX
            && terms.networks().stream()
                .allMatch(network -> network.length() <= ApiKeyRecord.NETWORK_LENGTH_MAX)
            && terms.idsPerSecond() >= 0
            && lifeMillis >= 0
            && lifeMillis <= LIFE_MILLIS_MAX;
    return within
        ? null
        : Rejected.of(RejectionReason.BAD_COMMAND, "a field of the key is out of bounds");
  }

  private static ApiKeyRecord rootKey(
      Transition transition, Envelope envelope, AccessKeyId id, SecretHash secret) {
    return record(transition, envelope, id, secret, Terms.ROOT, 0);
  }

  private static ApiKeyRecord record(
      Transition transition,
      Envelope envelope,
      AccessKeyId id,
      SecretHash secret,
      Terms terms,
      long endMillis) {
    return new ApiKeyRecord(
        id,
        terms.grants().isRoot() ? TenantId.DEFAULT : envelope.tenant(),
        terms,
        new Secrets(secret, null, 0),
        new Lifetime(transition.replicatedTimeMillis(), envelope.principal(), endMillis),
        0,
        ProposalId.of(envelope));
  }

  private static Outcome store(Transition transition, ApiKeyRecord key) {
    TenantRecord tenant = TenantRecord.of(transition.view(), key.tenant());
    if (tenant == null) {
      return unknownTenant(key.tenant());
    }
    AccessRecord access = AccessRecord.of(transition.view());
    boolean root = key.terms().grants().isRoot();
    // Root keys have their own limit, so that a full table can't prevent recovering access.
    boolean full =
        root
            ? access.roots().size() >= AccessRecord.ROOTS_MAX
            : tenant.keys() >= ApiKeyRecord.PER_TENANT_MAX
                || transition.isNearlyFull(ApiKeyRecord.TABLE);
    if (full) {
      return Rejected.of(
          RejectionReason.LIMIT_REACHED,
          "tenant %s has %d keys, %d of them root keys, and has reached the limit; revoke unused keys"
              .formatted(key.tenant(), tenant.keys(), access.roots().size()));
    }
    transition.put(TenantRecord.TABLE, tenant.name(), tenant.withKeys(tenant.keys() + 1));
    transition.put(ApiKeyRecord.TABLE, key.id(), key);
    KeyOfTenant.add(transition, key);
    put(transition, root ? access.with(key.id()) : access);
    return new AccessOutcome.ApiKeyStored(key);
  }

  private static void remove(Transition transition, ApiKeyRecord key) {
    TenantRecord tenant = TenantRecord.of(transition.view(), key.tenant());
    if (tenant == null || tenant.keys() < 1) {
      throw new BrokenInvariantException(
          "tenant %s of key %s counts no keys".formatted(key.tenant(), key.id()));
    }
    transition.put(TenantRecord.TABLE, tenant.name(), tenant.withKeys(tenant.keys() - 1));
    transition.delete(ApiKeyRecord.TABLE, key.id());
    KeyOfTenant.remove(transition, key);
    put(transition, AccessRecord.of(transition.view()).without(key.id()));
  }

  public static Rejected suspendedTenant(TenantId name) {
    return Rejected.of(
        RejectionReason.TENANT_SUSPENDED,
        "tenant %s is suspended and gets nothing new, but can still read and export; ask the operator of the service to resume it"
            .formatted(name));
  }

  /** Increments the access generation, which invalidates cached authorization decisions. */
  public static void changed(Transition transition) {
    put(transition, AccessRecord.of(transition.view()));
  }

  /** Stores the access record. All commands change it through this method. */
  static AccessRecord put(Transition transition, AccessRecord access) {
    AccessRecord changed = access.next();
    transition.put(AccessRecord.TABLE, OneRow.KEY, changed);
    return changed;
  }

  /** Returns whether some root key never expires. */
  private static boolean hasPermanentRoot(Transition transition, AccessRecord access) {
    return access.roots().stream()
        .anyMatch(id -> rootOf(transition, id).lifetime().endMillis() == 0);
  }

  static ApiKeyRecord rootOf(Transition transition, AccessKeyId id) {
    ApiKeyRecord root = transition.view().table(ApiKeyRecord.TABLE).get(id);
    if (root == null) {
      throw new BrokenInvariantException("root key %s is missing".formatted(id));
    }
    return root;
  }

  static Rejected unknown(AccessKeyId id) {
    return Rejected.of(RejectionReason.KEY_NOT_FOUND, "key %s does not exist".formatted(id));
  }

  private static Rejected lastRoot() {
    return Rejected.of(
        RejectionReason.LAST_ROOT_KEY,
        "no root key without an expiry would be left to manage access;"
            + " create another one first");
  }

  public static Rejected unknownTenant(TenantId name) {
    return Rejected.of(
        RejectionReason.TENANT_NOT_FOUND, "tenant %s does not exist".formatted(name));
  }
}
