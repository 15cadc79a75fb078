package io.tidemark.http.file.document;

/**
 * One document of a file. A text that the row doesn't give is empty.
 *
 * @param row the line of the file on which the row begins, from 1
 */
public record DocumentRow(
    int row, String id, String ref, String date, String state, String transaction) {

  /** Returns a problem of this row. */
  public RowProblem problem(String detail) {
    return new RowProblem(row, id, detail);
  }

  /** Returns a copy with another ref. */
  public DocumentRow withRef(String other) {
    return new DocumentRow(row, id, other, date, state, transaction);
  }

  DocumentRow withDate(String other) {
    return new DocumentRow(row, id, ref, other, state, transaction);
  }
}
