package io.tidemark.redis;

import io.tidemark.layout.DecimalText;
import io.tidemark.node.service.IdText;

/** Parses issued IDs, one per line, as decimal numbers. */
final class Numbers {

  private static final int NONE = -1;

  private final byte[] lines;
  private final int end;
  private final boolean plain;
  private boolean consecutive = true;
  private long last = NONE;

  Numbers(IdText text) {
    this.lines = text.array();
    this.end = text.length();
    this.plain = read();
  }

  /** Returns whether all are decimal numbers below 2^63 without leading zeros. */
  boolean arePlain() {
    return plain;
  }

  /** Returns whether the numbers are consecutive. */
  boolean areConsecutive() {
    return consecutive;
  }

  long last() {
    return last;
  }

  /** Writes each number as a separate response. */
  void writeEach(RespWriter out) {
    int begin = 0;
    for (int i = 0; i < end; i++) {
      if (lines[i] == '\n') {
        out.number(lines, begin, i - begin);
        begin = i + 1;
      }
    }
  }

  private boolean read() {
    int begin = 0;
    long value = 0;
    for (int i = 0; i < end; i++) {
      int digit = lines[i] - '0';
      if (lines[i] == '\n') {
        int length = i - begin;
        if (length == 0 || length > DecimalText.LENGTH_MAX || value < 0) {
          return false;
        }
        consecutive &= last == NONE || value == last + 1;
        last = value;
        value = 0;
        begin = i + 1;
      } else if (digit < 0 || digit > 9 || (lines[begin] == '0' && i > begin)) {
        return false;
      } else {
        value = value * 10 + digit;
      }
    }
    return last != NONE;
  }
}
