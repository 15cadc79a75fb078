package io.tidemark.integration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.nimbusds.jose.JOSEException;
import io.tidemark.server.FakeNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.producer.Producer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Events reach a real Kafka exactly once, whichever process is killed. */
@ExtendWith(ClusterLogs.class)
@Tag("release")
final class ShipToKafkaIT {

  private static final int PARTITIONS = 3;
  private static final int CHANGES = 20;

  @AutoClose private static LocalKafka kafka;

  /** The tests share the broker, so each has its own topic. */
  private final String topic = "events-" + UUID.randomUUID();

  @AutoClose private final RealCluster cluster = RealCluster.of(1);
  private int changes;

  @BeforeAll
  static void startKafka() throws IOException {
    kafka = LocalKafka.started();
  }

  private RealProcess shipper(String topic, String user, String... more) throws IOException {
    return shipper(topic, kafka.login(user), more);
  }

  private RealProcess shipper(String topic, Path config, String... more) throws IOException {
    List<String> arguments =
        new ArrayList<>(
            List.of("ship", "--to", kafka.address(topic), "--kafka-config", config.toString()));
    arguments.addAll(List.of(more));
    return cluster.command(arguments.toArray(String[]::new));
  }

  /** Each namespace changes twice, so that there is an order to keep. */
  private void change() {
    for (int i = 0; i < CHANGES; i++) {
      String name = "n%d".formatted(changes++);
      cluster.put(name, "{\"kind\":\"sequence\"}");
      cluster.put(name, "{\"kind\":\"sequence\",\"description\":\"again\"}");
    }
  }

  private void awaitRecords(long wanted) {
    Awaitility.await()
        .atMost(RealCluster.PATIENCE)
        .until(() -> kafka.committed(topic, PARTITIONS).size() >= wanted);
  }

  private void ship() throws IOException {
    try (RealProcess shipper = shipper(topic, "ann", "--once")) {
      assertEquals(0, shipper.exitCode(), shipper::output);
    }
  }

  @Test
  void everyEventIsDeliveredOnceAndInOrderDespiteKills()
      throws IOException, InterruptedException, ExecutionException {
    cluster.startAll();
    cluster.awaitAllReady();
    kafka.create(topic, PARTITIONS);
    kafka.allow("ann", topic);
    change();
    ship();
    try (Producer<String, String> _ = kafka.undecided(topic + "-cursor");
        RealProcess lost = shipper(topic, "ann", "--once")) {
      assertFailsWith(lost, "never ended");
    }
    try (RealProcess first = shipper(topic, "ann")) {
      change();
      awaitRecords(2L * changes);
      change();
      first.kill();
    }
    int shipped = kafka.committed(topic, PARTITIONS).size();
    try (RealProcess second = shipper(topic, "ann");
        RealProcess third = shipper(topic, "ann")) {
      change();
      awaitRecords(shipped + 1L);
      change();
      kafka.killAndStart();
      change();
      awaitRecords(2L * changes - CHANGES);
      second.kill();
      third.kill();
    }
    ship();
    ExportedEvents.of(cluster).assertOnceAndInOrderIn(kafka.committed(topic, PARTITIONS));
  }

  @Test
  void anUnresponsiveBrokerIsReportedAndShippingResumes()
      throws IOException, InterruptedException, ExecutionException {
    cluster.startAll();
    cluster.awaitAllReady();
    kafka.create(topic, PARTITIONS);
    kafka.allow("ann", topic);
    Path hasty =
        Files.writeString(
            kafka.login("ann"),
            "\nrequest.timeout.ms=2000\ndefault.api.timeout.ms=2000\ndelivery.timeout.ms=4000\n",
            StandardOpenOption.APPEND);
    try (RealProcess shipper = shipper(topic, hasty)) {
      change();
      awaitRecords(2L * changes);
      kafka.signal("STOP");
      change();
      Awaitility.await()
          .atMost(RealCluster.PATIENCE)
          .until(() -> shipper.output().contains("no broker answers at"));
      kafka.signal("CONT");
      awaitRecords(4L * CHANGES);
      shipper.kill();
    }
    ExportedEvents.of(cluster).assertOnceAndInOrderIn(kafka.committed(topic, PARTITIONS));
  }

  @Test
  void missingTopicsPermissionsAndCredentialsAreReported()
      throws IOException, InterruptedException, ExecutionException {
    kafka.create(topic, PARTITIONS);
    kafka.allow("ann", "none");
    try (RealProcess missing = shipper("none", "ann", "--once");
        RealProcess forbidden = shipper(topic, "bob", "--once");
        RealProcess stranger = shipper(topic, "eve", "--once")) {
      assertFailsWith(missing, "has no topic none");
      assertFailsWith(forbidden, "denied access");
      assertFailsWith(stranger, "authentication with Kafka failed");
    }
  }

  @Test
  void aHostedBrokerWithOAuthAndAPrivateCaGetsTheEvents()
      throws IOException, InterruptedException, ExecutionException, JOSEException {
    cluster.startAll();
    cluster.awaitAllReady();
    kafka.create(topic, PARTITIONS);
    kafka.allow("ann", topic);
    cluster.put("orders", "{\"kind\":\"sequence\"}");
    try (FakeNode issuer = FakeNode.answering(200, kafka.tokenResponse("ann"))) {
      String to = "--to=" + kafka.oauthAddress(topic);
      String config = "--kafka-config=" + kafka.oauthLogin(issuer.url() + "/token");
      try (RealProcess distrusting = cluster.command("ship", "--once", to, config)) {
        assertFailsWith(distrusting, "unable to find valid certification path");
        assertFailsWith(distrusting, "--kafka-ca-certificate");
      }
      cluster.run("ship", "--once", to, config, "--kafka-ca-certificate=" + kafka.caCertificate());
    }
    ExportedEvents.of(cluster).assertOnceAndInOrderIn(kafka.committed(topic, PARTITIONS));
  }

  private static void assertFailsWith(RealProcess shipper, String expected) {
    assertEquals(1, shipper.exitCode(), shipper::output);
    assertTrue(shipper.output().contains(expected), shipper::output);
  }
}
