package io.tidemark.tools.demo;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.value.NodeName;
import io.tidemark.node.config.ClientPorts;
import io.tidemark.node.config.HostPort;
import io.tidemark.node.config.MasterKeyConfig;
import io.tidemark.node.config.NodeConfig;
import io.tidemark.node.config.NodeConfig.StartOptions;
import io.tidemark.node.config.NodeLimits;
import io.tidemark.node.config.PeerTls;
import io.tidemark.node.config.UpgradeMode;
import io.tidemark.node.config.Zones;
import io.tidemark.server.Member;
import io.tidemark.server.ServingMember;
import io.tidemark.tools.FreePorts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import tools.jackson.databind.JsonNode;

@Tag("slow")
@Isolated
final class SampleShopTest {

  @TempDir private Path directory;

  @Test
  void theShopIsAddedOnceAndKeepsSellingWithAccessEnforced() throws Exception {
    int port = FreePorts.row(3);
    DemoNode node = DemoNode.of(1, port, port + 1, null, directory);
    Member member =
        ServingMember.start(
            new NodeConfig(
                new NodeName("n1"),
                node.dataDir(),
                ClientPorts.of(HostPort.parse(node.http())),
                HostPort.parse(node.raft()),
                new TreeMap<>(Map.of(new NodeName("n1"), HostPort.parse(node.raft()))),
                StartOptions.DEFAULT,
                NodeLimits.DEFAULT,
                null,
                PeerTls.OFF,
                UpgradeMode.AUTOMATIC,
                null,
                MasterKeyConfig.NONE,
                Zones.NONE,
                null));
    ShopWebhooks webhooks = new ShopWebhooks(port + 2);
    try (DemoSetup setup = new DemoSetup(List.of(node), true, null, webhooks)) {
      DemoApi anonymous = new DemoApi(List.of(node.endpoint()));
      patiently().until(() -> anonymous.canGet("/health/readiness"));
      DemoSetup plain = new DemoSetup(List.of(node), false, null, null);
      List<String> said = new ArrayList<>();
      plain.prepareAccess(directory, said::add);
      assertFalse(plain.isEnforced());
      setup.prepareAccess(directory, said::add);
      String key = setup.rootKey();
      assertFalse(anonymous.canGet("/v1/namespaces"));
      setup.prepareAccess(directory, said::add);
      assertEquals(key, setup.rootKey());

      // A later run without options finds access enforced, and never replaces the key.
      plain.prepareAccess(directory, said::add);
      assertTrue(plain.isEnforced());
      assertEquals(key, plain.rootKey());
      assertTimeStepReportsOnce(node, "its time has advanced");
      Files.delete(directory.resolve("root.key"));
      assertTimeStepReportsOnce(node, "tidemark cluster time accept");
      plain.prepareAccess(directory, said::add);
      assertNull(plain.rootKey());
      assertEquals(1, said.size());
      assertTrue(said.getFirst().contains("earlier root keys are revoked"), said::toString);

      DemoApi root = anonymous.withKey(key);
      awaitNewYearIfNear();
      LocalDate today = LocalDate.now(ZoneOffset.UTC);
      new SampleShop(root, webhooks.url()).open(today);
      JsonNode gaps = root.get("/v1/namespaces/invoices/gaps");
      assertEquals(
          Set.of("cancelled", "not_imported", "voided", "open"),
          Set.copyOf(gaps.findValuesAsString("cause")));
      patiently()
          .until(
              () ->
                  root.get("/v1/compensations?transaction=order-9020").findValuesAsString("state"),
              List.of("done", "done")::equals);
      patiently()
          .until(() ->
              root.get("/v1/compensations?transaction=order-9029")
                  .findValuesAsString("last_status")
                  .contains("503"));

      Checkout again = new SampleShop(root, webhooks.url()).open(today);
      assertEquals(gaps, root.get("/v1/namespaces/invoices/gaps"));
      assertEquals(5, root.get("/v1/keys").path("keys").size());
      assertEquals(
          "CN-" + today.getYear() + "-0001",
          root.get("/v1/namespaces/invoices/refs/order-9007").at("/corrected_by/0").asString());
      again.invoice(10_000);
      assertTrue(root.canGet("/v1/namespaces/invoices/refs/order-10000"));
    } finally {
      member.drain();
    }
  }

  private void assertTimeStepReportsOnce(DemoNode node, String expected) {
    DemoSetup setup = new DemoSetup(List.of(node), false, null, null);
    List<String> said = new ArrayList<>();
    setup.acceptTimeStep(directory, said::add);
    setup.acceptTimeStep(directory, said::add);
    assertEquals(1, said.stream().filter(line -> line.contains(expected)).count(), said::toString);
  }

  /** The assertions are about the invoices of a single year. */
  private static void awaitNewYearIfNear() {
    Duration margin = Duration.ofMinutes(1);
    Awaitility.await()
        .atMost(margin.multipliedBy(2))
        .until(
            () -> ZonedDateTime.now(ZoneOffset.UTC),
            now -> now.getYear() == now.plus(margin).getYear());
  }

  private static ConditionFactory patiently() {
    return Awaitility.await().atMost(Duration.ofSeconds(60));
  }
}
