package io.tidemark.integration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.integration.Guide.Step;
import io.tidemark.tools.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.Year;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Follows the guides in the order of the manual's index, in one shell and on one cluster. Each
 * command must print what its {@link Guide} says, and succeed unless that is an error.
 *
 * <p>The guides must work on any date. So the test runs in the middle of next year, and changes no
 * date or year in a command.
 */
@ExtendWith(ClusterLogs.class)
@Tag("release")
final class GuidesIT {
  private static final Path DOCS = Path.of("..", "docs");
  private static final Pattern GUIDE_IN_INDEX =
      Pattern.compile("(?m)^\\| \\[.+?]\\((guides/.+?)\\)");
  private static final Pattern ROOT_KEY = Pattern.compile("(?m)\\btmk_\\w{20,}");
  private static final Duration WEBHOOK_MAX = Duration.ofSeconds(20);

  /** The nodes' and the shell's date. In July, {@code late=31d} keeps no earlier year open. */
  @SuppressWarnings("TimeInStaticInitializer") // Only the year is read, and any later one would do.
  private static final LocalDate TODAY = Year.now(ZoneOffset.UTC).plusYears(1).atMonth(7).atDay(15);

  /** The current year in the outputs that the guides show. */
  private static final int SAMPLE_YEAR = 2026;

  /** The year of an invoice number, or a yearly period. */
  private static final Pattern YEAR =
      Pattern.compile("\\b20\\d\\d(?=-\\d{6}\\b)|(?<=\"period\":\")20\\d\\d");

  private static final Pattern DATE = Pattern.compile("\\d{4}-\\d\\d-\\d\\d");

  /** The console's guide has no command to run. The others need more servers: see their tests. */
  private static final Set<String> LEFT_OUT =
      Set.of(
          "guides/console.md",
          "guides/definitions.md",
          "guides/postgresql-sequences.md",
          "guides/redis.md",
          "guides/shipping-events.md",
          "guides/testing.md");

  /**
   * Sets the date, makes an HTTP error fail the command, shortens the benchmark, and accepts a slow
   * check.
   */
  private static final String FUNCTIONS =
      """
      date() { command date -d "$TODAY" "$@"; }
      curl() {
        [ "$1" != --fail ] || shift
        command curl --fail-with-body -sS "$@"
      }
      tidemark() {
        case $1 in
          bench) "$LAUNCHER" "$@" --duration 1 --warm-up 1 ;;
          check) "$LAUNCHER" "$@" || [ $? = 1 ] ;;
          *) "$LAUNCHER" "$@" ;;
        esac
      }
      """;

  @AutoClose private final RealCluster cluster = RealCluster.of(3);
  private final int receiverPort = FreePorts.row(1);

  /** What a reader would copy from earlier output, by the guide's sample of it. */
  private final Map<String, String> copied = new HashMap<>();

  @Test
  void theGuidesWorkOneAfterAnother() throws IOException {
    FakeClocks.of(cluster).startClusterAt(TODAY.atTime(10, 0).toInstant(ZoneOffset.UTC));
    List<String> pages =
        GUIDE_IN_INDEX
            .matcher(Files.readString(DOCS.resolve("README.md")))
            .results()
            .map(link -> link.group(1))
            .filter(page -> !LEFT_OUT.contains(page))
            .toList();
    assertEquals("guides/quickstart.md", pages.getFirst());
    List<String> failures = new ArrayList<>();
    try (Terminal terminal = openTerminal()) {
      for (String page : pages) {
        Guide guide = Guide.parse(adapted(Files.readString(DOCS.resolve(page))));
        assertFalse(guide.steps().isEmpty(), page + " has no commands");
        for (Map.Entry<String, String> file : guide.files().entrySet()) {
          Files.writeString(cluster.directory().resolve(file.getKey()), file.getValue());
        }
        for (Step step : guide.steps()) {
          if (!works(step, terminal)) {
            failures.add(
                "%s: %s\nstated: %s\nprinted: %s"
                    .formatted(page, step.command(), step.output(), terminal.output()));
          }
        }
      }
    }
    assertTrue(failures.isEmpty(), () -> String.join("\n", failures));
  }

  private Terminal openTerminal() throws IOException {
    String endpoints =
        cluster.nodes().stream()
            .map(node -> "http://127.0.0.1:" + node.httpPort())
            .collect(Collectors.joining(","));
    Terminal terminal =
        new Terminal(
            cluster.directory(),
            Map.of(
                "LAUNCHER",
                RealProcess.launcher().toString(),
                "TIDEMARK_ENDPOINTS",
                endpoints,
                "TODAY",
                TODAY.toString()));
    assertEquals(0, terminal.run(FUNCTIONS));
    return terminal;
  }

  /** Moves a guide to this cluster's ports. */
  private String adapted(String page) {
    String text = page.replace("./tidemark ", "tidemark ");
    text = text.replaceAll("\\b9000\\b", Integer.toString(receiverPort));
    for (int i = 0; i < cluster.nodes().size(); i++) {
      text = text.replace("localhost:" + (8080 + i), "127.0.0.1:" + cluster.node(i).httpPort());
    }
    return text;
  }

  private static String inCurrentYear(String output) {
    int shift = TODAY.getYear() - SAMPLE_YEAR;
    return YEAR.matcher(output)
        .replaceAll(year -> Integer.toString(Integer.parseInt(year.group()) + shift));
  }

  private boolean works(Step step, Terminal terminal) throws IOException {
    String command = step.command();
    assertFalse(
        command.contains("curl ") && !command.contains("127.0.0.1:"),
        () -> "put <!-- not run: REASON --> before a request to another host: " + step.command());
    for (Map.Entry<String, String> value : copied.entrySet()) {
      command = command.replace(value.getKey(), value.getValue());
    }
    boolean isError = step.output().contains("\"code\":");
    if ((terminal.run(command) != 0) != isError) {
      return false;
    }
    if (command.startsWith("tidemark access ")) {
      ROOT_KEY
          .matcher(terminal.output())
          .results()
          .forEach(key -> copied.put("tmk_...", key.group()));
    }
    StatedOutput stated = new StatedOutput(inCurrentYear(step.output()));
    try {
      copied.putAll(
          Awaitility.await()
              .atMost(WEBHOOK_MAX) // The output may be that of a receiver.
              .pollDelay(Duration.ZERO)
              .until(() -> stated.findIn(terminal.output()), Optional::isPresent)
              .orElseThrow());
      copied.keySet().removeIf(DATE.asMatchPredicate());
      return true;
    } catch (ConditionTimeoutException e) {
      return false;
    }
  }
}
