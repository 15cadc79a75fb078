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
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Ships two days of events to a directory. */
final class ShipCommandTest {

  @TempDir private Path folder;
  private final EventChainSample sample;

  ShipCommandTest() throws JOSEException {
    this.sample =
        new EventChainSample(
            "2026-12-22T10:00:00Z",
            "2026-12-22T11:00:00Z",
            "2026-12-23T00:00:01Z",
            "2026-12-23T09:00:00Z");
  }

  private CommandRun ship(FakeNode node) {
    return run("ship", "--to", folder.toString(), "--once", "--endpoints", node.url());
  }

  private List<String> names() throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files
          .map(file -> String.valueOf(file.getFileName()))
          .filter(name -> name.startsWith("events-"))
          .sorted()
          .toList();
    }
  }

  @Test
  void eachDayGetsAVerifiableFile() throws IOException, JOSEException {
    try (FakeNode node = FakeNode.answering(200, "")) {
      node.first(sample.lines(0, 3)).first(sample.checkpoint(1)).first(sample.keys());
      CommandRun run = ship(node);
      assertEquals(0, run.exit(), run::toString);
      assertEquals(List.of("events-2026-12-22.jsonl.gz", "events-2026-12-23.jsonl"), names());
      CommandRun verified =
          run("events", "verify", folder.resolve("events-2026-12-22.jsonl.gz").toString());
      assertEquals(0, verified.exit(), verified::toString);
    }
  }

  @Test
  void resumesAfterACrashInTheMiddleOfALine() throws IOException {
    try (FakeNode node = FakeNode.answering(200, "")) {
      node.first(sample.lines(0, 1));
      assertEquals(0, ship(node).exit());
      Path file = folder.resolve("events-2026-12-22.jsonl");
      Files.writeString(file, sample.lines(1, 2).substring(0, 30), StandardOpenOption.APPEND);
      node.first(sample.lines(1, 2));
      assertEquals(0, ship(node).exit());
      assertEquals(sample.lines(0, 2), Files.readString(file));
      assertTrue(node.calls().get(2).contains("after=" + sample.id(0)), node.calls()::toString);
    }
  }

  @Test
  void anUnknownUrlIsNotTreatedAsADirectory() {
    CommandRun run = run("ship", "--to", "mysql://db/audit");
    assertEquals(1, run.exit());
    assertTrue(run.err().contains("mysql://"), run::toString);
  }

  @Test
  void unparsableCredentialsAreNotPrinted() throws IOException {
    Path login = folder.resolve("client.properties");
    Files.writeString(login, "security.protocol=SASL_SSL\nsasl.jaas.config=Module a-secret");
    CommandRun run =
        run(
            "ship",
            "--once",
            "--to",
            "kafka://127.0.0.1:1/events",
            "--kafka-config",
            login.toString());
    assertEquals(1, run.exit());
    assertTrue(run.err().contains("sasl.jaas.config"), run::err);
    assertFalse(run.toString().contains("a-secret"), run::toString);
  }

  @Test
  void aKafkaAddressNeedsATopicAndRejectsAPassword() {
    assertTrue(run("ship", "--to", "kafka://broker").err().contains("HOST:PORT/TOPIC"));
    CommandRun secret = run("ship", "--to", "kafka://ann:secret@broker/events");
    assertEquals(1, secret.exit());
    assertTrue(secret.err().contains("--kafka-config"), secret::err);
  }

  @Test
  void libpqKeywordsAreNotTreatedAsADirectory() {
    CommandRun run = run("ship", "--once", "--to", "host=db password=hunter2");
    assertEquals(1, run.exit());
    assertTrue(run.err().contains("postgresql://USER@HOST"), run::err);
    assertFalse(run.err().contains("hunter2"), run::err);
  }
}
