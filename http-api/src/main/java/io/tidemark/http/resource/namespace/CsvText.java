package io.tidemark.http.resource.namespace;

/**
 * Builds an RFC 4180 CSV file. Cells are escaped so that spreadsheets never evaluate them as
 * formulas.
 */
final class CsvText {

  /** The characters that can start a formula. */
  private static final String FORMULAS = "=+-@\t\r";

  private final StringBuilder text = new StringBuilder();

  CsvText(String... header) {
    row(header);
  }

  void row(String... cells) {
    for (int i = 0; i < cells.length; i++) {
      if (i > 0) {
        text.append(',');
      }
      append(cells[i]);
    }
    text.append("\r\n");
  }

  private void append(String cell) {
    String safe = !cell.isEmpty() && FORMULAS.indexOf(cell.charAt(0)) >= 0 ? "'" + cell : cell;
    if (safe.chars().anyMatch(c -> c == ',' || c == '"' || c == '\r' || c == '\n')) {
      text.append('"').append(safe.replace("\"", "\"\"")).append('"');
    } else {
      text.append(safe);
    }
  }

  @Override
  public String toString() {
    return text.toString();
  }
}
