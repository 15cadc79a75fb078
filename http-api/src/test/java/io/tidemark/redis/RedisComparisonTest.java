package io.tidemark.redis;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toMap;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tidemark.node.InMemoryNode;
import io.tidemark.node.config.HostPort;
import io.tidemark.redis.RandomCommands.Command;
import io.tidemark.redis.RawClient.Reply;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.regex.Pattern;
import java.util.stream.Gatherers;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Sends the same random bytes to a real Redis and to a node.
 *
 * <ol>
 *   <li>Each reply is equal, or a refusal that the guide lists. Two errors are equal if their first
 *       words are, which clients match on.
 *   <li>A refusal excuses only the keys that its command names, and only until the pipeline ends.
 *       Then Redis gets the node's values for them.
 *   <li>After {@code HDEL}, a field continues, so its numbers are only no lower than Redis'.
 *   <li>At the end, a new connection gets the same next number of each key and field from both.
 * </ol>
 */
final class RedisComparisonTest {

  private static final int CONNECTIONS = Integer.getInteger("tidemark.test.connections", 200);
  private static final Duration CONNECTION_TIME_MAX = Duration.ofMinutes(1);
  private static final Pattern CODE = Pattern.compile("`([^`]+)`");

  @AutoClose private final InMemoryNode node = new InMemoryNode();

  @Test
  void repliesAreEqualOrListedRefusals(@TempDir Path directory) throws Exception {
    List<String> listed = listedRefusals();
    Path socket = directory.resolve("socket");
    SocketAddress redis = UnixDomainSocketAddress.of(socket);
    HostPort port = RedisServerTest.freeAddress();
    SocketAddress ours = new InetSocketAddress(port.host(), port.port());
    RedisServer server = RedisServerTest.start(node, port, null);
    try (Closeable _ = server::stop;
        Closeable _ = startRedis(socket)::destroyForcibly) {
      Awaitility.await().atMost(CONNECTION_TIME_MAX).ignoreExceptions().until(() -> isUp(redis));
      for (SocketAddress each : List.of(ours, redis)) {
        try (RawClient client = new RawClient(each)) {
          assertEquals(":1", client.call("INCR", "a-counter").text());
          assertEquals(":1", client.call("HINCRBY", "a-hash", "a", "1").text());
        }
      }
      long first = Long.getLong("tidemark.test.seed", System.nanoTime());
      for (int i = 0; i < CONNECTIONS; i++) {
        Comparison comparison = new Comparison(first + i, ours, redis, listed);
        assertTimeoutPreemptively(CONNECTION_TIME_MAX, comparison::run, comparison::describe);
      }
    }
  }

  /** Skips the test where Redis is missing, except in CI. */
  private static Process startRedis(Path socket) throws IOException {
    try {
      return new ProcessBuilder(
              "redis-server", "--port", "0", "--unixsocket", socket.toString(), "--save", "")
          .directory(socket.resolveSibling("").toFile())
          .redirectOutput(ProcessBuilder.Redirect.DISCARD)
          .start();
    } catch (IOException e) {
      assumeTrue(System.getenv("CI") != null, "install redis-server");
      throw e;
    }
  }

  private static boolean isUp(SocketAddress redis) throws IOException {
    try (RawClient client = new RawClient(redis)) {
      return client.call("PING").text().equals("+PONG");
    }
  }

  /** Returns the texts in the first column of the guide's table. */
  private static List<String> listedRefusals() throws IOException {
    return Files.readAllLines(Path.of("..", "docs", "guides", "redis.md")).stream()
        .dropWhile(line -> !line.equals("### Refusals"))
        .dropWhile(line -> !line.startsWith("|"))
        .takeWhile(line -> line.startsWith("|"))
        .flatMap(row -> CODE.matcher(row.substring(0, row.indexOf(" | "))).results())
        .map(code -> code.group(1))
        .toList();
  }

  /** One connection to each server. */
  private static final class Comparison {
    private final long seed;
    private final SocketAddress ours;
    private final SocketAddress redis;
    private final List<String> listed;
    private final SplittableRandom random;
    private final RandomCommands commands;
    private final StringBuilder transcript = new StringBuilder();

    /** What a refused command may have changed in Redis. */
    private final Set<String> excused = new HashSet<>();

    /** Whether a field was deleted since the servers were last aligned. */
    private boolean deleted;

    private boolean refusedByClosing;

    Comparison(long seed, SocketAddress ours, SocketAddress redis, List<String> listed) {
      this.seed = seed;
      this.ours = ours;
      this.redis = redis;
      this.listed = listed;
      this.random = new SplittableRandom(seed);
      this.commands = new RandomCommands(random, "k" + Long.toHexString(seed));
    }

    void run() throws IOException {
      try (RawClient toNode = new RawClient(ours);
          RawClient toRedis = new RawClient(redis);
          RawClient nodeAdmin = new RawClient(ours);
          RawClient redisAdmin = new RawClient(redis)) {
        for (int left = random.nextInt(5); left >= 0; left--) {
          List<Command> pipeline = left == 0 ? commands.ending() : commands.pipeline();
          List<String> pieces = split(pipeline.stream().map(Command::sent).collect(joining()));
          toNode.send(pieces, left == 0);
          toRedis.send(pieces, left == 0);
          for (Command command : pipeline) {
            compare(command, toNode.read(), toRedis.read());
          }
          if (left == 0) {
            assertEquals(Reply.CLOSED, toNode.read(), this::describe);
            while (!toRedis.read().equals(Reply.CLOSED)) {
              assertTrue(refusedByClosing, this::describe);
            }
          }
          align(nodeAdmin, redisAdmin);
          alignHash(nodeAdmin, redisAdmin);
        }
        for (String key : commands.keys()) {
          assertEquals(redisAdmin.call("INCR", key), nodeAdmin.call("INCR", key), this::describe);
        }
        for (String field : RandomCommands.FIELDS) {
          String[] increment = {"HINCRBY", commands.hash(), field, "1"};
          assertEquals(redisAdmin.call(increment), nodeAdmin.call(increment), this::describe);
        }
      }
    }

