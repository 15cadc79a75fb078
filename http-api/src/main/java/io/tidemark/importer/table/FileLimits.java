package io.tidemark.importer.table;

/**
 * What reading one file may cost.
 *
 * @param rowsMax the rows that have a document
 * @param textCharsMax the total length of the cells that are taken from these rows
 * @param unpackedBytesMax the size of all parts of a workbook
 * @param sharedBytesMax the memory for a workbook's shared strings, styles and formulas
 * @param advice what to do with a file that exceeds a limit
 * @param deadline called regularly; throws if the work has taken too long, or too much memory
 */
public record FileLimits(
    int rowsMax,
    long textCharsMax,
    long unpackedBytesMax,
    long sharedBytesMax,
    String advice,
    Runnable deadline) {

  /** Returns the limits for a process that does nothing else. */
  public static FileLimits ofProcess(
      int rowsMax, long textCharsMax, String advice, Runnable deadline) {
    long sharedBytesMax = Math.min(512 << 20, Runtime.getRuntime().maxMemory() / 2);
    return new FileLimits(rowsMax, textCharsMax, 1 << 30, sharedBytesMax, advice, deadline);
  }

  /** Returns the refusal of a file that has more than the amount, such as "100 rows". */
  public UnreadableFileException exceeded(String amount) {
    return new UnreadableFileException("has more than %s; %s".formatted(amount, advice));
  }
}
