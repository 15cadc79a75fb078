package io.tidemark.importer.table;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_32BE;
import static java.nio.charset.StandardCharsets.UTF_32LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.Writer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The encoding of a text file.
 *
 * @param isAssumed whether nothing but the lack of an alternative speaks for it
 * @param isValid whether all bytes can be decoded
 */
record TextEncoding(Charset charset, boolean isAssumed, boolean isValid) {

  static final String BOM = "\ufeff";

  private static final Charset WINDOWS = Charset.forName("windows-1252");

  /** What a decoder substitutes for invalid bytes. */
  private static final char REPLACEMENT = '\ufffd';

  private static final byte[] EXPORT_START = "id".getBytes(UTF_8);

  private static final int SAMPLE_BYTES = 512;

  /**
   * Detects the encoding.
   *
   * @param stated the user's choice, which only a byte order mark overrides
   */
  static TextEncoding of(FileContent content, @Nullable Charset stated) throws IOException {
    Charset evident = evident(content.start(SAMPLE_BYTES), stated);
    if (evident != null) {
      return new TextEncoding(evident, false, decodes(content, evident));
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

  private static @Nullable Charset evident(byte[] start, @Nullable Charset stated) {
    // The mark of UTF-32LE begins with that of UTF-16LE.
    for (Charset marked : List.of(UTF_8, UTF_32LE, UTF_32BE, UTF_16LE, UTF_16BE)) {
      if (startsWith(start, BOM.getBytes(marked))) {
        return marked;
      }
    }
    if (stated != null) {
      return stated;
    } else if (startsWith(start, EXPORT_START)) {
      return null; // Its refs may have any number of zeros.
    }
    return hasZeros(start, 1) ? UTF_16LE : hasZeros(start, 0) ? UTF_16BE : null;
  }

  private static boolean hasUtf8Sequence(FileContent content) throws IOException {
    char[] buffer = new char[8192];
    try (Reader reader = new InputStreamReader(content.open(), UTF_8)) {
      for (int length; (length = reader.read(buffer)) >= 0; ) {
        for (int i = 0; i < length; i++) {
          if (buffer[i] != REPLACEMENT && buffer[i] > 127) {
            return true;
          }
        }
      }
    }
    return false;
  }

  private static boolean decodes(FileContent content, Charset charset) throws IOException {
    try (Reader strict = new InputStreamReader(content.open(), charset.newDecoder())) {
      strict.transferTo(Writer.nullWriter());
      return true;
    } catch (CharacterCodingException e) {
      return false;
    }
  }

  /** Returns whether most of every second byte are zero, as with Latin text in UTF-16. */
  private static boolean hasZeros(byte[] bytes, int first) {
    int zeros = 0;
    for (int i = first; i < bytes.length; i += 2) {
      zeros += bytes[i] == 0 ? 1 : 0;
    }
    return zeros > bytes.length / 4;
  }

  private static boolean startsWith(byte[] bytes, byte[] prefix) {
    return bytes.length >= prefix.length
        && Arrays.equals(bytes, 0, prefix.length, prefix, 0, prefix.length);
  }
}
