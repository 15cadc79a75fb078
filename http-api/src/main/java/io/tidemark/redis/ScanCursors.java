package io.tidemark.redis;

import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.TenantId;
import io.tidemark.http.json.JsonFields;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * Gives page tokens the form of {@code HSCAN}'s cursors, which clients parse as 64-bit numbers. A
 * token is longer, so this node remembers it. Thread-safe.
 *
 * <ol>
 *   <li>A scan keeps two cursors: the next, and the last one, whose response may have been lost.
 *   <li>At the limit, the tenant with the most cursors loses its oldest.
 * </ol>
 */
final class ScanCursors {
  static final int KEPT_MAX = 10_000;

  private record Cursor(NamespaceName hash, long number) {}

  private record Position(String pageToken, Cursor previous) {}

  /** Each tenant's cursors, in the order of their creation. */
  private final Map<TenantId, SequencedMap<Cursor, Position>> byTenant = new HashMap<>();

  private int kept;

  /** Returns the cursor for the page after that of {@code used}, or 0 if there is none. */
  synchronized long next(NamespaceKey hash, long used, @Nullable String pageToken) {
    Position before = find(hash, used);
    if (before != null) {
      remove(hash.tenant(), before.previous());
    }
    if (pageToken == null) {
      return 0;
    }
    // Random, so that another node's cursor is unknown here. JavaScript can represent it.
    long number = ThreadLocalRandom.current().nextLong(1, JsonFields.EXACT_MAX);
    byTenant
        .computeIfAbsent(hash.tenant(), _ -> new LinkedHashMap<>())
        .put(
            new Cursor(hash.name(), number),
            new Position(pageToken, new Cursor(hash.name(), used)));
    if (++kept > KEPT_MAX) {
      var largest =
          Collections.max(
              byTenant.entrySet(), Comparator.comparingInt(each -> each.getValue().size()));
      remove(largest.getKey(), largest.getValue().sequencedKeySet().getFirst());
    }
    return number;
  }

  /** Returns the token of a cursor, which is empty for the first page. */
  synchronized Optional<String> token(NamespaceKey hash, long cursor) {
    Position position = find(hash, cursor);
    if (position == null && cursor != 0) {
      throw ProblemException.refused(
          Problem.Code.PAGE_TOKEN_INVALID,
          "this node doesn't know the cursor; scan on one node, and start again at 0");
    }
    return Optional.ofNullable(position).map(Position::pageToken);
  }

  private @Nullable Position find(NamespaceKey hash, long number) {
    Map<Cursor, Position> cursors = byTenant.get(hash.tenant());
    return cursors == null ? null : cursors.get(new Cursor(hash.name(), number));
  }

  private void remove(TenantId tenant, Cursor cursor) {
    Map<Cursor, Position> cursors = byTenant.get(tenant);
    if (cursors != null && cursors.remove(cursor) != null) {
      kept--;
      if (cursors.isEmpty()) {
        byTenant.remove(tenant);
      }
    }
  }
}
