package io.tidemark.importer.document;

import io.tidemark.importer.table.Cells;
import io.tidemark.importer.table.TableRow;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Recognizes the rows that aren't documents, and warns if one of them might be. */
final class OtherRows {

  private static final Pattern NUMBERS_AND_SPACE = Pattern.compile("[\\d\\s]+");
  private static final Pattern PLAIN_NUMBER = Pattern.compile("\\d{1,18}");
  private static final Pattern PROSE = Pattern.compile("\\p{L}{4}:? |\\s\\p{L}{4}|\\d:\\d\\d");

  /** A date that can't be mistaken for an amount. */
  static final Pattern STAMP = Pattern.compile("\\d{4}-\\d\\d-\\d\\d|\\d\\d?[./]\\d\\d?[./]\\d{4}");

  private final ChosenColumns columns;
  private final FileOptions options;
  private final IdFormat ids;
  private final DateColumn dates;
  private final FileFindings findings;

  /** Each page of a printed list repeats them, with another page number. */
  private final Set<String> titles;

  /** The latest ID, and how many there were. They tell a plain number from a count or a sum. */
  private String previousId = "";

  private int idCount;
  private boolean isPreviousDated;

  OtherRows(
      ChosenColumns columns,
      FileOptions options,
      IdFormat ids,
      DateColumn dates,
      FileFindings findings) {
    this.columns = columns;
    this.options = options;
    this.ids = ids;
    this.dates = dates;
    this.findings = findings;
    this.titles =
        columns.header().titles().stream()
            .filter(row -> PROSE.matcher(String.join(" ", row.filled())).find())
            .map(OtherRows::withoutNumbers)
            .collect(Collectors.toSet());
  }

  /** Returns why a row that isn't blank is skipped, or null if it claims to be a document. */
  @Nullable SkipReason classify(TableRow row, String id) {
    boolean isDated = dates.hasDate(row);
    SkipReason reason = reason(row, id, isDated);
    if (reason == null && !id.equals(previousId)) {
      previousId = id;
      isPreviousDated = isDated;
      idCount++;
    } else if (reason == SkipReason.TEXT
        && Vocabulary.mentionsCancelling(row.filled().getFirst())) {
      findings.warn(
          "row %d says '%.60s', which cancels nothing; if it applies to other rows, give them a"
              + " status",
          row.number(), row.filled().getFirst());
    }
    return reason;
  }

  private @Nullable SkipReason reason(TableRow row, String id, boolean isDated) {
    boolean fits = ids.fits(id);
    if (fits && isDated) {
      return null;
    } else if (row.isRuledLine() && !id.startsWith("*")) {
      return SkipReason.RULED_LINE;
    } else if (Cells.oneLine(id).equalsIgnoreCase(columns.heading(Column.ID))) {
      return SkipReason.HEADER;
    }
    String first = row.filled().getFirst();
    if (fits) {
      return (hasLetter(id) || hasFields(row)) ? null : undatedNumber(row, id);
    } else if (isShifted(row)) {
      return null;
    } else if (!isDated
        && (Vocabulary.beginsTotal(first) || (Vocabulary.endsTotal(id) && !hasFields(row)))) {
      return SkipReason.TOTAL;
    } else if (titles.contains(withoutNumbers(row))) {
      return SkipReason.TEXT;
    }
    return withoutId(row, id, isDated);
  }

  /** The number may be a count of rows or of pages, or that of an invoice for "Total Ltd". */
  private @Nullable SkipReason undatedNumber(TableRow row, String id) {
    String label =
        row.filled().stream()
            .filter(cell -> !cell.equals(id) && (hasLetter(cell) || cell.startsWith("*")))
            .findFirst()
            .orElse("");
    boolean leads = label.equals(row.filled().getFirst());
    boolean isPage = leads && Vocabulary.beginsPageNumber(label);
    if (label.isEmpty()) {
      return unlabelledNumber(row, id);
    } else if (isNextToPrevious(id)
        && !isPage
        && !(leads && (Vocabulary.isTotal(label) || !hasLetter(label)))) {
      return null;
    }
    // Without dates, nothing but the label tells a total from a document.
    boolean isSummary =
        (isPreviousDated && Vocabulary.endsTotal(label))
            || (leads
                && (isPage || Vocabulary.beginsTotal(label))
                && (columns.has(Column.DATE)
                    || !label.contains(" ")
                    || Vocabulary.endsTotal(label)));
    if (!isSummary) {
      return null;
    }
    findings.warn(
        isNextToPrevious(id)
            ? "row %d has '%s' and is skipped, although %s continues the numbers"
            : "row %d has '%s' and is skipped, although %s could be an ID",
        row.number(),
        label,
        id);
    return isPage ? SkipReason.TEXT : SkipReason.TOTAL;
  }

