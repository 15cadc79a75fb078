package io.tidemark.integration;

import static io.tidemark.integration.DocumentHistory.ok;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.crypto.MasterKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Arrays;
import org.awaitility.Awaitility;
import tools.jackson.databind.JsonNode;

/** Operates the encryption of a {@link RealCluster}, whose nodes share one key file. */
final class ClusterEncryption {
  private static final String PATH = "/v1/cluster/encryption";

  private final RealCluster cluster;

  ClusterEncryption(RealCluster cluster) {
    this.cluster = cluster;
  }

  /** Replaces the key file, and gives it to every node from its next start on. */
  void useKeys(MasterKey... keys) throws IOException {
    Path file = cluster.directory().resolve("master.key");
    Files.write(file, Arrays.stream(keys).map(MasterKey::reveal).toList());
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
    cluster
        .everyone()
        .forEach(node -> node.variables().put("TIDEMARK_ENCRYPTION_KEY_FILE", file.toString()));
  }

  JsonNode status() {
    return ok(cluster.node(0).get(PATH));
  }

  void enable() {
    post(PATH + "/enable", "{}");
  }

  void rotateDataKey() {
    post(PATH + "/rotate", "{\"key\":\"data\"}");
  }

  /** Waits until no node has clear data or uses a former key, and returns the status. */
  JsonNode awaitComplete() {
    Awaitility.await("encryption is complete")
        .atMost(RealCluster.PATIENCE)
        .pollInterval(Duration.ofMillis(250))
        .untilAsserted(() -> {
          JsonNode status = status();
          assertTrue(status.path("enabled").asBoolean(), status::toString);
          assertTrue(status.path("complete").asBoolean(), status::toString);
        });
    return status();
  }

  void takeSnapshot(RealNode node) {
    post("/v1/cluster/members/%s/snapshot".formatted(node), "");
  }

  private void post(String path, String body) {
    RealNode node = cluster.node(0);
    ok(node.call("POST", path, RealNode.showing(node.key()), body));
  }
}
