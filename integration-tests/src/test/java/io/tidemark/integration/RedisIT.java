package io.tidemark.integration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.lettuce.core.RedisURI;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.api.sync.RedisCommands;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.data.redis.core.ValueOperations;
import org.springframework.data.redis.support.atomic.RedisAtomicLong;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.Response;
import redis.clients.jedis.exceptions.JedisDataException;
import tools.jackson.databind.JsonNode;

/** Redis {@code INCR} returns cluster-wide unique numbers through every client library. */
@UsesSharedCluster
@Tag("slow")
final class RedisIT {

  private static final String KEY = "Order:Id";
  private static final int SINGLE = Scale.of(40, 200);
  private static final int RUN = 10;
  private static final int RACES_MAX = 10;

  private final RealCluster cluster = SharedCluster.get();
  private final int firstPort = SharedCluster.firstRedisPort();
  private final ConcurrentSkipListSet<Long> seen = new ConcurrentSkipListSet<>();

  /** A client that requests {@link #SINGLE} single numbers and then a range. */
  private interface Client {

    /** Returns the responses in order. */
    List<Long> ask(int port) throws Exception;
  }

  @TestFactory
  Stream<DynamicTest> numbersAreUniqueAndIncreaseAcrossTheCluster() {
    return Stream.of(
        dynamicTest("Jedis", () -> onAllNodes(RedisIT::incrementWithJedis)),
        dynamicTest("Lettuce", () -> onAllNodes(RedisIT::incrementWithLettuce)),
        dynamicTest("Spring Data Redis", () -> onAllNodes(RedisIT::incrementWithSpring)),
        dynamicTest("redis-cli", () -> onAllNodes(RedisPrograms.command(KEY, SINGLE, RUN)::ask)),
        dynamicTest("redis-py", () -> onAllNodes(RedisPrograms.python(KEY, SINGLE, RUN)::ask)),
        dynamicTest("ioredis", () -> onAllNodes(RedisPrograms.node(KEY, SINGLE, RUN)::ask)),
        dynamicTest("MULTI in Jedis", () -> RedisTransactions.jedis(firstPort)),
        dynamicTest("MULTI in Lettuce", () -> RedisTransactions.lettuce(firstPort)),
        dynamicTest("MULTI in Spring Data Redis", () -> RedisTransactions.spring(firstPort)),
        dynamicTest("MULTI in redis-py", () -> RedisTransactions.python(firstPort)),
        dynamicTest("MULTI in ioredis", () -> RedisTransactions.node(firstPort)),
        dynamicTest("a new dated key on all nodes", () -> RedisTransactions.race(firstPort, 3)),
        dynamicTest("equal SETs in mode monotonic", () -> raiseOnAllNodes("monotonic")),
        dynamicTest("equal SETs in mode range", () -> raiseOnAllNodes("range")));
  }

  private void raiseOnAllNodes(String mode) throws Exception {
    String key = "moved." + mode;
    cluster.put(key, "{\"kind\":\"sequence\",\"mode\":\"%s\"}".formatted(mode));
    // A slow node causes TRYAGAIN, which promises nothing. Then race again for a higher value.
    List<String> replies = List.of();
    for (int round = 1; round <= RACES_MAX; round++) {
      long seed = round * 100_000_000L;
      concurrently(jedis -> Stream.generate(() -> jedis.incr(key)).limit(15).toList());
      replies = concurrently(jedis -> replyToSet(jedis, key, seed));
      int confirmed = Collections.frequency(replies, "OK");
      if (confirmed > 0 || replies.stream().noneMatch(reply -> reply.contains("TRYAGAIN"))) {
        assertEquals(1, confirmed, replies.toString());
        for (long next : concurrently(jedis -> jedis.incr(key))) {
          assertTrue(next > seed, next + " was issued after SET " + seed);
        }
        return;
      }
    }
    throw new AssertionError("no SET was confirmed; the last replies were " + replies);
  }

