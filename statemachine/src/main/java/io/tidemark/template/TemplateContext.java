package io.tidemark.template;

import java.time.LocalDateTime;
import org.jspecify.annotations.Nullable;

/** Port: supplies the parts of an ID other than its period and value. Thread-safe. */
public interface TemplateContext {

  /** Returns the issuing node's name, at most {@link Template#NODE_LENGTH_MAX} characters. */
  String node();

  /** Returns the cluster's epoch. */
  long epoch();

  /** Returns a random number from 0 to {@code bound}, exclusive. */
  int random(int bound);

  /** Applies the line's permutation of the numbers from 0 to {@link Template#valueMax}. */
  long permuted(long value);

  /** Returns the document's series; needed if {@link Template#hasSeries}. */
  default @Nullable String series() {
    return null;
  }

  /**
   * Returns the document's local date, which lies in its period; needed if {@link
   * Template#printsDocumentDate}.
   */
  default @Nullable LocalDateTime date() {
    return null;
  }
}
