package io.tidemark.integration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisCommandExecutionException;
import io.lettuce.core.RedisURI;
import io.lettuce.core.SetArgs;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.api.sync.RedisCommands;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.springframework.data.redis.core.RedisOperations;
import org.springframework.data.redis.core.SessionCallback;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Transaction;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.params.SetParams;

/** Transactions and dated keys as each client library sends them. Run by {@link RedisIT}. */
final class RedisTransactions {

  private static final int DAY = 86_400;

  private RedisTransactions() {}

  static void jedis(int port) {
    String key = "jedis:20261225";
    try (Jedis jedis = new Jedis("127.0.0.1", port)) {
      assertEquals(List.of("OK", 1L, 11L), createAndIncrement(jedis, key));
      Transaction twoKeys = jedis.multi();
      twoKeys.incr(key);
      twoKeys.incr("other");
      String error = assertThrows(JedisDataException.class, twoKeys::exec).getMessage();
      assertTrue(error.contains("one key only"), error);
      assertEquals(12, jedis.incr(key));
      assertEquals(1, jedis.pexpire(key, 1));
      assertEquals(-1, jedis.ttl(key));
    }
  }

  private static List<Object> createAndIncrement(Jedis jedis, String key) {
    Transaction transaction = jedis.multi();
    transaction.set(key, "0", SetParams.setParams().nx().ex(DAY));
    transaction.incr(key);
    transaction.incrBy(key, 10);
    return transaction.exec();
  }

  /** Lettuce speaks RESP3. */
  static void lettuce(int port) {
    String key = "lettuce:20261225";
    try (RedisClient client = RedisClient.create(RedisURI.create("127.0.0.1", port));
        StatefulRedisConnection<String, String> connection = client.connect()) {
      RedisCommands<String, String> redis = connection.sync();
      redis.multi();
      redis.set(key, "0", SetArgs.Builder.nx().ex(DAY));
      redis.incr(key);
      redis.expire(key, DAY);
      assertEquals(List.of("OK", 1L, true), redis.exec().stream().toList());
      redis.watch(key);
      redis.multi();
      redis.incr(key);
      String error = assertThrows(RedisCommandExecutionException.class, redis::exec).getMessage();
      assertTrue(error.contains("WATCH"), error);
      assertEquals(2, redis.incr(key));
    }
  }

  static void spring(int port) {
    String key = "spring:20261225";
    SessionCallback<List<Object>> transaction =
        new SessionCallback<>() {
          @Override
          @SuppressWarnings("unchecked")
          public <K, V> List<Object> execute(RedisOperations<K, V> operations) {
            operations.multi();
            operations.opsForValue().increment((K) key);
            operations.expire((K) key, Duration.ofDays(1));
            return operations.exec();
          }
        };
    List<Long> results =
        RedisIT.bySpring(
            port,
            redis -> {
              assertEquals(true, redis.opsForValue().setIfAbsent(key, "0", Duration.ofDays(1)));
              assertEquals(List.of(1L, true), redis.execute(transaction));
              assertEquals(true, redis.expireAt(key, Instant.EPOCH));
              return List.of(redis.getExpire(key), redis.opsForValue().increment(key));
            });
    assertEquals(List.of(-1L, 2L), results);
  }

  static void python(int port) throws Exception {
    String script =
        """
        k = 'python:20261225'
        print(*client.pipeline().incr(k).execute())
        print(client.pipeline().incr(k).expire(k, 86400).execute()[0])
        print(client.pipeline().set(k, 0, ex=86400, nx=True).incr(k).execute()[1])
        try: client.pipeline().incr(k).incr('other').execute()
        except redis.ResponseError as e: assert 'transaction=False' in str(e), e
        try: client.transaction(lambda p: (p.multi(), p.incr(k)), k)
        except redis.ResponseError as e: assert 'WATCH' in str(e), e
        print(*client.pipeline().incr(k).incr(k).ttl(k).execute(), sep='\\n')
        """;
    assertEquals(List.of(1L, 2L, 3L, 4L, 5L, -1L), RedisPrograms.python(script).ask(port));
  }

  static void node(int port) throws Exception {
    String script =
        """
        const k = 'node:20261225';
        console.log((await client.multi().incr(k).expire(k, 86400).exec())[0][1]);
        console.log((await client.multi().set(k, 0, 'EX', 86400, 'NX').incr(k).exec())[1][1]);
        await require('assert').rejects(client.multi().incr(k).incr('other').exec(), /EXECABORT/);
        console.log(await client.incr(k));
        console.log(await client.ttl(k));
        """;
    assertEquals(List.of(1L, 2L, 3L, -1L), RedisPrograms.node(script).ask(port));
  }

  /** At midnight all clients create the same key: one wins, and each gets its own block. */
  static void race(int firstPort, int nodes) throws Exception {
    int clients = 2 * nodes;
    CyclicBarrier midnight = new CyclicBarrier(clients);
    List<Future<List<Object>>> results = new ArrayList<>();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int i = 0; i < clients; i++) {
        int port = firstPort + i % nodes;
        results.add(
            threads.submit(() -> {
              midnight.await();
              try (Jedis jedis = new Jedis("127.0.0.1", port, 30_000)) {
                return createAndIncrement(jedis, "race:20261226");
              }
            }));
      }
    }
    int winners = 0;
    List<Long> firsts = new ArrayList<>();
    for (Future<List<Object>> future : results) {
      List<Object> result = future.get();
      assertTrue(result.stream().noneMatch(Exception.class::isInstance), result::toString);
      winners += "OK".equals(result.getFirst()) ? 1 : 0;
      assertEquals((Long) result.get(1) + 10, result.get(2));
      firsts.add((Long) result.get(1));
    }
    assertEquals(1, winners);
    firsts.sort(null);
    for (int i = 1; i < clients; i++) {
      assertTrue(firsts.get(i) > firsts.get(i - 1) + 10, firsts::toString);
    }
  }
}
