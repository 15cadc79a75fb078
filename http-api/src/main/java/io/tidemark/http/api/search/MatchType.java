package io.tidemark.http.api.search;

/** What a searched text can stand for. */
public enum MatchType {
  ID,
  DOCUMENT,
  TRANSACTION,
  REQUEST,
  NAMESPACE,
  KEY
}
