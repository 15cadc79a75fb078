package io.tidemark.importer.document;

import io.tidemark.http.api.file.SuggestedOption;
import io.tidemark.importer.table.Cells;
import io.tidemark.importer.table.FileLimits;
import io.tidemark.importer.table.Table;
import io.tidemark.importer.table.UnreadableFileException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Finds the table that has the documents: a worksheet, or the right way to split a text. */
final class SheetChoice {

  private SheetChoice() {}

  static Header header(List<Table> tables, FileOptions options, IdFormat ids, FileLimits limits)
      throws IOException {
    Header best = null;
    Header firstWithIds = null;
    List<String> sheetsWithIds = new ArrayList<>();
    List<Table> candidates = candidates(tables, options.sheet());
    DocumentLines ofText =
        names(candidates).isEmpty() ? new DocumentLines(candidates, options, ids, limits) : null;
    Map<Table, DocumentLines> documents = new HashMap<>();
    for (Table table : candidates) {
      DocumentLines lines =
          ofText == null ? new DocumentLines(List.of(table), options, ids, limits) : ofText;
      documents.put(table, lines);
      Header header = Header.find(table, options, lines).orElse(null);
      if (header == null) {
        continue;
      }
      best = (best == null || header.score() > best.score()) ? header : best;
      if (table.sheet() != null && candidates.size() > 1 && hasIds(header, options, ids, limits)) {
        sheetsWithIds.add(table.sheet());
        firstWithIds = firstWithIds == null ? header : firstWithIds;
      }
    }
    if (sheetsWithIds.size() > 1) {
      throw new UnreadableFileException(
          "has documents in several sheets (%s); choose one at a time with --sheet"
              .formatted(String.join(", ", sheetsWithIds)),
          SuggestedOption.likely("sheet", sheetsWithIds, "reads only this sheet"));
    }
    if ((best == null || best.mayBeDocument(ids)) && names(candidates).size() <= 1) {
      best = Header.ofBareList(candidates, ids).orElse(best);
    }
    if (best == null) {
      throw IdColumn.noHeader();
    }
    Header chosen = firstWithIds == null ? best : firstWithIds;
    Objects.requireNonNull(documents.get(chosen.table())).requireNoneAbove(chosen);
    return chosen;
  }

  static List<String> names(List<Table> tables) {
    return tables.stream().map(Table::sheet).filter(Objects::nonNull).toList();
  }

  private static List<Table> candidates(List<Table> tables, @Nullable String sheet) {
    if (sheet == null) {
      return tables.stream().filter(table -> !table.isHidden()).toList();
    }
    for (Table table : tables) {
      if (table.sheet() != null && Cells.folded(table.sheet()).equals(Cells.folded(sheet))) {
        return List.of(table);
      }
    }
    throw new UnreadableFileException(
        names(tables).isEmpty()
            ? "is not a workbook; leave out --sheet"
            : "has no sheet '%s'; its sheets are %s"
                .formatted(sheet, String.join(", ", names(tables))));
  }

  private static boolean hasIds(Header header, FileOptions options, IdFormat ids, FileLimits limits)
      throws IOException {
    return options.where().stream().allMatch(condition -> header.find(condition.heading()) >= 0)
        && new ColumnChoice(header, options, ids, limits).hasIds();
  }
}
