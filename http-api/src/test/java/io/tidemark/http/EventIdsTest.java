package io.tidemark.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.tidemark.access.Grant;
import io.tidemark.access.Grants;
import io.tidemark.access.Role;
import io.tidemark.core.value.TenantId;
import io.tidemark.http.RunningServer.Reply;
import io.tidemark.http.json.ApiJson;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Events show the IDs and refs of their documents, and are found by them. */
final class EventIdsTest extends RegisterServer {

  private static final Grants ADMIN = new Grants(List.of(new Grant(Role.ADMIN)));
  private static final String BY_REF = "document.cancelled A-002 A-002 y";
  private static final String BY_TRANSACTION = "transaction.cancelled A-003 A-005";

  @BeforeEach
  void issueAndCancel() throws Exception {
    gapless("a", "A-{seq:3}");
    ok(generate("a", "ref=x"));
    ok(generate("a", "ref=y"));
    ok(cancel("a", "A-002", ""));
    ok(open("t", "{'namespace':'a','count':3}"));
    ok(commit("t"));
    ok(server.post("/v1/transactions/t/cancel", ""));
  }

  /** Returns the action and the IDs of each event. */
  private static List<String> events(String query, String... headers) throws Exception {
    Reply reply = server.get("/v1/events?include_ids=true&" + query, headers);
    assertEquals(200, reply.status(), reply.body());
    return reply.body().lines().map(ApiJson.MAPPER::readTree).map(EventIdsTest::describe).toList();
  }

  private static String describe(JsonNode event) {
    return event.path("action").asString()
        + event
            .path("ids")
            .valueStream()
            .map(ids -> " " + fields(ids, ids.has("ref") ? "first last ref" : "first last"))
            .collect(Collectors.joining());
  }

  @Test
  void theGroupDocumentHasEveryCancellationWithItsIds() throws Exception {
    ok(open("empty", ""));
    ok(commit("empty"));
    ok(server.post("/v1/transactions/empty/cancel", ""));

    assertEquals(List.of(BY_REF, BY_TRANSACTION), events("action=document"));
    assertEquals(List.of(BY_REF), events("action=document.cancelled"));
  }

  @Test
  void linesStayAsTheyWereHashedUnlessIdsAreRequested() throws Exception {
    String stored = server.get("/v1/events").body();

    assertFalse(stored.contains("A-00"), stored);
  }

  @Test
  void anIdOrARefFindsTheEventsOfItsDocument() throws Exception {
    server.node.real().advance(Duration.ofMinutes(2));
    ok(generate("a", "ref=next-minute"));
    String issued = "ids.issued A-001 A-002";

    for (String text : List.of("A-002", "a-2", "y")) {
      assertEquals(List.of(BY_REF, issued), events("object=" + text), text);
    }
    assertEquals(List.of(issued), events("object=x"));
    assertEquals(
        List.of("transaction.committed A-003 A-005", BY_TRANSACTION), events("object=A-004"));
    assertEquals(List.of(), events("object=A-099"));
  }

  @Test
  void anErasedRefIsNeitherShownNorFound() throws Exception {
    ok(server.delete("/v1/namespaces/a/refs/y"));

    assertEquals(List.of(), events("object=y"));
    assertEquals(List.of("ref.erased A-002 A-002"), events("object=A-002&action=ref"));
  }

  @Test
  void missingNumbersAreNamedToo() throws Exception {
    ok(open("voided", "{'namespace':'a','number_at':'reserve'}"));
    ok(server.post("/v1/transactions/voided/void", ""));
    ok(importRows("a", "{'id':'A-010'}"));
    ok(
        server.post(
            "/v1/namespaces/a/gaps/explain",
            json("{'first':'A-008','last':'A-009','reason':'r'}")));

    assertEquals(
        List.of("transaction.opened A-006 A-006", "transaction.voided A-006 A-006"),
        events("object=A-006"));
    assertEquals(List.of("gap.explained A-008 A-009"), events("object=A-008"));
  }

  @Test
  void seriesAndPeriodsAreToldApart() throws Exception {
    gapless("s", "{series}-{date:yyyy}-{seq}", "'reset':'yearly'");
    List<String> ids = List.of("N-2025-1", "N-2026-1", "S-2026-1");
    for (String id : ids) {
      ok(importRows("s", "{'id':'%s'}".formatted(id)));
      ok(cancel("s", id, ""));
    }

    for (String id : ids) {
      assertEquals(
          List.of(
              "documents.imported %1$s %1$s".formatted(id),
              "document.cancelled %1$s %1$s".formatted(id)),
          events("object=" + id));
    }
  }

  @Test
  void otherKindsOfIdHaveTheirRefs() throws Exception {
    String id = id(generate("default", "ref=z"));
    ok(cancel("default", id, ""));

    for (String text : List.of(id, "z")) {
      assertEquals(
          List.of("document.cancelled %1$s %1$s z".formatted(id)), events("object=" + text));
    }
  }

  @Test
  void aKeyIsFoundByItsName() throws Exception {
    server.node.keys.create("clerk", TenantId.DEFAULT, ADMIN);
    String[] clerk = {"X-API-Key", "clerk"};
    ok(server.post("/v1/namespaces/a/refs/x/cancel", "", clerk));

    assertEquals(List.of("document.cancelled A-001 A-001 x"), events("principal=Clerk", clerk));
    assertEquals(List.of("key.created"), events("object=clerk", clerk));
    assertEquals(List.of(), events("principal=cler", clerk));
  }

  @Test
  void anotherTenantsNumbersAreNotReadAsTheCallers() throws Exception {
    server.node.keys.create("acme", new TenantId("acme"), ADMIN);
    server.node.keys.create("root", TenantId.DEFAULT, Grants.ROOT);
    String[] acme = {"X-API-Key", "acme"};
    ok(server.put("/v1/namespaces/a", json("{'kind':'sequence','mode':'gapless'}"), acme));
    ok(generate("a", "ref=theirs", acme));
    ok(server.post("/v1/namespaces/a/refs/theirs/cancel", "", acme));

    assertEquals(
        List.of(BY_REF, "document.cancelled"),
        events("action=document.cancelled", "X-API-Key", "root"));
    assertEquals(List.of(), events("action=document&object=x", "X-API-Key", "root"));
    assertEquals(List.of(), events("object=A-002", acme));
  }
}
