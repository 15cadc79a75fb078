package io.tidemark.integration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.network.PortForward;
import io.tidemark.tools.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.sql.Statement;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Events reach a real PostgreSQL exactly once, whichever process is killed. */
@ExtendWith(ClusterLogs.class)
@Tag("release")
final class ShipIT {

  private static final Path DASHBOARD = Path.of("..", "docker", "events");
  private static final int KILLS = 3;
  private static final long CHANGES = Scale.of(10, 40);

  @AutoClose private RealCluster cluster;
  private long changes;

  private void change() {
    for (int i = 0; i < CHANGES; i++) {
      cluster.put("n%d".formatted(changes++), "{\"kind\":\"sequence\"}");
    }
  }

  @Test
  void everyEventIsDeliveredOnceDespiteKills()
      throws IOException, InterruptedException, SQLException {
    cluster = RealCluster.started();
    try (LocalPostgres database = LocalPostgres.started()) {
      for (int kill = 0; kill < KILLS; kill++) {
        try (RealProcess shipper = cluster.command("ship", "--to", database.address())) {
          change();
          switch (kill % 3) {
            case 0 -> database.killAndStart();
            case 1 -> {
              RealNode leader = cluster.awaitLeader();
              leader.kill();
              cluster.start(leader);
              cluster.awaitAllReady();
            }
            default -> {}
          }
          change();
          long wanted = changes - CHANGES / 2;
          awaitNumber(database, wanted, created());
          shipper.kill();
        }
      }
      cluster.run("tx", "reserve", "n0=2", "--id", "order-1");
      cluster.run("tx", "commit", "order-1");
      cluster.run("ship", "--once", "--to", database.address());
      assertEquals(2, database.number("select ids from tidemark.ids_a_day where namespace = 'n0'"));
      assertEquals(0, database.number("select count(*) from tidemark.refused_attempts"));
      assertEquals(changes, database.number(created()));
      ExportedEvents.of(cluster).assertOnceIn(database.events());
      assertEquals(
          0,
          database.number(
              "select count(*) from tidemark.changes where action like 'ids.%' or time is null"));
      showDashboard(database);
    }
  }

  @Test
  void theShipperWaitsForASlowDatabaseAndReportsAnUnreachableOne()
      throws IOException, InterruptedException, SQLException {
    cluster = RealCluster.started(1);
    try (LocalPostgres database = LocalPostgres.started();
        PortForward cable = new PortForward(FreePorts.row(1), database.port());
        RealProcess shipper = cluster.command("ship", "--to", database.address(cable.port()))) {
      change();
      awaitShipped(database);
      try (java.sql.Connection other = database.connect();
          Statement statement = other.createStatement()) {
        other.setAutoCommit(false);
        statement.execute("lock table tidemark.events");
        change();
        awaitNumber(
            database,
            1,
            "select count(*) from pg_stat_activity where wait_event_type = 'Lock' and now() -"
                + " query_start > interval '12 s'");
      }
      awaitShipped(database);
      assertFalse(shipper.output().contains("PostgreSQL"), shipper::output);
      cable.unplug();
      change();
      Awaitility.await()
          .atMost(RealCluster.PATIENCE)
          .untilAsserted(() ->
              assertTrue(
                  shipper.output().contains("Connection attempt timed out"), shipper::output));
      cable.plugIn();
      awaitShipped(database);
      shipper.kill();
      cluster.run("ship", "--once", "--to", database.address());
      ExportedEvents.of(cluster).assertOnceIn(database.events());
    }
  }

  @Test
  void theShipperLeavesNoStateInAPooledSession(@TempDir Path folder)
      throws IOException, InterruptedException, SQLException {
    cluster = RealCluster.started(1);
    try (LocalPostgres database = LocalPostgres.started();
        LocalPgBouncer pool = new LocalPgBouncer(database, folder)) {
      String address = database.address(pool.port());
      for (int run = 0; run < 2; run++) {
        change();
        cluster.run("ship", "--once", "--to", address + "?application_name=shipper");
      }
      ExportedEvents.of(cluster).assertOnceIn(database.events());
      assertEquals("0", pool.value("select count(*) from pg_prepared_statements"));
      assertEquals("0", pool.value("show lock_timeout"));
      assertEquals("0", pool.value("show idle_in_transaction_session_timeout"));
      try (RealProcess unbound =
          cluster.command("ship", "--once", "--to", address + "?channel_binding=require")) {
        assertEquals(1, unbound.exitCode(), unbound::output);
        assertTrue(unbound.output().contains("Channel binding is required"), unbound::output);
      }
    }
  }

  private void awaitShipped(LocalPostgres database) {
    awaitNumber(database, changes, created());
  }

  private static void awaitNumber(LocalPostgres database, long wanted, String query) {
    Awaitility.await()
        .atMost(RealCluster.PATIENCE)
        .ignoreExceptions()
        .until(() -> database.number(query) >= wanted);
  }

  /** Runs every dashboard query as the user that the example creates. */
  private static void showDashboard(LocalPostgres database) throws IOException, SQLException {
    database.run(Files.readString(DASHBOARD.resolve("reader.sql")));
    JsonNode panels =
        new JsonMapper().readTree(DASHBOARD.resolve("events.json").toFile()).path("panels");
    assertFalse(panels.isEmpty());
    for (JsonNode panel : panels) {
      String query =
          panel
              .path("targets")
              .path(0)
              .path("rawSql")
              .asString()
              .replaceAll(
                  "\\$__timeFilter\\(([a-z]+)\\)", "$1 between now() - interval '1 day' and now()");
      boolean nothingRefused = query.contains("permission");
      assertEquals(nothingRefused, database.rows("reader", query).isEmpty(), query);
    }
  }

  private static String created() {
    return "select count(*) from tidemark.events where action = 'namespace.created' and object like"
        + " 'n%'";
  }
}
