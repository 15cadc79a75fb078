package io.tidemark.http.file.document;

import io.tidemark.http.file.table.Cells;
import io.tidemark.http.file.table.TableRow;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Recognizes the rows that aren't documents, and warns if one of them might be. */
final class OtherRows {

  private static final Pattern NUMBERS_AND_SPACE = Pattern.compile("[\\d\\s]+");
  private static final Pattern PROSE = Pattern.compile("\\p{L}{4}:? |\\s\\p{L}{4}|\\d:\\d\\d");

  private static final Pattern STAMP =
      Pattern.compile("\\d{4}-\\d\\d-\\d\\d|\\d\\d?[./]\\d\\d?[./]\\d{4}");

  private final ChosenColumns columns;
  private final IdFormat ids;
  private final DateColumn dates;
  private final FileFindings findings;

  /** Each page of a printed list repeats them, with another page number. */
  private final Set<String> titles;

  OtherRows(ChosenColumns columns, IdFormat ids, DateColumn dates, FileFindings findings) {
    this.columns = columns;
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
      return (first.equals(id) || first.equals(columns.text(row, Column.REF)))
          ? null
          : labelledNumber(row, id, first);
    } else if (!isDated && Vocabulary.beginsTotal(first)) {
      return SkipReason.TOTAL;
    } else if (titles.contains(withoutNumbers(row))) {
      return SkipReason.TEXT;
    }
    return withoutId(row, id, isDated);
  }

  /** The number may be a count of rows or of pages, or that of an invoice for "Total Ltd". */
  private @Nullable SkipReason labelledNumber(TableRow row, String id, String label) {
    boolean isTotal = Vocabulary.beginsTotal(label);
    if (!(isTotal || Vocabulary.beginsPageNumber(label))
        || id.chars().anyMatch(Character::isLetter)
        || hasFields(row)
        || (!columns.has(Column.DATE)
            && label.contains(" ")
            && !Vocabulary.beginsTotal(label.substring(label.lastIndexOf(' ') + 1)))) {
      return null;
    }
    findings.warn(
        "row %d begins with '%s' and is skipped, although %s could be an ID",
        row.number(), label, id);
    return isTotal ? SkipReason.TOTAL : SkipReason.TEXT;
  }

  private @Nullable SkipReason withoutId(TableRow row, String id, boolean isDated) {
    if (Vocabulary.isDraft(columns.text(row, Column.STATE)) || Vocabulary.isDraft(id)) {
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
      if (mayBeDocument || !isText) {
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

  private boolean hasFields(TableRow row) {
    return Vocabulary.isStatus(columns.text(row, Column.STATE))
        || (columns.position(Column.REF) != columns.position(Column.ID)
            && !columns.text(row, Column.REF).isEmpty());
  }

  private static String withoutNumbers(TableRow row) {
    return NUMBERS_AND_SPACE.matcher(String.join("", row.filled())).replaceAll("");
  }
}
