package io.tidemark.integration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A shipper that has read one tenant's events gets a key that reads those of all tenants. */
@ExtendWith(ClusterLogs.class)
@Tag("release")
final class ShipScopeIT {

  private static final String TOPIC = "events";

  @AutoClose private final RealCluster cluster = RealCluster.of(1);
  private String root = "";

  /** Access is reported only, so that a shipper without a key has the scope of tenant default. */
  @BeforeEach
  void twoTenants() throws IOException {
    cluster.startAll();
    cluster.awaitAllReady();
    String key = cluster.run("access", "report", "-o", "plain");
    root = "--api-key-file=" + Files.writeString(cluster.directory().resolve("root.key"), key);
    cluster.run("tenant", "put", "beta", root);
    cluster.run("namespace", "put", "theirs", "kind=ulid", "--tenant=beta", root);
    cluster.put("ours", "{\"kind\":\"ulid\"}");
  }

  private void ship(int exit, String message, String... options) {
    List<String> words = new ArrayList<>(List.of("ship", "--once"));
    words.addAll(List.of(options));
    try (RealProcess shipper = cluster.command(words.toArray(String[]::new))) {
      assertEquals(exit, shipper.exitCode(), shipper::output);
      assertTrue(shipper.output().contains(message), shipper::output);
    }
  }

  @Test
  void postgresIsBackfilled() throws IOException, InterruptedException, SQLException {
    try (LocalPostgres database = LocalPostgres.started()) {
      String to = "--to=" + database.address();
      String theirs = "select count(*) from tidemark.events where object = 'theirs'";
      ship(0, "scope tenant:default", to);
      assertEquals(0, database.number(theirs));
      ship(0, "adding the missing events", to, root);
      assertEquals(1, database.number(theirs));
      ship(1, "filled with scope cluster", to);

      // As an older version left it.
      database.run(
          "alter table tidemark.shipped drop column scope;"
              + " delete from tidemark.events where tenant = 'beta'");
      ship(0, "no record of its scope", to, root);
      assertEquals(1, database.number(theirs));
      assertEquals(0, database.number("select count(*) - count(distinct id) from tidemark.events"));

      // As another cluster left it.
      String other = "'00000000-0000-4000-8000-000000000001'";
      database.run(
          "update tidemark.events set id = %s || substr(id, 37); update tidemark.shipped set last = %s || substr(last, 37)"
              .formatted(other, other));
      ship(1, "--accept-cluster", to, root);
    }
  }

  @Test
  void kafkaIsRefused() throws IOException, InterruptedException, ExecutionException {
    try (LocalKafka kafka = LocalKafka.started()) {
      kafka.create(TOPIC, 2);
      kafka.allow("ann", TOPIC);
      String to = "--to=" + kafka.address(TOPIC);
      Path login = kafka.login("ann");
      ship(0, "scope tenant:default", to, "--kafka-config=" + login);
      ship(1, "filled with scope tenant:default, and lacks", to, "--kafka-config=" + login, root);

      kafka.forgetScope(TOPIC);
      ship(1, "no record of its scope, and lacks", "--to=" + kafka.adminAddress(TOPIC), root);
      ship(0, "can't be read back", to, "--kafka-config=" + login, root);
      ship(1, "filled with scope cluster", to, "--kafka-config=" + login);
    }
  }
}
