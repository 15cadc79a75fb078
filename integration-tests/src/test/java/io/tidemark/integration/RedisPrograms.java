package io.tidemark.integration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Clients of Redis that are programs of this machine.
 *
 * @param command prints a number a line, once {@code PORT} is the port
 */
record RedisPrograms(List<String> command) {

  private static final String PORT = "PORT";

  /** Where npm puts packages for all users. */
  private static final String NODE_PACKAGES = "/usr/local/lib/node_modules:/usr/lib/node_modules";

  /** Redis' own. */
  static RedisPrograms command(String key, int single, int run) {
    return new RedisPrograms(
        present(
            "redis-tools",
            List.of("redis-cli", "--version"),
            "sh",
            "-ec",
            "redis-cli -p PORT -r %d incr %s; redis-cli -p PORT incrby %s %d"
                .formatted(single, key, key, run)));
  }

  /** The usual client of Python, as Debian has it. */
  static RedisPrograms python(String key, int single, int run) {
    return python(
        """
        for _ in range(%d): print(client.incr('%s'))
        print(client.incr('%s', %d))
        """
            .formatted(single, key, key, run));
  }

  /** Runs a script that uses {@code client}, a connection of redis-py. */
  static RedisPrograms python(String script) {
    return new RedisPrograms(
        present(
            "python3-redis",
            List.of("/usr/bin/python3", "-c", "import redis"),
            "/usr/bin/python3",
            "-c",
            "import redis\nclient = redis.Redis(port=PORT, health_check_interval=1)\n" + script));
  }

  /** A usual client of Node.js. */
  static RedisPrograms node(String key, int single, int run) {
    return node(
        """
        for (let i = 0; i < %d; i++) console.log(await client.incr('%s'));
        console.log(await client.incrby('%s', %d));
        """
            .formatted(single, key, key, run));
  }

  /** Runs a script that uses {@code client}, a connection of ioredis. */
  static RedisPrograms node(String script) {
    return new RedisPrograms(
        present(
            "ioredis by npm install -g",
            List.of("node", "-e", "require('ioredis')"),
            "node",
            "-e",
            """
            const client = new (require('ioredis'))(PORT);
            (async () => {
              %s
              await client.quit();
            })();
            """
                .formatted(script)));
  }

  /** Starts a real Redis on loopback. */
  static Process startServer(int port, Path directory) throws IOException {
    return start(
        present(
            "redis-server",
            List.of("redis-server", "--version"),
            "redis-server",
            "--bind",
            "127.0.0.1",
            "--port",
            Integer.toString(port),
            "--dir",
            directory.toString()));
  }

  /** Skips the test where something is missing, except in CI. */
  private static List<String> present(String what, List<String> trial, String... command) {
    boolean there;
    try {
      there = start(trial).waitFor() == 0;
    } catch (IOException e) {
      there = false;
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
    assumeTrue(there || System.getenv("CI") != null, "install " + what);
    return List.of(command);
  }

  private static Process start(List<String> command) throws IOException {
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().merge("NODE_PATH", NODE_PACKAGES, (known, usual) -> known + ":" + usual);
    return builder.start();
  }

  List<Long> ask(int port) throws IOException, InterruptedException {
    Process process =
        start(command.stream().map(word -> word.replace(PORT, Integer.toString(port))).toList());
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, process.waitFor(), output);
    return output.lines().map(Long::valueOf).collect(Collectors.toList());
  }
}
