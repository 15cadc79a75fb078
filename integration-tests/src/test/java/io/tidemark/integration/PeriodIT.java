package io.tidemark.integration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Sequences that reset daily or hourly in three zones, issued by three nodes across midnight and
 * daylight saving changes. One node's clock is wrong by an hour.
 */
@ExtendWith(ClusterLogs.class)
@Tag("release")
final class PeriodIT {
  private static final Duration BEFORE = Duration.ofSeconds(6);
  private static final Duration AFTER = Duration.ofSeconds(6);
  private static final List<ZoneId> ZONES =
      List.of(ZoneId.of("Asia/Kolkata"), ZoneId.of("Europe/Berlin"), ZoneId.of("America/New_York"));

  private static final Instant MIDNIGHT_IN_KOLKATA = Instant.parse("2030-01-01T18:30:00Z");
  private static final Instant MIDNIGHT_IN_NEW_YORK = Instant.parse("2030-01-02T05:00:00Z");
  private static final Instant END_OF_23_HOUR_DAY_IN_BERLIN = Instant.parse("2030-03-31T22:00:00Z");
  private static final Instant START_OF_REPEATED_HOUR = Instant.parse("2030-10-27T01:00:00Z");
  private static final Instant END_OF_REPEATED_HOUR = Instant.parse("2030-10-27T02:00:00Z");

  /** In chronological order, because replicated time never goes back. */
  private static final List<Instant> TURNS =
      Scale.of(
          List.of(MIDNIGHT_IN_KOLKATA, START_OF_REPEATED_HOUR),
          List.of(
              MIDNIGHT_IN_KOLKATA,
              MIDNIGHT_IN_NEW_YORK,
              END_OF_23_HOUR_DAY_IN_BERLIN,
              START_OF_REPEATED_HOUR,
              END_OF_REPEATED_HOUR));

  private record Namespace(String name, ZoneId zone, String reset) {}

  @AutoClose private final RealCluster cluster = RealCluster.of(3);

  private final FakeClocks clocks = FakeClocks.of(cluster);
  private final Map<Namespace, Set<String>> seen = new ConcurrentHashMap<>();
  private final Map<Namespace, Map<String, Set<Long>>> values = new ConcurrentHashMap<>();

  @Test
  void everyPeriodStartsAtOneAndNoNumberRepeats() {
    clocks.startClusterAt(TURNS.getFirst().minus(Duration.ofDays(1)));
    Answer limit =
        cluster.node(0).call("PATCH", "/v1/cluster/time", Map.of(), "{\"step_limit\":\"36500d\"}");
    assertEquals(200, limit.status(), limit::toString);
    List<Namespace> namespaces =
        ZONES.stream()
            .flatMap(zone ->
                List.of("daily", "hourly").stream()
                    .map(reset -> new Namespace(nameOf(zone, reset), zone, reset)))
            .toList();
    namespaces.forEach(this::put);

    for (Instant turn : TURNS) {
      Instant before = turn.minusSeconds(1);
      Instant after = turn.plusSeconds(1);
      Instant held = leapTo(turn.minus(BEFORE));
      Instant last = held.plus(RealCluster.PATIENCE);
      while (!printed(namespaces, before)) {
        assertTrue(Instant.now().isBefore(last), () -> missing(namespaces, before));
        // Hold the clocks before the boundary until every namespace has issued an ID.
        if (Duration.between(held, Instant.now()).compareTo(BEFORE.dividedBy(2)) > 0) {
          held = setClocks(turn.minus(BEFORE));
        }
        take(namespaces);
      }
      Instant passed = held.plus(BEFORE).plus(AFTER);
      Instant lastAfter = passed.plus(RealCluster.PATIENCE);
      while (Instant.now().isBefore(passed) || !printed(namespaces, after)) {
        assertTrue(Instant.now().isBefore(lastAfter), () -> missing(namespaces, after));
        take(namespaces);
      }
    }

    for (Namespace namespace : namespaces) {
      values
          .get(namespace)
          .forEach((label, numbers) ->
              assertTrue(numbers.contains(1L), () -> namespace + " began " + label + " above 1"));
    }
  }

