package io.tidemark.http.file.document;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_32BE;
import static java.nio.charset.StandardCharsets.UTF_32LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.Writer;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Detects the encoding of a file. */
final class TextEncoding {

  static final Charset WINDOWS = Charset.forName("windows-1252");
  static final String BOM = "\ufeff";

  /** What a decoder substitutes for invalid bytes. */
  static final char REPLACEMENT = '\ufffd';

  /** How ZIP files (xlsx, ods) and xls files begin. */
  private static final List<String> WORKBOOKS = List.of("504b0304", "d0cf11e0");

  private static final byte[] EXPORT_START = "id".getBytes(UTF_8);

  private static final int SAMPLE_BYTES = 512;

  private TextEncoding() {}

  /**
   * Returns the encoding of the bytes.
   *
   * @param stated the user's choice, which only a byte order mark overrides
   */
  static Charset of(byte[] bytes, @Nullable Charset stated)
      throws IOException, UnreadableFileException {
    if (WORKBOOKS.stream().anyMatch(magic -> startsWith(bytes, HexFormat.of().parseHex(magic)))) {
      throw new UnreadableFileException("is a workbook or an archive; save the sheet as CSV");
    }
    // The mark of UTF-32LE begins with that of UTF-16LE.
    for (Charset marked : List.of(UTF_8, UTF_32LE, UTF_32BE, UTF_16LE, UTF_16BE)) {
      if (startsWith(bytes, BOM.getBytes(marked))) {
        return marked;
      }
    }
    if (stated != null) {
      return stated;
    } else if (startsWith(bytes, EXPORT_START)) {
      return utf8OrWindows(bytes); // Its refs may have any number of zeros.
    } else if (hasZeros(bytes, 1)) {
      return UTF_16LE;
    } else if (hasZeros(bytes, 0)) {
      return UTF_16BE;
    }
    return utf8OrWindows(bytes);
  }

  static Reader reader(byte[] bytes, Charset charset) {
    return new InputStreamReader(new ByteArrayInputStream(bytes), charset);
  }

  private static Charset utf8OrWindows(byte[] bytes) throws IOException, UnreadableFileException {
    boolean valid = false;
    boolean invalid = false;
    char[] buffer = new char[8192];
    try (Reader reader = reader(bytes, UTF_8)) {
      for (int length; (length = reader.read(buffer)) >= 0; ) {
        for (int i = 0; i < length; i++) {
          invalid |= buffer[i] == REPLACEMENT;
          valid |= buffer[i] != REPLACEMENT && buffer[i] > 127;
        }
      }
    }
    // A replacement character in the file itself is valid UTF-8.
    if (!invalid || isValid(bytes, UTF_8)) {
      return UTF_8;
    } else if (valid) {
      throw new UnreadableFileException(
          "is only partly UTF-8; save it as UTF-8, or name its encoding, such as --encoding"
              + " windows-1252");
    }
    return WINDOWS;
  }

  /** Returns whether the bytes can be decoded without a replacement. */
  static boolean isValid(byte[] bytes, Charset charset) {
    try (Reader strict =
        new InputStreamReader(new ByteArrayInputStream(bytes), charset.newDecoder())) {
      strict.transferTo(Writer.nullWriter());
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  /** Returns whether most of every second byte are zero, as with Latin text in UTF-16. */
  private static boolean hasZeros(byte[] bytes, int first) {
    int length = Math.min(bytes.length, SAMPLE_BYTES);
    int zeros = 0;
    for (int i = first; i < length; i += 2) {
      zeros += bytes[i] == 0 ? 1 : 0;
    }
    return zeros > length / 4;
  }

  private static boolean startsWith(byte[] bytes, byte[] prefix) {
    return bytes.length >= prefix.length
        && Arrays.equals(bytes, 0, prefix.length, prefix, 0, prefix.length);
  }
}
