package io.tidemark.node.register.transaction;

import io.tidemark.access.Permission;
import io.tidemark.core.state.AgeRecord;
import io.tidemark.core.state.ReadableTable;
import io.tidemark.core.state.View;
import io.tidemark.core.transaction.TransactionDeadline;
import io.tidemark.core.transaction.TransactionKey;
import io.tidemark.core.transaction.TransactionRecord;
import io.tidemark.core.transaction.TransactionState;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.node.register.transaction.TransactionService.Page;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Selects one page of a tenant's transactions. The work is bounded whatever the size of the
 * history, so a page can be short, or empty, and still have a successor.
 *
 * <p>The order is by id. But an encrypted store has to read all of a tenant's transactions to find
 * the next ids, so a long history is listed in the store's own order.
 *
 * @param after where the previous page ended
 */
record TransactionQuery(
    Caller caller,
    @Nullable TransactionState state,
    @Nullable NamespaceName namespace,
    int limit,
    Optional<Position> after) {

  /** How many transactions one page examines, which takes about a second. */
  private static final int SCANNED_MAX = 200_000;

  /** The longest history that an encrypted store lists by id. */
  private static final int SORTED_MAX = 50_000;

  private static final String BY_ID = "";

  /**
   * The content of a page token.
   *
   * @param id a transaction that the caller may see
   * @param order the {@linkplain ReadableTable#scanOrder store's order}; empty for the order of ids
   */
  record Position(String id, String order) {
    private static final Pattern TOKEN = Pattern.compile("([^~]+)(?:~([0-9a-f]+))?");

    static Optional<Position> parse(String token) {
      Matcher parts = TOKEN.matcher(token);
      return parts.matches() && TransactionKey.isId(parts.group(1))
          ? Optional.of(
              new Position(parts.group(1), Objects.requireNonNullElse(parts.group(2), BY_ID)))
          : Optional.empty();
    }

    String token() {
      return order.equals(BY_ID) ? id : id + "~" + order;
    }
  }

  record Selection(List<TransactionRecord> rows, Optional<Position> next) {}

  Page page(View view, TransactionPrinting printing) {
    Selection selection = select(view, SORTED_MAX);
    if (selection == null) {
      throw ProblemException.refused(
          Problem.Code.PAGE_TOKEN_INVALID,
          "the page token is for another order of the transactions, which changes with the"
              + " filter, the encryption key and the size of the history; list them again"
              + " from the first page");
    }
    return new Page(
        selection.rows().stream().map(row -> printing.status(view, caller, row, true)).toList(),
        selection.next().map(Position::token));
  }

  /** Returns null if this store can't continue in the order of the previous page. */
  @Nullable Selection select(View view, int sortedMax) {
    String stored = view.table(TransactionRecord.TABLE).scanOrder();
    String wanted = after.map(Position::order).orElse(BY_ID);
    if (state == TransactionState.OPEN || state == TransactionState.UNKNOWN) {
      return wanted.equals(BY_ID) ? undecided(view) : null;
    }
    if (wanted.equals(stored)) {
      return inStoredOrder(view, stored);
    }
    if (!wanted.equals(BY_ID)) {
      return null;
    }
    if (after.isPresent()) {
      // The margin lets a listing finish while the history grows past the limit.
      return sorted(view, 2 * sortedMax);
    }
    Selection sorted = sorted(view, sortedMax);
    return sorted == null ? inStoredOrder(view, stored) : sorted;
  }

  /** Uses the index of deadlines, because few transactions of a long history are undecided. */
  private Selection undecided(View view) {
    SortedSet<TransactionKey> keys = new TreeSet<>();
    view.table(TransactionDeadline.TABLE)
        .scanUnordered(
            TransactionDeadline.first(false),
            null,
            deadline -> !deadline.over(),
            (deadline, _) -> {
              if (isAhead(deadline.transaction())) {
                keys.add(deadline.transaction());
              }
              return true;
            });
    long served = AgeRecord.servedMillis(view);
    return cut(
        keys.stream()
            .map(key -> Objects.requireNonNull(view.table(TransactionRecord.TABLE).get(key)))
            .filter(row -> matches(row, served))
            .limit(limit + 1L)
            .toList(),
        Optional.empty(),
        BY_ID);
  }

  /** Finds the next ids in one pass. Returns null if the tenant has more than {@code rowsMax}. */
  private @Nullable Selection sorted(View view, int rowsMax) {
    long served = AgeRecord.servedMillis(view);
    NavigableMap<String, TransactionRecord> lowest = new TreeMap<>();
    int[] scanned = new int[1];
    scan(
        view,
        null,
        (key, row) -> {
          if (isAhead(key) && matches(row, served)) {
            lowest.put(key.id(), row);
            if (lowest.size() > limit + 1) {
              lowest.pollLastEntry();
            }
          }
          return ++scanned[0] <= rowsMax;
        });
    return scanned[0] > rowsMax ? null : cut(List.copyOf(lowest.values()), Optional.empty(), BY_ID);
  }

  private Selection inStoredOrder(View view, String order) {
    long served = AgeRecord.servedMillis(view);
    TransactionKey last =
        after.map(at -> new TransactionKey(caller.tenant(), at.id())).orElse(null);
    List<TransactionRecord> found = new ArrayList<>();
    List<String> stoppedAt = new ArrayList<>(1);
    int[] scanned = new int[1];
    scan(
        view,
        last,
        (key, row) -> {
          if (!key.equals(last) && matches(row, served)) {
            found.add(row);
          }
          // The id becomes the page token, so the caller must be allowed to see it.
          if (++scanned[0] >= SCANNED_MAX && isVisible(row)) {
            stoppedAt.add(key.id());
          }
          return found.size() <= limit && stoppedAt.isEmpty();
        });
    return cut(found, stoppedAt.stream().findFirst(), order);
  }

  private void scan(
      View view,
      @Nullable TransactionKey from,
      BiPredicate<TransactionKey, TransactionRecord> visitor) {
    view.table(TransactionRecord.TABLE)
        .scanUnordered(
            new TransactionKey(caller.tenant(), TransactionKey.ID_LOWEST),
            from,
            key -> key.tenant().equals(caller.tenant()),
            visitor);
  }

  private Selection cut(List<TransactionRecord> found, Optional<String> stoppedAt, String order) {
    return found.size() > limit
        ? new Selection(
            found.subList(0, limit), Optional.of(new Position(found.get(limit - 1).id(), order)))
        : new Selection(found, stoppedAt.map(id -> new Position(id, order)));
  }

  private boolean isAhead(TransactionKey key) {
    return key.tenant().equals(caller.tenant())
        && (after.isEmpty() || key.id().compareTo(after.get().id()) > 0);
  }

  private boolean matches(TransactionRecord row, long servedMillis) {
    return (state == null || row.stateAt(servedMillis) == state)
        && (namespace == null
            || row.items().stream().anyMatch(item -> item.namespace().equals(namespace)))
        && isVisible(row);
  }

  private boolean isVisible(TransactionRecord row) {
    return caller.mayReach(row.scope(), Permission.READ);
  }
}
