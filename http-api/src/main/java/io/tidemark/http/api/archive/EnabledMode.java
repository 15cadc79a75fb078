package io.tidemark.http.api.archive;

/** The modes that a request may name. Disabling the archive is a request of its own. */
public enum EnabledMode {
  ASYNC,
  SYNC
}
