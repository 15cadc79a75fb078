package io.tidemark.encoding;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes the subset of deterministic CBOR (RFC 8949, section 4.2) that the encodings use:
 * definite-length arrays, integers in their shortest form, text, booleans and null. Unlike
 * Jackson's generator, it doesn't need an array's length in advance. An instance writes one value
 * and is not thread-safe.
 */
final class CborWriter {

  private static final int UNSIGNED = 0x00;
  private static final int NEGATIVE = 0x20;
  private static final int STRING = 0x60;
  private static final int ARRAY = 0x80;
  private static final int SIMPLE = 0xe0;
  private static final int FALSE = 20;
  private static final int TRUE = 21;
  private static final int NULL = 22;

  /** An argument below this fits in the first byte of its item. */
  private static final int IMMEDIATE_END = 24;

  private record OpenArray(int start, int outerItems, @Nullable OpenArray outer) {}

  private byte[] bytes = new byte[128];
  private int size;
  private @Nullable OpenArray innermost;
  private int items;

  /** Writes the placeholders that no item has followed yet. */
  private @Nullable Runnable placeholders;

  private CborWriter() {}

  /** Returns the bytes of the single item that the function writes. */
  static byte[] encode(Consumer<CborWriter> content) {
    CborWriter writer = new CborWriter();
    content.accept(writer);
    return Arrays.copyOf(writer.bytes, writer.size);
  }

  /** Begins an array. */
  CborWriter open() {
    item(ARRAY, 0);
    innermost = new OpenArray(size - 1, items, innermost);
    items = 0;
    return this;
  }

  /** Ends the innermost array without its trailing placeholders, and fills in its length. */
  CborWriter close() {
    OpenArray array = Objects.requireNonNull(innermost, "no array is open");
    int first = array.start() + 1;
    int length = size - first;
    int shift = widthOf(items);
    if (shift > 0) {
      reserve(shift);
      System.arraycopy(bytes, first, bytes, first + shift, length);
    }
    size = array.start();
    head(ARRAY, items);
    size += length;
    innermost = array.outer();
    items = array.outerItems();
    placeholders = null;
    return this;
  }

  CborWriter number(long number) {
    return number < 0 ? item(NEGATIVE, ~number) : item(UNSIGNED, number);
  }

  /** Writes text. An unpaired surrogate, which UTF-8 can't represent, becomes a question mark. */
  CborWriter text(String text) {
    byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
    item(STRING, utf8.length);
    reserve(utf8.length);
    System.arraycopy(utf8, 0, bytes, size, utf8.length);
    size += utf8.length;
    return this;
  }

  CborWriter flag(boolean flag) {
    return item(SIMPLE, flag ? TRUE : FALSE);
  }

  CborWriter nullValue() {
    return item(SIMPLE, NULL);
  }

  <T> void list(List<T> values, Codec<T> codec) {
    open();
    for (T value : values) {
      codec.write(this, value);
    }
    close();
  }

  /** Writes a value that only holds a position: it is dropped if only placeholders follow it. */
  <T> void placeholder(T value, Codec<T> codec) {
    Runnable earlier = placeholders;
    placeholders =
        () -> {
          if (earlier != null) {
            earlier.run();
          }
          codec.write(this, value);
        };
  }

  boolean endsWithPlaceholder() {
    return placeholders != null;
  }

  private CborWriter item(int majorType, long argument) {
    while (placeholders != null) {
      Runnable due = placeholders;
      placeholders = null;
      due.run();
    }
    head(majorType, argument);
    items++;
    return this;
  }

  private void head(int majorType, long argument) {
    int width = widthOf(argument);
    reserve(1 + width);
    int lowBits =
        width == 0 ? (int) argument : IMMEDIATE_END + Integer.numberOfTrailingZeros(width);
    bytes[size++] = (byte) (majorType | lowBits);
    for (int shift = 8 * (width - 1); shift >= 0; shift -= 8) {
      bytes[size++] = (byte) (argument >>> shift);
    }
  }

  /** Returns how many bytes an argument takes after the first byte of its item. */
  private static int widthOf(long argument) {
    if (argument < IMMEDIATE_END) {
      return 0;
    }
    return argument < 1L << 8 ? 1 : argument < 1L << 16 ? 2 : argument < 1L << 32 ? 4 : 8;
  }

  private void reserve(int more) {
    if (more > bytes.length - size) {
      bytes = Arrays.copyOf(bytes, Math.max(2 * bytes.length, size + more));
    }
  }
}
