package io.tidemark.tools.ship;

import static io.tidemark.tools.CommandRun.run;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.server.FakeNode;
import io.tidemark.tools.CommandRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests losses, restores and unrelated clusters, on a target that cluster "a" has filled. */
final class ShipHistoryTest {

  private static final String LOST = "{\"lost\":{}}\n";
  private static final String FORKED = "{\"forked\":{}}\n";
  private static final String RESTORED = "{\"forked\":{\"common\":\"a-1\"}}\n";

  @TempDir private Path folder;

  @AutoClose
  private final FakeNode node =
      FakeNode.answering(200, "").withHeader("Tidemark-Scope", "tenant:default");

  private String accepted = "other";

  private static String events(String... ids) {
    return Stream.of(ids)
        .map("{\"id\":\"%s\",\"time\":\"2026-12-22T10:00:00Z\"}\n"::formatted)
        .collect(Collectors.joining());
  }

  private String ship(int exit, String... pages) {
    Stream.of(pages).forEach(node::first);
    CommandRun run =
        run(
            "ship",
            "--once",
            "--to=" + folder,
            "--accept-cluster=" + accepted,
            "--endpoints",
            node.url());
    assertEquals(exit, run.exit(), run::toString);
    return run.err();
  }

  private void assertAdded(String... ids) throws IOException {
    assertEquals(
        events("a-1", "a-2") + events(ids),
        Files.readString(folder.resolve("events-2026-12-22.jsonl")));
  }

  @BeforeEach
  void fill() {
    ship(0, events("a-1", "a-2"));
  }

  @Test
  void aLossFailsOneRunAfterTheRestIsShipped() throws IOException {
    assertTrue(ship(1, LOST + events("a-7"), events("a-8")).contains("expired"));
    assertAdded("a-7", "a-8");
    ship(0);
  }

  @ParameterizedTest
  @ValueSource(strings = {LOST, FORKED, "{\"forked\":{\"lineage\":\"z\"}}\n"})
  void anUnrelatedClusterMustBeAccepted(String gap) throws IOException {
    String page = gap + events("b-5");
    assertTrue(ship(1, page, page).contains("--accept-cluster b"));
    assertAdded();
    accepted = "b";
    ship(0, page, page, events("b-5"));
    String all = FORKED + events("a-1", "a-2", "a-3");
    ship(0, all, events("a-3"), all, events("a-3"));
    assertAdded("b-5", "a-3");
  }

  @Test
  void aRestoredClusterAndItsOriginalTakeTurnsWithoutDuplicates() throws IOException {
    String restored = RESTORED + events("b-2");
    ship(0, restored, restored, restored);
    String original = FORKED + events("a-1", "a-2", "a-3");
    ship(0, original, events("a-3"), original, events("a-3"));
    restored += events("b-3");
    ship(0, restored, restored, events("b-3"), events("b-3"));
    assertTrue(node.calls().reversed().get(1).contains("after=b-2"), node.calls()::toString);
    assertAdded("b-2", "a-3", "b-3");
  }

  @Test
  void twoRestoresOfOneBackupContinueWithoutDuplicates() throws IOException {
    String first = RESTORED + events("b-2");
    ship(0, first, first, first);
    String all = FORKED + events("a-1", "c-2");
    ship(0, all, RESTORED + events("c-2"), all, RESTORED + events("c-2"));
    assertTrue(node.calls().reversed().get(1).contains("after=a-2"), node.calls()::toString);
    assertAdded("b-2", "c-2");
  }

  @Test
  void aRestoredClusterContinuesAfterTheCommonEventsHaveExpired() throws IOException {
    String page = "{\"forked\":{\"lineage\":\"a\"}}\n" + events("b-2");
    ship(0, page, page, page);
    assertAdded("b-2");
  }

  @Test
  void aQuietTenantsCursorPassesTheEventsOfOthers() {
    node.withHeader("Last-Event-ID", "a-9");
    ship(0);
    ship(0);
    assertTrue(node.calls().getLast().contains("after=a-9"), node.calls()::toString);
    node.withHeader("Last-Event-ID", "a-10");
    ship(0, events("a-10"));
    ship(0);
    assertTrue(node.calls().getLast().contains("after=a-10"), node.calls()::toString);
  }
}
