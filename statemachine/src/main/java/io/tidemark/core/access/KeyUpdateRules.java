package io.tidemark.core.access;

import io.tidemark.access.AccessKeyId;
import io.tidemark.access.Grant;
import io.tidemark.access.Grants;
import io.tidemark.access.Permission;
import io.tidemark.access.Principal;
import io.tidemark.core.access.ApiKeyRecord.Rate;
import io.tidemark.core.access.ApiKeyRecord.Terms;
import io.tidemark.core.access.Restrictions.Handout;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.Outcome.Rejected;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.state.Transition;
import io.tidemark.core.state.View;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides changes to the terms of a key.
 *
 * <ol>
 *   <li>The caller must have all that the key has, both before and after the change.
 *   <li>A key loses no grant, network or time that a descendant would keep. Such a change is
 *       refused, because taking it from them too would stop applications that nobody has named.
 *   <li>Descendants share the key's rate, so theirs follow it. It must stay above any rate of their
 *       own, which would otherwise pass for an inherited one, and be lifted with it.
 *   <li>A root key is narrowed only while another one has no restrictions, and can undo that. Such
 *       a key descends from none, so no change to another key restricts it.
 *   <li>In a suspended tenant, only root can give a key more.
 * </ol>
 */
public final class KeyUpdateRules {

  /** How many keys a refusal names. */
  private static final int NAMED_MAX = 10;

  private KeyUpdateRules() {}

  public static Outcome update(
      Transition transition, Envelope envelope, AccessCommand.UpdateKey command) {
    Authority own = Authority.of(transition, envelope);
    Rejected refusal = own.denied(Permission.KEYS);
    if (refusal != null) {
      return refusal;
    }
    ApiKeyRecord before = AccessRules.ownKey(transition, envelope, command.id());
    if (before == null) {
      return AccessRules.unknown(command.id());
    }
    KeyChange change = command.change();
    ApiKeyRecord after = change.applyTo(before, transition.lifetimeStartMillis(envelope));
    refusal =
        Stream.<@Nullable Rejected>of(
                AccessRules.outOfBounds(
                    after.terms(), Objects.requireNonNullElse(change.lifeMillis(), 0L)),
                beyondCaller(own, before, after),
                Fingerprints.unmet(
                    "key " + before.id(), command.precondition(), Fingerprints.ofKey(before)),
                ClusterRoles.refusal(after.tenant(), after.terms().grants()),
                ofSuspension(transition, own, before, after),
                beyondKey(transition, before, after),
                ofRoots(transition, before, after))
            .filter(Objects::nonNull)
            .findFirst()
            .orElse(null);
    if (refusal != null) {
      return refusal;
    }
    return after.equals(before)
        ? new AccessOutcome.ApiKeyUpdated(before, 0)
        : store(transition, own, before, after);
  }

  private static @Nullable Rejected beyondCaller(
      Authority own, ApiKeyRecord before, ApiKeyRecord after) {
    if (!own.grants().cover(before.terms().grants())) {
      return notAllowed("key %s has permissions that yours lacks".formatted(before.id()));
    }
    if (!own.grants().cover(after.terms().grants())) {
      return notAllowed(
          "%s can't grant permissions that it does not have".formatted(own.principal()));
    }
    if (own.gainsRateFrom(before)) {
      return notAllowed(
          "your key has a rate limit, and can't change key %s, which doesn't share it; use a key without a rate"
              .formatted(before.id()));
    }
    Rejected stronger = own.restrictions().refusal(Restrictions.of(before), Handout.CHANGED_KEY);
    return stronger != null
        ? stronger
        : own.restrictions().refusal(Restrictions.of(after), Handout.CHANGED_KEY);
  }

  private static @Nullable Rejected ofSuspension(
      Transition transition, Authority own, ApiKeyRecord before, ApiKeyRecord after) {
    TenantRecord tenant = TenantRecord.of(transition.view(), before.tenant());
    return tenant != null && tenant.suspended() && !own.grants().isRoot() && !covers(before, after)
        ? AccessRules.suspendedTenant(tenant.name())
        : null;
  }

  /** Returns a rejection of what no caller can give to this key, or null. */
  private static @Nullable Rejected beyondKey(
      Transition transition, ApiKeyRecord before, ApiKeyRecord after) {
    if (!before.isLive(transition.replicatedTimeMillis())) {
      return notAllowed("key %s has expired; create a new key".formatted(before.id()));
    }
    if (!Restrictions.exceeds(after.terms().idsPerSecond(), lowest(after.makersRates()))) {
      return null;
    }
    Rate shared = after.makersRates().getLast();
    return notAllowed(
        "key %s shares the %d IDs per second of key %s; raise the rate of that one, or create a new key"
            .formatted(after.id(), shared.idsPerSecond(), shared.key()));
  }

