package io.tidemark.tools.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The manual's example programs number invoices correctly while they and a node are killed at
 * random points.
 */
@UsesSharedCluster
@Tag("slow")
final class ExamplesIT {
  private static final Path EXAMPLES = Path.of("..", "examples").toAbsolutePath().normalize();
  private static final int ORDERS = 120;
  private static final int KILLS = 8;
  private static final long RUN_SECONDS_MAX = 120;

  private final RealCluster cluster = SharedCluster.get();

  private String endpoints() {
    return cluster.nodes().stream()
        .map(node -> "http://127.0.0.1:" + node.httpPort())
        .collect(Collectors.joining(","));
  }

  /**
   * Runs a program on the orders, and kills it if it takes longer.
   *
   * @return whether it processed all of them
   */
  private boolean runs(List<String> command, Path orders, long millisMax)
      throws IOException, InterruptedException {
    Path output = cluster.directory().resolve("example.log");
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .redirectInput(orders.toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile());
    builder.environment().put("TIDEMARK_ENDPOINTS", endpoints());
    Process process = builder.start();
    if (process.waitFor(millisMax, TimeUnit.MILLISECONDS)) {
      assertEquals(0, process.exitValue(), () -> text(output));
      return true;
    }
    process.toHandle().destroyForcibly();
    process.waitFor();
    return false;
  }

  private static String text(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      return e.toString();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "python3, invoices.py, 700",
    "node, invoices.mjs, 700",
    "java, Invoices.java, 3000",
  })
  void eachPaidOrderGetsOneNumberAndNoneIsLost(String program, String source, int millis)
      throws Exception {
    cluster.put("invoices", "{\"kind\":\"sequence\",\"mode\":\"gapless\"}");
    long before = gaps().path("issued").asLong();
    String interpreter =
        program.equals("java")
            ? Path.of(System.getProperty("java.home"), "bin", "java").toString()
            : program;
    Path books = cluster.directory().resolve(source + ".books");
    List<String> command =
        List.of(interpreter, EXAMPLES.resolve(source).toString(), books.toString());
    List<String> ids =
        IntStream.range(0, ORDERS)
            .mapToObj(i -> "%s-%d%s".formatted(program, i, i % 10 == 9 ? "-declined" : ""))
            .toList();
    Path orders = Files.write(cluster.directory().resolve(source + ".orders"), ids);
    RandomGenerator random = RandomGenerator.getDefault();
    for (int kill = 0; kill < KILLS; kill++) {
      if (kill == KILLS / 2) {
        RealNode victim = cluster.awaitLeader();
        victim.kill();
        cluster.start(victim);
      }
      var _ = runs(command, orders, 50 + random.nextInt(millis));
    }
    assertTrue(runs(command, orders, TimeUnit.SECONDS.toMillis(RUN_SECONDS_MAX)));

    Map<String, String> numbers = new TreeMap<>();
    for (String line : Files.readAllLines(books)) {
      String[] cells = line.split("\t", -1);
      assertNull(numbers.put(cells[0], cells[1]), line);
    }
    assertEquals(new TreeSet<>(ids), numbers.keySet());
    int paid = ORDERS / 10 * 9;
    Set<String> given =
        IntStream.rangeClosed(1, paid)
            .mapToObj(i -> Long.toString(before + i))
            .collect(Collectors.toSet());
    numbers.values().removeIf("-"::equals);
    assertEquals(given, Set.copyOf(numbers.values()));
    JsonNode gaps = gaps();
    assertEquals(before + paid, gaps.path("issued").asLong(), gaps::toString);
    assertEquals("0", gaps.path("explained").asText(), gaps::toString);
    assertTrue(gaps.path("complete").asBoolean(), gaps::toString);
  }

  private JsonNode gaps() {
    return cluster.node(0).get("/v1/namespaces/invoices/gaps").json();
  }
}
