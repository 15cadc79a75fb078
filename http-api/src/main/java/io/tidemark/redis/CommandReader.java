package io.tidemark.redis;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Parses commands: arrays of bulk strings, as clients send them, or inline commands, as people type
 * them.
 *
 * <ol>
 *   <li>No memory is allocated for a declared length until the bytes have arrived.
 *   <li>A command has at most {@link #WORDS_MAX} words with {@link #BYTES_MAX} bytes in total,
 *       which also bounds the memory of an incomplete command.
 *   <li>An incomplete command is left in the buffer.
 * </ol>
 *
 * <p>One instance per connection.
 */
final class CommandReader {

  /** The maximum total size of a command's words. */
  static final int BYTES_MAX = 64 << 10;

  static final int WORDS_MAX = 1_024;

  private static final int DIGITS_MAX = 9;
  private static final int LINE_END_LENGTH = 2;
  private static final int INCOMPLETE = -1;

  /** The minimum number of readable bytes before another parse attempt can succeed. */
  private int bytesNeeded = 1;

  /** The read position in the current command. */
  private int at;

  /** Returns the next command, or null if it is incomplete. */
  @Nullable RedisCommand read(ByteBuf in) throws MalformedCommandException {
    while (in.readableBytes() >= bytesNeeded) {
      at = in.readerIndex();
      bytesNeeded = in.readableBytes() + 1;
      List<byte[]> words = in.getByte(at) == '*' ? array(in) : line(in);
      if (words == null) {
        return null;
      }
      in.readerIndex(at);
      bytesNeeded = 1;
      if (!words.isEmpty()) { // An empty command is skipped without a response.
        return new RedisCommand(words);
      }
    }
    return null;
  }

  private @Nullable List<byte[]> array(ByteBuf in) throws MalformedCommandException {
    int count = number(in, '*', WORDS_MAX, "multibulk length");
    if (count == INCOMPLETE) {
      return null;
    }
    List<byte[]> words = new ArrayList<>();
    int bytes = 0;
    for (int i = 0; i < count; i++) {
      int length = number(in, '$', BYTES_MAX - bytes, "bulk length");
      if (length == INCOMPLETE) {
        return null;
      }
      int end = at + length;
      if (in.writerIndex() < end + LINE_END_LENGTH) {
        bytesNeeded = end + LINE_END_LENGTH - in.readerIndex();
        return null;
      }
      if (in.getByte(end) != '\r' || in.getByte(end + 1) != '\n') {
        throw new MalformedCommandException("a bulk string is longer than its declared length");
      }
      words.add(ByteBufUtil.getBytes(in, at, length, true));
      bytes += length;
      at = end + LINE_END_LENGTH;
    }
    return words;
  }

  /** Parses a length line such as {@code $4}, or returns {@link #INCOMPLETE}. */
  private int number(ByteBuf in, char marker, int max, String what)
      throws MalformedCommandException {
    int end = in.writerIndex();
    if (at == end) {
      return INCOMPLETE;
    }
    if (in.getByte(at) != marker) {
      throw new MalformedCommandException("expected '%c'".formatted(marker));
    }
    int value = 0;
    for (int i = at + 1; i < end; i++) {
      byte next = in.getByte(i);
      if (next == '\r' && i > at + 1) {
        if (i + 1 == end) {
          return INCOMPLETE;
        }
        if (in.getByte(i + 1) != '\n' || value > max) {
          break;
        }
        at = i + LINE_END_LENGTH;
        return value;
      }
      boolean afterLeadingZero = value == 0 && i > at + 1;
      if (next < '0' || next > '9' || afterLeadingZero || i - at > DIGITS_MAX) {
        break;
      }
      value = value * 10 + next - '0';
      if (i + 1 == end) {
        return INCOMPLETE;
      }
    }
    if (at + 1 == end) {
      return INCOMPLETE;
    }
    throw new MalformedCommandException(
        "invalid %s; a command may have %d words and %d bytes"
            .formatted(what, WORDS_MAX, BYTES_MAX));
  }

  private @Nullable List<byte[]> line(ByteBuf in) throws MalformedCommandException {
    int end = in.indexOf(at, in.writerIndex(), (byte) '\n');
    if ((end < 0 ? in.writerIndex() : end) - at > BYTES_MAX) {
      throw new MalformedCommandException("too big inline request");
    }
    if (end < 0) {
      return null;
    }
    String line = in.toString(at, end - at, StandardCharsets.ISO_8859_1);
    if (line.indexOf(0) >= 0) { // Redis would wait for the end of this line forever.
      throw new MalformedCommandException(
          "an inline request has a zero byte; send UTF-8, not UTF-16");
    }
    List<byte[]> words = InlineWords.of(line);
    if (words.size() > WORDS_MAX) {
      throw new MalformedCommandException("too many words in an inline request");
    }
    at = end + 1;
    return words;
  }
}
