package io.tidemark.importer;

import static io.tidemark.http.json.ApiJson.emptyToNull;

import io.tidemark.http.api.file.ImportPreview;
import io.tidemark.importer.document.DocumentRow;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Chooses the rows in which a misread file is most likely to show. */
final class Previews {

  private static final int ROWS_MAX = 10;
  private static final int DAY_LENGTH = "2026-01-31".length();

  private Previews() {}

  /**
   * Returns the preview of documents that are in the file's order.
   *
   * @param respelled by row, the IDs that are recorded in another spelling than the file's
   */
  static ImportPreview of(List<DocumentRow> rows, Map<Integer, String> respelled) {
    List<DocumentRow> dated = rows.stream().filter(row -> !row.date().isEmpty()).toList();
    Optional<DocumentRow> earliest = dated.stream().min(Comparator.comparing(Previews::day));
    Optional<DocumentRow> latest = dated.stream().max(Comparator.comparing(Previews::day));
    Stream<DocumentRow> notable =
        Stream.of(
                earliest,
                latest,
                rows.reversed().stream().findFirst(),
                rows.stream().filter(row -> respelled.containsKey(row.row())).findFirst(),
                rows.stream().filter(DocumentRow::isCancelled).findFirst(),
                rows.stream().filter(row -> !row.isCancelled()).findFirst())
            .flatMap(Optional::stream);
    return new ImportPreview(
        Stream.concat(notable, rows.stream())
            .distinct()
            .limit(ROWS_MAX)
            .sorted(Comparator.comparingInt(DocumentRow::row))
            .map(row -> shown(row, respelled.getOrDefault(row.row(), row.id())))
            .toList(),
        rows.size(),
        earliest.map(Previews::day).orElse(null),
        latest.map(Previews::day).orElse(null),
        (int) rows.stream().filter(DocumentRow::isCancelled).count());
  }

  private static String day(DocumentRow row) {
    return row.date().substring(0, Math.min(row.date().length(), DAY_LENGTH));
  }

  private static ImportPreview.PreviewRow shown(DocumentRow row, String id) {
    return new ImportPreview.PreviewRow(
        row.row(),
        id,
        emptyToNull(row.ref()),
        emptyToNull(row.date()),
        emptyToNull(row.state()),
        emptyToNull(row.transaction()),
        emptyToNull(row.reason()),
        emptyToNull(row.corrects()));
  }
}
