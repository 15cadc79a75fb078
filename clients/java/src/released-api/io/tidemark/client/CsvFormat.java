package io.tidemark.client;

public record CsvFormat(char separator, boolean excel) {
  public static final CsvFormat PLAIN = null;

  public static final CsvFormat EXCEL = null;
}
