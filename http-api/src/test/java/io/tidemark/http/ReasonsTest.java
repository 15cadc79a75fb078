package io.tidemark.http;

import static io.tidemark.http.ProblemAssertions.assertProblem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.access.Grants;
import io.tidemark.core.value.TenantId;
import io.tidemark.http.RunningServer.Reply;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** The reasons that people give for final changes. */
final class ReasonsTest extends RegisterServer {

  @BeforeEach
  void issueDocumentsAfterAGap() throws Exception {
    gapless("a", "{seq}");
    ok(importRows("a", "{'id':'5','ref':'x'}"));
    ok(open("open", "{'namespace':'a'}"));
    ok(open("paid", "{'namespace':'a'}"));
    ok(commit("paid"));
  }

  private static Reply post(String path, String fields, String reason) throws Exception {
    return server.post("/v1/" + path, json("{" + fields + ":'" + reason + "'}"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          namespaces/a/refs/x/cancel    | 'reason'
          namespaces/a/documents/cancel | 'id':'5','reason'
          namespaces/a/gaps/explain     | 'first':'2','reason'
          namespaces/a/raise            | 'to':50,'reason'
          namespaces/a/continue         | 'after':'50','reason'
          transactions/open/void        | 'reason'
          transactions/paid/cancel      | 'reason'
          compensations/c/dismiss       | 'reason'
          """)
  void aBlankReasonIsRefused(String path, String fields) throws Exception {
    for (String blank : List.of("  ", "\\t\\n", "\\u00a0\\u200b")) {
      Reply reply = post(path, fields, blank);

      assertProblem(reply, 422, "request_invalid");
      assertTrue(reply.body().contains("must not be blank"), reply.body());
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          namespaces/a/refs/x/cancel    | 'reason'
          namespaces/a/documents/cancel | 'id':'5','reason'
          namespaces/a/documents/cancel | 'id':'6','reason'
          transactions/open/void        | 'reason'
          transactions/paid/cancel      | 'reason'
          """)
  void theSecondUserLearnsThatItsReasonWasNotRecorded(String path, String fields) throws Exception {
    for (String query : List.of("?dry_run=true", "", "")) {
      assertFalse(ok(post(path + query, fields, "first")).has("warnings"), query);
    }

    JsonNode second = ok(post(path, fields, "second"));

    assertEquals("first", fields(second, "reason"));
    assertWarns(second, "with the reason 'first'; your reason was not recorded");
  }

  @Test
  void anotherUserIsToldEvenIfTheReasonsAgree() throws Exception {
    server.node.keys.create("root", TenantId.DEFAULT, Grants.ROOT);
    server.node.keys.create("admin", TenantId.DEFAULT, Grants.ROOT);
    String path = "/v1/namespaces/a/refs/x/cancel";
    for (int attempt = 0; attempt < 2; attempt++) {
      assertFalse(ok(server.post(path, "", "X-API-Key", "root")).has("warnings"));
    }

    assertWarns(
        ok(server.post(path, "", "X-API-Key", "admin")),
        "by key:%s, without a reason".formatted(NamedKeys.key("root").id()));
  }

  @Test
  void aSecondExplanationNamesTheFirst() throws Exception {
    String path = "namespaces/a/gaps/explain";
    String guarded = "'first':'1','last':'4','overwrite':false,'reason'";
    assertFalse(ok(post(path, "'first':'3','reason'", "first")).has("warnings"));

    Reply refused = post(path, guarded, "second");

    assertProblem(refused, 412, "precondition_failed");
    assertTrue(refused.body().contains("'first'; your reason was not recorded"), refused.body());
    assertFalse(ok(post(path, guarded, "first")).has("warnings"));
    assertWarns(
        ok(post(path, "'first':'2','reason'", "second")), "'first'; your reason has replaced it");
  }

  private static void assertWarns(JsonNode response, String end) {
    assertTrue(response.at("/warnings/0").asString().endsWith(end), response.toString());
  }

  @Test
  void aKeyNeedsNoDescriptionButMustNotHaveABlankOne() throws Exception {
    server.node.keys.create("root", TenantId.DEFAULT, Grants.ROOT);
    String body = json("{'grants':[{'role':'reader'}],'description':'%s'}");

    assertProblem(
        server.post("/v1/keys", body.replace("%s", " "), "X-API-Key", "root"),
        422,
        "request_invalid");
    ok(server.post("/v1/keys", body.replace("%s", ""), "X-API-Key", "root"));
  }
}
