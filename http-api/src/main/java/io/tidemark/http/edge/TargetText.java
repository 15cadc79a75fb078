package io.tidemark.http.edge;

import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/**
 * Checks that a path or a query is percent-encoded UTF-8. Netty and Micronaut replace invalid bytes
 * with U+FFFD, which would make different refs equal. They read unescaped bytes as ISO 8859-1,
 * which would make the escaped and the unescaped spelling of one ref different.
 */
public final class TargetText {

  private TargetText() {}

  /**
   * Rejects text that can't be decoded without loss.
   *
   * @param raw all or part of a request target, with one character for each byte received
   */
  public static void requireUtf8(String raw) {
    boolean escaped = false;
    for (int i = 0; i < raw.length(); i++) {
      if (raw.charAt(i) > 0x7F) {
        throw malformed("has an unescaped character that is not ASCII");
      }
      escaped |= raw.charAt(i) == '%';
    }
    if (escaped) {
      try {
        var _ = StandardCharsets.UTF_8.newDecoder().decode(unescaped(raw));
      } catch (CharacterCodingException e) {
        throw malformed("has escapes that are not valid UTF-8");
      }
    }
  }

  private static ByteBuffer unescaped(String raw) {
    ByteBuffer bytes = ByteBuffer.allocate(raw.length());
    int i = 0;
    while (i < raw.length()) {
      if (raw.charAt(i) != '%') {
        bytes.put((byte) raw.charAt(i++));
      } else if (i + 2 < raw.length()
          && HexFormat.isHexDigit(raw.charAt(i + 1))
          && HexFormat.isHexDigit(raw.charAt(i + 2))) {
        bytes.put((byte) HexFormat.fromHexDigits(raw, i + 1, i + 3));
        i += 3;
      } else {
        throw malformed("has an incomplete escape");
      }
    }
    return bytes.flip();
  }

  private static ProblemException malformed(String fault) {
    return ProblemException.refused(
        Problem.Code.REQUEST_MALFORMED,
        "the URL " + fault + "; percent-encode text as UTF-8, such as M%C3%BCller");
  }
}