  private @Nullable SkipReason unlabelledNumber(TableRow row, String id) {
    if (!isPreviousDated
        || !isPlain(id)
        || !isPlain(previousId)
        || id.equals(previousId)
        || isNextToPrevious(id)) {
      return null;
    } else if (id.equals(Integer.toString(idCount)) && Long.parseLong(previousId) > 2L * idCount) {
      findings.warn(
          "row %d is skipped as a count of documents, although %s could be an ID",
          row.number(), id);
      return SkipReason.TOTAL;
    }
    findings.warn(
        "row %d has only numbers and is read as document %s; if it is a total, leave it out with"
            + " --where",
        row.number(), id);
    return null;
  }

  private boolean isNextToPrevious(String id) {
    return isPlain(id)
        && isPlain(previousId)
        && Math.abs(Long.parseLong(id) - Long.parseLong(previousId)) == 1;
  }

  /** Returns whether a separator without quotes has pushed the ID to the right. */
  private boolean isShifted(TableRow row) {
    int excess = row.cells().size() - columns.header().headings().size();
    return excess > 0 && isSurelyId(row.text(columns.position(Column.ID) + excess));
  }

  /** Returns whether a cell is an ID with a remark, such as "INV-0002 VOID". */
  private boolean isAnnotatedId(String cell) {
    String word = cell.split(" ", 2)[0];
    return ids.fitsExactly(word)
        && (!isPlain(word) || Vocabulary.stateOf(cell.substring(word.length())) != null);
  }

  private boolean isSurelyId(String text) {
    return ids.fitsExactly(text) && (!isPlain(text) || isNextToPrevious(text));
  }

  private static boolean isPlain(String id) {
    return PLAIN_NUMBER.matcher(id).matches();
  }

  private static boolean hasLetter(String text) {
    return text.chars().anyMatch(Character::isLetter);
  }

  private @Nullable SkipReason withoutId(TableRow row, String id, boolean isDated) {
    if (!isDeclaredDocument(row)
        && (Vocabulary.isDraft(columns.text(row, Column.STATE)) || Vocabulary.isDraft(id))) {
      return SkipReason.DRAFT;
    }
    boolean isAlone = row.filled().size() == 1;
    boolean mayBeDocument = !isAlone && (isDated || hasFields(row));
    if (id.chars().anyMatch(Character::isLetterOrDigit) || id.startsWith("#")) {
      boolean isText =
          !DocumentFile.isDamaged(id)
              && !id.startsWith("=")
              && (!IdFormat.hasDigit(id)
                  || PROSE.matcher(id).find()
                  || (isAlone && STAMP.matcher(id).matches()));
      if (mayBeDocument || !isText || isAnnotatedId(id)) {
        return null;
      }
      findings.warn("row %d is skipped as text, because '%.60s' is not an ID", row.number(), id);
      return SkipReason.TEXT;
    } else if (mayBeDocument) {
      findings.warn(
          "row %d has no number and is skipped; check that such rows are not documents",
          row.number());
      return SkipReason.NO_NUMBER;
    }
    return (isAlone && !row.text(0).isEmpty()) ? SkipReason.TEXT : SkipReason.NO_NUMBER;
  }

  /** Returns whether the user has said that rows with this status are issued or cancelled. */
  private boolean isDeclaredDocument(TableRow row) {
    String status = columns.text(row, Column.STATE);
    RowState answer = status.isEmpty() ? null : options.stateOf(status);
    return answer != null && answer != RowState.SKIP;
  }

  private boolean hasFields(TableRow row) {
    return isDeclaredDocument(row)
        || Vocabulary.isStatus(columns.text(row, Column.STATE))
        || (columns.position(Column.REF) != columns.position(Column.ID)
            && !columns.text(row, Column.REF).isEmpty());
  }

  private static String withoutNumbers(TableRow row) {
    return NUMBERS_AND_SPACE.matcher(String.join("", row.filled())).replaceAll("");
  }
}
