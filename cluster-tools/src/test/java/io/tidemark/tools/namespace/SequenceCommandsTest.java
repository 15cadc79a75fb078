package io.tidemark.tools.namespace;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.server.FakeNode;
import io.tidemark.tools.CommandRun;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Gaps, series, periods and dry runs, against a fake node. */
final class SequenceCommandsTest {

  @AutoClose private final FakeNode node = FakeNode.answering(200, "{\"gaps\":[],\"series\":null}");

  private CommandRun run(String line) {
    return CommandRun.run((line + " --endpoints " + node.url()).split(" ", -1));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          gaps explain a 1 3 --reason lost           | a/gaps/explain application/json {"first":"1","last":"3","reason":"lost"}
          gaps explain --reason=lost explain 1       | explain/gaps/explain application/json {"first":"1","reason":"lost"}
          gaps explain                               | explain/gaps?limit=
          gaps --period 2026 explain                 | explain/gaps?period=2026&
          gaps a --series explain                    | a/gaps?series=explain&
          gaps a --from 2026-01-01 --to 2026-01-31   | a/gaps?from=2026-01-01&to=2026-01-31&
          namespace continue a --after 7 --dry-run   | a/continue application/json {"after":"7","dry_run":true}
          namespace raise a 7 --dry-run              | a/raise application/json {"to":"7","dry_run":true}
          namespace set a allowed_series=A,B         | a application/json {"allowed_series":["A","B"]}
          namespace set a allowed_series=            | a application/json {"allowed_series":[]}
          """)
  void aCommandSendsItsRequest(String line, String request) {
    CommandRun finished = run(line);

    assertEquals(0, finished.exit(), finished.err());
    assertTrue(
        node.calls().getLast().contains("/v1/namespaces/" + request), node.calls()::toString);
  }

  @ParameterizedTest
  @CsvSource({"gaps, NAME", "gaps explain a 1, --reason"})
  void aMissingArgumentIsNamed(String line, String missing) {
    CommandRun finished = run(line);

    assertEquals(2, finished.exit());
    assertTrue(finished.err().lines().findFirst().orElseThrow().contains(missing), finished.err());
  }

  @Test
  void aReportWithMissingNumbersIsNotCalledComplete() {
    node.first(
        "{\"name\":\"a\",\"issued\":\"2\",\"unexplained\":\"3\",\"complete\":true,\"gaps\":[]}");

    String out = run("gaps a").out();

    assertTrue(out.contains("2 issued, 0 explained, 3 unexplained\n"), out);
    assertTrue(out.contains("tidemark gaps explain a "), out);
    assertFalse(out.contains("complete"), out);
  }

  @Test
  void continuePrintsTheNextIdAndItsWarnings() {
    node.first("{\"next_id\":\"x/8\",\"warnings\":[\"series x is new\"]}");

    CommandRun finished = run("namespace continue a --after x/7");

    assertTrue(finished.out().contains("x/8"), finished.out());
    assertEquals("warning: series x is new\n", finished.err());
  }

  @Test
  void aDryRunOfResumeShowsTheNextIdsAndNeedsNoConfirmation() {
    node.first("{\"held\":true,\"lines\":[{\"next_id\":\"R-9\"}]}").first("{\"lines\":[]}");

    CommandRun finished = run("namespace resume a --dry-run");

    assertEquals(0, finished.exit(), finished.err());
    assertTrue(finished.err().contains("R-9"), finished.err());
    assertTrue(node.calls().getLast().endsWith("\"dry_run\":true}"), node.calls()::toString);
  }

  @Test
  void seriesAndPeriodsArePrintedAsRows() {
    node.first("{\"series\":[{\"series\":\"A\",\"last_id\":\"A/1\",\"next_id\":\"A/2\"}]}")
        .first(
            "{\"periods\":[{\"period\":\"2025\",\"from\":\"2025-01-01\",\"to\":\"2025-12-31\"}]}");

    assertEquals("A\t-\tA/1\tA/2\n", run("namespace series a -o plain").out());
    assertEquals(
        "2025\t2025-01-01\t2025-12-31\tfalse\n", run("namespace periods a -o plain").out());
  }
}