    private List<String> split(String text) {
      List<String> pieces = new ArrayList<>();
      int most = random.nextBoolean() ? 10_000 : 40;
      for (int begin = 0; begin < text.length(); begin += pieces.getLast().length()) {
        int end = Math.min(text.length(), begin + 1 + random.nextInt(most));
        pieces.add(text.substring(begin, end));
      }
      return pieces;
    }

    private void compare(Command command, Reply got, Reply expected) {
      transcript.append(
          "%n%s => %s; Redis: %s"
              .formatted(visible(command.sent()), visible(got), visible(expected)));
      if (refusedByClosing) {
        assertEquals(Reply.CLOSED, got, this::describe);
        excused.addAll(command.keys());
      } else if (got.isError()) {
        compareError(command, got, expected);
      } else if (!command.queued().isEmpty() && got.text().equals(expected.text())) {
        for (int i = 0; i < got.elements().size(); i++) {
          compare(command.queued().get(i), got.elements().get(i), expected.elements().get(i));
        }
      } else if (isGreeting(expected)) {
        assertEquals(expected.text(), got.text(), this::describe); // It describes the server.
      } else if (got.equals(Reply.CLOSED) || command.keys().stream().noneMatch(excused::contains)) {
        compareResult(command, got, expected);
      } else {
        excused.addAll(command.keys());
      }
    }

    private void compareResult(Command command, Reply got, Reply expected) {
      if (deleted && command.keys().contains(commands.hash()) && !got.equals(Reply.CLOSED)) {
        if (command.verb().equals("HINCRBY") && got.text().startsWith(":")) {
          assertTrue(number(got) >= number(expected), this::describe);
        }
      } else if (command.verb().equals("HSCAN") && !got.elements().isEmpty()) {
        assertEquals(expected.elements().getFirst(), got.elements().getFirst(), this::describe);
        assertEquals(fields(expected), fields(got), this::describe);
      } else {
        assertEquals(expected, got, this::describe);
      }
      deleted |= command.verb().equals("HDEL") && got.text().startsWith(":");
    }

    private static long number(Reply reply) {
      return Long.parseLong(reply.text().substring(1));
    }

    /** Returns the fields and values of a page, which the servers order differently. */
    private static Map<String, String> fields(Reply page) {
      return page.elements().getLast().elements().stream()
          .map(each -> each.text().substring(1))
          .gather(Gatherers.windowFixed(2))
          .collect(toMap(List::getFirst, List::getLast));
    }

    private void alignHash(RawClient nodeAdmin, RawClient redisAdmin) throws IOException {
      String hash = commands.hash();
      boolean refused = excused.remove(hash);
      if (!refused && !deleted) {
        return;
      }
      deleted = false;
      for (String field : RandomCommands.FIELDS) {
        String[] revival = {"HINCRBY", hash, field, "0"};
        long last = number(nodeAdmin.call(revival));
        assertTrue(refused || last >= number(redisAdmin.call(revival)), this::describe);
      }
      assertFalse(redisAdmin.call("DEL", hash).isError(), this::describe);
      for (Map.Entry<String, String> field :
          fields(nodeAdmin.call("HSCAN", hash, "0")).entrySet()) {
        assertEquals(
            ":1",
            redisAdmin.call("HSET", hash, field.getKey(), field.getValue()).text(),
            this::describe);
      }
    }

    private void compareError(Command command, Reply got, Reply expected) {
      boolean closes = got.text().startsWith("-ERR Protocol error");
      boolean equal =
          firstWord(got).equals(firstWord(expected))
              && closes == expected.text().startsWith("-ERR Protocol error");
      if (equal) {
        return;
      }
      // Redis finds invalid arguments only at EXEC, where a node's EXECABORT must be listed.
      assertTrue(
          expected.text().equals("+QUEUED") || listed.stream().anyMatch(got.text()::contains),
          this::describe);
      assertFalse(command.ordinary(), this::describe);
      excused.addAll(command.keys());
      refusedByClosing = closes;
    }

    private void align(RawClient nodeAdmin, RawClient redisAdmin) throws IOException {
      for (String key : commands.keys()) {
        if (excused.remove(key)) {
          String value = nodeAdmin.call("GET", key).text().substring(1);
          Reply aligned =
              value.equals("-1") ? redisAdmin.call("DEL", key) : redisAdmin.call("SET", key, value);
          assertFalse(aligned.isError(), this::describe);
        }
      }
    }

    private static boolean isGreeting(Reply reply) {
      return !reply.elements().isEmpty() && reply.elements().getFirst().text().equals("$server");
    }

    private static String firstWord(Reply reply) {
      return reply.text().split(" ", 2)[0];
    }

    private static String visible(Object text) {
      return text.toString()
          .chars()
          .mapToObj(c -> c >= ' ' && c <= '~' ? Character.toString(c) : "<%02x>".formatted(c))
          .collect(joining());
    }

    String describe() {
      return "-Dtidemark.test.seed=%d%s%n".formatted(seed, transcript);
    }
  }
}
