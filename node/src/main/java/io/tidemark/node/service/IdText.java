package io.tidemark.node.service;

import io.tidemark.node.service.request.Result;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A buffer that holds the IDs of one request as the UTF-8 text of the response. Generators write
 * directly into it, without creating strings. It is reusable, and not thread-safe.
 */
public final class IdText {

  /** How the IDs are delimited. */
  public enum Shape {
    /** Each ID is followed by a newline. */
    LINES,
    /** The IDs are JSON strings separated by commas. */
    JSON_STRINGS
  }

  /** An array that has grown beyond this is not kept for the next request. */
  private static final int KEPT_BYTES_MAX = 1 << 20;

  private static final int INITIAL_BYTES = 256;

  /** The most delimiter bytes per ID: two quotation marks and a comma. */
  private static final int DELIMITER_LENGTH_MAX = 3;

  /** The most bytes that one {@code char} takes, escaped or in UTF-8. */
  private static final int CHARACTER_BYTES_MAX = 3;

  private final Result<IdText> success = Result.of(this);
  private byte[] bytes = new byte[INITIAL_BYTES];
  private Shape shape = Shape.LINES;
  private int length;
  private int count;
  private boolean run;
  private boolean ascii = true;
  private int firstBegin;
  private int firstEnd;
  private int lastBegin;
  private int lastEnd;

  /** Clears the buffer for the next request. */
  public IdText begin(Shape next) {
    if (bytes.length > KEPT_BYTES_MAX) {
      bytes = new byte[INITIAL_BYTES];
    }
    shape = next;
    length = 0;
    count = 0;
    run = false;
    ascii = true;
    return this;
  }

  /** Returns a preallocated successful result that wraps this buffer. */
  public Result<IdText> success() {
    return success;
  }

  /**
   * Starts an ID; call {@link #close} after writing it.
   *
   * @param lengthMax the maximum length of the ID
   * @return its start offset in {@link #array}
   */
  public int open(int lengthMax) {
    ensure(lengthMax + DELIMITER_LENGTH_MAX);
    if (shape == Shape.JSON_STRINGS) {
      if (count > 0) {
        bytes[length++] = ',';
      }
      bytes[length++] = '"';
    }
    return length;
  }

  /** Returns the backing array, which any call of {@link #open} may replace. */
  public byte[] array() {
    return bytes;
  }

  /**
   * Finishes the current ID.
   *
   * @param end the offset after its last character
   */
  public void close(int end) {
    if (count == 0) {
      firstBegin = length;
      firstEnd = end;
    }
    lastBegin = length;
    lastEnd = end;
    count++;
    bytes[end] = shape == Shape.JSON_STRINGS ? (byte) '"' : (byte) '\n';
    length = end + 1;
  }

  /** Adds an ID without control characters, escaping it for JSON if necessary. */
  public void add(String id) {
    int at = open(CHARACTER_BYTES_MAX * id.length());
    for (int i = 0; i < id.length(); i++) {
      char c = id.charAt(i);
      if (Character.isISOControl(c)) {
        throw new IllegalArgumentException("an ID holds the character %d".formatted((int) c));
      }
      if (c > 0x7f) {
        int end = id.offsetByCodePoints(i, 1);
        byte[] encoded = id.substring(i, end).getBytes(StandardCharsets.UTF_8);
        System.arraycopy(encoded, 0, bytes, at, encoded.length);
        at += encoded.length;
        i = end - 1;
        ascii = false;
        continue;
      }
      if (shape == Shape.JSON_STRINGS && (c == '"' || c == '\\')) {
        bytes[at++] = '\\';
      }
      bytes[at++] = (byte) c;
    }
    close(at);
  }

  /** Adds IDs that were issued as strings. */
  public void addAll(List<String> ids) {
    ids.forEach(this::add);
    if (ids instanceof IdRun) {
      markRun();
    }
  }

  /** Records that the IDs are consecutive values of one number line. */
  public void markRun() {
    run = true;
  }

  /** Returns whether the IDs are consecutive values of one number line. */
  public boolean isRun() {
    return run;
  }

  /** Returns whether all IDs are ASCII. */
  public boolean isAscii() {
    return ascii;
  }

  /** Appends raw bytes that are not an ID. */
  public void append(byte[] raw) {
    ensure(raw.length);
    System.arraycopy(raw, 0, bytes, length, raw.length);
    length += raw.length;
  }

  /** Appends a copy of the first ID, without delimiters. */
  public void appendFirst() {
    appendCopy(firstBegin, firstEnd);
  }

  /** Appends a copy of the last ID, without delimiters. */
  public void appendLast() {
    appendCopy(lastBegin, lastEnd);
  }

  /** Returns the number of bytes written to {@link #array}. */
  public int length() {
    return length;
  }

  /** Returns the IDs as strings. The buffer must contain only IDs, as {@link Shape#LINES}. */
  public List<String> ids() {
    if (shape != Shape.LINES) {
      throw new IllegalStateException("only lines can be read back");
    }
    List<String> ids = new ArrayList<>(count);
    int begin = 0;
    for (int i = 0; i < count; i++) {
      int end = begin;
      while (bytes[end] != '\n') {
        end++;
      }
      ids.add(new String(bytes, begin, end - begin, StandardCharsets.UTF_8));
      begin = end + 1;
    }
    return run ? new IdRun(ids) : ids;
  }

  private void appendCopy(int begin, int end) {
    ensure(end - begin);
    System.arraycopy(bytes, begin, bytes, length, end - begin);
    length += end - begin;
  }

  private void ensure(int more) {
    if (more > bytes.length - length) {
      bytes = Arrays.copyOf(bytes, Math.max(2 * bytes.length, length + more));
    }
  }
}
