package io.tidemark.node.issuer.feed;

import io.tidemark.access.AccessKeyId;
import io.tidemark.core.access.AccessCommand;
import io.tidemark.core.access.AccessOutcome;
import io.tidemark.core.access.TokenOutcome;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Entry;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.Reply;
import io.tidemark.core.document.IdempotentOutcome;
import io.tidemark.core.state.ClusterRecord;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.TenantId;
import io.tidemark.replica.apply.AppliedListener;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The latest changes that this member has applied, for the issuers that poll it. Thread-safe.
 *
 * <ol>
 *   <li>A change is recorded before its entry counts as applied, so before a read reaches it.
 *   <li>The feed knows from which index on it is complete, and reports a gap for anything older.
 * </ol>
 */
public final class ChangeFeed implements AppliedListener {
  private static final int KEPT_MAX = 1_000;

  private final AppliedListener next;
  private final ArrayDeque<Kept> kept = new ArrayDeque<>();
  private final ArrayDeque<KeptAccess> keptAccess = new ArrayDeque<>();
  private final Set<CompletableFuture<Boolean>> watches = ConcurrentHashMap.newKeySet();

  /** Every change after this index is known. */
  private long completeAfterIndex;

  /** Every tenant and API key that has changed after this index is known. */
  private long accessCompleteAfterIndex = -1;

  private long accessIndex = -1;
  private volatile long latestIndex = -1;

  private record Kept(long index, NamespaceKey namespace) {}

  private record KeptAccess(long index, AccessChanges changes) {}

  /** The tenants and API keys that were stored or deleted. */
  record AccessChanges(Set<TenantId> tenants, Set<AccessKeyId> keys) {

    /** Returns null if the command may have changed any of them. */
    static @Nullable AccessChanges of(Command command, Outcome outcome) {
      return switch (outcome) {
        case AccessOutcome.ApiKeyStored stored
            when !(command instanceof AccessCommand.ResetRootKey) ->
            new AccessChanges(Set.of(), Set.of(stored.key().id()));
        case AccessOutcome.ApiKeyUpdated updated when updated.followers() == 0 ->
            new AccessChanges(Set.of(), Set.of(updated.key().id()));
        case AccessOutcome.ApiKeyRevoked revoked ->
            new AccessChanges(Set.of(), Set.of(revoked.id()));
        case AccessOutcome.TenantStored stored ->
            new AccessChanges(Set.of(stored.tenant().name()), Set.of());
        // Only a tenant without keys can be deleted.
        case AccessOutcome.TenantDeleted deleted ->
            new AccessChanges(Set.of(deleted.tenant()), Set.of());
        case IdempotentOutcome.Executed executed -> of(command, executed.stored().outcome());
        case TokenOutcome _ -> new AccessChanges(Set.of(), Set.of());
        default -> null;
      };
    }
  }

  /**
   * What has changed after some index.
   *
   * @param gap whether anything may have changed; the namespaces are then empty
   */
  record Changes(boolean gap, boolean access, Set<NamespaceKey> namespaces) {}

  /**
   * @param next is notified of everything too
   */
  public ChangeFeed(AppliedListener next) {
    this.next = next;
  }

  synchronized Changes since(long index) {
    if (index < completeAfterIndex) {
      return new Changes(true, true, Set.of());
    }
    Set<NamespaceKey> namespaces = new HashSet<>();
    kept.reversed().stream()
        .takeWhile(change -> change.index() > index)
        .forEach(change -> namespaces.add(change.namespace()));
    return new Changes(false, accessIndex > index, namespaces);
  }

  /** Returns null if any tenant or key may have changed after the index. */
  synchronized @Nullable AccessChanges accessSince(long index) {
    if (index < Math.max(completeAfterIndex, accessCompleteAfterIndex)) {
      return null;
    }
    AccessChanges all = new AccessChanges(new HashSet<>(), new HashSet<>());
    for (KeptAccess change : keptAccess.reversed()) {
      if (change.index() <= index) {
        break;
      }
      all.tenants().addAll(change.changes().tenants());
      all.keys().addAll(change.changes().keys());
    }
    return all;
  }

  /** Returns the index of the latest change, or -1. */
  long latestIndex() {
    return latestIndex;
  }

  /** Completes with true once there is a change after the index, or with false after the wait. */
  @SuppressWarnings("CollectionUndefinedEquality") // Futures are compared by identity.
  CompletableFuture<Boolean> awaitChange(long index, long waitMillis) {
    CompletableFuture<Boolean> watch = new CompletableFuture<>();
    watches.add(watch);
    if (latestIndex > index) {
      watch.complete(true);
    }
    return watch
        .completeOnTimeout(false, waitMillis, TimeUnit.MILLISECONDS)
        .whenComplete((_, _) -> watches.remove(watch));
  }

  @Override
  public void applied(LogPosition position, Entry entry, List<Reply> replies) {
    for (int i = 0; i < replies.size(); i++) {
      Envelope envelope = entry.envelopes().get(i);
      Outcome outcome = replies.get(i).outcome();
      // A new signing key invalidates nothing on a member, but issuers need a copy of it.
      StateChange change =
          outcome instanceof TokenOutcome.SigningKeyRegistered
              ? new StateChange.Access()
              : StateChange.of(envelope, outcome);
      if (change instanceof StateChange.Access) {
        keepAccess(position.index(), AccessChanges.of(envelope.command(), outcome));
      }
      if (change != null) {
        add(position.index(), change);
      }
    }
    next.applied(position, entry, replies);
  }

  private synchronized void keepAccess(long index, @Nullable AccessChanges changes) {
    if (changes == null) {
      keptAccess.clear();
      accessCompleteAfterIndex = index;
      return;
    }
    keptAccess.add(new KeptAccess(index, changes));
    if (keptAccess.size() > KEPT_MAX) {
      accessCompleteAfterIndex = keptAccess.remove().index();
    }
  }

  private synchronized void add(long index, StateChange change) {
    switch (change) {
      case StateChange.Rule rule -> kept.add(new Kept(index, rule.namespace()));
      case StateChange.Mark mark -> kept.add(new Kept(index, mark.namespace()));
      case StateChange.Access _ -> accessIndex = index;
    }
    if (kept.size() > KEPT_MAX) {
      completeAfterIndex = kept.remove().index();
    }
    latestIndex = index;
  }

  @Override
  public void stateReplaced(ClusterRecord cluster) {
    synchronized (this) {
      kept.clear();
      keptAccess.clear();
      completeAfterIndex = Math.max(0, cluster.applied().index());
      latestIndex = completeAfterIndex;
    }
    next.stateReplaced(cluster);
  }

  @Override
  public void membersChanged(ClusterRecord cluster) {
    next.membersChanged(cluster);
  }

  @Override
  public void advanced(LogPosition position) {
    next.advanced(position);
    if (position.index() == latestIndex && !watches.isEmpty()) {
      // Sending hundreds of responses must not delay the next entry.
      Thread.startVirtualThread(() -> watches.forEach(watch -> watch.complete(true)));
    }
  }
}
