package io.tidemark.store;

import org.jspecify.annotations.Nullable;

/** Thrown when the live store can't be read or written. The node must halt. */
public final class StoreFailedException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  private final boolean corruptHistory;

  StoreFailedException(String message) {
    this(message, null, false);
  }

  StoreFailedException(String message, Throwable cause) {
    this(message, cause, false);
  }

  private StoreFailedException(String message, @Nullable Throwable cause, boolean corruptHistory) {
    super(message, cause);
    this.corruptHistory = corruptHistory;
  }

  /** Returns the exception for history files that don't hold what was written to them. */
  static StoreFailedException corruptHistory(String found, @Nullable Throwable cause) {
    return new StoreFailedException(
        "the history is corrupt: %s; check the disk and start the node again, which verifies all of it; if that fails too, remove the node from the cluster and let it rejoin with an empty data directory"
            .formatted(found),
        cause,
        true);
  }

  /** Returns whether the damage may be in files that snapshots share, and so outlast a restart. */
  public boolean isCorruptHistory() {
    return corruptHistory;
  }
}
