package io.tidemark.integration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.tidemark.server.FakeNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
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
import org.junit.jupiter.params.provider.FieldSource;

/**
 * The manual's example programs number invoices correctly while they and a node are killed at
 * random points, charge only open orders, and retry only what can succeed.
 */
@UsesSharedCluster
@Tag("slow")
final class ExamplesIT {
  private static final Path EXAMPLES = Path.of("..", "examples").toAbsolutePath().normalize();
  private static final int ORDERS = 120;
  private static final int KILLS = 8;
  private static final long RUN_SECONDS_MAX = 120;
  static final List<String> SOURCES = List.of("invoices.py", "invoices.mjs", "Invoices.java");
  private static final String GAPLESS = "{\"kind\":\"sequence\",\"mode\":\"gapless\"}";

  private final RealCluster cluster = SharedCluster.get();

  private String endpoints() {
    return cluster.nodes().stream()
        .map(node -> "http://127.0.0.1:" + node.httpPort())
        .collect(Collectors.joining(","));
  }

  private static List<String> command(String source, Path books) {
    String interpreter =
        switch (source.substring(source.indexOf('.'))) {
          case ".py" -> "python3";
          case ".mjs" -> "node";
          default -> Path.of(System.getProperty("java.home"), "bin", "java").toString();
        };
    return List.of(interpreter, EXAMPLES.resolve(source).toString(), books.toString());
  }

  private static Process start(List<String> command, String endpoints, Path orders, Path output)
      throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .redirectInput(orders.toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile());
    builder.environment().put("TIDEMARK_ENDPOINTS", endpoints);
    return builder.start();
  }

  private record Run(int exitCode, String output, List<String> books) {
    List<String> charged() {
      return output
          .lines()
          .filter(line -> line.startsWith("charging "))
          .map(line -> line.substring("charging ".length()))
          .toList();
    }
  }

  /** Runs a program to its end, with empty books. */
  private Run run(String source, String endpoints, List<String> orders) throws Exception {
    Path directory = Files.createTempDirectory(cluster.directory(), "example-");
    Path books = Files.createFile(directory.resolve("books"));
    Path output = directory.resolve("output");
    Process process =
        start(
            command(source, books),
            endpoints,
            Files.write(directory.resolve("orders"), orders),
            output);
    try {
      assertTrue(process.waitFor(RUN_SECONDS_MAX, TimeUnit.SECONDS), () -> text(output));
      return new Run(process.exitValue(), text(output), Files.readAllLines(books));
    } finally {
      process.destroyForcibly();
    }
  }

  /**
   * Runs a program on the orders, and kills it if it takes longer.
   *
   * @return whether it processed all of them
   */
  private boolean runs(List<String> command, Path orders, long millisMax)
      throws IOException, InterruptedException {
    Path output = cluster.directory().resolve("example.log");
    Process process = start(command, endpoints(), orders, output);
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
    cluster.put("invoices", GAPLESS);
    long before = gaps().path("issued").asLong();
    Path books = cluster.directory().resolve(source + ".books");
    List<String> command = command(source, books);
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

  @ParameterizedTest
  @FieldSource("SOURCES")
  void anOrderThatHasEndedIsNotCharged(String source) throws Exception {
    cluster.put("invoices", GAPLESS);
    String voided = source + "-voided";
    String neverOpened = source + "-never-opened";
    String committed = source + "-committed";
    String fresh = source + "-fresh";
    String reserve = "{\"reserve\":[{\"namespace\":\"invoices\"}],\"ttl\":\"1d\"}";
    var _ = transaction("PUT", voided, reserve);
    var _ = transaction("POST", voided + "/void", "{}");
    var _ = transaction("POST", neverOpened + "/void", "{}");
    var _ = transaction("PUT", committed, reserve);
    long number = transaction("POST", committed + "/commit", "{}").at("/reserved/0/ids/0").asLong();

    Run run = run(source, endpoints(), List.of(voided, neverOpened, committed, fresh));

    assertEquals(0, run.exitCode(), run::output);
    assertEquals(List.of(fresh), run.charged());
    assertEquals(
        List.of(
            voided + "\t-",
            neverOpened + "\t-",
            committed + "\t" + number,
            fresh + "\t" + (number + 1)),
        run.books());
  }

  @ParameterizedTest
  @FieldSource("SOURCES")
  void quotasAreAwaitedUndecidedOrdersSkippedAndAnExhaustedSequenceStopsTheRun(String source)
      throws Exception {
    String open = "{\"state\":\"open\",\"attempt\":\"1\"}";
    try (FakeNode node =
        FakeNode.answering(507, problem("sequence_exhausted", false))
            .withHeader("Content-Type", "application/problem+json")
            .withHeader("Retry-After", "1")
            .first(429, problem("limit_reached", true))
            .first(200, open)
            .first(503, problem("no_quorum", false))
            .first(200, "{\"state\":\"committed\",\"reserved\":[{\"ids\":[\"17\"]}]}")
            .first(200, "{\"state\":\"unknown\"}")
            .first(200, open)
            .first(409, problem("transaction_ended", false))) {
      long started = System.nanoTime();
      Run run = run(source, node.url(), List.of("paid", "restored", "overtaken", "last", "never"));

      assertTrue(Duration.ofNanos(System.nanoTime() - started).toSeconds() >= 2, "no Retry-After");
      assertEquals(1, run.exitCode(), run::output);
      assertEquals(List.of("paid", "overtaken"), run.charged());
      assertEquals(List.of("paid\t17"), run.books());
      assertEquals(8, node.calls().size(), node.calls()::toString);
      assertLinesMatch(
          List.of(
              "retrying PUT /v1/transactions/paid in (1 s|1000 ms)",
              "retrying POST /v1/transactions/paid/commit in (1 s|1000 ms)",
              "restored is left for the next run: its state is unknown",
              "overtaken ended while it was being charged; check its payment: .*",
              "stopped at PUT /v1/transactions/last: 507 about sequence_exhausted"),
          run.output().lines().filter(line -> !line.startsWith("charging ")).toList());
    }
  }

  private static String problem(String code, boolean retryable) {
    return "{\"code\":\"%s\",\"detail\":\"about %s\",\"retryable\":%b}"
        .formatted(code, code, retryable);
  }

  private JsonNode transaction(String method, String path, String body) {
    Answer response = cluster.node(0).call(method, "/v1/transactions/" + path, Map.of(), body);
    assertTrue(response.status() < 300, response::toString);
    return response.json();
  }

  private JsonNode gaps() {
    return cluster.node(0).get("/v1/namespaces/invoices/gaps").json();
  }
}
