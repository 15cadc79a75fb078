package io.tidemark.integration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** An operator's path from enabling the archive in a directory to an exact restore. */
@Tag("release")
final class ArchiveIT {

  private static final String TRANSACTION = "/v1/transactions/open";

  @TempDir private Path files;

  @Test
  void aNodeThatLostItsDiskContinuesWithTheNextNumber() throws IOException {
    String url = "file://" + Files.createDirectory(files.resolve("archive"));
    String backup = files.resolve("backup").toString();
    try (RealCluster cluster = RealCluster.of(1)) {
      RealNode node = cluster.node(0);
      node.flags().addAll(List.of("--archive", url));
      cluster.startAll();
      cluster.awaitAllReady();
      cluster.put("invoices", "{\"kind\":\"sequence\",\"mode\":\"gapless\"}");
      assertEquals("1", invoice(node, "in-the-base"));

      cluster.run("archive", "enable", "--mode", "sync");
      String status = cluster.run("archive", "status");
      assertTrue(status.contains(" sync"), status);
      cluster.run("archive", "verify", url);
      ok(node.put(TRANSACTION, "{\"reserve\":[{\"namespace\":\"invoices\",\"count\":1}]}"));
      String payment = payment(node);
      assertEquals("2", invoice(node, "in-a-segment"));
      node.kill();
      node.wipe();

      cluster.run("archive", "restore", url, "--to", backup, "--never-forced");
      cluster.run(
          "snapshot",
          "restore",
          backup,
          "--data-dir",
          node.dataDir().toString(),
          "--name",
          node.name(),
          "--peers",
          cluster.peers());
      cluster.startAll();
      cluster.awaitAllReady();

      assertEquals("3", invoice(node, "after-the-restore"));
      assertEquals("2", invoice(node, "in-a-segment"));
      assertEquals("1", invoice(node, "in-the-base"));
      assertEquals(payment, payment(node));
      JsonNode committed = ok(node.call("POST", TRANSACTION + "/commit", Map.of(), "{}"));
      assertEquals("4", committed.at("/reserved/0/ids/0").asString());
      assertEquals("[]", ok(node.get("/v1/namespaces/invoices/gaps")).path("gaps").toString());
      cluster.run("archive", "verify", url);
      cluster.run("archive", "disable");
      assertEquals("off", ok(node.get("/v1/cluster/archive")).path("mode").asString());
    }
  }

  private static String invoice(RealNode node, String ref) {
    String body = "{\"namespace\":\"invoices\",\"ref\":\"%s\"}".formatted(ref);
    return ok(node.generate(body)).required("id").asString();
  }

  private static String payment(RealNode node) {
    Map<String, String> key = Map.of("Idempotency-Key", "payment-1");
    return ok(node.call("POST", "/generate", key, "{\"format\":\"uuid7\"}"))
        .required("id")
        .asString();
  }

  private static JsonNode ok(Answer answer) {
    assertTrue(answer.ok(), answer::toString);
    return answer.json();
  }
}
