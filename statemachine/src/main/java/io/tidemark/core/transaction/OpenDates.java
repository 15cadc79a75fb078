package io.tidemark.core.transaction;

import io.tidemark.core.namespace.Closing;
import io.tidemark.core.state.TableId;
import io.tidemark.core.state.Transition;
import io.tidemark.core.state.View;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.TenantId;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;

/**
 * Counts the open transactions by namespace and date, so that the books can't be closed over one
 * that opened after the proposer looked for them.
 *
 * <p>A count is never too high. It omits transactions that were opened before an upgrade to {@link
 * FeatureLevel#OPEN_DATES} or before a restore, which the proposer's own scan finds.
 */
public final class OpenDates {

  /** Where the counts are stored. */
  public static final TableId<OpenDateKey, Long> TABLE =
      new TableId<>("open_dates", 71, FeatureLevel.OPEN_DATES, 1_000_000);

  /** In every time zone, a day begins at a multiple of this. */
  private static final long QUARTER_HOUR_MILLIS = 900_000;

  /** The second half of the table is only for tenants with fewer rows than this. */
  static final int TENANT_ROWS_MAX = 100;

  private OpenDates() {}

  /** Returns whether a closing covers the date of an open transaction. */
  public static boolean anyCovered(Transition transition, NamespaceKey namespace, Closing closing) {
    if (!anyCounted(transition.view(), namespace, closing)) {
      return false;
    }
    TransactionEnds.expireOverdue(transition, TransactionEnds.COUNT_BY_CLOCK_MAX);
    return anyCounted(transition.view(), namespace, closing);
  }

  private static boolean anyCounted(View view, NamespaceKey namespace, Closing closing) {
    long firstOpenDay = LocalDate.parse(closing.through()).toEpochDay() + 1;
    return anyBefore(view, new OpenDateKey(namespace, true, firstOpenDay))
        || anyBefore(view, new OpenDateKey(namespace, false, closing.endMillis()));
  }

  private static boolean anyBefore(View view, OpenDateKey end) {
    List<OpenDateKey> found = new ArrayList<>(1);
    view.table(TABLE)
        .scanGroup(
            new OpenDateKey(end.namespace(), end.dated(), 0),
            key -> key.compareTo(end) < 0,
            (key, _) -> !found.add(key));
    return !found.isEmpty();
  }

  /** Counts a transaction that opens. A full table refuses no order, and leaves it to the scan. */
  static void add(Transition transition, TenantId tenant, TransactionRecord opened) {
    if (transition.featureLevel() < FeatureLevel.OPEN_DATES) {
      return;
    }
    for (OpenDateKey key : keysOf(tenant, opened)) {
      Long count = transition.view().table(TABLE).get(key);
      if (count != null || hasRoom(transition.view(), tenant, TABLE.userRowsMax())) {
        transition.put(TABLE, key, count == null ? 1 : count + 1);
      }
    }
  }

  static boolean hasRoom(View view, TenantId tenant, long rowsMax) {
    long rows = view.table(TABLE).rows();
    if (rows < rowsMax / 2) {
      return true;
    }
    int[] own = new int[1];
    view.table(TABLE)
        .scanGroup(
            new OpenDateKey(NamespaceKey.first(tenant), false, 0),
            key -> key.namespace().tenant().equals(tenant),
            (_, _) -> ++own[0] < TENANT_ROWS_MAX);
    return rows < rowsMax && own[0] < TENANT_ROWS_MAX;
  }

  /** Stops counting an open transaction. */
  static void remove(Transition transition, TenantId tenant, TransactionRecord open) {
    for (OpenDateKey key : keysOf(tenant, open)) {
      Long count = transition.view().table(TABLE).get(key);
      if (count != null && count > 1) {
        transition.put(TABLE, key, count - 1);
      } else if (count != null) {
        transition.delete(TABLE, key, count);
      }
    }
  }

  /** An item with neither a date nor numbers has no key, because it gets the day of its commit. */
  private static List<OpenDateKey> keysOf(TenantId tenant, TransactionRecord open) {
    List<OpenDateKey> keys = new ArrayList<>();
    for (TransactionItem item : open.items()) {
      NamespaceKey namespace = new NamespaceKey(tenant, item.namespace());
      LocalDateTime date = item.numbers().details().dateTime();
      if (date != null) {
        keys.add(new OpenDateKey(namespace, true, Math.max(0, date.toLocalDate().toEpochDay())));
      } else if (item.isNumbered()) {
        long openedMillis = open.opening().millis();
        keys.add(
            new OpenDateKey(namespace, false, openedMillis - openedMillis % QUARTER_HOUR_MILLIS));
      }
    }
    return keys;
  }
}
