package io.tidemark.importer;

import io.tidemark.importer.document.DocumentFile;
import io.tidemark.importer.document.DocumentRow;
import io.tidemark.importer.document.FileFindings;
import io.tidemark.importer.document.InvoiceColumns;
import io.tidemark.importer.table.Cells;
import io.tidemark.importer.table.TableRow;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * Warns of a number that seems to be on two invoices of one file. Rows with the same number and
 * type are line items, unless
 *
 * <ol>
 *   <li>they name different customers or invoice totals, or
 *   <li>they differ and are apart, in a file that has no column of line items and mostly one row
 *       per number. This needs no known heading, so it works in any language.
 * </ol>
 */
public final class SharedNumbers {

  private static final int EXAMPLES_MAX = 5;

  /** With fewer rows than this for each repetition, repeating a number is the file's layout. */
  private static final int ROWS_PER_REPETITION_MIN = 3;

  private final Suspects contradicting = new Suspects();
  private final Suspects apart = new Suspects();
  private boolean hasLineItems;
  private String previousId = "";
  private int runs;
  private int rows;
  private int repetitions;

  private static final class Suspects {
    final List<String> examples = new ArrayList<>();
    int count;

    void add(String id, int firstRow, int laterRow) {
      if (count++ < EXAMPLES_MAX) {
        examples.add("%.40s in rows %d and %d".formatted(id, firstRow, laterRow));
      }
    }

    String text() {
      return String.join(", ", examples)
          + (count > EXAMPLES_MAX ? ", and %d more".formatted(count - EXAMPLES_MAX) : "");
    }
  }

  /** Reads the file's documents, each with its traits. */
  public void read(
      DocumentFile file, FileFindings findings, BiConsumer<DocumentRow, RowTraits> documents)
      throws IOException {
    InvoiceColumns columns = InvoiceColumns.of(findings.layout().headings());
    boolean hasDates = findings.layout().columns().containsKey("date");
    hasLineItems = columns.hasLineItems();
    file.readWithCells((document, row) -> {
      runs += document.id().equals(previousId) ? 0 : 1;
      previousId = document.id();
      documents.accept(
          document,
          new RowTraits(
              runs,
              document.type().hashCode(),
              hash(row, columns.customer()),
              hash(row, columns.total()),
              (hasDates && document.date().isEmpty()) ? 0 : row.cells().hashCode()));
    });
  }

  private static int hash(TableRow row, int position) {
    return position < 0 ? 0 : Cells.folded(row.text(position)).hashCode();
  }

  /** Notes the first row of a number. */
  public void addFirst() {
    rows++;
  }

  /** Notes a further row of a number. */
  public void addRepetition(
      String id, int firstRow, RowTraits first, int laterRow, RowTraits later) {
    rows++;
    repetitions++;
    if (differ(first.type(), later.type())) {
      return; // An invoice and its payment, for example.
    }
    if (differ(first.customer(), later.customer()) || differ(first.total(), later.total())) {
      contradicting.add(id, firstRow, laterRow);
    } else if (!hasLineItems
        && first.run() != later.run()
        && differ(first.cells(), later.cells())) {
      apart.add(id, firstRow, laterRow);
    }
  }

  private static boolean differ(int first, int later) {
    return first != 0 && later != 0 && first != later;
  }

  /** Call this after the last row. */
  public void warn(FileFindings findings) {
    if (contradicting.count > 0) {
      findings.warn(
          "one number seems to be on two invoices, with different customers or totals: %s; such"
              + " rows count as one document, so check your books",
          contradicting.text());
    }
    if (apart.count > 0 && rows >= ROWS_PER_REPETITION_MIN * repetitions) {
      findings.warn(
          "one number seems to be on two invoices, in rows that differ and are apart: %s; such rows"
              + " count as one document, so check your books",
          apart.text());
    }
  }
}