  private void put(Namespace namespace) {
    Answer answer =
        cluster
            .node(0)
            .put(
                "/v1/namespaces/" + namespace.name(),
                """
                {"kind":"sequence","reset":"%s","zone":"%s","template":"{date:%s}/{seq}",\
                "range_size_min":"1","range_size_max":"50"}\
                """
                    .formatted(namespace.reset(), namespace.zone(), patternOf(namespace.reset())));
    assertEquals(201, answer.status(), answer::toString);
  }

  private void take(RealNode node, Namespace namespace) {
    Answer answer = node.generate("{\"namespace\":\"%s\",\"count\":3}".formatted(namespace.name()));
    if (!answer.ok()) {
      assertEquals(503, answer.status(), () -> node + ": " + answer);
      return;
    }
    for (var id : answer.json().path("ids")) {
      String text = id.asString();
      assertTrue(
          seen.computeIfAbsent(namespace, n -> ConcurrentHashMap.newKeySet()).add(text),
          () -> "%s issued %s of %s again".formatted(node, text, namespace));
      String[] parts = text.split("/", 2);
      values
          .computeIfAbsent(namespace, n -> new ConcurrentHashMap<>())
          .computeIfAbsent(parts[0], label -> ConcurrentHashMap.newKeySet())
          .add(Long.parseLong(parts[1]));
    }
  }

  private void take(List<Namespace> namespaces) {
    for (Namespace namespace : namespaces) {
      cluster.nodes().parallelStream().forEach(node -> take(node, namespace));
    }
  }

  /**
   * Like {@link #setClocks}, and waits until every node has noticed. It then drops its ranges,
   * which could otherwise include the first of a period.
   */
  private Instant leapTo(Instant to) {
    List<Long> before = cluster.nodes().stream().map(PeriodIT::leaps).toList();
    Instant changed = setClocks(to);
    for (int i = 0; i < before.size(); i++) {
      RealNode node = cluster.node(i);
      long known = before.get(i);
      node.await(RealCluster.PATIENCE, "aware of the leap", () -> leaps(node) > known);
    }
    return changed;
  }

  private static long leaps(RealNode node) {
    return node.logText().lines().filter(line -> line.contains("the clock has leapt")).count();
  }

  /**
   * Sets the clocks of all nodes, one of them an hour ahead.
   *
   * @return the real time of the change
   */
  private Instant setClocks(Instant to) {
    Instant now = Instant.now();
    Duration ahead = Duration.between(now, to);
    RealNode wrong = cluster.node(2);
    for (RealNode node : cluster.nodes()) {
      clocks.set(node, node == wrong ? ahead.plus(Duration.ofHours(1)) : ahead);
    }
    return now;
  }

  /** Whether every namespace has issued a number in the period that contains the moment. */
  private boolean printed(List<Namespace> namespaces, Instant moment) {
    return namespaces.stream().allMatch(namespace -> printed(namespace, moment));
  }

  private boolean printed(Namespace namespace, Instant moment) {
    return values.getOrDefault(namespace, Map.of()).containsKey(labelOf(namespace, moment));
  }

  private String missing(List<Namespace> namespaces, Instant moment) {
    return namespaces.stream()
        .filter(namespace -> !printed(namespace, moment))
        .map(namespace ->
            "%s printed no %s, but %s"
                .formatted(
                    namespace,
                    labelOf(namespace, moment),
                    new TreeSet<>(values.getOrDefault(namespace, Map.of()).keySet())))
        .collect(Collectors.joining("; "));
  }

  private static String labelOf(Namespace namespace, Instant moment) {
    return DateTimeFormatter.ofPattern(patternOf(namespace.reset()))
        .format(ZonedDateTime.ofInstant(moment, namespace.zone()));
  }

  private static String nameOf(ZoneId zone, String reset) {
    return zone.getId().toLowerCase(java.util.Locale.ROOT).replace('/', '.') + "-" + reset;
  }

  private static String patternOf(String reset) {
    return reset.equals("daily") ? "yyyyMMdd" : "yyyyMMddHH";
  }
}
