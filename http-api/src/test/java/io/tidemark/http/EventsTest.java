package io.tidemark.http;

import static io.tidemark.http.ProblemAssertions.assertProblem;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.tidemark.access.Grant;
import io.tidemark.access.Grants;
import io.tidemark.access.NamePattern;
import io.tidemark.access.Role;
import io.tidemark.core.value.TenantId;
import io.tidemark.http.RunningServer.Reply;
import io.tidemark.node.service.EventFilter;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

final class EventsTest {

  @AutoClose private final RunningServer server;

  EventsTest() throws IOException {
    this.server = new RunningServer();
  }

  private static String lines(String... lines) {
    return String.join("\n", lines) + "\n";
  }

  @Test
  void eventsAreLinesThatResumeAfterACursor() throws Exception {
    String first = FakeEvents.FIRST.line();
    String second = FakeEvents.SECOND.line();
    assertEquals(lines(first, second), server.get("/v1/events").body());
    assertEquals(lines(first), server.get("/v1/events?limit=1").body());
    assertEquals(lines(second), server.get("/v1/events?after=c-1").body());
    assertEquals("", server.get("/v1/events?after=c-2&wait=30s").body());
    assertEquals(
        lines("{\"forked\":{\"after\":\"x-9\",\"common\":\"c-1\"}}", second),
        server.get("/v1/events?after=x-9").body());
  }

  @Test
  void aBrowserGetsAStreamAndResumesWithLastEventId() throws Exception {
    Reply stream =
        server.get(
            "/v1/events?after=c-0",
            "Accept",
            "text/event-stream",
            "Last-Event-ID",
            FakeEvents.FIRST.id());
    assertEquals(
        "retry: 100\n\nid: c-2\ndata: " + FakeEvents.SECOND.line() + "\n\nid: c-2\n\n",
        stream.body());
  }

  @Test
  void theNewestEventsArePagedByHeaders() throws Exception {
    Reply first = server.get("/v1/events?order=newest");
    assertEquals(lines(FakeEvents.SECOND.line()), first.body());
    assertEquals("true", first.header("Tidemark-More"));
    Reply second = server.get("/v1/events?order=newest&before=" + first.header("Last-Event-ID"));
    assertEquals(lines(FakeEvents.FIRST.line()), second.body());
    assertEquals("false", second.header("Tidemark-More"));
  }

  @Test
  void filtersApplyInBothOrders() throws Exception {
    for (String order : List.of("oldest", "newest")) {
      server.get(
          "/v1/events?action=key&object=a%2Bb&principal=key:a&request_id=r-1&from=2026-12-22T10:00%2B01:00&to=2026-12-23&order="
              + order);
      assertEquals(
          new EventFilter(
              "key",
              "a+b",
              "key:a",
              "r-1",
              Instant.parse("2026-12-22T09:00:00Z"),
              Instant.parse("2026-12-23T23:59:59.999Z")),
          server.node.events.lastFilter);
      server.get("/v1/events?action=&from=&before=&order=" + order);
      assertEquals(EventFilter.ALL, server.node.events.lastFilter);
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
    assertEquals("c-2", checkpoint.json().path("event").asText());
    assertEquals("eyJ.eyJ.sig", checkpoint.json().path("signature").asText());
  }

  @Test
  void aWaitThatIsTooLongIsRefused() throws Exception {
    assertProblem(server.get("/v1/events?wait=1h"), 422, "request_invalid");
  }

  @Test
  void responsesStateTheScopeThatTheyWereReadWith() throws Exception {
    TenantId beta = new TenantId("beta");
    server.node.admission.make("root", TenantId.DEFAULT, Grants.ROOT);
    server.node.admission.make("all", TenantId.DEFAULT, grants(new Grant(Role.CLUSTER_AUDITOR)));
    server.node.admission.make("own", TenantId.DEFAULT, grants(new Grant(Role.AUDITOR)));
    server.node.admission.make("beta", beta, grants(new Grant(Role.AUDITOR)));
    assertScope("cluster", "root", "");
    assertScope("cluster", "all", "");
    assertScope("tenant:default", "own", "");
    assertScope("tenant:beta", "beta", "");
    assertScope("tenant:beta", "root", "?tenant=beta");
  }

  @Test
  void aKeyLimitedToSomeNamespacesCannotReadEvents() throws Exception {
    Grant some = new Grant(Role.AUDITOR, List.of(new NamePattern("orders*")));
    server.node.admission.make("some", TenantId.DEFAULT, grants(some));
    assertProblem(server.get("/v1/events", "Authorization", "Bearer some"), 403, "not_allowed");
  }

  private static Grants grants(Grant grant) {
    return new Grants(List.of(grant));
  }

  private void assertScope(String scope, String key, String query) throws Exception {
    String[] header = {"Authorization", "Bearer " + key};
    assertEquals(scope, server.get("/v1/events" + query, header).header("Tidemark-Scope"));
    assertEquals(
        scope, server.get("/v1/events/checkpoint" + query, header).json().path("scope").asText());
  }

  @Test
  void aClientMayTagItsRequestsWithFrom() throws Exception {
    assertEquals(
        lines(FakeEvents.SECOND.line()), server.get("/v1/events?after=c-1&from=my-service").body());
    assertEquals(EventFilter.ALL, server.node.events.lastFilter);
  }
}
