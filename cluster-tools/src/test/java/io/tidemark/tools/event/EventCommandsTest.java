package io.tidemark.tools.event;

import static io.tidemark.tools.CommandRun.run;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.nimbusds.jose.JOSEException;
import io.tidemark.server.FakeNode;
import io.tidemark.tools.CommandRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the event commands against a fake node. */
final class EventCommandsTest {

  private static final int EVENTS = 20;

  @TempDir private Path folder;
  private Path file = Path.of("");
  private final EventChainSample sample;

  EventCommandsTest() throws JOSEException {
    String[] times = new String[EVENTS + 1];
    Arrays.fill(times, "2026-12-22T10:00:00Z");
    this.sample = new EventChainSample(times);
  }

  /** Events after the checkpoint are left out of the file. */
  @BeforeEach
  void export() throws JOSEException {
    file = folder.resolve("events.jsonl");
    try (FakeNode node = FakeNode.answering(200, "")) {
      node.first(sample.checkpoint(EVENTS - 1))
          .first(sample.keys())
          .first(sample.lines(0, 7))
          .first(sample.lines(7, EVENTS + 1));
      CommandRun export = run("events", "export", file.toString(), "--endpoints", node.url());
      assertEquals(0, export.exit(), export::err);
      assertTrue(export.out().contains("%d events".formatted(EVENTS)), export::out);
      assertTrue(node.calls().get(3).contains("after=" + sample.id(6)));
    }
  }

  private CommandRun verify(String... more) {
    List<String> arguments = new ArrayList<>(List.of("events", "verify", file.toString()));
    arguments.addAll(List.of(more));
    return run(arguments.toArray(String[]::new));
  }

  @Test
  void aCompleteExportIsVerifiedWithoutACluster() throws IOException {
    assertEquals(0, verify().exit(), verify()::err);
    Path known = Files.writeString(folder.resolve("jwks.json"), sample.keys());
    assertEquals(0, verify("--keys", known.toString()).exit());
    Files.writeString(known, "{\"keys\":[]}");
    assertEquals(1, verify("--keys", known.toString()).exit());
  }

  @Test
  void everyChangedByteIsDetected() throws IOException {
    byte[] whole = Files.readAllBytes(file);
    Random random = new Random(28);
    for (int i = 0; i < 200; i++) {
      byte[] changed = whole.clone();
      int place = random.nextInt(whole.length);
      changed[place] ^= (byte) (1 + random.nextInt(255));
      Files.write(file, changed);
      CommandRun run = verify();
      assertEquals(1, run.exit(), () -> "byte %d: %s".formatted(place, run));
    }
  }

  @Test
  void theTableShowsWhatAChangeChanged() {
    String line =
        """
        {"id":"c-1","changes":[{"field":"retention","from":"9d","to":"1d"},{"field":"labels"}]}
        """;
    try (FakeNode node = FakeNode.answering(200, line)) {
      CommandRun table = run("events", "list", "--limit=1", "--endpoints", node.url());
      assertTrue(table.out().endsWith("retention from 9d to 1d, labels\n"), table::out);
    }
  }

  @Test
  void missingEventsAreReported() throws IOException {
    List<String> all = Files.readAllLines(file);
    all.remove(4);
    Files.write(file, all);
    assertTrue(verify().err().contains("events are missing between"), verify()::err);
    all = Files.readAllLines(file);
    Files.write(file, all.subList(1, all.size()));
    assertTrue(verify().err().contains("events are missing"), verify()::err);
    Files.writeString(file, sample.lines(0, 3));
    assertTrue(verify().err().contains("no signature at its end"), verify()::err);
  }

  @Test
  void aPersonIsShownAndErased() {
    try (FakeNode node = FakeNode.answering(200, "{\"principal\":\"token:corp:ann\"}")) {
      CommandRun shown = run("events", "person", "person:1f", "--endpoints", node.url());
      assertTrue(shown.out().contains("token:corp:ann"), shown::toString);
      run("events", "person", "person:1f", "--erase", "--endpoints", node.url());
      assertEquals("GET /v1/events/persons/person%3A1f application/json", node.calls().get(0));
      assertTrue(node.calls().get(1).startsWith("DELETE /v1/events/persons/person%3A1f"));
    }
  }

  @Test
  void aFilteredListContinuesAfterAnEmptyPageUpToItsLimit() {
    try (FakeNode node =
        FakeNode.answering(200, sample.lines(0, EVENTS))
            .withHeader("Tidemark-More", "true")
            .withHeader("Last-Event-ID", "c-9")) {
      node.first("");
      CommandRun list =
          run(
              "events",
              "list",
              "--newest",
              "--object",
              "a b",
              "--limit",
              "3",
              "-o",
              "json",
              "--endpoints",
              node.url());
      assertEquals(sample.lines(0, 3).strip(), list.out().strip(), list::err);
      assertTrue(
          node.calls().get(1).contains("order=newest&object=a+b&before=c-9"),
          node.calls()::toString);
      assertEquals(2, run("events", "list", "--newest", "--follow").exit());
    }
  }

  @Test
  void theListShowsActionsAndObjects() {
    try (FakeNode node = FakeNode.answering(200, "")) {
      node.first(sample.lines(0, EVENTS));
      CommandRun list = run("events", "list", "--endpoints", node.url());
      assertEquals(0, list.exit(), list::err);
      assertTrue(list.out().lines().anyMatch(line -> line.contains("namespace.created  n19")));
    }
  }

  @Test
  void onlyTheTableNamesTheDocuments() {
    String line =
        """
        {"id":"c-1","action":"transaction.cancelled","ids":[{"first":"A-1","last":"A-3"}]}
        """;
    try (FakeNode node = FakeNode.answering(200, line)) {
      CommandRun table = run("events", "list", "--limit=1", "--endpoints", node.url());
      run("events", "list", "--limit=1", "-o", "json", "--endpoints", node.url());

      assertTrue(table.out().endsWith("A-1 to A-3\n"), table::out);
      assertEquals(
          List.of(true, false),
          node.calls().stream().map(call -> call.contains("include_ids=true")).toList());
    }
  }

  @Test
  void filtersAndTheOrderAreSentToTheNode() {
    try (FakeNode node = FakeNode.answering(200, "")) {
      CommandRun list = run("events", "list", "--from=yesterday", "--endpoints", node.url());
      assertEquals(0, list.exit(), list::err);
      assertTrue(
          node.calls().getLast().contains("order=oldest&from=yesterday"), node.calls()::toString);
    }
  }
}
