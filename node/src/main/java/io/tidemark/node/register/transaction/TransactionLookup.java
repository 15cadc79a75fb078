package io.tidemark.node.register.transaction;

import io.tidemark.access.Permission;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.transaction.IssueScope;
import io.tidemark.core.transaction.TransactionItem;
import io.tidemark.core.transaction.TransactionKey;
import io.tidemark.core.transaction.TransactionRecord;
import io.tidemark.core.transaction.TransactionState;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.issue.StoredNamespaces;
import io.tidemark.node.log.ClusterState;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.RequestContext;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * Finds transactions, if possible without a linearizable read. A follower responds to an opening
 * before it has applied it, so the latest openings are also kept in memory. Thread-safe.
 */
final class TransactionLookup {

  /** An opening that is dropped too early only costs a read. */
  private static final int OPENINGS_MAX = 1_024;

  private final ClusterState state;
  private final SequencedMap<TransactionKey, TransactionRecord> openings = new LinkedHashMap<>();

  TransactionLookup(ClusterState state) {
    this.state = state;
  }

  /** Keeps the outcome of an opening. */
  synchronized void remember(TenantId tenant, TransactionRecord opened) {
    openings.putLast(new TransactionKey(tenant, opened.id()), opened);
    if (openings.size() > OPENINGS_MAX) {
      openings.pollFirstEntry();
    }
  }

  private synchronized Optional<TransactionRecord> remembered(TransactionKey key) {
    return Optional.ofNullable(openings.get(key));
  }

  /** Returns whether the replicated state gives the right refusal, so that no lookup is needed. */
  boolean canBeSkipped(String id) {
    return TransactionKey.isId(id) && !TransactionIds.mayBeDeleted(id, state.replicatedMillis());
  }

  /**
   * Returns the latest attempt that this node has seen, unless it is known to have expired. It may
   * be stale, so it is no reason to refuse a request.
   */
  Optional<TransactionRecord> lastSeen(TenantId tenant, String id) {
    if (!TransactionKey.isId(id)) {
      return Optional.empty();
    }
    Optional<TransactionRecord> applied = applied(tenant, id);
    return remembered(new TransactionKey(tenant, id))
        .filter(row -> applied.isEmpty() || applied.get().attempt() < row.attempt())
        .filter(row -> row.items().stream().allMatch(item -> canPlace(tenant, item)))
        .or(() -> applied)
        .filter(TransactionLookup::isLive);
  }

  /** Returns whether a node that hasn't applied the opening knows an item's period and date. */
  private boolean canPlace(TenantId tenant, TransactionItem item) {
    return state.readLocal(view -> {
      NamespaceRecord namespace = StoredNamespaces.find(view, tenant, item.namespace());
      if (namespace == null || namespace.number() != item.namespaceNumber()) {
        return false;
      }
      // The periods of a sequence can change until it has issued a number.
      SequenceRule rule = namespace.rule().sequence();
      return rule == null
          || (namespace.isFrozen()
              && (!rule.needsDate()
                  || item.isAssigned()
                  || !item.numbers().details().date().isEmpty()
                  || canDate(rule)));
    });
  }

  /** Returns whether a date that this node chooses is either right or rejected. */
  private static boolean canDate(SequenceRule rule) {
    return rule.namesZone() || rule.resets() || rule.printsDocumentDate();
  }

  /** Returns the row to authorize a change by. A row that leads to a refusal is confirmed first. */
  Optional<TransactionRecord> toAuthorize(Caller caller, String id) {
    Optional<TransactionRecord> seen = lastSeen(caller.tenant(), id);
    return ScopeCheck.scopeOf(caller).equals(IssueScope.ALL)
        ? seen
        : seen.filter(row -> caller.mayReach(row.scope(), Permission.ISSUE))
            .or(() -> current(caller.tenant(), id));
  }

  /** Returns the applied row, after catching up if it may have been opened through another node. */
  private Optional<TransactionRecord> find(TenantId tenant, String id) {
    return applied(tenant, id).filter(TransactionLookup::isLive).or(() -> current(tenant, id));
  }

  /** Looks up a transaction with a linearizable read. */
  private Optional<TransactionRecord> current(TenantId tenant, String id) {
    if (TransactionKey.isId(id)) {
      state.catchUp();
    }
    return applied(tenant, id);
  }

  /** Refuses a void that the replicated state could not judge. */
  void requireVoidable(RequestContext context, String id) {
    boolean known = find(context.tenant(), id).isPresent();
    long now = state.replicatedMillis();
    if (!known && TransactionIds.mayBeDeleted(id, now)) {
      throw TransactionIds.missing(id, now);
    }
  }

  TransactionRecord requireCurrent(RequestContext context, String id) {
    return current(context.tenant(), id)
        .orElseThrow(() -> TransactionIds.missing(id, state.replicatedMillis()));
  }

  TransactionRecord require(RequestContext context, String id) {
    return find(context.tenant(), id)
        .orElseThrow(() -> TransactionIds.missing(id, state.replicatedMillis()));
  }

  private Optional<TransactionRecord> applied(TenantId tenant, String id) {
    return TransactionKey.isId(id)
        ? state.findLocal(TransactionRecord.TABLE, new TransactionKey(tenant, id))
        : Optional.empty();
  }

  private static boolean isLive(TransactionRecord row) {
    return row.wasOpened() && row.state() != TransactionState.EXPIRED;
  }
}
