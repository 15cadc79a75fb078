package io.tidemark.http.file.document;

/**
 * Why a row can't be imported.
 *
 * @param row the line of the file on which the row begins, from 1
 * @param id the row's ID as written; empty if it has none
 */
public record RowProblem(int row, String id, String detail) {

  /** Returns one line, without control characters from the file. */
  public String describe() {
    return "row %d%s: %s"
        .formatted(row, id.isEmpty() ? "" : " (%.60s)".formatted(id), detail)
        .replaceAll("\\p{Cc}", " ");
  }
}
