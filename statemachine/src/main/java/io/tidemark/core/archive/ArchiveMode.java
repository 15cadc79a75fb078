package io.tidemark.core.archive;

import java.util.Locale;

/** Whether a cluster archives its log, and whether replies wait for that. */
public enum ArchiveMode {
  OFF,
  /** The archive follows the log, and delays nothing. */
  ASYNC,
  /** A reply is withheld until its entry is archived. */
  SYNC;

  /** Returns the name in events and in the API. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}