  private static @Nullable Rejected ofRoots(
      Transition transition, ApiKeyRecord before, ApiKeyRecord after) {
    List<AccessKeyId> roots = AccessRecord.of(transition.view()).roots();
    if (!before.terms().grants().isRoot()) {
      return after.terms().grants().isRoot() && roots.size() >= AccessRecord.ROOTS_MAX
          ? Rejected.of(
              RejectionReason.LIMIT_REACHED,
              "there are %d root keys, which is the limit; revoke unused ones"
                  .formatted(roots.size()))
          : null;
    }
    boolean undoable =
        roots.stream()
            .filter(id -> !id.equals(before.id()))
            .anyMatch(id -> isUnrestrictedRoot(AccessRules.rootOf(transition, id)));
    return undoable || covers(after, before)
        ? null
        : Rejected.of(
            RejectionReason.LAST_ROOT_KEY,
            "no root key without limits would be left to undo this; create another one first");
  }

  private static boolean isUnrestrictedRoot(ApiKeyRecord key) {
    return key.terms().grants().isRoot() && Restrictions.of(key).equals(Restrictions.NONE);
  }

  /** Returns whether a key has all that the other one has. */
  private static boolean covers(ApiKeyRecord key, ApiKeyRecord other) {
    return key.terms().grants().cover(other.terms().grants())
        && Restrictions.of(key).cover(Restrictions.of(other));
  }

  private static Outcome store(
      Transition transition, Authority own, ApiKeyRecord before, ApiKeyRecord after) {
    View view = transition.view();
    boolean newRate = !after.rates().equals(before.rates());
    boolean affectsOthers = newRate || !covers(after, before);
    if (affectsOthers
        && before.terms().grants().isRoot()
        && view.table(ApiKeyRecord.TABLE).rows() > ApiKeyRecord.PER_TENANT_MAX) {
      return Rejected.of(
          RejectionReason.LIMIT_REACHED,
          "the cluster has over %d keys, too many to find those that descend from a root key; create a new key with these limits"
              .formatted(ApiKeyRecord.PER_TENANT_MAX));
    }
    List<ApiKeyRecord> descendants =
        affectsOthers
            ? descendants(view, before).stream()
                .filter(key -> key.isLive(transition.replicatedTimeMillis()))
                .toList()
            : List.of();
    List<ApiKeyRecord> stronger =
        descendants.stream().filter(key -> keepsMore(key, before, after)).toList();
    if (!stronger.isEmpty()) {
      return notAllowed(
          "keys that descend from key %s would keep more than it has: %s; change or revoke them first"
              .formatted(before.id(), named(stronger)));
    }
    List<ApiKeyRecord> overruled =
        descendants.stream().filter(key -> newRate && losesRate(key, before, after)).toList();
    if (!overruled.isEmpty()) {
      return notAllowed(
          "keys that descend from key %s have another rate limit of %d or more, which would be lost: %s; first lower that limit below the new rate, or revoke them"
              .formatted(before.id(), lowest(after.rates()), named(overruled)));
    }
    long followers = 0;
    for (ApiKeyRecord key : newRate ? descendants : List.<ApiKeyRecord>of()) {
      ApiKeyRecord follower = following(key, before, after);
      if (!follower.equals(key)) {
        Rejected refusal = ofFollower(own, follower);
        if (refusal != null) {
          return refusal;
        }
        transition.put(ApiKeyRecord.TABLE, key.id(), follower);
        followers++;
      }
    }
    if (after.rates().size() > ApiKeyRecord.RATES_MAX) {
      return tooDeep(after);
    }
    transition.put(ApiKeyRecord.TABLE, after.id(), after);
    AccessRecord access = AccessRecord.of(view);
    boolean root = after.terms().grants().isRoot();
    if (root != before.terms().grants().isRoot()) {
      access = root ? access.with(after.id()) : access.without(after.id());
    }
    AccessRules.put(transition, access);
    return new AccessOutcome.ApiKeyUpdated(after, followers);
  }

