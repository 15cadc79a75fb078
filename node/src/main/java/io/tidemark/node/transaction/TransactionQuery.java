package io.tidemark.node.transaction;

import io.tidemark.access.Permission;
import io.tidemark.core.state.AgeRecord;
import io.tidemark.core.state.View;
import io.tidemark.core.transaction.TransactionDeadline;
import io.tidemark.core.transaction.TransactionKey;
import io.tidemark.core.transaction.TransactionRecord;
import io.tidemark.core.transaction.TransactionState;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.node.service.Transactions.Page;
import io.tidemark.node.service.request.Caller;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Selects one page of a tenant's transactions, in the order of their ids. The work is bounded
 * whatever the size of the history, so a page can be short, or empty, and still have a successor.
 *
 * @param after the id that the previous page ended with
 */
record TransactionQuery(
    Caller caller,
    @Nullable TransactionState state,
    @Nullable NamespaceName namespace,
    int limit,
    Optional<String> after) {

  /** How many transactions one page examines, which takes about a second. */
  private static final int SCANNED_MAX = 200_000;

  private record Selection(List<TransactionRecord> rows, Optional<String> next) {}

  Page page(View view, TransactionPrinting printing) {
    Selection selection =
        state == TransactionState.OPEN || state == TransactionState.UNKNOWN
            ? undecided(view)
            : any(view);
    return new Page(
        selection.rows().stream()
            .map(row -> printing.status(view, caller.tenant(), row, true))
            .toList(),
        selection.next());
  }

  /** Uses the index of deadlines, because few transactions of a long history are undecided. */
  private Selection undecided(View view) {
    SortedSet<TransactionKey> keys = new TreeSet<>();
    view.table(TransactionDeadline.TABLE)
        .scanAll(
            (deadline, _) -> {
              if (!deadline.over() && isAhead(deadline.transaction())) {
                keys.add(deadline.transaction());
              }
              return !deadline.over();
            });
    long served = AgeRecord.servedMillis(view);
    return select(
        keys.stream()
            .map(key -> Objects.requireNonNull(view.table(TransactionRecord.TABLE).get(key)))
            .filter(row -> matches(row, served))
            .limit(limit + 1L)
            .toList(),
        Optional.empty());
  }

  private Selection any(View view) {
    long served = AgeRecord.servedMillis(view);
    List<TransactionRecord> found = new ArrayList<>();
    List<String> stoppedAt = new ArrayList<>(1);
    int[] scanned = new int[1];
    view.table(TransactionRecord.TABLE)
        .scanGroup(
            new TransactionKey(caller.tenant(), after.orElse(TransactionKey.ID_LOWEST)),
            key -> key.tenant().equals(caller.tenant()),
            (key, row) -> {
              if (isAhead(key) && matches(row, served)) {
                found.add(row);
              }
              // The id becomes the page token, so the caller must be allowed to see it.
              if (++scanned[0] >= SCANNED_MAX && isVisible(row)) {
                stoppedAt.add(key.id());
              }
              return found.size() <= limit && stoppedAt.isEmpty();
            });
    return select(found, stoppedAt.stream().findFirst());
  }

  private Selection select(List<TransactionRecord> found, Optional<String> stoppedAt) {
    return found.size() > limit
        ? new Selection(found.subList(0, limit), Optional.of(found.get(limit - 1).id()))
        : new Selection(found, stoppedAt);
  }

  private boolean isAhead(TransactionKey key) {
    return key.tenant().equals(caller.tenant())
        && (after.isEmpty() || key.id().compareTo(after.get()) > 0);
  }

  private boolean matches(TransactionRecord row, long servedMillis) {
    return (state == null || row.stateAt(servedMillis) == state)
        && (namespace == null
            || row.items().stream().anyMatch(item -> item.namespace().equals(namespace)))
        && isVisible(row);
  }

  private boolean isVisible(TransactionRecord row) {
    return row.items().stream().allMatch(item -> caller.may(Permission.READ, item.namespace()));
  }
}
