package io.tidemark.importer.document;

import io.tidemark.importer.table.TableRow;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Collects what speaks against an order of day, month and year in which all dates are valid. */
final class DateEvidence {

  private static final Pattern NUMERIC_DATE =
      Pattern.compile("\\d\\d?([./-]) ?\\d\\d?\\1 ?(?:19|20)?\\d\\d(?:$|[ T,])");
  private static final int YEAR_DAYS = 366;
  private static final int SEEN_MAX = 10_000;

  private final ChosenColumns columns;
  private final List<Integer> others;
  private final PlausibleDates plausible;
  private final Map<DayMonthOrder, String> contradictions = new EnumMap<>(DayMonthOrder.class);
  private final Map<DayMonthOrder, LongSummaryStatistics> epochDays =
      new EnumMap<>(DayMonthOrder.class);
  private final Set<DayMonthOrder> implausible = EnumSet.noneOf(DayMonthOrder.class);
  private final Set<DayMonthOrder> valid = EnumSet.allOf(DayMonthOrder.class);
  private final Set<String> seen = new HashSet<>();

  DateEvidence(ChosenColumns columns, PlausibleDates plausible) {
    this.columns = columns;
    this.others = columns.others();
    this.plausible = plausible;
  }

  /** Notes a document's own date. */
  void addDate(String text) {
    Set<DayMonthOrder> orders = DateText.meanings(text).keySet();
    if (!Collections.disjoint(orders, valid)) {
      valid.retainAll(orders);
    }
    DateText.days(text)
        .forEach((order, day) -> {
          epochDays
              .computeIfAbsent(order, _ -> new LongSummaryStatistics())
              .accept(day.toEpochDay());
          if (!plausible.includes(day)) {
            implausible.add(order);
          }
        });
  }

  /** Notes the dates in a row's other columns, such as a due date. */
  void addOtherDates(TableRow row) {
    for (int position : others) {
      String cell = row.text(position);
      if (!NUMERIC_DATE.matcher(cell).lookingAt() || seen.contains(cell)) {
        continue;
      }
      Set<DayMonthOrder> orders = DateText.meanings(cell).keySet();
      if (orders.isEmpty()) {
        continue;
      } else if (seen.size() < SEEN_MAX) {
        seen.add(cell);
      }
      for (DayMonthOrder order : DayMonthOrder.values()) {
        // A year of four digits at the end says nothing about dates that begin with theirs.
        if (!orders.contains(order) && order != DayMonthOrder.YMD) {
          contradictions.computeIfAbsent(
              order,
              _ ->
                  "%s in the column '%s' of row %d"
                      .formatted(cell, columns.heading(position), row.number()));
        }
      }
    }
  }

  /** Returns whether the documents' own dates leave one order, so that nothing else counts. */
  boolean isSettled() {
    return valid.size() == 1;
  }

  /** Returns a cell of another column that is no date in this order, or null. */
  @Nullable String against(DayMonthOrder order) {
    return isSettled() ? null : contradictions.get(order);
  }

  /** With the day first, 26.01.15 and 26.01.20 would be five years apart. */
  boolean suggestsYearFirst() {
    return valid.contains(DayMonthOrder.YMD)
        && !implausible.contains(DayMonthOrder.YMD)
        && (implausible.contains(DayMonthOrder.DMY)
            || spanDays(DayMonthOrder.DMY) >= spanDays(DayMonthOrder.YMD) + YEAR_DAYS / 2);
  }

  /** Returns the orders, beginning with those that nothing speaks against. */
  List<DayMonthOrder> ranked(Set<DayMonthOrder> orders) {
    return orders.stream()
        .sorted(
            Comparator.comparing((DayMonthOrder order) -> against(order) != null)
                .thenComparing(implausible::contains))
        .toList();
  }

  private long spanDays(DayMonthOrder order) {
    LongSummaryStatistics days = epochDays.get(order);
    return days == null ? 0 : days.getMax() - days.getMin();
  }
}
