package io.tidemark.encoding;

import java.nio.charset.StandardCharsets;
import java.util.function.Function;

/** Reads what {@link RowKeyWriter} writes. An instance reads one key and is not thread-safe. */
final class RowKeyReader {

  private final byte[] bytes;
  private int position;

  private RowKeyReader(byte[] bytes) {
    this.bytes = bytes;
  }

  /**
   * Decodes one key, which must use all the bytes.
   *
   * @param what names the key in error messages
   * @throws MalformedEncodingException if the bytes are not such a key
   */
  static <K> K decode(String what, byte[] bytes, Function<RowKeyReader, K> content) {
    RowKeyReader reader = new RowKeyReader(bytes);
    K key;
    try {
      key = content.apply(reader);
    } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
      throw new MalformedEncodingException(
          "%s is malformed: %s".formatted(what, e.getMessage()), e);
    }
    if (reader.position != bytes.length) {
      throw new MalformedEncodingException(what + " is malformed: more follows after its end");
    }
    return key;
  }

  String text() {
    int start = position;
    while (bytes[position] != 0) {
      position++;
    }
    return new String(bytes, start, position++ - start, StandardCharsets.US_ASCII);
  }

  /** Reads the reserved empty tenant of cluster-wide tables. */
  RowKeyReader cluster() {
    String tenant = text();
    if (!tenant.isEmpty()) {
      throw new IllegalArgumentException("tenant '%s' where none can be".formatted(tenant));
    }
    return this;
  }

  long number(int width) {
    long number = 0;
    for (int i = 0; i < width; i++) {
      number = number << 8 | Byte.toUnsignedLong(bytes[position++]);
    }
    return number;
  }
}
