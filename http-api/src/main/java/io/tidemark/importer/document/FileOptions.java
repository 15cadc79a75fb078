package io.tidemark.importer.document;

import io.tidemark.http.json.ApiNames;
import io.tidemark.http.json.BooleanText;
import io.tidemark.importer.table.Cells;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the user says about a file. Options are added by name, so that the command line, the query
 * and a suggestion share one parser. Immutable.
 */
public final class FileOptions {

  public static final FileOptions NONE = new FileOptions(List.of());

  private final List<Map.Entry<String, String>> given;
  private final Map<Column, String> headings = new EnumMap<>(Column.class);
  private final List<Condition> where = new ArrayList<>();
  private final Map<String, RowState> states = new HashMap<>();
  private final List<Condition> cancelledIf = new ArrayList<>();
  private final Set<String> switches = new HashSet<>();
  private boolean ignoresCancellationColumns;
  private @Nullable String sheet;
  private @Nullable Charset encoding;
  private @Nullable DayMonthOrder dateOrder;
  private @Nullable Integer year;

  private FileOptions(List<Map.Entry<String, String>> given) {
    this.given = given;
    given.forEach(option -> parse(option.getKey(), option.getValue()));
  }

  /**
   * Returns a copy with one more option.
   *
   * @param name as in a query, such as {@code date_format}
   * @throws IllegalArgumentException if the value is invalid; the message follows the name
   */
  public FileOptions with(String name, String value) {
    return with(name, List.of(value));
  }

  /** Returns a copy with the option for each value. */
  public FileOptions with(String name, List<String> values) {
    return new FileOptions(
        Stream.concat(given.stream(), values.stream().map(value -> Map.entry(name, value)))
            .toList());
  }

  private void parse(String name, String value) {
    switch (name) {
      case "column" -> parseColumn(value);
      case "where" -> where.add(Condition.parse(value));
      case "state" -> parseState(value);
      case "cancelled_if" -> parseCancelledIf(value);
      case "sheet" -> sheet = value;
      case "encoding" -> encoding = charset(value);
      case "date_format" -> dateOrder = DayMonthOrder.parse(value);
      case "year" -> year = parseYear(value);
      case "allow_missing_refs",
          "allow_jump",
          "allow_unusual_dates",
          "allow_mostly_cancelled",
          "update",
          "overwrite" -> {
        if (BooleanText.isTrue(value)) {
          switches.add(name);
        }
      }
      default -> throw new IllegalArgumentException("is not an option");
    }
  }

  private void parseColumn(String value) {
    int equals = value.indexOf('=');
    Column column =
        constant(
            Column.values(),
            value.substring(0, Math.max(equals, 0)),
            "must be COLUMN=HEADING, for one of the columns " + ApiNames.list(Column.class));
    String heading = value.substring(equals + 1).strip();
    if (column == Column.ID && heading.isEmpty()) {
      throw new IllegalArgumentException("can't ignore the column id");
    }
    headings.put(column, heading);
  }

  private void parseState(String value) {
    int equals = value.lastIndexOf('=');
    RowState state =
        constant(
            RowState.values(),
            equals < 0 ? "" : value.substring(equals + 1),
            "must be WORD=issued, WORD=cancelled or WORD=skip");
    states.put(Cells.folded(value.substring(0, equals)), state);
  }

  private void parseCancelledIf(String value) {
    if (value.isBlank()) {
      ignoresCancellationColumns = true;
    } else {
      cancelledIf.add(value.contains("=") ? Condition.parse(value) : Condition.isMarked(value));
    }
  }

  private static <T extends Enum<T>> T constant(T[] constants, String name, String otherwise) {
    return Stream.of(constants)
        .filter(each -> each.name().equalsIgnoreCase(name.strip()))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException(otherwise));
  }

  private static Charset charset(String name) {
    try {
      return Charset.forName(name);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("must name an encoding, such as windows-1250", e);
    }
  }

  private static int parseYear(String text) {
    if (!text.matches("[12]\\d{3}")) {
      throw new IllegalArgumentException("must be a year, such as 2026");
    }
    return Integer.parseInt(text);
  }

  /** Returns the heading that the user gave a column, which is empty to ignore it. */
  @Nullable String heading(Column column) {
    return headings.get(column);
  }

  List<Condition> where() {
    return where;
  }

  @Nullable RowState stateOf(String word) {
    return states.get(Cells.folded(word));
  }

  boolean mapsStates() {
    return !Set.of(StateColumns.STRUCK, UnusedNumbers.WORD).containsAll(states.keySet());
  }

  List<Condition> cancelledIf() {
    return cancelledIf;
  }

  /** Returns whether columns that the user has not named may cancel documents. */
  boolean detectsCancellations() {
    return !ignoresCancellationColumns && !"".equals(heading(Column.STATE));
  }

  @Nullable String sheet() {
    return sheet;
  }

  @Nullable DayMonthOrder dateOrder() {
    return dateOrder;
  }

  @Nullable Integer year() {
    return year;
  }

  public @Nullable Charset encoding() {
    return encoding;
  }

  public boolean allowsMissingRefs() {
    return switches.contains("allow_missing_refs");
  }

  /** Returns whether the user has said that no column has the refs. */
  public boolean ignoresRefs() {
    return "".equals(heading(Column.REF));
  }

  public boolean allowsJump() {
    return switches.contains("allow_jump");
  }

  boolean allowsUnusualDates() {
    return switches.contains("allow_unusual_dates");
  }

  boolean allowsMostlyCancelled() {
    return switches.contains("allow_mostly_cancelled");
  }

  public boolean updates() {
    return switches.contains("update");
  }

  public boolean overwrites() {
    return switches.contains("overwrite");
  }
}
