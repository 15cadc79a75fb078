package io.tidemark.importer.document;

/** Why a row is not a document of its own. */
public enum SkipReason {
  NO_NUMBER("no number"),
  DRAFT("a draft without a valid number"),
  LINE_ITEM("a further row of a document"),
  TOTAL("a total"),
  TEXT("a title, note or footer"),
  RULED_LINE("a ruled line"),
  HEADER("a repeated header"),
  WHERE("excluded by --where"),
  STATE("excluded by --state"),
  OUT_OF_RANGE("outside the compared period, series or dates");

  private final String detail;

  SkipReason(String detail) {
    this.detail = detail;
  }

  String detail() {
    return detail;
  }
}
