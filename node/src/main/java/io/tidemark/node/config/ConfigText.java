package io.tidemark.node.config;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CoderResult;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;

/**
 * Decodes a configuration file as UTF-8 or UTF-16. UTF-16 is detected by a byte-order mark or by a
 * zero byte in the first character, as YAML specifies (section 5.2).
 */
final class ConfigText {

  private static final char BYTE_ORDER_MARK = '\uFEFF';

  private ConfigText() {}

  /** Reports the line that could not be decoded. */
  static final class NotUnicodeException extends IOException {
    private static final long serialVersionUID = 1;

    private final int line;

    private NotUnicodeException(int line) {
      super("line " + line);
      this.line = line;
    }

    int line() {
      return line;
    }
  }

  /** Decodes a whole file, without its byte-order mark. */
  static String of(byte[] bytes) throws NotUnicodeException {
    ByteBuffer in = ByteBuffer.wrap(bytes);
    CharBuffer out = CharBuffer.allocate(bytes.length + 1);
    CoderResult result =
        encoding(bytes)
            .newDecoder()
            .onMalformedInput(CodingErrorAction.REPORT)
            .onUnmappableCharacter(CodingErrorAction.REPORT)
            .decode(in, out, true);
    String text = out.flip().toString();
    if (result.isError()) {
      throw new NotUnicodeException(1 + (int) text.chars().filter(c -> c == '\n').count());
    }
    return !text.isEmpty() && text.charAt(0) == BYTE_ORDER_MARK ? text.substring(1) : text;
  }

  private static Charset encoding(byte[] bytes) {
    int first = bytes.length < 2 ? 1 : bytes[0] & 0xFF;
    int second = bytes.length < 2 ? 1 : bytes[1] & 0xFF;
    if ((first == 0xFE && second == 0xFF) || first == 0) {
      return StandardCharsets.UTF_16BE;
    }
    return (first == 0xFF && second == 0xFE) || second == 0
        ? StandardCharsets.UTF_16LE
        : StandardCharsets.UTF_8;
  }
}
