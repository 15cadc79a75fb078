package io.tidemark.node.random;

import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespacePattern;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.TenantId;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * What the cluster has told its clients.
 *
 * <ol>
 *   <li>A text has one owner. The texts of a sequence or of timestamps are compared within its
 *       tenant and name, through deletions and rule changes. Those of other kinds are compared
 *       across the cluster, if kind and form are equal.
 *   <li>A ref has one number, until its retention ends or a restore loses it. A lost ref gets no
 *       other number while the restore holds its namespace.
 *   <li>A text that a restore has lost is never issued again under the same rule. Under another
 *       rule it may be, because no backup shows what the operator failed to re-create.
 * </ol>
 */
final class Ledger {
  private static final String ONE_OWNER = "a text has one owner";
  private static final String ONE_NUMBER = "a ref has one number";

  /** How the cluster knows a text. */
  enum Status {
    ACKNOWLEDGED,
    /** Another system issued it, and the cluster was told to continue after it. */
    EXTERNAL,
    /** It was acknowledged to a former tenant of that name. */
    FORMER,
    /** It was acknowledged or external after the backup that was restored. */
    LOST
  }

  /** An ID, and the rule under which it got its owner. */
  record Claim(NamespaceKey namespace, NamespaceRule rule, String id, Owner owner, Status status) {
    Claim with(Status changed) {
      return new Claim(namespace, rule, id, owner, changed);
    }

    /** A restore has a bound on {@code early}, so that may differ. */
    boolean isOfSameRule(NamespaceRule other) {
      return rule.frozenFieldsChangedBy(other).stream().allMatch("early"::equals);
    }
  }

  /**
   * Whom an ID was given to. A text that doesn't apply is empty.
   *
   * @param request tells apart the owners that have no ref; empty for an imported document
   */
  record Owner(String ref, String transaction, String request) {
    static final Owner UNKNOWN = new Owner("", "", "");
  }

  record Ref(NamespaceKey namespace, String name) {}

  /** The number of a ref, which it got at this replicated time or later. */
  record Binding(String id, long sinceMillis, boolean mayHaveExpired) {}

  /** The ledger at the time of a backup. */
  record Copy(
      Map<List<Object>, Claim> claims, Map<Ref, Binding> refs, Cancellations cancellations) {}

  private final Map<List<Object>, Claim> claims = new LinkedHashMap<>();
  private final Map<Ref, Binding> refs = new LinkedHashMap<>();
  private final Map<Ref, String> heldRefs = new HashMap<>();
  private Cancellations cancellations = new Cancellations();

  /**
   * Records an ID in a response.
   *
   * @param fresh whether the response said that the ID is new
   */
  void acknowledge(NamespaceRecord namespace, String id, Owner owner, boolean fresh) {
    Claim known = claims.get(key(namespace, id));
    if (known == null && !fresh) {
      // A tenant's default replays its UUIDs even after it got a rule of another kind.
      known = acknowledged(namespace.key(), id).orElse(null);
    }
    if (known != null && !(fresh ? mayBeReissued(known, namespace) : isRepeat(known, owner))) {
      throw new Violation(
          ONE_OWNER, "%s went to %s, but is %s".formatted(id, owner, describe(known)));
    }
    if (known == null || known.status() != Status.ACKNOWLEDGED) {
      put(namespace, id, owner, Status.ACKNOWLEDGED);
    }
  }

  /** Records an ID of a transaction, whose responses don't say whether it is new. */
  void acknowledgeInTransaction(NamespaceRecord namespace, String id, Owner owner) {
    Claim known = claims.get(key(namespace, id));
    boolean repeated =
        known != null
            && known.status() == Status.ACKNOWLEDGED
            && known.owner().transaction().equals(owner.transaction());
    acknowledge(namespace, id, owner, !repeated);
  }

  /**
   * Records a document that an import has reported as new, and binds its ref. A row that only
   * commits the early number of an undecided transaction binds none: that ref is a note.
   */
  void imported(NamespaceRecord namespace, String id, Owner owner, long sinceMillis) {
    Claim known = claims.get(key(namespace, id));
    boolean settles =
        known != null
            && !owner.transaction().isEmpty()
            && known.owner().transaction().equals(owner.transaction());
    boolean hasOwner = known != null && known.status() == Status.ACKNOWLEDGED;
    if (hasOwner && !settles) {
      throw new Violation(
          ONE_OWNER, "%s was imported for %s, but is %s".formatted(id, owner, describe(known)));
    }
    if (!hasOwner) {
      put(namespace, id, owner, Status.ACKNOWLEDGED);
      if (!owner.ref().isEmpty()) {
        rebind(new Ref(namespace.key(), owner.ref()), id, sinceMillis);
      }
    }
  }

  /** Records that an update has accepted a ref for an acknowledged ID. */
  void named(NamespaceRecord namespace, String id, String ref) {
    Claim known = acknowledged(namespace.key(), id).orElseThrow();
    Owner owner = known.owner();
    if (!owner.ref().isEmpty() && !owner.ref().equals(ref)) {
      throw new Violation(
          ONE_OWNER, "%s got the ref %s, but is %s".formatted(id, ref, describe(known)));
    }
    Owner named = new Owner(ref, owner.transaction(), owner.request());
    claims.put(
        key(namespace, id), new Claim(known.namespace(), known.rule(), id, named, known.status()));
    rebind(new Ref(namespace.key(), ref), id, 0);
  }

  /** Records an ID that the cluster has promised not to issue. */
  void external(NamespaceRecord namespace, String id) {
    Claim known = claims.get(key(namespace, id));
    if (known == null || known.status() == Status.LOST) {
      put(namespace, id, Owner.UNKNOWN, Status.EXTERNAL);
    }
  }