  @Test
  void aBusyCounterIsReadAndRaisedByWhatItHasIssued() {
    String key = "busy.counter";
    try (Jedis first = new Jedis("127.0.0.1", firstPort, 30_000);
        Jedis second = new Jedis("127.0.0.1", firstPort + 1, 30_000)) {
      first.incr(key);
      BusyCounter.make(cluster.node(0), key);
      long last = counter(key).path("next").asLong() - 1;
      for (int i = 0; i < 20; i++) {
        assertEquals(++last, (i % 2 == 0 ? first : second).incr(key));
        assertEquals(last + 1, counter(key).path("next").asLong());
      }
      assertTrue(counter(key).path("high_water_mark").asLong() >= last + 10);
      assertEquals(Long.toString(last), second.get(key));

      assertEquals("OK", replyToSet(first, key, last));
      assertTrue(replyToSet(first, key, last - 1).contains("ERR"));
      assertEquals("OK", replyToSet(first, key, last + 2));
      assertTrue(replyToSet(second, key, last + 2).contains("ERR"));
      assertEquals(Long.toString(last + 2), first.get(key));
      assertEquals(last + 3, second.incr(key));
    }
  }

  @Test
  void aNewHashGivesDenseNumbersOnAllNodes() throws Exception {
    List<Long> numbers =
        concurrently(jedis -> {
          try (Pipeline pipeline = jedis.pipelined()) {
            for (int i = 0; i < 10; i++) {
              pipeline.hincrBy("chat:seq", "room " + i, 1);
            }
          }
          return jedis.hincrBy("chat:seq", "lobby", 1);
        });

    int clients = numbers.size();
    assertEquals(
        LongStream.rangeClosed(1, clients).boxed().toList(), numbers.stream().sorted().toList());
    try (Jedis jedis = new Jedis("127.0.0.1", firstPort + 2, 30_000)) {
      assertEquals(
          Collections.nCopies(11, Integer.toString(clients)),
          jedis.hscan("chat:seq", "0").getResult().stream().map(Map.Entry::getValue).toList());
    }
  }

  private JsonNode counter(String key) {
    return cluster.node(2).get("/v1/namespaces/" + key + "/counter").json();
  }

  @Test
  void pingFailsWhileANodeIsDrainedOrAlone() {
    RealNode node = cluster.node(0);
    String member = "/v1/cluster/members/" + node.name();
    try {
      assertTrue(node.call("POST", member + "/drain", Map.of(), "{}").ok());
      awaitPing("TRYAGAIN draining");
    } finally {
      assertTrue(node.call("POST", member + "/undrain", Map.of(), "{}").ok());
    }
    awaitPing("PONG");

    cluster.node(1).kill();
    cluster.node(2).kill();
    awaitPing("TRYAGAIN no_quorum");
    cluster.start(cluster.node(1));
    awaitPing("PONG");
  }

  private void awaitPing(String prefix) {
    cluster
        .node(0)
        .await(
            RealCluster.PATIENCE,
            "PING returns " + prefix,
            () -> {
              try (Jedis jedis = new Jedis("127.0.0.1", firstPort, 30_000)) {
                return jedis.ping().startsWith(prefix);
              } catch (JedisDataException e) {
                return String.valueOf(e.getMessage()).startsWith(prefix);
              }
            });
  }

  private static String replyToSet(Jedis jedis, String key, long value) {
    try {
      return jedis.set(key, Long.toString(value));
    } catch (JedisDataException e) {
      return e.toString();
    }
  }

