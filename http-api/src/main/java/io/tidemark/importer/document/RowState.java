package io.tidemark.importer.document;

/** What a status word says about a row. */
enum RowState {
  ISSUED,
  CANCELLED,
  SKIP
}
