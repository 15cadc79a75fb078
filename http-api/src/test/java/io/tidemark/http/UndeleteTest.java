package io.tidemark.http;

import static io.tidemark.http.ProblemAssertions.assertProblem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.http.RunningServer.Reply;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Deleted namespaces: listing them, bringing them back, and using their names again. */
final class UndeleteTest extends RegisterServer {

  private static final String A = "/v1/namespaces/a";
  private static final String ADVICE = "bring it back with POST /v1/namespaces/a/undelete";

  private static void deleteAfterTwoInvoices() throws Exception {
    gapless("a", "A-{seq:3}", "'description':'Sales'");
    ok(generate("a", "ref=x"));
    ok(generate("a", "ref=y"));
    ok(server.delete(A));
  }

  private static JsonNode rule() throws Exception {
    return ((ObjectNode) ok(server.get(A))).remove(List.of("generation", "changed_at"));
  }

  private static List<String> names(String query) throws Exception {
    return each(ok(server.get("/v1/namespaces?" + query)).path("namespaces"), "name");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "'kind':'sequence','max':'99','labels':{'team':'x'},'retention':'10y'",
        "'kind':'sequence','mode':'gapless','zone':'Asia/Tokyo','closed_through':'2020-12-31'",
        "'kind':'snowflake','workers':'3-9'",
        "'kind':'typeid','prefix':''"
      })
  void aNamespaceComesBackAsItWas(String fields) throws Exception {
    createNamespace("a", json("{'description':'Sales'," + fields + "}"));
    JsonNode before = rule();
    ok(server.delete(A));

    for (int attempt = 0; attempt < 2; attempt++) {
      assertEquals("3", fields(ok(server.post(A + "/undelete", "")), "generation"));
      assertEquals(before, rule());
    }
  }

  @Test
  void itsDocumentsAndItsCounterComeBack() throws Exception {
    deleteAfterTwoInvoices();

    ok(server.post(A + "/undelete", ""));

    assertEquals("A-001", id(generate("a", "ref=x")));
    assertEquals("A-003", id(generate("a", "ref=z")));
  }

  @Test
  void aNameThatWasNeverUsedIsNotCreated() throws Exception {
    assertProblem(server.post(A + "/undelete", ""), 404, "namespace_not_found");
    assertEquals(List.of("default"), names(""));
  }

  @Test
  void deletedOnesAreListedApartWithTheirRules() throws Exception {
    deleteAfterTwoInvoices();
    gapless("b", "B-{seq}");
    gapless("c", "C-{seq}");
    ok(server.delete("/v1/namespaces/c"));

    JsonNode first = ok(server.get("/v1/namespaces?deleted=true&limit=1"));

    assertEquals(
        List.of("a A-{seq:3} Sales 3"),
        each(first.path("namespaces"), "name template description high_water_mark"));
    assertEquals(
        List.of("c"), names("deleted=true&page_token=" + fields(first, "next_page_token")));
    assertEquals(List.of("c"), names("deleted=true&search=C"));
    assertEquals(List.of("b", "default"), names(""));
  }

  @Test
  void aPreviewOfTheNameContinuesItsCounter() throws Exception {
    deleteAfterTwoInvoices();

    JsonNode preview =
        ok(
            server.post(
                A + "/preview",
                json("{'kind':'sequence','mode':'gapless','template':'A-{seq:3}'}")));

    assertEquals("A-003", preview.at("/examples/0").asString());
    assertTrue(preview.at("/warnings/0").asString().endsWith("namespace undelete a"));
    assertProblem(server.post(A + "/preview", ""), 404, "namespace_not_found");
  }

  @Test
  void aPreviewRefusesWhatCouldNotBeCreatedAndWarnsOfWhatCouldNotBeSaved() throws Exception {
    String future = json("{'kind':'snowflake','layout':{'epoch':'2999-01-01T00:00:00Z'}}");
    assertProblem(server.post(A + "/preview", future), 422, "rule_invalid");

    deleteAfterTwoInvoices();
    String other = json("{'kind':'uuid4'}");
    Reply refused = server.post(A + "/preview", other);
    assertProblem(refused, 409, "rule_frozen");
    assertTrue(refused.body().contains(ADVICE), refused.body());

    ok(server.post(A + "/undelete", ""));
    String warning = ok(server.post(A + "/preview", other)).at("/warnings/0").asString();
    assertTrue(warning.startsWith("this rule can't be saved: kind"), warning);
  }

  @Test
  void errorsNameTheFormerValuesAndTheWayBack() throws Exception {
    deleteAfterTwoInvoices();

    Reply other = server.put(A, json("{'kind':'sequence','template':'A-{seq:2}','step':2}"));

    assertProblem(other, 409, "rule_frozen");
    String detail = other.json().path("detail").asString();
    assertTrue(detail.contains("step \"1\"") && detail.contains("\"A-{seq:3}\""), detail);
    for (Reply reply : List.of(other, server.get(A), generate("a", "ref=z"))) {
      assertTrue(reply.body().contains(ADVICE), reply.body());
    }
  }
}
