package io.tidemark.http.api.transaction;

/** When the numbers of a transaction are assigned. */
public enum NumberAt {
  COMMIT,
  RESERVE
}
