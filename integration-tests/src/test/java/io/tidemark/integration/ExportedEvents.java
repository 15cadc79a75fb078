package io.tidemark.integration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import tools.jackson.databind.json.JsonMapper;

/**
 * All events of a cluster.
 *
 * @param lines the events, as every node returns them
 */
record ExportedEvents(List<String> lines) {

  private static final JsonMapper MAPPER = new JsonMapper();

  /** Exports the events and verifies the export. */
  static ExportedEvents of(RealCluster cluster) throws IOException {
    Path file = cluster.directory().resolve("events.jsonl");
    cluster.run("events", "export", file.toString());
    String verified = cluster.run("events", "verify", file.toString());
    assertTrue(verified.startsWith("whole"), verified);
    List<String> all = Files.readAllLines(file);
    return new ExportedEvents(all.subList(0, all.size() - 1)); // The last one is the signature.
  }

  /** Fails if a target lacks one, or has one twice or another one. */
  void assertOnceIn(Collection<String> kept) {
    Map<String, Integer> surplus = new HashMap<>();
    lines.forEach(line -> surplus.merge(line, -1, Integer::sum));
    kept.forEach(line -> surplus.merge(line, 1, Integer::sum));
    surplus.values().removeIf(times -> times == 0);
    assertEquals(Map.of(), surplus, "-1: missing, 1: too many");
  }

  /** The same, and those with one key must be in the order in which things happened. */
  void assertOnceAndInOrderIn(List<ConsumerRecord<String, String>> records) {
    assertOnceIn(records.stream().map(ConsumerRecord::value).toList());
    Map<String, Long> numbers = new HashMap<>();
    for (ConsumerRecord<String, String> each : records) {
      String id = MAPPER.readTree(each.value()).path("id").asString();
      long number = Long.parseLong(id.substring(id.lastIndexOf('-') + 1));
      Long before = numbers.put(each.key(), number);
      assertTrue(before == null || before < number, each::toString);
    }
  }
}
