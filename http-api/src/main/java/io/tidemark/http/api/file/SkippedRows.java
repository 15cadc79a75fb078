package io.tidemark.http.api.file;

import java.util.List;

/**
 * The rows of a file that were skipped for one reason.
 *
 * @param reason {@code no_number}, {@code draft}, {@code line_item}, {@code total}, {@code text},
 *     {@code ruled_line}, {@code header}, {@code where}, {@code state} or {@code out_of_range}
 * @param detail the reason in words
 * @param count the number of rows
 * @param rows the first 20 of them
 */
public record SkippedRows(String reason, String detail, int count, List<Integer> rows) {}