  private <T> List<T> concurrently(Function<Jedis, T> command) throws Exception {
    List<Future<T>> pending = new ArrayList<>();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int i = 0; i < 3; i++) {
        int port = firstPort + i;
        pending.add(
            threads.submit(() -> {
              try (Jedis jedis = new Jedis("127.0.0.1", port, 30_000)) {
                return command.apply(jedis);
              }
            }));
      }
    }
    List<T> results = new ArrayList<>();
    for (Future<T> result : pending) {
      results.add(result.get());
    }
    return results;
  }

  @Test
  void aSpringCounterContinuesFromItsStartValue() {
    String key = "invoice:id";
    List<Long> numbers =
        bySpring(
            firstPort,
            redis -> {
              ValueOperations<String, String> values = redis.opsForValue();
              assertEquals(true, values.setIfAbsent(key, "48211"));
              assertEquals(false, values.setIfAbsent(key, "7"));
              RedisAtomicLong counter =
                  new RedisAtomicLong(key, redis.getRequiredConnectionFactory());
              return List.of(
                  counter.get(),
                  counter.incrementAndGet(),
                  counter.addAndGet(RUN),
                  Long.valueOf(values.get(key)));
            });
    assertEquals(List.of(48_211L, 48_212L, 48_222L, 48_222L), numbers);
  }

  private void onAllNodes(Client client) throws Exception {
    long before = seen.isEmpty() ? 0 : seen.last();
    List<Future<List<Long>>> asked = new ArrayList<>();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int i = 0; i < 3; i++) {
        int port = firstPort + i;
        asked.add(threads.submit(() -> client.ask(port)));
      }
    }
    for (Future<List<Long>> answer : asked) {
      List<Long> numbers = answer.get();
      assertEquals(SINGLE + 1, numbers.size());
      assertTrue(numbers.getFirst() > before, "larger than all that anybody had");
      assertEquals(numbers.stream().sorted().toList(), numbers);
      long last = numbers.removeLast();
      LongStream.rangeClosed(last - RUN + 1, last).forEach(numbers::add);
      for (long number : numbers) {
        assertTrue(seen.add(number), () -> number + " was issued twice");
      }
    }
  }

  private static List<Long> incrementWithJedis(int port) {
    try (Jedis jedis = new Jedis("127.0.0.1", port)) {
      List<Long> numbers = new ArrayList<>();
      for (int i = 0; i < SINGLE / 2; i++) {
        numbers.add(jedis.incr(KEY));
      }
      try (Pipeline pipeline = jedis.pipelined()) {
        List<Response<Long>> answers = new ArrayList<>();
        for (int i = SINGLE / 2; i < SINGLE; i++) {
          answers.add(pipeline.incr(KEY));
        }
        answers.add(pipeline.incrBy(KEY, RUN));
        pipeline.sync();
        answers.forEach(answer -> numbers.add(answer.get()));
      }
      return numbers;
    }
  }

  private static List<Long> incrementWithLettuce(int port) {
    try (io.lettuce.core.RedisClient client =
            io.lettuce.core.RedisClient.create(RedisURI.create("127.0.0.1", port));
        StatefulRedisConnection<String, String> connection = client.connect()) {
      RedisCommands<String, String> commands = connection.sync();
      List<Long> numbers = new ArrayList<>();
      for (int i = 0; i < SINGLE; i++) {
        numbers.add(commands.incr(KEY));
      }
      numbers.add(commands.incrby(KEY, RUN));
      return numbers;
    }
  }

  private static List<Long> incrementWithSpring(int port) {
    return bySpring(
        port,
        redis -> {
          ValueOperations<String, String> values = redis.opsForValue();
          List<Long> numbers = new ArrayList<>();
          for (int i = 0; i < SINGLE; i++) {
            numbers.add(values.increment(KEY));
          }
          numbers.add(values.increment(KEY, RUN));
          return numbers;
        });
  }

  static List<Long> bySpring(int port, Function<StringRedisTemplate, List<Long>> asks) {
    LettuceConnectionFactory connections = new LettuceConnectionFactory("127.0.0.1", port);
    connections.start();
    try {
      return asks.apply(new StringRedisTemplate(connections));
    } finally {
      connections.destroy();
    }
  }
}
