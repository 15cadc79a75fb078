package io.tidemark.tools.event;

import static io.tidemark.tools.CommandRun.run;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.nimbusds.jose.JOSEException;
import io.tidemark.server.FakeNode;
import io.tidemark.tools.CommandRun;
import io.tidemark.tools.Modes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Verifies an export of configurable length, and checks that every change is reported. */
final class LongExportTest {

  private static final int EVENTS = Integer.getInteger("tidemark.test.events", 1_000);
  private static final int PAGE = 5_000;
  private static final int ROUNDS = 5;
  private static final int CHANGES = 40;
  private static final Pattern PLACE = Pattern.compile("line ([0-9]+)");

  @TempDir private Path folder;

  private Path export() throws JOSEException {
    String[] times = new String[EVENTS];
    Arrays.fill(times, "2026-12-22T10:00:00.000Z");
    EventChainSample sample = new EventChainSample(times);
    Path file = folder.resolve("events.jsonl");
    try (FakeNode node = FakeNode.answering(200, "")) {
      node.first(sample.checkpoint(EVENTS - 1)).first(sample.keys());
      for (int from = 0; from < EVENTS; from += PAGE) {
        node.first(sample.lines(from, Math.min(from + PAGE, EVENTS)));
      }
      CommandRun export = run("events", "export", file.toString(), "--endpoints", node.url());
      assertEquals(0, export.exit(), export::err);
    }
    return file;
  }

  @Test
  void everyChangedLineIsReported() throws IOException, JOSEException {
    Path file = export();
    Modes.assertPrivate(file);
    long begin = System.nanoTime();
    CommandRun whole = run("events", "verify", file.toString());
    long millis = Duration.ofNanos(System.nanoTime() - begin).toMillis();
    System.out.printf("MEASURED verify_events=%d verify_millis=%d%n", EVENTS, millis);
    assertEquals(0, whole.exit(), whole::toString);

    List<String> lines = Files.readAllLines(file);
    Random random = new Random(28);
    for (int round = 0; round < ROUNDS; round++) {
      List<String> changed = new ArrayList<>(lines);
      // Skip adjacent lines, because one change might hide the other.
      int apart = EVENTS / CHANGES;
      for (int i = 0; i < CHANGES; i++) {
        int place = i * apart + random.nextInt(apart - 1);
        changed.set(place, withOneOtherCharacter(lines.get(place), random));
      }
      Files.write(file, changed);
      CommandRun verified = run("events", "verify", file.toString());
      assertEquals(1, verified.exit(), verified::toString);
      Set<Integer> named =
          PLACE
              .matcher(verified.err())
              .results()
              .map(found -> Integer.parseInt(found.group(1)) - 1)
              .collect(Collectors.toSet());
      for (int place = 0; place < EVENTS; place++) {
        assertTrue(
            named.contains(place) || changed.get(place).equals(lines.get(place)),
            "line %d: %s".formatted(place + 1, changed.get(place)));
      }
    }
  }

  private static String withOneOtherCharacter(String line, Random random) {
    StringBuilder changed = new StringBuilder(line);
    int place = random.nextInt(line.length());
    char other = (char) (' ' + random.nextInt('~' - ' '));
    changed.setCharAt(place, other == line.charAt(place) ? '~' : other);
    return changed.toString();
  }
}
