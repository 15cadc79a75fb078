package io.tidemark.http.api.file;

import io.swagger.v3.oas.annotations.media.Schema;
import java.util.List;

/**
 * A problem of one or more rows of a file.
 *
 * @param row the line on which the first such row begins, from 1; 0 for the file as a whole
 * @param id that row's ID as written; empty if it has none
 * @param code the kind of problem; unlike the detail, it is never reworded
 * @param detail the cause and the remedy
 * @param count the number of rows with this problem
 * @param rows the first 20 of them
 */
public record RowProblem(
    int row,
    String id,
    @Schema(oneOf = RowProblem.Kind.class) String code,
    String detail,
    int count,
    List<Integer> rows) {

  /** The codes of a file's problems. */
  public enum Kind {
    /** The file as a whole can't be read. */
    UNREADABLE_FILE,
    /** An option must say how to read the row. */
    NEEDS_OPTION,
    /** The row would change a recorded document, which only an update does. */
    NEEDS_UPDATE,
    /** The row has another date or state than the recorded document. */
    NEEDS_OVERWRITE,
    /** The sequence never prints this ID. */
    FOREIGN_ID,
    /** Another row has the same number, and contradicts this one. */
    REPEATED_NUMBER,
    /** The row would skip many numbers. */
    JUMP,
    /** The date is implausible, or another column contradicts its order. */
    UNUSUAL_DATE,
    /** Most of the file's documents are read as cancelled. */
    MOSTLY_CANCELLED,
    /** Neither the file nor the register has a document in the compared range. */
    NOTHING_COMPARED,
    /** Any other problem of a row. */
    INVALID_ROW
  }
}
