package io.tidemark.encoding;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;

/**
 * Writes keys so that their unsigned byte order matches the order of the values. An instance writes
 * one key and is not thread-safe.
 */
final class RowKeyWriter {

  private final ByteArrayOutputStream bytes = new ByteArrayOutputStream(64);

  /**
   * Writes NUL-terminated ASCII text, so that a prefix sorts first. The text must not contain NUL.
   */
  RowKeyWriter text(String text) {
    bytes.writeBytes(text.getBytes(StandardCharsets.US_ASCII));
    bytes.write(0);
    return this;
  }

  /** Writes the reserved empty tenant of cluster-wide tables. */
  RowKeyWriter cluster() {
    return text("");
  }

  /**
   * Writes a non-negative number, big-endian.
   *
   * @param width in bytes
   */
  RowKeyWriter number(long number, int width) {
    for (int shift = 8 * (width - 1); shift >= 0; shift -= 8) {
      bytes.write((int) (number >>> shift));
    }
    return this;
  }

  byte[] toBytes() {
    return bytes.toByteArray();
  }
}
