package io.tidemark.tools.access;

import static io.tidemark.tools.CommandRun.run;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.access.ApiKeyText;
import io.tidemark.server.FakeNode;
import io.tidemark.tools.CommandRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The access, key and tenant commands, against nodes with canned responses. */
final class AccessCommandsTest {
  private static final String KEY =
      "tmk_cxwk7qccmf3984eq_IVruk6DC9TJboompMqnnxRpSRXIceAX2tiH32fr55px_2JkxBY";
  private static final String CREATED =
      "{\"id\":\"cxwk7qccmf3984eq\",\"key\":\"%s\",\"tenant\":\"acme\",\"in_force_on\":[\"n1\"]}"
          .formatted(KEY);

  @TempDir private Path directory;

  private static String request(FakeNode node, int index) {
    return node.calls().get(index).replace(" application/json", "");
  }

  @Test
  void updateKeepsTheOmittedHalfOfTheGrantsAndRemovesLimits() {
    String stored = "{\"id\":\"k\",\"grants\":[{\"role\":\"issuer\",\"namespaces\":[\"a\"]}]}";
    try (FakeNode node = FakeNode.answering(200, stored)) {
      assertEquals(2, run("key", "update", "k", "--role=reader", "--endpoints", node.url()).exit());
      node.withHeader("ETag", "\"7\"").calls().clear();
      for (String options :
          List.of(
              "--role=reader",
              "--namespace=a,b",
              "--ids-per-second=none --network=none --expires-in=none")) {
        CommandRun updated =
            run("key update k %s --endpoints %s".formatted(options, node.url()).split(" ", -1));
        assertEquals(0, updated.exit(), updated.err());
      }
      assertEquals(
          """
          PATCH /v1/keys/k {"grants":[{"role":"reader","namespaces":["a"]}]}
          PATCH /v1/keys/k {"grants":[{"role":"issuer","namespaces":["a","b"]}]}
          PATCH /v1/keys/k {"networks":null,"expires_in":null,"limits":{"ids_per_second":null}}\
          """,
          String.join("\n", request(node, 1), request(node, 3), request(node, 4)));
      assertEquals(List.of("If-Match: \"7\"", "If-Match: \"7\""), node.conditions());
      assertEquals(2, run("key", "update", "k", "--endpoints", node.url()).exit());

      node.first(stored).first(412, "{\"code\":\"precondition_failed\",\"detail\":\"no\"}");
      CommandRun raced = run("key", "update", "k", "--role=reader", "--endpoints", node.url());
      assertEquals(6, raced.exit(), raced.err());
      assertTrue(raced.err().contains("Someone else has just changed the key"), raced.err());
    }
  }

  @Test
  void createSendsTheGrantsAndPrintsTheSecret() {
    try (FakeNode node = FakeNode.answering(201, CREATED)) {
      CommandRun created =
          run(
              "key",
              "create",
              "--role=issuer,reader",
              "--namespace=orders*,refunds",
              "--description=the shop",
              "--expires-in=90d",
              "--network=10.1.0.0/16",
              "--ids-per-second=50",
              "--endpoints",
              node.url());
      assertEquals(0, created.exit(), created.err());
      assertTrue(created.out().contains(KEY), created.out());
      assertEquals(
          """
          POST /v1/keys {"description":"the shop",\
          "grants":[{"role":"issuer","namespaces":["orders*","refunds"]},\
          {"role":"reader","namespaces":["orders*","refunds"]}],"networks":["10.1.0.0/16"],\
          "limits":{"ids_per_second":"50"},"expires_in":"90d"}\
          """,
          request(node, 0));
      assertEquals(
          KEY + "\n",
          run("key", "create", "--role=monitor", "-o", "plain", "--endpoints", node.url()).out());
    }
  }

  @Test
  void aNewKeysTenantIsPrintedOnStandardErrorUnlessTheOutputIsForScripts() {
    try (FakeNode node = FakeNode.answering(201, CREATED)) {
      String endpoints = "--endpoints=" + node.url();
      CommandRun expected =
          new CommandRun(
              0,
              "Key cxwk7qccmf3984eq, shown this once:\n\n  " + KEY + "\n",
              "The key belongs to tenant acme.\n");
      assertEquals(expected, run("key", "create", "--role=admin", endpoints));
      assertEquals(expected, run("key", "rotate", "cxwk7qccmf3984eq", endpoints));
      assertEquals(
          new CommandRun(0, KEY + "\n", ""),
          run("key", "create", "--role=admin", "-o", "plain", endpoints));
    }
  }

  @Test
  void rotateAndRevokeNameTheKeyById() {
    try (FakeNode node = FakeNode.answering(200, CREATED)) {
      String url = node.url();
      assertTrue(
          run("key", "rotate", "cxwk7qccmf3984eq", "--overlap=24h", "--endpoints", url)
              .out()
              .contains(KEY));
      assertEquals(0, run("key", "revoke", "cxwk7qccmf3984eq", "--yes", "--endpoints", url).exit());
      assertEquals("POST /v1/keys/cxwk7qccmf3984eq/rotate {\"overlap\":\"24h\"}", request(node, 0));
      assertEquals("DELETE /v1/keys/cxwk7qccmf3984eq", request(node, 1));
    }
  }

