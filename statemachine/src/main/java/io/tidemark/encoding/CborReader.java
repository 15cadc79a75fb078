package io.tidemark.encoding;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.util.JsonRecyclerPools;
import tools.jackson.dataformat.cbor.CBORFactory;

/**
 * Reads what {@link CborWriter} writes, treating the input as untrusted. Memory use is proportional
 * to the actual input, never to a length that it declares. An instance reads one value and is not
 * thread-safe.
 */
final class CborReader {

  private static final int NESTING_DEPTH_MAX = 32;

  private static final CBORFactory FACTORY =
      CBORFactory.builder()
          // The default is a buffer per thread, but every request runs on a new virtual thread.
          .recyclerPool(JsonRecyclerPools.sharedConcurrentDequePool())
          .streamReadConstraints(
              StreamReadConstraints.builder()
                  .maxNestingDepth(NESTING_DEPTH_MAX)
                  // Text can't be longer than the bytes, which are in memory already.
                  .maxStringLength(Integer.MAX_VALUE)
                  .build())
          .build();

  private final String what;
  private final JsonParser parser;
  private @Nullable JsonToken peeked;

  private CborReader(String what, JsonParser parser) {
    this.what = what;
    this.parser = parser;
  }

  /**
   * Decodes one value, which must use all the bytes.
   *
   * @param what names the value in error messages
   * @throws EncodingException if the bytes are not such a value
   */
  static <T> T decode(String what, byte[] bytes, Function<CborReader, T> content) {
    try (JsonParser parser = FACTORY.createParser(ObjectReadContext.empty(), bytes)) {
      CborReader reader = new CborReader(what, parser);
      T value = content.apply(reader);
      if (parser.nextToken() != null) {
        throw reader.malformed("more follows after its end");
      }
      return value;
    } catch (EncodingException e) {
      throw e;
    } catch (RuntimeException e) {
      // Decoding has no side effects, so any failure in the parser or in a value's constructor
      // means that the input is malformed.
      throw new MalformedEncodingException(
          "%s of %s bytes is malformed: %s"
              .formatted(what, Integer.toString(bytes.length), e.getMessage()),
          e);
    }
  }

  MalformedEncodingException malformed(String detail) {
    return new MalformedEncodingException(
        "%s is malformed at byte %s: %s"
            .formatted(what, Long.toString(parser.currentTokenLocation().getByteOffset()), detail));
  }

  /** Reads the format version, the first item of every stored value. */
  int version(int known) {
    long found = number();
    if (found > known) {
      throw UnsupportedVersionException.ofVersion(what, found, known);
    }
    if (found < 1) {
      throw malformed("version " + found);
    }
    return (int) found;
  }

  /** Enters an array. */
  CborReader open() {
    expect(JsonToken.START_ARRAY, "an array");
    return this;
  }

  /** Leaves an array, skipping any fields that a later version appended. */
  void close() {
    while (hasMore()) {
      skip();
    }
    expect(JsonToken.END_ARRAY, "the end of an array");
  }

  /** Leaves an array whose length is the same in all versions. */
  void closeExactly() {
    expect(JsonToken.END_ARRAY, "the end of an array");
  }

  /** Returns whether the array has another item. */
  boolean hasMore() {
    return peek() != JsonToken.END_ARRAY;
  }

  long number() {
    expect(JsonToken.VALUE_NUMBER_INT, "a number");
    return parser.getLongValue();
  }

  /** Reads a number that must fit in an {@code int}. */
  int smallNumber() {
    long number = number();
    if (number != (int) number) {
      throw malformed(number + " is out of bounds");
    }
    return (int) number;
  }

  String text() {
    expect(JsonToken.VALUE_STRING, "text");
    return parser.getString();
  }

  boolean flag() {
    JsonToken token = next();
    if (token != JsonToken.VALUE_TRUE && token != JsonToken.VALUE_FALSE) {
      throw malformed("a boolean was expected, not " + token);
    }
    return token == JsonToken.VALUE_TRUE;
  }

  /** Reads a nullable value. */
  <T> @Nullable T optional(Function<CborReader, T> content) {
    if (peek() == JsonToken.VALUE_NULL) {
      next();
      return null;
    }
    return content.apply(this);
  }

  <T> List<T> list(Function<CborReader, T> item) {
    open();
    List<T> items = new ArrayList<>();
    while (hasMore()) {
      items.add(item.apply(this));
    }
    closeExactly();
    return items;
  }

  private void skip() {
    next();
    parser.skipChildren();
  }

  private void expect(JsonToken token, String name) {
    JsonToken found = next();
    if (found != token) {
      throw malformed(name + " was expected, not " + found);
    }
  }

  private JsonToken peek() {
    JsonToken token = peeked;
    if (token == null) {
      token = read();
      peeked = token;
    }
    return token;
  }

  private JsonToken next() {
    JsonToken token = peeked;
    peeked = null;
    return token == null ? read() : token;
  }

  private JsonToken read() {
    JsonToken token = parser.nextToken();
    if (token == null) {
      throw malformed("it ends too soon");
    }
    return token;
  }
}
