package io.tidemark.node.service;

/** Identifies an idempotent request for IDs, so that a retry receives the same IDs. */
public sealed interface Idempotency {

  /** The maximum length of a key or ref. */
  int LENGTH_MAX = 255;

  /** An idempotency key, which is retained for a day. */
  record ByKey(String key) implements Idempotency {}

  /** The caller's name for a document, which keeps its ID permanently. */
  record ByRef(String ref) implements Idempotency {}
}
