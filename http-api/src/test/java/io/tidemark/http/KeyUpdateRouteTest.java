package io.tidemark.http;

import static io.tidemark.http.ProblemAssertions.assertProblem;
import static io.tidemark.http.RegisterServer.json;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.access.Grant;
import io.tidemark.access.Grants;
import io.tidemark.access.Role;
import io.tidemark.core.value.TenantId;
import io.tidemark.http.RunningServer.Reply;
import io.tidemark.http.json.ApiJson;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** {@code PATCH /v1/keys/{id}}: its body, its conditions and its event. */
final class KeyUpdateRouteTest extends SharedServer {

  private static final String KEY = "/v1/keys/" + NamedKeys.key("shop").id();

  @BeforeEach
  void createKeys() {
    server.node.keys.create("root", TenantId.DEFAULT, Grants.ROOT);
    server.node.keys.create("shop", TenantId.DEFAULT, new Grants(List.of(new Grant(Role.READER))));
  }

  @Test
  void omittedFieldsStayAndNullRemovesALimit() throws Exception {
    assertProblem(server.post("/generate", "", "X-API-Key", "shop"), 403, "not_allowed");
    ok(
        update(
            "",
            "{'grants':[{'role':'issuer'}],'limits':{'ids_per_second':7},'expires_in':'1d','networks':['127.0.0.0/8']}"));
    ok(server.post("/generate", "", "X-API-Key", "shop"));

    JsonNode kept = ok(update("", "{'description':'till','limits':{}}"));
    assertEquals("7", kept.at("/limits/ids_per_second").asString());
    assertEquals(1, kept.path("networks").size());
    assertTrue(kept.hasNonNull("expires_at") && kept.has("in_force_on") && !kept.has("key"));

    JsonNode cleared = ok(update("", "{'limits':null,'expires_in':null,'networks':null}"));
    assertEquals("till", cleared.path("description").asString());
    assertEquals(0, cleared.path("networks").size());
    assertFalse(
        cleared.hasNonNull("expires_at") || cleared.path("limits").hasNonNull("ids_per_second"));

    for (String invalid :
        List.of(
            "{'grants':null}",
            "{'grants':[]}",
            "{'tenant':'a'}",
            "{'networks':['x']}",
            "{'expires_in':'0s'}")) {
      assertProblem(update("", invalid), 422, "request_invalid");
    }
  }

  @Test
  void onlyARealChangeHasAnEventAndANewEtag() throws Exception {
    String etag = server.get(KEY, "X-API-Key", "root").header("ETag");
    String change = "{'grants':[{'role':'issuer','namespaces':['a']}],'description':'Ann'}";
    ok(update("?dry_run=true", change));
    ok(update("", "{'description':'shop'}"));

    ok(conditional(etag, change));
    assertProblem(conditional(etag, change), 412, "precondition_failed");
    ok(update("", change));

    List<String> changes =
        server
            .get("/v1/events", "X-API-Key", "root")
            .body()
            .lines()
            .filter(line -> line.contains("key.changed"))
            .map(line -> ApiJson.MAPPER.readTree(line).findValue("changes").toString())
            .toList();
    assertEquals(
        List.of(
            json("[{'field':'grants','from':'reader *','to':'issuer a'},{'field':'description'}]")),
        changes);
  }

  private static Reply update(String query, String body) throws Exception {
    return server.send(
        "PATCH", KEY + query, BodyPublishers.ofString(json(body)), "X-API-Key", "root");
  }

  private static Reply conditional(String etag, String body) throws Exception {
    return server.send(
        "PATCH", KEY, BodyPublishers.ofString(json(body)), "X-API-Key", "root", "If-Match", etag);
  }
}
