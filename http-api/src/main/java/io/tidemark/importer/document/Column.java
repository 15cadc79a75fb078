package io.tidemark.importer.document;

import java.util.Locale;

/** The columns that are read from a file. */
enum Column {
  ID,
  REF,
  DATE,
  STATE,
  TRANSACTION,
  REASON,
  CORRECTS,
  CORRECTS_NAMESPACE;

  /** Returns the default heading. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