  /** An import is the operator's word on a lost ref. */
  private void rebind(Ref ref, String id, long sinceMillis) {
    heldRefs.remove(ref);
    bind(ref, id, sinceMillis);
  }

  /** Notes that the operator accepts new numbers for the lost refs of these namespaces. */
  void resumed(Predicate<NamespaceKey> namespaces) {
    heldRefs.keySet().removeIf(ref -> namespaces.test(ref.namespace()));
  }

  void bind(Ref ref, String id, long sinceMillis) {
    if (heldRefs.containsKey(ref)) {
      throw new Violation(
          ONE_NUMBER,
          "%s had %s before the restore, and has %s".formatted(ref, heldRefs.get(ref), id));
    }
    Binding known = refs.get(ref);
    if (known != null && !known.id().equals(id) && !known.mayHaveExpired()) {
      throw new Violation(ONE_NUMBER, "%s has %s and %s".formatted(ref, known.id(), id));
    }
    if (known == null || !known.id().equals(id)) {
      refs.put(ref, new Binding(id, sinceMillis, false));
    }
  }

  /** Notes which refs are past the retention that their namespace has at this moment. */
  void noteExpiries(Cluster cluster) {
    long now = cluster.replicatedMillis();
    refs.replaceAll((ref, binding) ->
        cluster
                .namespace(ref.namespace())
                .filter(stored ->
                    cluster.log().read(view -> stored.hasExpired(view, binding.sinceMillis(), now)))
                .isPresent()
            ? new Binding(binding.id(), binding.sinceMillis(), true)
            : binding);
  }

  List<Claim> claims(Status status) {
    return claims.values().stream().filter(claim -> claim.status() == status).toList();
  }

  List<Claim> claims(NamespaceKey namespace, Status status) {
    return claims(status).stream().filter(claim -> claim.namespace().equals(namespace)).toList();
  }

  Optional<Claim> acknowledged(NamespaceKey namespace, String id) {
    return claims(namespace, Status.ACKNOWLEDGED).stream()
        .filter(claim -> claim.id().equals(id))
        .findFirst();
  }

  /** An import reports an ID as the current template prints it, which may have another width. */
  boolean hasOwnerWithAnyPadding(NamespaceKey namespace, String id) {
    return claims(namespace, Status.ACKNOWLEDGED).stream()
        .anyMatch(claim -> unpadded(claim.id()).equals(unpadded(id)));
  }

  private static String unpadded(String id) {
    return id.replaceAll("(?<!\\d)0+(?=\\d)", "");
  }

  Map<Ref, Binding> refs() {
    return new LinkedHashMap<>(refs);
  }

  Cancellations cancellations() {
    return cancellations;
  }

  Copy copy() {
    return new Copy(new HashMap<>(claims), refs(), cancellations.copy());
  }

  /** Goes back to a backup. What was claimed since is lost. */
  void restore(Copy backup, List<NamespacePattern> noHolds) {
    refs.forEach((ref, binding) -> heldRefs.put(ref, binding.id()));
    heldRefs.keySet().removeAll(backup.refs().keySet());
    resumed(key -> noHolds.stream().anyMatch(noHold -> noHold.matches(key)));
    claims.replaceAll((key, claim) -> {
      Claim then = backup.claims().get(key);
      return then != null && then.status() != Status.LOST ? then : claim.with(Status.LOST);
    });
    refs.clear();
    refs.putAll(backup.refs());
    cancellations = backup.cancellations().copy();
  }

  /** The IDs of the former tenant stay taken, but the new one can't look them up. */
  void nameReused(TenantId tenant) {
    claims.replaceAll((_, claim) ->
        claim.namespace().tenant().equals(tenant) && claim.status() == Status.ACKNOWLEDGED
            ? claim.with(Status.FORMER)
            : claim);
  }

  /** Drops the lost IDs that an operator who resumes the namespace under this rule can't name. */
  void forgetLostUnderOtherRules(NamespaceRecord namespace) {
    claims
        .values()
        .removeIf(
            claim -> claim.namespace().equals(namespace.key()) && mayBeReissued(claim, namespace));
  }

  private void put(NamespaceRecord namespace, String id, Owner owner, Status status) {
    claims.put(key(namespace, id), new Claim(namespace.key(), namespace.rule(), id, owner, status));
  }

  private static boolean mayBeReissued(Claim known, NamespaceRecord namespace) {
    return known.status() == Status.LOST && !known.isOfSameRule(namespace.rule());
  }

  private static boolean isRepeat(Claim known, Owner owner) {
    Owner first = known.owner();
    boolean wasImported = first.request().isEmpty();
    return known.status() != Status.ACKNOWLEDGED
        || first.equals(owner)
        // An update may have added a ref since.
        || new Owner("", first.transaction(), first.request()).equals(owner)
        || (!owner.ref().isEmpty() && first.ref().equals(owner.ref()))
        || (wasImported
            && !owner.transaction().isEmpty()
            && first.transaction().equals(owner.transaction()));
  }

  private static List<Object> key(NamespaceRecord namespace, String id) {
    NamespaceRule rule = namespace.rule();
    return rule.kind() == Kind.SEQUENCE || rule.kind() == Kind.TIMESTAMP
        ? List.of(namespace.key(), id)
        : List.of(rule.kind(), rule.form().frozenPart(), id);
  }

  private static String describe(Claim claim) {
    return claim.status().name().toLowerCase(Locale.ROOT) + " for " + claim.owner();
  }
}
