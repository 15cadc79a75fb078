package io.tidemark.http;

import static io.tidemark.http.ProblemAssertions.assertFaults;
import static io.tidemark.http.ProblemAssertions.assertProblem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.nimbusds.jose.JWSObject;
import io.tidemark.access.Grant;
import io.tidemark.access.Grants;
import io.tidemark.access.NamePattern;
import io.tidemark.access.Role;
import io.tidemark.core.value.TenantId;
import io.tidemark.http.RunningServer.Reply;
import io.tidemark.http.json.ApiJson;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class EventsTest extends SharedServer {

  /** The ID of the event before {@link #first}. */
  private String start;

  private String first;
  private String second;

  private static String id(String event) throws IOException {
    return ApiJson.MAPPER.readTree(event).path("id").asString();
  }

  private static String lines(String... lines) {
    return String.join("\n", lines) + "\n";
  }

  @BeforeEach
  void createEvents() throws Exception {
    start = ok(server.get("/v1/events/checkpoint")).path("event").asString();
    ok(server.put("/v1/namespaces/a", "{}", "X-Request-Id", "r+1"));
    ok(server.put("/v1/namespaces/b", "{}"));
    List<String> events = server.get("/v1/events?after=" + start).body().lines().toList();
    assertEquals(2, events.size(), events::toString);
    first = events.getFirst();
    second = events.getLast();
  }

  @Test
  void eventsAreLinesThatResumeAfterACursor() throws Exception {
    assertTrue(server.get("/v1/events").body().endsWith(lines(first, second)));
    assertEquals(lines(first), server.get("/v1/events?limit=1&after=" + start).body());
    assertEquals(lines(second), server.get("/v1/events?wait=30s&after=" + id(first)).body());
    assertEquals("", server.get("/v1/events?after=" + id(second)).body());
    assertEquals("", server.get("/v1/events?wait=1s&after=" + id(second)).body());
    String foreign = "0" + id(first).substring(1);
    String forked = server.get("/v1/events?after=" + foreign).body();
    assertTrue(forked.startsWith("{\"forked\":{\"after\":\"%s\"}}".formatted(foreign)), forked);
    assertTrue(forked.endsWith(lines(second)), forked);
  }

  @Test
  void aForkNamesTheLastEventThatBothClustersShare() throws Exception {
    server.node.restore(0);
    String afterBackup = id(second) + "0";
    assertEquals(
        lines(
                "{\"forked\":{\"after\":\"%s\",\"common\":\"%s\"}}"
                    .formatted(afterBackup, id(second)))
            + server.get("/v1/events?after=" + id(second)).body(),
        server.get("/v1/events?after=" + afterBackup).body());
  }

  @Test
  void aBrowserGetsAStreamAndResumesWithLastEventId() throws Exception {
    Reply stream =
        server.get(
            "/v1/events?after=" + start, "Accept", "text/event-stream", "Last-Event-ID", id(first));
    assertEquals(
        "retry: 100\n\nid: %1$s\ndata: %2$s\n\nid: %1$s\n\n".formatted(id(second), second),
        stream.body());
  }

  @Test
  void theNewestEventsArePagedByHeaders() throws Exception {
    String path = "/v1/events?order=newest&action=namespace";
    Reply newest = server.get(path + "&limit=1");
    assertEquals(lines(second), newest.body());
    assertEquals("true", newest.header("Tidemark-More"));
    Reply rest = server.get(path + "&before=" + newest.header("Last-Event-ID"));
    assertEquals(lines(first), rest.body());
    assertEquals("false", rest.header("Tidemark-More"));
  }

  @Test
  void filtersApplyInBothOrders() throws Exception {
    for (String order : List.of("oldest", "newest")) {
      String path = "/v1/events?order=" + order + "&";
      assertEquals(
          lines(first),
          server
              .get(
                  path
                      + "action=namespace&object=a&request_id=r%2B1&from=2026-12-18T13:00%2B01:00&to=2026-12-18")
              .body());
      for (String filter :
          List.of(
              "action=key",
              "object=c",
              "principal=key:a",
              "request_id=r-2",
              "from=2026-12-18T13:01%2B01:00",
              "to=2026-12-17")) {
        assertFalse(server.get(path + filter).body().contains(first), filter);
      }
      assertEquals(server.get(path).body(), server.get(path + "action=&from=&before=").body());
    }
  }

  @Test
  void aPrincipalIsFoundUntilTheLastMillisecondOfTheGivenDay() throws Exception {
    server.node.keys.create("root", TenantId.DEFAULT, Grants.ROOT);
    String[] root = {"X-API-Key", "root"};
    server.node.real().advance(Duration.ofHours(12).minusMillis(1));
    ok(server.put("/v1/namespaces/today", "{}", root));
    server.node.real().advance(Duration.ofMillis(1));
    ok(server.put("/v1/namespaces/tomorrow", "{}", root));
    String path = "/v1/events?to=2026-12-18&principal=key:" + NamedKeys.key("root").id();
    for (String order : List.of("oldest", "newest")) {
      String events = server.get(path + "&order=" + order, root).body();
      assertEquals(1, events.lines().count(), events);
      assertTrue(events.contains("today"), events);
    }
  }

  @Test
  void contradictoryOrMalformedParametersAreRefused() throws Exception {
    for (String query :
        List.of(
            "order=up",
            "before=c-2",
            "order=newest&after=c-1",
            "order=newest&wait=1s",
            "from=yesterday&order=oldest",
            "from=yesterday&action=key",
            "from=22.12.2026",
            "to=%2B999999999-01-01")) {
      assertProblem(server.get("/v1/events?" + query), 422, "request_invalid");
    }
  }

  @Test
  void aCheckpointSignsTheLastEvent() throws Exception {
    Reply checkpoint = server.get("/v1/events/checkpoint");
    assertEquals(id(second), checkpoint.json().path("event").asString());
    String signature = checkpoint.json().path("signature").asString();
    assertTrue(JWSObject.parse(signature).getPayload().toString().contains(id(second)));
  }

  @Test
  void aWaitThatIsTooLongIsRefused() throws Exception {
    assertWaitIsRefused("1h", "must be a duration of 60 s at most");
  }

  @Test
  void aMalformedWaitIsRefusedWithTheValidForm() throws Exception {
    for (String wait : List.of("50ms", "0s", "1.5s", "30")) {
      assertWaitIsRefused(
          wait, "must be a whole number of seconds, from \"1s\" to \"60s\"; omit it for no wait");
    }
  }

  private static void assertWaitIsRefused(String wait, String detail) throws Exception {
    Reply reply = server.get("/v1/events?wait=" + wait);
    assertProblem(reply, 422, "request_invalid");
    assertFaults(reply, "wait");
    assertEquals(detail, reply.json().at("/errors/0/detail").asString());
  }

  @Test
  void responsesStateTheScopeThatTheyWereReadWith() throws Exception {
    TenantId beta = new TenantId("beta");
    server.node.keys.create("root", TenantId.DEFAULT, Grants.ROOT);
    server.node.keys.create("all", TenantId.DEFAULT, grants(new Grant(Role.CLUSTER_AUDITOR)));
    server.node.keys.create("own", TenantId.DEFAULT, grants(new Grant(Role.AUDITOR)));
    server.node.keys.create("beta", beta, grants(new Grant(Role.AUDITOR)));
    assertScope("cluster", "root", "");
    assertScope("cluster", "all", "");
    assertScope("tenant:default", "own", "");
    assertScope("tenant:beta", "beta", "");
    assertScope("tenant:beta", "root", "?tenant=beta");
  }

  @Test
  void aKeyLimitedToSomeNamespacesCannotReadEvents() throws Exception {
    Grant some = new Grant(Role.AUDITOR, List.of(new NamePattern("orders*")));
    server.node.keys.create("some", TenantId.DEFAULT, grants(some));
    assertProblem(server.get("/v1/events", "Authorization", "Bearer some"), 403, "not_allowed");
  }

  private static Grants grants(Grant grant) {
    return new Grants(List.of(grant));
  }

  private void assertScope(String scope, String key, String query) throws Exception {
    String[] header = {"Authorization", "Bearer " + key};
    assertEquals(scope, server.get("/v1/events" + query, header).header("Tidemark-Scope"));
    assertEquals(
        scope, server.get("/v1/events/checkpoint" + query, header).json().path("scope").asString());
  }

  @Test
  void aClientMayTagItsRequestsWithFrom() throws Exception {
    assertEquals(lines(second), server.get("/v1/events?from=my-service&after=" + id(first)).body());
  }
}
