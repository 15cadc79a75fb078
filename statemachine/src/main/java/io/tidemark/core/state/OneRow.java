package io.tidemark.core.state;

/** The key of a table that has one row at most. */
public enum OneRow {
  KEY
}
