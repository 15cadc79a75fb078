package io.tidemark.http.api.file;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * How a file was read. What could not be determined is empty.
 *
 * @param sheets the worksheets of a workbook
 * @param sheet the worksheet that was read
 * @param headings the cells of the header row
 * @param columns the heading of each column that was read, such as {@code id} or {@code date}
 * @param cancelledIf the columns that mark a document as cancelled
 */
public record FileLayout(
    List<String> sheets,
    @Nullable String sheet,
    List<String> headings,
    Map<String, String> columns,
    List<String> cancelledIf) {

  public static final FileLayout UNKNOWN =
      new FileLayout(List.of(), null, List.of(), Map.of(), List.of());
}
