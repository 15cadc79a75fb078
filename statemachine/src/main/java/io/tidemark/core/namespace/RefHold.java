package io.tidemark.core.namespace;

import io.tidemark.access.NamePattern;
import io.tidemark.core.command.Outcome.Rejected;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.state.View;
import io.tidemark.core.value.TenantId;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The hold on new refs, idempotency keys and transactions after a restore with a bound. The lost
 * cluster may have answered them after the backup, so a retry would get a second ID.
 *
 * <ol>
 *   <li>It covers every namespace that is not exempt, whether or not it exists yet. Plain IDs and
 *       replays are unaffected.
 *   <li>It doesn't cover gapless sequences, whose {@linkplain RestoreHistory#isHeld own hold}
 *       refuses more.
 *   <li>A request that names no namespace is held until its whole tenant is exempt.
 *   <li>It lasts until an operator resumes, however many restores follow.
 * </ol>
 *
 * @param exempt the namespaces that no restore has held, or that were resumed since
 */
public record RefHold(List<NamespacePattern> exempt) {

  /** Holds nothing. */
  public static final RefHold NONE = new RefHold(List.of(NamespacePattern.ALL));

  /** Bounds the record, which every request with a new ref reads. */
  public static final int PATTERNS_MAX = 200;

  public RefHold {
    exempt = List.copyOf(exempt);
  }

  public static RefHold of(View view) {
    return RestoreHistory.of(view).refHold();
  }

  /** Returns whether it holds anything. */
  public boolean isInForce() {
    return !exempt.contains(NamespacePattern.ALL);
  }

  public boolean holds(NamespaceRecord namespace) {
    return isInForce()
        && !namespace.isGapless()
        && !namespace.pastUse().neverIssued()
        && exempt.stream().noneMatch(pattern -> pattern.matches(namespace.key()));
  }

  /** Returns the rejection of a new ref, key or transaction in a namespace, or null. */
  public @Nullable Rejected refusal(NamespaceRecord namespace) {
    return holds(namespace)
        ? rejection(
            "namespace %s refuses new refs, Idempotency-Keys and transactions"
                .formatted(namespace.name()),
            "POST /v1/namespaces/%s/resume, or in all namespaces with POST /v1/cluster/resume"
                .formatted(namespace.name()))
        : null;
  }

  /** Returns the rejection of a new key or transaction that names no namespace, or null. */
  public @Nullable Rejected refusalWithoutNamespace(TenantId tenant) {
    return !isInForce()
            || covers(new NamespacePattern(new NamePattern(tenant.value()), NamePattern.ANY))
        ? null
        : rejection(
            "new Idempotency-Keys and transactions without a namespace are refused",
            "POST /v1/cluster/resume");
  }

  private static Rejected rejection(String what, String request) {
    return Rejected.of(
        RejectionReason.NAMESPACE_HELD,
        "%s after a restore, because the old cluster may have answered this request already; once no lost request can be retried, an administrator must end the hold with %s"
            .formatted(what, request));
  }

  /** Returns the hold after another restore, which exempts these namespaces. */
  RefHold restored(List<NamespacePattern> alsoExempt) {
    return new RefHold(
        exempt.stream()
            .flatMap(old -> alsoExempt.stream().flatMap(pattern -> old.intersect(pattern).stream()))
            .distinct()
            .toList());
  }

  /** Returns the hold without the matching namespaces. */
  RefHold resumed(NamespacePattern pattern) {
    return covers(pattern)
        ? this
        : new RefHold(
            Stream.concat(exempt.stream().filter(old -> !pattern.covers(old)), Stream.of(pattern))
                .toList());
  }

  private boolean covers(NamespacePattern pattern) {
    return exempt.stream().anyMatch(old -> old.covers(pattern));
  }
}
