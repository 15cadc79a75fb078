package io.tidemark.node.support;

import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Writer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import tools.jackson.core.ErrorReportConfiguration;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamWriteConstraints;
import tools.jackson.core.io.ContentReference;
import tools.jackson.core.io.IOContext;
import tools.jackson.core.json.ByteSourceJsonBootstrapper;
import tools.jackson.core.util.BufferRecycler;

/** Turns the files that people supply into text. They may be in UTF-8, UTF-16 or UTF-32. */
public final class UnicodeText {

  public static final String BYTE_ORDER_MARK = "\uFEFF";

  /** Stands for bytes that are invalid in their encoding. */
  public static final char REPLACEMENT = '\uFFFD';

  private UnicodeText() {}

  /** Returns the text without byte order marks, which joined files also have in the middle. */
  public static String decode(byte[] bytes) throws IOException {
    return new String(bytes, charset(bytes)).replace(BYTE_ORDER_MARK, "");
  }

  /** Returns whether all bytes can be decoded, so that a {@link #REPLACEMENT} stands for itself. */
  public static boolean isValid(InputStream in, Charset charset) throws IOException {
    try {
      new InputStreamReader(in, charset.newDecoder()).transferTo(Writer.nullWriter());
      return true;
    } catch (CharacterCodingException _) {
      return false;
    }
  }

  /** Returns the encoding that the first four bytes show, by a mark or by zeros (RFC 4627, 3). */
  public static Charset charset(byte[] start) throws IOException {
    try (IOContext context =
        new IOContext(
            StreamReadConstraints.defaults(),
            StreamWriteConstraints.defaults(),
            ErrorReportConfiguration.defaults(),
            new BufferRecycler(),
            ContentReference.unknown(),
            false,
            null)) {
      var detector = new ByteSourceJsonBootstrapper(context, start, 0, start.length);
      return Charset.forName(detector.detectEncoding().getJavaName());
    } catch (JacksonException e) {
      throw new IOException(e.getOriginalMessage(), e);
    }
  }
}
