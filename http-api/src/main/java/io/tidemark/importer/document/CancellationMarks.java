package io.tidemark.importer.document;

import io.tidemark.importer.table.Cells;
import io.tidemark.importer.table.TableRow;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Reads one column such as "Voided" or "Cancelled at". A cancellation is final, so only a known
 * word for "yes", a plausible date or the user's answer cancels.
 */
final class CancellationMarks {

  /** What a cell says. */
  enum Mark {
    NO,
    YES,
    ANSWERED_YES,
    SKIP,
    DOUBTFUL
  }

  /** Rarer values, such as reasons in free text, share one question. */
  private static final int QUESTIONS_MAX = 6;

  private static final int VALUES_MAX = 1_000;
  private static final int VALUE_LENGTH_MAX = 100;
  private static final String ANY_OTHER = "*";

  /** The latest of the epochs that systems write for "never". */
  private static final LocalDate LAST_EPOCH = LocalDate.of(2001, 1, 1);

  private static final Pattern NUMBER = Pattern.compile("\\d+(?:[.,]\\d+)?");
  private static final Pattern DATE_HEADING =
      Pattern.compile("dat[eauo]|fecha|time| (?:at|on|am|le|el|il|em|op)\\b");

  /** Marks that may mean "no" beside these others, as x does beside a tick, or tak in Malay. */
  private static final Map<String, Set<String>> OPPOSITES =
      Map.of(
          "x", Set.of("o", "○", "〇", "◯", "v", "√", "✓", "✔", "☑", "✅"),
          "tak", Set.of("ya", "iya"),
          "y", Set.of("b", "d", "h", "v"),
          "j", Set.of("p"),
          "1", Set.of("2"));

  private static final int MARK_LENGTH_MAX = 3;

  private final ChosenColumns columns;
  private final int position;
  private final FileOptions options;
  private final PlausibleDates plausible;
  private final boolean holdsDates;
  private final boolean mayMeanPaid;
  private final Map<String, StateQuestion> doubts = new LinkedHashMap<>();
  private final Map<String, StateQuestion> ambiguous = new LinkedHashMap<>();
  private final Set<String> shortValues = new HashSet<>();
  private int unmarked;

  CancellationMarks(
      ChosenColumns columns, int position, FileOptions options, PlausibleDates plausible) {
    this.columns = columns;
    this.position = position;
    this.options = options;
    this.plausible = plausible;
    String heading = Vocabulary.words(columns.heading(position));
    this.holdsDates = DATE_HEADING.matcher(heading).find();
    this.mayMeanPaid = heading.contains("cancela") && PaidOrCancelled.hasAnnulmentColumn(columns);
  }

  int position() {
    return position;
  }

  Mark read(TableRow row, String id) {
    String cell = row.text(position);
    Mark mark = meaning(cell, row);
    unmarked += mark == Mark.NO ? 1 : 0;
    if (cell.length() <= MARK_LENGTH_MAX && shortValues.size() < VALUES_MAX) {
      String value = Cells.folded(cell);
      shortValues.add(value);
      if (mark == Mark.YES && OPPOSITES.containsKey(value)) {
        ambiguous.computeIfAbsent(value, _ -> new StateQuestion()).add(row.number(), id);
      }
    }
    return mark;
  }

  private Mark meaning(String cell, TableRow row) {
    if (cell.isEmpty()) {
      return Mark.NO;
    }
    RowState answer = options.stateOf(word(cell));
    // Beside a status, a plain word is about that column: its 1 or 2 means something else here.
    if (answer == null && !columns.has(Column.STATE)) {
      answer = options.stateOf(cell);
    }
    if (answer == null) {
      if (!Vocabulary.mayMeanYes(cell)) {
        return Mark.NO;
      } else if (!mayMeanPaid && (isYes(cell) || isPlausibleDate(cell, row))) {
        return Mark.YES;
      }
      answer = options.stateOf(word(ANY_OTHER));
    }
    return answer == null
        ? Mark.DOUBTFUL
        : switch (answer) {
          case ISSUED -> Mark.NO;
          case CANCELLED -> Mark.ANSWERED_YES;
          case SKIP -> Mark.SKIP;
        };
  }

  /** Among dates, 1 is a spreadsheet's 1900-01-01. */
  private boolean isYes(String cell) {
    return Vocabulary.isYes(cell) && !(holdsDates && cell.equals("1"));
  }

  private boolean isPlausibleDate(String cell, TableRow row) {
    Map<DayMonthOrder, LocalDate> days = DateText.days(cell);
    if (days.size() > 1) {
      days.remove(DayMonthOrder.YMD); // It would make 2012 of 12/12/30.
    }
    Optional<LocalDate> issued =
        DateText.days(columns.text(row, Column.DATE)).values().stream()
            .min(Comparator.naturalOrder());
    // A serial date can't be told from an amount or a credit note's number by its looks.
    if (NUMBER.matcher(cell).matches() && !holdsDates) {
      return false;
    }
    return days.values().stream()
        .filter(day -> day.isAfter(LAST_EPOCH) && plausible.includes(day))
        .anyMatch(day ->
            day.getDayOfYear() == 1
                ? issued
                    .filter(date -> !day.isBefore(date) && day.isBefore(date.plusYears(1)))
                    .isPresent()
                : issued.filter(date -> day.isBefore(date.minusDays(1))).isEmpty());
  }

  /** Notes a row whose state depends on its doubtful cell. */
  void doubt(TableRow row, String id) {
    String cell = Cells.oneLine(row.text(position));
    boolean isKept =
        doubts.containsKey(cell)
            || (doubts.size() < VALUES_MAX && cell.length() <= VALUE_LENGTH_MAX);
    doubts
        .computeIfAbsent(isKept ? cell : ANY_OTHER, _ -> new StateQuestion())
        .add(row.number(), id);
  }

  /** Asks about the most frequent values by name, because a placeholder is among those. */
  void ask(FileFindings findings) {
    ambiguous.forEach((value, question) -> {
      if (!Collections.disjoint(shortValues, OPPOSITES.getOrDefault(value, Set.of()))) {
        doubts.put(value, question);
      }
    });
    boolean areExceptions =
        doubts.values().stream().mapToInt(StateQuestion::count).sum() <= unmarked;
    List<Map.Entry<String, StateQuestion>> byFrequency = new ArrayList<>(doubts.entrySet());
    byFrequency.sort(Comparator.comparingInt(each -> -each.getValue().count()));
    for (int i = 0; i < byFrequency.size(); i++) {
      String value = byFrequency.get(i).getKey();
      boolean isNamed = i < QUESTIONS_MAX || ambiguous.containsKey(value);
      String doubt =
          "has '%s'%s in the column '%s', which may or may not mean cancelled"
              .formatted(value, isNamed ? "" : " or another rare value", columns.heading(position));
      StateQuestion question = byFrequency.get(i).getValue();
      String word = word(isNamed ? value : ANY_OTHER);
      if (areExceptions) {
        question.askOrWarn(findings, doubt, word);
      } else {
        question.ask(findings, doubt, word);
      }
    }
  }

  private String word(String value) {
    return columns.heading(position) + ": " + value;
  }
}
