package io.tidemark.redis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class CommandReaderTest {

  private static final int ROUNDS = 2_000;

  private final CommandReader reader = new CommandReader();

  /** However a stream is split, the same commands are read from it. */
  @Test
  void readsCommandsHoweverTheyAreSplit() throws MalformedCommandException {
    long seed = Long.getLong("tidemark.test.seed", System.nanoTime());
    Random random = new Random(seed);
    ByteBuf sent = Unpooled.buffer();
    List<List<String>> commands = new ArrayList<>();
    for (int i = 0; i < ROUNDS; i++) {
      List<String> words = new ArrayList<>();
      for (int word = random.nextInt(5); word >= 0; word--) {
        // Bytes with and without a meaning in the protocol.
        words.add(
            random
                .ints(random.nextInt(12), 0, 16)
                .collect(
                    StringBuilder::new,
                    (text, c) -> text.append("\r\n$*:0123 aZ\0\u00ff-+".charAt(c)),
                    StringBuilder::append)
                .toString());
      }
      commands.add(words);
      sent.writeBytes(array(words));
      if (random.nextInt(8) == 0) {
        sent.writeBytes(bytes(random.nextBoolean() ? "\r\n" : "*0\r\n")); // An empty command.
      }
    }
    ByteBuf come = Unpooled.buffer();
    List<List<String>> read = new ArrayList<>();
    while (sent.isReadable()) {
      come.writeBytes(sent, Math.min(1 + random.nextInt(40), sent.readableBytes()));
      for (RedisCommand next = reader.read(come); next != null; next = reader.read(come)) {
        read.add(words(next));
      }
    }

    assertEquals(commands, read, () -> "-Dtidemark.test.seed=" + seed);
    assertEquals(0, come.readableBytes());
  }

  /** Any input is parsed or rejected before it uses much memory. */
  @Test
  void randomBytesAreParsedOrRejectedWithBoundedMemory() {
    long seed = Long.getLong("tidemark.test.seed", System.nanoTime());
    Random random = new Random(seed);
    for (int i = 0; i < ROUNDS; i++) {
      CommandReader fresh = new CommandReader();
      ByteBuf come = Unpooled.buffer();
      random
          .ints(random.nextInt(60), 0, 10)
          .forEach(c -> come.writeBytes(bytes("*$12\r\n\r\n-a".substring(c, c + 1))));
      come.writeBytes(new byte[CommandReader.BYTES_MAX + 1]); // Longer than any argument or line.
      assertThrows(
          MalformedCommandException.class,
          () -> {
            while (fresh.read(come) != null) {}
          },
          () -> "kept for good: -Dtidemark.test.seed=" + seed);
    }
  }

  @Test
  void rejectsAnOversizedLengthBeforeItsContentArrives() {
    for (String begin :
        List.of(
            "*1025\r\n",
            "*2147483647\r\n",
            "*99999999999999999999",
            "*1\r\n$65537\r\n",
            "*2\r\n$40000\r\n" + "a".repeat(40_000) + "\r\n$40000\r\n",
            "*-1\r\n",
            "*01\r\n",
            "*1\r\n$-1\r\n",
            "*1\r\n:4\r\n",
            "*1\r\n$4\r\nPINGPONG\r\n")) {
      assertThrows(
          MalformedCommandException.class,
          () -> new CommandReader().read(Unpooled.wrappedBuffer(bytes(begin))),
          begin);
    }
  }

  @Test
  void readsInlineCommands() throws MalformedCommandException {
    ByteBuf typed = Unpooled.wrappedBuffer(bytes("\n incr   orders\r\nPING\nhalf"));

    assertEquals(List.of("incr", "orders"), words(reader.read(typed)));
    assertEquals(List.of("PING"), words(reader.read(typed)));
    assertNull(reader.read(typed));
  }

  @Test
  void removesQuotesAndReadsEscapes() throws MalformedCommandException {
    String line = "a\\n 'b \\'\\n' c\"\\x41\\xZ\\t\\\"\" \"\"\r\n";

    assertEquals(
        List.of("a\\n", "b '\\n", "cAxZ\t\"", ""),
        words(reader.read(Unpooled.wrappedBuffer(bytes(line)))));
  }

  @Test
  void rejectsUnbalancedQuotesAndZeroBytes() {
    for (String line : List.of("SET \"a 1", "SET 'a'b 1", "SET \"a\\\"", "S\0E\0T\0")) {
      assertThrows(
          MalformedCommandException.class,
          () -> new CommandReader().read(Unpooled.wrappedBuffer(bytes(line + "\r\n"))),
          line);
    }
  }

  private static List<String> words(@Nullable RedisCommand command) {
    List<String> words = new ArrayList<>();
    for (int i = 0; command != null && i < command.size(); i++) {
      words.add(new String(command.bytes(i), StandardCharsets.ISO_8859_1));
    }
    return words;
  }

  /** Encodes a command as clients do. */
  static byte[] array(List<String> words) {
    StringBuilder text = new StringBuilder("*" + words.size() + "\r\n");
    words.forEach(word -> text.append("$%d\r\n%s\r\n".formatted(word.length(), word)));
    return bytes(text.toString());
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.ISO_8859_1);
  }
}
