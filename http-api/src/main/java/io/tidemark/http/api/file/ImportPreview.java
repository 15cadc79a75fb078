package io.tidemark.http.api.file;

import io.swagger.v3.oas.annotations.media.Schema;
import io.tidemark.node.register.document.DocumentService;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What was read from a file, for the user to compare with it. Empty if the file is unreadable.
 *
 * @param rows up to ten documents in the file's order: the first ones, the last one, those with the
 *     first and last date, and the first respelled, cancelled and uncancelled one
 * @param documents the number of documents in the file
 * @param firstDate the earliest day among them, such as 2026-01-31; null if none has a date
 * @param lastDate the latest day
 * @param cancelled how many of them the file marks as cancelled
 */
public record ImportPreview(
    List<PreviewRow> rows,
    int documents,
    @Nullable String firstDate,
    @Nullable String lastDate,
    int cancelled) {

  public static final ImportPreview EMPTY = new ImportPreview(List.of(), 0, null, null, 0);

  /**
   * A document as it was read. What the file doesn't give is null.
   *
   * @param row the line on which it begins, from 1
   * @param id as it is recorded; as written if its row is refused
   * @param ref the application's key
   * @param date a day, or a time with its offset
   * @param state a new document without one is imported as issued
   * @param transaction the ID of its transaction
   * @param reason why it was cancelled
   * @param corrects the ID of the document that it corrects
   */
  public record PreviewRow(
      int row,
      String id,
      @Nullable String ref,
      @Nullable String date,
      @Schema(oneOf = DocumentService.State.class) @Nullable String state,
      @Nullable String transaction,
      @Nullable String reason,
      @Nullable String corrects) {}
}
