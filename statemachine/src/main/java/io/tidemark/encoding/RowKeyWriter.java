package io.tidemark.encoding;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Writes keys so that their unsigned byte order matches the order of the values. An instance writes
 * one key and is not thread-safe.
 */
final class RowKeyWriter {

  // Not a ByteArrayOutputStream, which takes a lock for each byte.
  private byte[] bytes = new byte[64];
  private int size;

  /**
   * Writes NUL-terminated ASCII text, so that a prefix sorts first. The text must not contain NUL.
   */
  RowKeyWriter text(String text) {
    byte[] ascii = text.getBytes(StandardCharsets.US_ASCII);
    reserve(ascii.length + 1);
    System.arraycopy(ascii, 0, bytes, size, ascii.length);
    size += ascii.length;
    bytes[size++] = 0;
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
    reserve(width);
    for (int shift = 8 * (width - 1); shift >= 0; shift -= 8) {
      bytes[size++] = (byte) (number >>> shift);
    }
    return this;
  }

  byte[] toBytes() {
    return Arrays.copyOf(bytes, size);
  }

  private void reserve(int more) {
    if (more > bytes.length - size) {
      bytes = Arrays.copyOf(bytes, 2 * (size + more));
    }
  }
}