  /**
   * Returns the keys that this one has created, directly or not, ordered by id. A revoked key
   * leaves no row, so beyond it only a shared rate shows the descent.
   */
  private static List<ApiKeyRecord> descendants(View view, ApiKeyRecord ancestor) {
    List<ApiKeyRecord> all = new ArrayList<>();
    if (ancestor.terms().grants().isRoot()) {
      view.table(ApiKeyRecord.TABLE).scanAll((_, key) -> all.add(key));
    } else {
      all.addAll(KeyOfTenant.list(view, ancestor.tenant(), null, Integer.MAX_VALUE));
    }
    all.removeIf(KeyUpdateRules::isUnrestrictedRoot);
    Map<AccessKeyId, List<ApiKeyRecord>> below = new HashMap<>();
    for (ApiKeyRecord key : all) {
      Stream.concat(
              new Principal(key.lifetime().createdBy()).key().stream(),
              key.makersRates().stream().map(Rate::key))
          .forEach(maker -> below.computeIfAbsent(maker, _ -> new ArrayList<>()).add(key));
    }
    Map<AccessKeyId, ApiKeyRecord> found = new TreeMap<>(Map.of(ancestor.id(), ancestor));
    List<ApiKeyRecord> unvisited = new ArrayList<>(List.of(ancestor));
    while (!unvisited.isEmpty()) {
      for (ApiKeyRecord key : below.getOrDefault(unvisited.removeLast().id(), List.of())) {
        if (found.putIfAbsent(key.id(), key) == null) {
          unvisited.add(key);
        }
      }
    }
    found.remove(ancestor.id());
    return List.copyOf(found.values());
  }

  /** Only what the change takes away counts, because a stronger caller may have added the rest. */
  private static boolean keepsMore(ApiKeyRecord key, ApiKeyRecord before, ApiKeyRecord after) {
    Grants had = before.terms().grants();
    Grants has =
        key.tenant().equals(after.tenant())
            ? after.terms().grants()
            : after.terms().grants().inOtherTenants();
    boolean keepsGrant =
        key.terms().grants().list().stream()
            .flatMap(grant ->
                grant.namespaces().stream().map(name -> new Grant(grant.role(), List.of(name))))
            .map(grant -> new Grants(List.of(grant)))
            .anyMatch(grant -> had.cover(grant) && !has.cover(grant));
    Restrictions own = Restrictions.of(key);
    Restrictions old = Restrictions.of(before);
    Restrictions next = Restrictions.of(after);
    return keepsGrant
        || (own.networksAreWithin(old) && !own.networksAreWithin(next))
        || (own.endsWithin(old) && !own.endsWithin(next));
  }

  /** Returns whether the new rate would replace that of the descendant, or of a key between. */
  private static boolean losesRate(ApiKeyRecord key, ApiKeyRecord before, ApiKeyRecord after) {
    return !after.rates().isEmpty()
        && key.rates().stream()
            .filter(rate -> !before.rates().contains(rate))
            .anyMatch(rate -> rate.idsPerSecond() >= lowest(after.rates()));
  }

  /** Returns a descendant under the new rate. It keeps its other rates, which are all lower. */
  private static ApiKeyRecord following(ApiKeyRecord key, ApiKeyRecord before, ApiKeyRecord after) {
    List<Rate> shared = new ArrayList<>(after.rates());
    key.makersRates().stream().filter(rate -> !before.rates().contains(rate)).forEach(shared::add);
    Terms terms = key.terms();
    long rate = key.rates().equals(key.makersRates()) ? lowest(shared) : terms.idsPerSecond();
    return key.sharing(shared)
        .with(
            new Terms(terms.description(), terms.grants(), terms.networks(), rate),
            key.lifetime().endMillis());
  }

  /** Returns 0 if there is no limit. */
  private static long lowest(List<Rate> rates) {
    return rates.isEmpty() ? 0 : rates.getLast().idsPerSecond();
  }

  private static @Nullable Rejected ofFollower(Authority own, ApiKeyRecord follower) {
    if (!own.grants().cover(follower.terms().grants())
        || !own.restrictions().cover(Restrictions.of(follower))) {
      return notAllowed(
          "the new rate would also apply to key %s, which has more than yours"
              .formatted(follower.id()));
    }
    return follower.rates().size() > ApiKeyRecord.RATES_MAX ? tooDeep(follower) : null;
  }

  private static String named(List<ApiKeyRecord> keys) {
    String ids =
        keys.stream()
            .limit(NAMED_MAX)
            .map(key -> key.id().value())
            .collect(Collectors.joining(", "));
    return keys.size() > NAMED_MAX ? "%s and %d more".formatted(ids, keys.size() - NAMED_MAX) : ids;
  }

  private static Rejected tooDeep(ApiKeyRecord key) {
    return Rejected.of(
        RejectionReason.LIMIT_REACHED,
        "key %s would be under more than %d nested rate limits; remove one of them first"
            .formatted(key.id(), ApiKeyRecord.RATES_MAX));
  }

  private static Rejected notAllowed(String detail) {
    return Rejected.of(RejectionReason.NOT_ALLOWED, detail);
  }
}
