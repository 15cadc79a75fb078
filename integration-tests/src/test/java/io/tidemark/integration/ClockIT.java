package io.tidemark.integration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Clocks that jump, by libfaketime (the package {@code faketime}). */
@ExtendWith(ClusterLogs.class)
@Tag("release")
final class ClockIT {
  private static final Duration HOUR = Duration.ofHours(1);
  private static final Duration TIME_OFF_MAX = Duration.ofMinutes(2);

  @AutoClose private final RealCluster cluster = RealCluster.of(3);

  private final FakeClocks clocks = FakeClocks.of(cluster);
  private final Map<Integer, Long> lastOfWorker = new HashMap<>();
  private final IdSet seen = new IdSet();

  @BeforeEach
  void startWithFakeClocks() {
    cluster.startAll();
    cluster.awaitAllReady();
  }

  @Test
  void idsKeepIncreasingAfterARestartWithTheClockAnHourBack() {
    RealNode node = cluster.others(cluster.awaitLeader()).get(0);
    cluster.nodes().forEach(this::takeSnowflakes);
    node.kill();
    clocks.set(node, HOUR.negated());

    cluster.start(node);
    node.awaitReady(RealCluster.PATIENCE);

    for (int round = 0; round < 3; round++) {
      cluster.nodes().forEach(this::takeSnowflakes);
    }
    assertReplicatedTimeIsTrue();
  }

  @Test
  void aLeaderKeepsServingWhenItsClockStepsBackAnHour() {
    RealNode leader = cluster.awaitLeader();
    takeSnowflakes(leader);

    clocks.set(leader, HOUR.negated());
    awaitClockOff(leader);

    for (int round = 0; round < 3; round++) {
      cluster.nodes().forEach(this::takeSnowflakes);
    }
    assertReplicatedTimeIsTrue();
  }

  @Test
  void aLeaderAnHourAheadStampsTheTrueTimeEvenAfterARestart() {
    RealNode leader = cluster.awaitLeader();

    clocks.set(leader, HOUR);
    awaitClockOff(leader);

    cluster.nodes().forEach(this::assertStampsTheTrueTime);

    leader.kill();
    cluster.start(leader);
    cluster.awaitAllReady();
    assertStampsTheTrueTime(leader);
    assertReplicatedTimeIsTrue();
  }

  @Test
  void aJumpOfAllClocksIsHeldAcrossARestartAndLeavesNoTrace() {
    cluster.nodes().forEach(node -> clocks.set(node, Duration.ofDays(45)));
    cluster.nodes().forEach(node -> awaitHeld(node, true));
    RealNode restarted = cluster.awaitLeader();
    restarted.kill();
    cluster.start(restarted);
    awaitHeld(restarted, true);
    assertReplicatedTimeIsTrue();

    cluster.nodes().forEach(node -> clocks.set(node, Duration.ZERO));
    cluster.nodes().forEach(node -> awaitHeld(node, false));
    cluster.awaitAllReady();
    assertReplicatedTimeIsTrue();
    Awaitility.await()
        .atMost(RealCluster.PATIENCE)
        .untilAsserted(() -> cluster.nodes().forEach(this::assertStampsTheTrueTime));
  }

  private static void awaitHeld(RealNode node, boolean held) {
    Awaitility.await("the hold on " + node)
        .atMost(RealCluster.PATIENCE)
        .ignoreExceptions()
        .until(() -> node.cluster().path("held_time").isString() == held);
  }

  private void assertStampsTheTrueTime(RealNode node) {
    takeSnowflakes(node);
    long millis = IdKind.UUID7.bits(node.issue(IdKind.UUID7)).high() >>> 16;
    Duration off = Duration.between(Instant.now(), Instant.ofEpochMilli(millis)).abs();
    assertTrue(off.compareTo(TIME_OFF_MAX) < 0, () -> node + " stamps " + off + " off");
  }

  /** Requests IDs; each must be new and larger than earlier ones from the same worker. */
  private void takeSnowflakes(RealNode node) {
    Answer answer =
        node.call(
            "POST", "/generate", Map.of("Accept", "text/plain"), IdKind.SNOWFLAKE.many(2_000));
    assertEquals(200, answer.status(), () -> node + ": " + answer);
    for (String line : answer.body().lines().toList()) {
      long id = IdKind.SNOWFLAKE.bits(line).low();
      int worker = (int) (id >> 12) & 1023;
      assertTrue(seen.add(0, id), () -> node + " issued " + id + " again");
      Long last = lastOfWorker.put(worker, id);
      assertTrue(
          last == null || last < id,
          () -> "%s issued %d after %d of worker %d".formatted(node, id, last, worker));
    }
  }

  private void assertReplicatedTimeIsTrue() {
    for (RealNode node : cluster.nodes()) {
      Instant replicated = Instant.parse(node.cluster().path("replicated_time").asString());
      Duration off = Duration.between(Instant.now(), replicated).abs();
      assertTrue(off.compareTo(TIME_OFF_MAX) < 0, () -> node + " is " + off + " off");
    }
  }

  /** Waits until the node itself reports the wrong time. */
  private void awaitClockOff(RealNode node) {
    Awaitility.await("the clock of " + node)
        .atMost(RealCluster.PATIENCE)
        .until(() -> {
          for (var member : node.cluster().path("members")) {
            if (member.path("name").asString().equals(node.name())) {
              Instant clock = Instant.parse(member.path("clock").asString());
              return Duration.between(clock, Instant.now()).abs().compareTo(TIME_OFF_MAX) > 0;
            }
          }
          return false;
        });
  }
}
