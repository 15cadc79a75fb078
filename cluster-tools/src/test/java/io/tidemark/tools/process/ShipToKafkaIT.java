package io.tidemark.tools.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.nimbusds.jose.JOSEException;
import io.tidemark.tools.FakeNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.producer.Producer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Events reach a real Kafka once each, whoever is killed on the way. */
@ExtendWith(ClusterLogs.class)
@Tag("slow")
final class ShipToKafkaIT {

  private static final String TOPIC = "events";
  private static final int PARTITIONS = 3;
  private static final int CHANGES = 20;

  @AutoClose private final LocalKafka kafka = LocalKafka.started();
  @AutoClose private final RealCluster cluster = RealCluster.of(1);
  private int changes;

  ShipToKafkaIT() throws IOException {}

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
        .until(() -> kafka.committed(TOPIC, PARTITIONS).size() >= wanted);
  }

  private void ship() throws IOException {
    try (RealProcess shipper = shipper(TOPIC, "ann", "--once")) {
      assertEquals(0, shipper.exitCode(), shipper::output);
    }
  }

  @Test
  void everyEventIsThereOnceAndInOrderWhoeverIsKilled()
      throws IOException, InterruptedException, ExecutionException {
    cluster.startAll();
    cluster.awaitAllReady();
    kafka.create(TOPIC, PARTITIONS);
    kafka.allow("ann", TOPIC);
    change();
    ship();
    try (Producer<String, String> _ = kafka.undecided(TOPIC + "-cursor");
        RealProcess lost = shipper(TOPIC, "ann", "--once")) {
      assertSays(lost, "never ended");
    }
    try (RealProcess first = shipper(TOPIC, "ann")) {
      change();
      awaitRecords(2L * changes);
      change();
      first.kill();
    }
    int shipped = kafka.committed(TOPIC, PARTITIONS).size();
    try (RealProcess second = shipper(TOPIC, "ann");
        RealProcess third = shipper(TOPIC, "ann")) {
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
    ToldEvents.of(cluster).assertOnceAndInOrderIn(kafka.committed(TOPIC, PARTITIONS));
  }

  @Test
  @Tag("release")
  void aBrokerThatGoesSilentIsNamedAndFoundAgain()
      throws IOException, InterruptedException, ExecutionException {
    cluster.startAll();
    cluster.awaitAllReady();
    kafka.create(TOPIC, PARTITIONS);
    kafka.allow("ann", TOPIC);
    Path hasty =
        Files.writeString(
            kafka.login("ann"),
            "\nrequest.timeout.ms=2000\ndefault.api.timeout.ms=2000\ndelivery.timeout.ms=4000\n",
            StandardOpenOption.APPEND);
    try (RealProcess shipper = shipper(TOPIC, hasty)) {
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
    ToldEvents.of(cluster).assertOnceAndInOrderIn(kafka.committed(TOPIC, PARTITIONS));
  }

  @Test
  void whatStandsInTheWayIsNamed() throws IOException, InterruptedException, ExecutionException {
    kafka.create(TOPIC, PARTITIONS);
    kafka.allow("ann", "none");
    try (RealProcess missing = shipper("none", "ann", "--once");
        RealProcess forbidden = shipper(TOPIC, "bob", "--once");
        RealProcess stranger = shipper(TOPIC, "eve", "--once")) {
      assertSays(missing, "has no topic none");
      assertSays(forbidden, "denied access");
      assertSays(stranger, "authentication with Kafka failed");
    }
  }

  @Test
  void aHostedBrokerWithOAuthAndAPrivateCaGetsTheEvents()
      throws IOException, InterruptedException, ExecutionException, JOSEException {
    cluster.startAll();
    cluster.awaitAllReady();
    kafka.create(TOPIC, PARTITIONS);
    kafka.allow("ann", TOPIC);
    cluster.put("orders", "{\"kind\":\"sequence\"}");
    try (FakeNode issuer = FakeNode.answering(200, kafka.tokenResponse("ann"))) {
      String to = "--to=" + kafka.oauthAddress(TOPIC);
      String config = "--kafka-config=" + kafka.oauthLogin(issuer.url() + "/token");
      try (RealProcess distrusting = cluster.command("ship", "--once", to, config)) {
        assertSays(distrusting, "unable to find valid certification path");
        assertSays(distrusting, "--kafka-ca-certificate");
      }
      cluster.run("ship", "--once", to, config, "--kafka-ca-certificate=" + kafka.caCertificate());
    }
    ToldEvents.of(cluster).assertOnceAndInOrderIn(kafka.committed(TOPIC, PARTITIONS));
  }

  private static void assertSays(RealProcess shipper, String expected) {
    assertEquals(1, shipper.exitCode(), shipper::output);
    assertTrue(shipper.output().contains(expected), shipper::output);
  }
}
