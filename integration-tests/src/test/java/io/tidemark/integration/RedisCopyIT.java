package io.tidemark.integration;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;

import io.tidemark.tools.FreePorts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/** The command of docs/guides/redis.md that copies counters from a real Redis. */
@UsesSharedCluster
@Tag("slow")
final class RedisCopyIT {

  private static final Path ROOT = Path.of("..");
  private static final Pattern COMMAND = Pattern.compile("\\$ (examples/copy_redis_counters.*)");
  private static final String HOST = "127.0.0.1";

  private final RealCluster cluster = SharedCluster.get();
  private final int sourcePort = FreePorts.row(1);
  private final int targetPort = SharedCluster.firstRedisPort();

  @Test
  void countersContinueAndTheCopyCanBeRepeated(@TempDir Path directory) throws Exception {
    var _ = RedisPrograms.python(""); // Requires redis-py.
    Process server = RedisPrograms.startServer(sourcePort, directory);
    try {
      Awaitility.await().atMost(RealCluster.PATIENCE).ignoreExceptions().until(this::sourceIsUp);
      try (Jedis source = new Jedis(HOST, sourcePort);
          Jedis target = new Jedis(HOST, targetPort, 30_000)) {
        copyTwice(source, target);
        copyHashes(source, target);
      }
    } finally {
      server.destroyForcibly().waitFor();
    }
  }

  private void copyTwice(Jedis source, Jedis target) throws Exception {
    cluster.put("ticket.uuids", "{\"kind\":\"uuid7\"}");
    source.mset("ticket:1", "41", "ticket:a b", "9007199254740993", "untouched", "5");
    source.mset("ticket:debt", "-3", "ticket:name", "Ann", "ticket:uuids", "7");
    source.lpush("ticket:list", "1");

    assertLinesMatch(
        List.of(
            "2 copied, 0 already higher, 4 not copied",
            "not copied: ticket:debt: its value is no integer from 0 up",
            "not copied: ticket:list: its value is no integer from 0 up",
            "not copied: ticket:name: its value is no integer from 0 up",
            "not copied: ticket:uuids: .*namespace ticket.uuids.*"),
        copy(1));

    source.del("ticket:debt", "ticket:list", "ticket:name", "ticket:uuids");
    source.incrBy("ticket:1", 9);
    assertEquals(9_007_199_254_740_994L, target.incr("ticket:a b"));
    for (int run = 0; run < 2; run++) {
      assertEquals(List.of("1 copied, 1 already higher, 0 not copied"), copy(0));
    }
    assertEquals(51, target.incr("ticket:1"));
    assertEquals(1, target.incr("untouched"));
  }

  private void copyHashes(Jedis source, Jedis target) throws Exception {
    source.del("ticket:1", "ticket:a b");
    source.hset(
        "ticket:rooms",
        IntStream.range(0, 700)
            .boxed()
            .collect(Collectors.toMap(i -> "room " + i, String::valueOf)));
    source.hset("ticket:rooms", Map.of("owner", "Ann", "n".repeat(256), "1"));
    assertLinesMatch(
        List.of(
            "700 copied, 0 already higher, 2 not copied",
            "not copied: ticket:rooms n+: a field must be .*",
            "not copied: ticket:rooms owner: its value is no integer from 0 up"),
        copy(1));

    source.hdel("ticket:rooms", "owner", "n".repeat(256));
    source.hincrBy("ticket:rooms", "room 7", 10);
    assertEquals(700, target.hincrBy("ticket:rooms", "room 699", 1));
    for (int run = 0; run < 2; run++) {
      assertEquals(List.of("699 copied, 1 already higher, 0 not copied"), copy(0));
    }
    assertEquals(
        List.of("0", "17", "700"), target.hmget("ticket:rooms", "room 0", "room 7", "room 699"));
  }

  private boolean sourceIsUp() {
    try (Jedis source = new Jedis(HOST, sourcePort)) {
      return source.ping().equals("PONG");
    }
  }

  /** Returns the sorted lines of its output. */
  private List<String> copy(int expectedExit) throws Exception {
    String guide = Files.readString(ROOT.resolve("docs/guides/redis.md"));
    String command =
        COMMAND
            .matcher(guide)
            .results()
            .findFirst()
            .orElseThrow()
            .group(1)
            .replace("old-redis:6379", HOST + ":" + sourcePort)
            .replace("10.0.0.1:6379", HOST + ":" + targetPort);
    Process process =
        new ProcessBuilder("sh", "-c", "/usr/bin/python3 " + command)
            .directory(ROOT.toFile())
            .redirectErrorStream(true)
            .start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertEquals(expectedExit, process.waitFor(), output);
    return output.lines().sorted().toList();
  }
}
