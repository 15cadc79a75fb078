package io.tidemark.replica.ratis;

import org.jspecify.annotations.Nullable;

/** Thrown for a proposal that was rejected before it reached the log. It had no effect. */
public final class EntryRefusedException extends Exception {

  private static final long serialVersionUID = 1L;

  EntryRefusedException(@Nullable String message) {
    super(message);
  }

  EntryRefusedException(@Nullable String message, Throwable cause) {
    super(message, cause);
  }
}
