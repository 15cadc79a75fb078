package io.tidemark.tools.ship;

import static io.tidemark.tools.CommandRun.run;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.nimbusds.jose.JOSEException;
import io.tidemark.server.FakeNode;
import io.tidemark.tools.CommandRun;
import io.tidemark.tools.event.EventChainSample;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests changing a shipper's key between two runs. An empty scope leaves a target without a record,
 * as early versions did.
 */
final class ShipScopeTest {

  private static final String TIME = "2026-12-22T10:00:00Z";

  @TempDir private Path folder;
  private final EventChainSample sample;
  private final String own;
  private final String all;
  private final String later;

  ShipScopeTest() throws JOSEException {
    sample = new EventChainSample(TIME, TIME, TIME, TIME);
    own = sample.lines(0, 1) + sample.lines(2, 3);
    all = sample.lines(0, 1) + sample.lines(1, 2).replace("default", "beta") + sample.lines(2, 3);
    later = sample.lines(3, 4);
  }

  private CommandRun ship(String scope, List<String> pages, String... more) {
    try (FakeNode node = FakeNode.answering(200, "").withHeader("Tidemark-Scope", scope)) {
      pages.forEach(node::first);
      List<String> words =
          new ArrayList<>(List.of("ship", "--once", "--to=" + folder, "--endpoints", node.url()));
      words.addAll(List.of(more));
      return run(words.toArray(String[]::new));
    }
  }

  private String shipped() throws IOException {
    return Files.readString(folder.resolve("events-2026-12-22.jsonl"));
  }

  private static void assertEnds(int exit, String message, CommandRun run) {
    assertEquals(exit, run.exit(), run::toString);
    assertTrue(run.err().contains(message), run::toString);
  }

  @ParameterizedTest
  @ValueSource(strings = {"tenant:default", ""})
  void aWiderScopeIsRefusedIfEventsAreMissing(String first) throws IOException {
    assertEnds(0, "scope " + first, ship(first, List.of(own)));
    assertEnds(1, "lacks 1 earlier events", ship("cluster", List.of(later, all + later)));
    assertEquals(own, shipped());
    assertEnds(0, "scope cluster", ship("cluster", List.of(later), "--accept-scope=cluster"));
    assertEquals(own + later, shipped());
    assertEnds(0, "scope cluster", ship("cluster", List.of()));
  }

  @Test
  void aWiderScopeContinuesIfThereWasOnlyOneTenant() throws IOException {
    ship("tenant:default", List.of(sample.lines(0, 3)));
    assertEnds(0, "scope cluster", ship("cluster", List.of(later, sample.lines(0, 4))));
    assertEquals(sample.lines(0, 4), shipped());
  }

  @Test
  void aCompleteTargetOfAnOlderVersionContinues() throws IOException {
    ship("", List.of(all));
    assertEnds(0, "scope cluster", ship("cluster", List.of(later, all + later)));
    assertEquals(all + later, shipped());
    assertEnds(1, "filled with scope cluster", ship("tenant:default", List.of()));
  }

  @Test
  void archivedDaysAreNotMissing() throws IOException {
    ship("", List.of(sample.lines(2, 3)));
    String archived = sample.lines(0, 2).replace("2026-12-22", "2026-12-21");
    assertEnds(0, "scope cluster", ship("cluster", List.of(later, archived + sample.lines(2, 4))));
    assertEquals(sample.lines(2, 4), shipped());
  }

  @ParameterizedTest
  @ValueSource(strings = {"cluster", "tenant:beta"})
  void anotherTenantsScopeIsRefused(String first) throws IOException {
    ship(first, List.of(all));
    assertEnds(1, "--accept-scope tenant:default", ship("tenant:default", List.of(later)));
    assertEnds(
        1, "scope " + first, ship("tenant:default", List.of(later), "--accept-scope=cluster"));
    assertEquals(all, shipped());
  }

  @Test
  void anExportStatesItsScopeAndWhatItLacks() throws JOSEException {
    CommandRun whole = export("cluster", all);
    assertTrue(whole.out().contains("scope cluster"), whole::toString);
    assertFalse(whole.err().contains("lacks"), whole::toString);
    CommandRun part = export("tenant:default", own);
    assertTrue(part.out().contains("scope tenant:default"), part::toString);
    assertEnds(0, "lacks 1 events", part);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anExportEndsBeforeAnotherTenantsNewestEvent(boolean busy) throws JOSEException {
    try (FakeNode node =
        FakeNode.answering(200, "").withHeader("Last-Event-ID", sample.id(busy ? 3 : 2))) {
      node.first(sample.checkpoint(2)).first(sample.keys());
      node.first(sample.lines(0, 2) + (busy ? later : ""));
      node.first(sample.checkpoint(1)).first(sample.keys());
      String file = folder.resolve("export.jsonl").toString();
      assertEnds(0, "", run("events", "export", file, "--endpoints", node.url()));
      assertEnds(0, "", run("events", "verify", file));
    }
  }

  private CommandRun export(String scope, String lines) throws JOSEException {
    try (FakeNode node = FakeNode.answering(200, "").withHeader("Tidemark-Scope", scope)) {
      node.first(sample.checkpoint(2)).first(sample.keys()).first(lines);
      String file = folder.resolve("export.jsonl").toString();
      return run("events", "export", file, "--force", "--endpoints", node.url());
    }
  }
}
