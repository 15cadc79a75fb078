package io.tidemark.redis;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.tidemark.layout.DecimalText;
import java.nio.charset.StandardCharsets;

/** Encodes responses in RESP2 or RESP3. */
final class RespWriter {

  private static final int LINE_END = '\r' << Byte.SIZE | '\n';

  private final byte[] digits = new byte[DecimalText.LENGTH_MAX + 1];
  private final ByteBuf out;
  private final boolean resp3;

  /**
   * Creates a writer.
   *
   * @param resp3 whether the connection uses RESP3, which has map and null types
   */
  RespWriter(ByteBuf out, boolean resp3) {
    this.out = out;
    this.resp3 = resp3;
  }

  /** Returns a writer on the same buffer for another protocol version. */
  RespWriter withProtocol(boolean version3) {
    return new RespWriter(out, version3);
  }

  /** Writes a simple string, such as {@code OK}. */
  void simpleString(String text) {
    line('+', text);
  }

  /** Writes an error: an upper-case prefix for clients, followed by a message. */
  void error(String text) {
    line('-', text.replace('\r', ' ').replace('\n', ' '));
  }

  void number(long value) {
    out.writeByte(':');
    decimal(value);
    out.writeShort(LINE_END);
  }

  /** Writes an integer that is already formatted. */
  void number(byte[] text, int begin, int length) {
    out.writeByte(':');
    out.writeBytes(text, begin, length);
    out.writeShort(LINE_END);
  }

  void text(String text) {
    text(text.getBytes(StandardCharsets.UTF_8));
  }

  void text(byte[] bytes) {
    length('$', bytes.length);
    out.writeBytes(bytes);
    out.writeShort(LINE_END);
  }

  /** Writes a null. */
  void nil() {
    out.writeCharSequence(resp3 ? "_\r\n" : "$-1\r\n", StandardCharsets.US_ASCII);
  }

  /** Writes responses that are already encoded. */
  void encoded(ByteBuf responses) {
    out.writeBytes(responses);
  }

  /** Starts an array of {@code size} elements. */
  void array(int size) {
    length('*', size);
  }

  /** Starts a map of {@code size} entries, which RESP2 represents as a flat array. */
  void map(int size) {
    length(resp3 ? '%' : '*', resp3 ? size : 2 * size);
  }

  private void line(char marker, String text) {
    out.writeByte(marker);
    ByteBufUtil.writeUtf8(out, text);
    out.writeShort(LINE_END);
  }

  private void length(char marker, int length) {
    out.writeByte(marker);
    decimal(length);
    out.writeShort(LINE_END);
  }

  private void decimal(long value) {
    if (value < 0) {
      out.writeCharSequence(Long.toString(value), StandardCharsets.US_ASCII);
    } else {
      out.writeBytes(digits, 0, DecimalText.write(value, digits, 0));
    }
  }
}
