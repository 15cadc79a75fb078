package io.tidemark.importer.table;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tidemark.node.support.UnicodeText;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.Charset;
import org.jspecify.annotations.Nullable;

/**
 * The encoding of a file of documents. Unlike other files, it may be in Windows-1252, as Excel
 * saves CSV.
 *
 * @param isAssumed whether nothing but the lack of an alternative speaks for it
 * @param isValid whether all bytes can be decoded
 */
record TextEncoding(Charset charset, boolean isAssumed, boolean isValid) {

  private static final Charset WINDOWS = Charset.forName("windows-1252");

  /**
   * Detects the encoding.
   *
   * @param stated the user's choice, which only a byte order mark overrides
   */
  static TextEncoding of(FileContent content, @Nullable Charset stated) throws IOException {
    byte[] start = content.start(4);
    Charset unicode = UnicodeText.charset(start);
    boolean isMarked = new String(start, unicode).startsWith(UnicodeText.BYTE_ORDER_MARK);
    if (isMarked || stated != null || !unicode.equals(UTF_8)) {
      Charset charset = isMarked || stated == null ? unicode : stated;
      return new TextEncoding(charset, false, decodes(content, charset));
    } else if (decodes(content, UTF_8)) {
      return new TextEncoding(UTF_8, false, true);
    } else if (hasUtf8Sequence(content)) {
      // Two encodings are mixed, or one with two bytes per character looks like UTF-8 in places.
      throw new UnreadableFileException(
          "is not valid UTF-8; save it as UTF-8, or name its encoding with --encoding: for example"
              + " GBK or Big5 for Chinese, Shift_JIS for Japanese, EUC-KR for Korean, windows-1251"
              + " for Cyrillic, or windows-1252 for Western European text");
    }
    return new TextEncoding(WINDOWS, true, decodes(content, WINDOWS));
  }

  private static boolean hasUtf8Sequence(FileContent content) throws IOException {
    char[] buffer = new char[8192];
    try (Reader reader = new InputStreamReader(content.open(), UTF_8)) {
      for (int length; (length = reader.read(buffer)) >= 0; ) {
        for (int i = 0; i < length; i++) {
          if (buffer[i] != UnicodeText.REPLACEMENT && buffer[i] > 127) {
            return true;
          }
        }
      }
    }
    return false;
  }

  private static boolean decodes(FileContent content, Charset charset) throws IOException {
    try (InputStream in = content.open()) {
      return UnicodeText.isValid(in, charset);
    }
  }
}
