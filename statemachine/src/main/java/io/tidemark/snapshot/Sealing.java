package io.tidemark.snapshot;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;

/**
 * Transforms a snapshot's bytes before they are written to disk, for example by encrypting them.
 */
@FunctionalInterface
public interface Sealing {

  /** Writes the bytes unchanged. */
  Sealing NONE = (_, out) -> out;

  /**
   * Wraps the output stream of a new file.
   *
   * @param file the path to use in error messages
   * @param out the destination
   * @return a stream that the caller closes after the last byte, and that then closes {@code out}
   */
  OutputStream over(Path file, OutputStream out) throws IOException;
}