  @Test
  void rotatingTheCallersKeyUsesTheNewSecretAndFailsIfItIsNotAccepted() {
    String own = CREATED.replace("{", "{\"new_secret_unused\":true,");
    try (FakeNode node = FakeNode.answering(200, own)) {
      String[] rotate = {
        "key", "rotate", "cxwk7qccmf3984eq", "-o", "plain", "--endpoints", node.url()
      };
      assertEquals(new CommandRun(0, KEY + "\n", ""), run(rotate));
      assertEquals("GET /v1/caller", request(node, 1));

      node.first(own).first(503, "{}");
      CommandRun unconfirmed = run(rotate);
      assertEquals(1, unconfirmed.exit());
      assertEquals(KEY + "\n", unconfirmed.out());
      assertTrue(unconfirmed.err().contains("the old one may still work"), unconfirmed::err);
    }
  }

  @Test
  void listFetchesAllPages() {
    String page =
        "{\"keys\":[{\"id\":\"cxwk7qccmf3984eq\",\"description\":\"the shop\",\"grants\":"
            + "[{\"role\":\"issuer\",\"namespaces\":[\"orders*\"]},{\"role\":\"monitor\","
            + "\"namespaces\":[\"*\"]}],\"created_at\":\"2026-12-18T12:00:00Z\"}]";
    try (FakeNode node =
        FakeNode.answering(200, page + "}").first(page + ",\"next_page_token\":\"a\"}")) {
      CommandRun listed = run("key", "list", "--endpoints", node.url());
      assertEquals(0, listed.exit(), listed.err());
      assertEquals(3, listed.out().lines().count());
      assertTrue(listed.out().contains("issuer:orders* monitor"), listed.out());
      assertEquals("GET /v1/keys?limit=1000&page_token=a", request(node, 1));
    }
  }

  @Test
  void theListMarksAnExpiredKey() {
    String page = "{\"keys\":[{\"id\":\"cxwk7qccmf3984eq\",\"grants\":[],\"expired\":true}]}";
    try (FakeNode node = FakeNode.answering(200, page)) {
      CommandRun listed = run("key", "list", "--endpoints", node.url());
      assertTrue(listed.out().contains("warning: cxwk7qccmf3984eq: has expired"), listed.out());
    }
  }

  @Test
  void tenantPutSendsOnlyTheGivenLimits() {
    try (FakeNode node = FakeNode.answering(201, "{\"name\":\"acme\"}")) {
      assertEquals(
          0,
          run(
                  "tenant",
                  "put",
                  "acme",
                  "--ids-per-day=1000000",
                  "--namespaces=100",
                  "--endpoints",
                  node.url())
              .exit());
      assertEquals(
          "PUT /v1/tenants/acme {\"limits\":{\"ids_per_day\":\"1000000\",\"namespaces\":100}}",
          request(node, 0));
    }
  }

  @Test
  void theTenantOptionIsSentAsAQueryParameter() {
    try (FakeNode node = FakeNode.answering(200, "{\"keys\":[]}")) {
      assertEquals(0, run("key", "list", "--tenant=acme", "--endpoints", node.url()).exit());
      assertTrue(request(node, 0).contains("tenant=acme"), request(node, 0));
    }
  }

  @Test
  void checkExitsWith4IfThePermissionIsMissing() {
    try (FakeNode node = FakeNode.answering(200, "{\"allowed\":false,\"detail\":\"no\"}")) {
      assertEquals(
          4,
          run("access", "check", "cxwk7qccmf3984eq", "issue", "orders", "--endpoints", node.url())
              .exit());
    }
  }

  /** The node returns the path of its proof file, whose content is exchanged for the key. */
  @Test
  void enablePrintsTheNewRootKeyEvenIfTheModeChangeFails() throws IOException {
    Path proof = Files.writeString(directory.resolve("access.proof"), "the proof\n");
    String file = "{\"file\":\"%s\"}".formatted(proof);
    for (String last : List.of("{\"mode\":\"enforce\"}", "")) {
      try (FakeNode node =
          FakeNode.answering(last.isEmpty() ? 503 : 200, last)
              .first(200, "{\"mode\":\"off\",\"root_keys\":0}")) {
        var _ = node.first(200, file).first(201, CREATED);
        CommandRun enabled = run("access", "enable", "--endpoints", node.url());
        assertTrue(enabled.out().contains(KEY), enabled::toString);
        assertEquals(last.isEmpty(), enabled.exit() != 0, enabled::toString);
        assertEquals("POST /v1/access/root-key {\"proof\":\"the proof\"}", request(node, 2));
        assertEquals("PUT /v1/access {\"mode\":\"enforce\"}", request(node, 3));
      }
    }
  }

  @Test
  void enableRequiresAKeyIfARootKeyExists() {
    try (FakeNode node = FakeNode.answering(200, "{\"mode\":\"off\",\"root_keys\":1}")) {
      CommandRun refused = run("access", "enable", "--endpoints", node.url());
      assertEquals(4, refused.exit(), refused::toString);
      assertTrue(refused.err().contains("tidemark access reset"), refused.err());
      assertEquals(1, node.calls().size());
    }
  }

  @Test
  void resetFailsIfTheProofFileIsUnreadable() {
    String file = "{\"file\":\"%s\"}".formatted(directory.resolve("absent"));
    try (FakeNode node = FakeNode.answering(200, file)) {
      CommandRun refused = run("access", "reset", "--yes", "--endpoints", node.url());
      assertEquals(4, refused.exit(), refused::toString);
      assertTrue(refused.err().contains("can't be read here"), refused.err());
    }
  }

  @Test
  void aGeneratedKeyFileIsPrivateAndNeverOverwritten() throws IOException {
    Path file = directory.resolve("root.key");
    assertEquals(0, run("access", "draw", file.toString()).exit());
    String generated = Files.readString(file).strip();
    assertTrue(ApiKeyText.parse(generated).isPresent(), generated);
    assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
    assertFalse(run("access", "draw", file.toString()).exit() == 0);
    assertEquals(generated, Files.readString(file).strip());
  }
}
