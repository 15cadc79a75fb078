package io.tidemark.tools.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.server.FakeNode;
import io.tidemark.tools.CommandRun;
import org.junit.jupiter.api.Test;

final class TokenCommandsTest {

  private static final String CREATED =
      "{\"token\":\"eyJ.a.b\",\"expires_at\":\"2026-12-18T12:10:00Z\"}";

  @Test
  void createPrintsOnlyTheToken() {
    try (FakeNode node = FakeNode.answering(201, CREATED)) {
      assertEquals(
          new CommandRun(0, "eyJ.a.b\n", ""),
          CommandRun.run("token", "create", "--endpoints", node.url()));
      assertEquals(
          new CommandRun(0, CREATED + "\n", ""),
          CommandRun.run(
              "token", "create", "--expires-in", "2h", "-o", "json", "--endpoints", node.url()));
      assertEquals("POST /v1/tokens application/json {}", node.calls().getFirst());
      assertEquals(
          "POST /v1/tokens application/json {\"expires_in\":\"2h\"}", node.calls().getLast());
    }
  }

  @Test
  void trustAndDistrustAddressTheIssuerByName() {
    try (FakeNode node = FakeNode.answering(200, "{\"name\":\"ci\"}")) {
      CommandRun run =
          CommandRun.run(
              "token",
              "trust",
              "ci",
              "--issuer",
              "https://id.example.com",
              "--audience",
              "tidemark",
              "--jwks-uri",
              "https://id.example.com/keys",
              "--subject",
              "repo:acme/*",
              "--role",
              "issuer",
              "--endpoints",
              node.url());
      assertEquals(0, run.exit(), run::toString);
      assertEquals(
          "PUT /v1/token-issuers/ci application/json {\"issuer\":\"https://id.example.com\","
              + "\"audience\":\"tidemark\",\"algorithms\":[\"RS256\",\"ES256\"],"
              + "\"subjects\":[\"repo:acme/*\"],\"grants\":[{\"role\":\"issuer\"}],"
              + "\"jwks_uri\":\"https://id.example.com/keys\"}",
          node.calls().getFirst());
      assertEquals(
          0, CommandRun.run("token", "distrust", "ci", "--yes", "--endpoints", node.url()).exit());
      assertEquals("DELETE /v1/token-issuers/ci application/json", node.calls().getLast());
    }
  }

  private static int trust(FakeNode node, String options) {
    String line = "token trust sso --issuer i --audience a --jwks-uri u --role issuer " + options;
    return CommandRun.run((line + " --endpoints " + node.url()).split(" ", -1)).exit();
  }

  @Test
  void claimsAreSentRemovedAndListed() {
    String claims = "\"claims\":{\"azp\":\"shop\",\"groups\":[\"cn=a,dc=b\",\"ids\"]}";
    try (FakeNode node = FakeNode.answering(200, "{\"token_issuers\":[{" + claims + "}]}")) {
      assertEquals(0, trust(node, "--claim groups=cn=a,dc=b --claim azp=shop --claim groups=ids"));
      assertTrue(node.calls().getLast().contains(claims), node.calls()::toString);
      assertEquals(0, trust(node, "--no-claims"));
      assertTrue(node.calls().getLast().contains("\"claims\":{}"), node.calls()::toString);
      assertEquals(2, trust(node, "--claim groups"));
      assertEquals(2, trust(node, "--claim a=b --no-claims"));
      String table = CommandRun.run("token", "issuers", "--endpoints", node.url()).out();
      assertTrue(table.contains("azp=shop groups=cn=a,dc=b|ids"), table);
    }
  }

  @Test
  void subjectsAreRemovedOnlyOnRequest() {
    try (FakeNode node = FakeNode.answering(200, "{}")) {
      assertEquals(0, trust(node, "--no-claims"));
      assertFalse(node.calls().getLast().contains("subjects"), node.calls()::toString);
      assertEquals(0, trust(node, "--any-subject"));
      assertTrue(node.calls().getLast().contains("\"subjects\":[]"), node.calls()::toString);
      assertEquals(2, trust(node, "--subject a --any-subject"));
    }
  }

  @Test
  void issuersPrintsOneRowPerIssuer() {
    String issuers =
        "{\"token_issuers\":[{\"name\":\"ci\",\"issuer\":\"https://id\",\"audience\":\"a\","
            + "\"grants\":[{\"role\":\"reader\",\"namespaces\":[\"*\"]}]}]}";
    try (FakeNode node = FakeNode.answering(200, issuers)) {
      CommandRun run = CommandRun.run("token", "issuers", "-o", "plain", "--endpoints", node.url());
      assertEquals("ci\thttps://id\ta\treader\t-\n", run.out());
    }
  }

  @Test
  void listsShowTheWarningsOfTheirItems() {
    String body =
        """
        {"token_issuers":[{"name":"ci","warnings":["it overlaps"]},{"name":"sso"}],
         "keys":[{"id":"k1"},{"id":"k2","warnings":["role operator is cluster-wide"]}]}\
        """;
    try (FakeNode node = FakeNode.answering(200, body)) {
      String issuers = CommandRun.run("token", "issuers", "--endpoints", node.url()).out();
      assertEquals("warning: ci: it overlaps", issuers.lines().toList().getLast());
      String warning = "warning: k2: role operator is cluster-wide";
      String keys = CommandRun.run("key", "list", "--endpoints", node.url()).out();
      assertEquals(warning, keys.lines().toList().getLast());
      assertEquals(
          new CommandRun(0, "k1\t\t-\t-\t-\t-\nk2\t\t-\t-\t-\t-\n", warning + "\n"),
          CommandRun.run("key", "list", "-o", "plain", "--endpoints", node.url()));
    }
  }
}
