package io.tidemark.http.file.document;

import java.util.Locale;

/** The columns that an import reads. */
public enum Column {
  ID,
  REF,
  DATE,
  STATE,
  TRANSACTION;

  /** Returns the default heading. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
