package io.tidemark.tools.compensation;

import static io.tidemark.tools.CommandRun.run;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.server.FakeNode;
import io.tidemark.tools.CommandRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the compensation and destination commands against a fake node. */
final class CompensationCommandsTest {

  private static final String ONE = "{\"id\":\"cp_1\",\"transaction\":\"t1\",\"state\":\"dead\"}";

  private static String request(FakeNode node, int index) {
    return node.calls().get(index).replace(" application/json", "");
  }

  @Test
  void eachSagaCommandSendsItsRequest() {
    try (FakeNode node = FakeNode.answering(200, ONE)) {
      String url = node.url();
      String to = "https://a.example";
      assertEquals(0, run("saga", "add", "t 1", to, "--body={}", "--endpoints", url).exit());
      assertEquals(0, run("saga", "show", "cp_1", "--endpoints", url).exit());
      assertEquals(0, run("saga", "retry", "cp_1", "--endpoints", url).exit());
      assertEquals(
          0, run("saga", "dismiss", "cp_1", "--reason=by hand", "--endpoints", url).exit());
      assertEquals(
          "POST /v1/transactions/t%201/compensations"
              + " {\"url\":\"https://a.example\",\"body\":\"{}\"}",
          request(node, 0));
      assertEquals("GET /v1/compensations/cp_1", request(node, 1));
      assertEquals("POST /v1/compensations/cp_1/retry {}", request(node, 2));
      assertEquals(
          "POST /v1/compensations/cp_1/dismiss {\"reason\":\"by hand\"}", request(node, 3));
    }
    try (FakeNode node = FakeNode.answering(200, "{\"compensations\":[%s]}".formatted(ONE))) {
      assertTrue(
          run("saga", "list", "--state=dead", "--transaction=t1", "--endpoints", node.url())
              .out()
              .contains("cp_1"));
      assertEquals("GET /v1/compensations?state=dead&transaction=t1&limit=1000", request(node, 0));
    }
  }

  @Test
  void destinationCommandsSendTheirRequestsAndReadTheSecretFromAFile(@TempDir Path directory)
      throws IOException {
    Path secret = Files.writeString(directory.resolve("secret"), "whsec_a\n");
    try (FakeNode node = FakeNode.answering(200, "{\"name\":\"shop\"}")) {
      String url = node.url();
      assertEquals(
          0,
          run(
                  "destination",
                  "put",
                  "shop",
                  "https://a.example",
                  "--secret-file=" + secret,
                  "--endpoints",
                  url)
              .exit());
      assertEquals(0, run("destination", "rotate", "shop", "--endpoints", url).exit());
      assertEquals(0, run("destination", "delete", "shop", "--endpoints", url).exit());
      node.first(
          "{\"destinations\":[{\"name\":\"shop\",\"url\":\"https://a.example\",\"changed_at\":\"2026-12-22T10:00:00Z\",\"added_later\":1}]}");
      CommandRun list = run("destination", "list", "-o", "plain", "--endpoints", url);
      assertEquals(0, list.exit(), list::err);
      assertEquals("shop\thttps://a.example\t2026-12-22T10:00:00Z\t-\n", list.out());
      assertEquals(
          "PUT /v1/destinations/shop {\"url\":\"https://a.example\",\"secret\":\"whsec_a\"}",
          request(node, 0));
      assertEquals("POST /v1/destinations/shop/rotate {}", request(node, 1));
    }
  }

  @Test
  void theListCanBeLimitedToCallsThatKeepFailing() {
    try (FakeNode node = FakeNode.answering(200, "{\"compensations\":[]}")) {
      assertEquals(
          0, CommandRun.run("saga", "list", "--failing", "--endpoints", node.url()).exit());
      assertTrue(
          node.calls().getFirst().startsWith("GET /v1/compensations?failing=true"),
          node.calls()::toString);
    }
  }
}
