package io.tidemark.http;
import static io.tidemark.http.ProblemAssertions.assertProblem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import io.tidemark.access.Grant;
import io.tidemark.access.Grants;
import io.tidemark.access.NamePattern;
import io.tidemark.access.Role;
import io.tidemark.core.value.TenantId;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

  @Test
  void aKeyNeedsNoDescriptionButMustNotHaveABlankOne() throws Exception {
    enforceAccess();
    String body = json("{'grants':[{'role':'reader'}],'description':'%s'}");

    assertProblem(server.post("/v1/keys", body.replace("%s", " "), as("root")), 422, "request_invalid");
    ok(server.post("/v1/keys", body.replace("%s", ""), as("root")));
  }
}
