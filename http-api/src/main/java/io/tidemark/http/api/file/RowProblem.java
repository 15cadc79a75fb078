package io.tidemark.http.api.file;

import java.util.List;

/**
 * A problem of one or more rows of a file.
 *
 * @param row the line on which the first such row begins, from 1; 0 for the file as a whole
 * @param id that row's ID as written; empty if it has none
 * @param detail the cause and the remedy
 * @param count the number of rows with this problem
 * @param rows the first 20 of them
 */
public record RowProblem(int row, String id, String detail, int count, List<Integer> rows) {}
