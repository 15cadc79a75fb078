package io.tidemark.integration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import tools.jackson.databind.JsonNode;

/**
 * Events reach PostgreSQL and Kafka once each while nodes, shippers and both targets are killed in
 * turn. {@code -Dtidemark.it.ship.seconds=1200} makes it longer.
 */
@ExtendWith(ClusterLogs.class)
@Tag("release")
final class ShipKillsIT {

  private static final long SECONDS = Long.getLong("tidemark.it.ship.seconds", 30);
  private static final long SEED = Long.getLong("tidemark.test.seed", System.nanoTime());
  private static final long PAUSE_MILLIS_MAX = 3_000;

  /** Everything restarts at once, possibly on a busy machine. */
  private static final Duration RECOVERY_MAX = Duration.ofMinutes(5);

  private static final String TOPIC = "events";
  private static final int PARTITIONS = 3;

  @AutoClose private final LocalPostgres database = LocalPostgres.started();
  @AutoClose private final LocalKafka kafka = LocalKafka.started();
  @AutoClose private final RealCluster cluster = RealCluster.started();
  private final List<Shipper> shippers = new ArrayList<>();
  private final Random random = new Random(SEED);
  private int kills;

  ShipKillsIT() throws IOException, InterruptedException {}

  /** A process that is restarted as soon as it dies. */
  private interface Victim {
    void killAndStart() throws IOException, InterruptedException;
  }

  /** Never exits on its own. */
  private final class Shipper implements Victim {
    private final String[] command;
    private RealProcess process;

    Shipper(String... command) {
      this.command = command;
      this.process = cluster.command(command);
    }

    @Override
    public void killAndStart() {
      assertTrue(process.isAlive(), process::output);
      process.kill();
      process = cluster.command(command);
    }
  }

  private void killNode() {
    RealNode node = cluster.node(random.nextInt(cluster.nodes().size()));
    assertTrue(node.isAlive(), node::logText);
    node.kill();
    cluster.start(node);
  }

  /** Two shippers per target, which take turns. */
  private void startShippers() throws IOException {
    String login = kafka.login("ann").toString();
    for (int i = 0; i < 2; i++) {
      shippers.add(new Shipper("ship", "--to", database.address()));
      shippers.add(new Shipper("ship", "--to", kafka.address(TOPIC), "--kafka-config", login));
    }
  }

  @AfterEach
  void endShippers() {
    shippers.forEach(shipper -> shipper.process.close());
  }

  @Test
  void everyEventIsDeliveredOnceDespiteKills() throws Exception {
    System.out.println("ShipKillsIT seed " + SEED);
    kafka.create(TOPIC, PARTITIONS);
    kafka.allow("ann", TOPIC);
    startShippers();
    Shop shop = new Shop(cluster.nodes());
    try (shop) {
      killInTurn(shop);
    }
    Measured.print("ship_kills", kills);
    Measured.print("ship_orders", (double) shop.orders());
    assertEquals(List.of(), shop.refusals());
    assertEquals(2 * shop.orders(), Shop.INVOICES.stream().mapToLong(this::toldAndGiven).sum());
    Shop.TICKETS.forEach(this::toldAndGiven);
    ExportedEvents told = ExportedEvents.of(cluster);
    Measured.print("ship_events", told.lines().size());
    patiently("PostgreSQL").untilAsserted(() -> told.assertOnceIn(database.events()));
    patiently("Kafka").untilAsserted(() -> told.assertOnceAndInOrderIn(inKafka()));
  }

  /** Within a round, one may die while another recovers; then events must come again. */
  private void killInTurn(Shop shop) throws IOException, InterruptedException {
    List<Victim> victims = new ArrayList<>(shippers);
    victims.addAll(List.of(this::killNode, database::killAndStart, kafka::killAndStart));
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(SECONDS);
    while (System.nanoTime() < end) {
      Collections.shuffle(victims, random);
      for (Victim victim : victims) {
        TimeUnit.MILLISECONDS.sleep(random.nextLong(PAUSE_MILLIS_MAX));
        victim.killAndStart();
        kills++;
      }
      String later = '"' + Shop.name(shop.orders() + 2) + '"';
      patiently("PostgreSQL")
          .until(() -> database.events().stream().anyMatch(line -> line.contains(later)));
      patiently("Kafka")
          .until(() -> inKafka().stream().anyMatch(one -> one.value().contains(later)));
    }
  }

  private List<ConsumerRecord<String, String>> inKafka() {
    return kafka.committed(TOPIC, PARTITIONS);
  }

  private static ConditionFactory patiently(String target) {
    return Awaitility.await("events in " + target)
        .atMost(RECOVERY_MAX)
        .pollInterval(Duration.ofSeconds(1))
        .ignoreExceptions();
  }

  /**
   * Waits until events cover all numbers that a sequence has issued. Each minute's numbers are
   * reported when it ends.
   */
  private long toldAndGiven(String sequence) {
    String told =
        "select sum(ids) from tidemark.ids_a_day where namespace = '%s'".formatted(sequence);
    patiently("PostgreSQL")
        .untilAsserted(() -> assertEquals(given(sequence), database.number(told), sequence));
    return given(sequence);
  }

  private long given(String sequence) {
    JsonNode rule = cluster.node(0).get("/v1/namespaces/" + sequence).json();
    return rule.path("high_water_mark").asLong() - rule.path("start").asLong();
  }
}
