package io.tidemark.http;

import static io.tidemark.http.ProblemAssertions.assertProblem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.access.Grants;
import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.log.FakeLog;
import io.tidemark.node.service.request.RequestContext;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ArchiveTest extends SharedServer {
  private static final String PATH = "/v1/cluster/archive";
  private static final String SYNC = "{\"mode\":\"sync\"}";
  private static final String FORCE = "{\"mode\":\"async\",\"force\":true}";
  private static final String RESERVE = "{\"reserve\":[{\"namespace\":\"a\"}]}";

  /** Applies an entry for which this node gets no reply. */
  private static void commitElsewhere() {
    server.node.real().commit(RequestContext.ofNode(), new IncarnationCommand.ReportClock());
  }

  private static void beginOutage() throws Exception {
    createNamespace("a", GAPLESS);
    ok(server.post("/generate?namespace=a&ref=r", ""));
    ok(server.put("/v1/transactions/t", RESERVE));
    ok(server.post("/v1/transactions/t/commit", ""));
    ok(server.put("/v1/leases/l", "{\"holder\":\"h\"}"));
    ok(server.post(PATH + "/enable", SYNC));
    server.node.member().log.loseArchive();
    commitElsewhere();
  }

  @Test
  void theStatusShowsTheModeTheLagAndTheLastBase() throws Exception {
    assertEquals("off", ok(server.get(PATH)).path("mode").asString());
    assertEquals("async", ok(server.post(PATH + "/enable", "")).path("mode").asString());
    assertEquals(
"""
{"node":"n1","location":"file:///archive","archived_index":1000,"lag_entries":2,\
"lag_millis":0,"last_segment":7,\
"last_base":{"index":5,"time":"1970-01-01T00:01:00Z","size_bytes":900},\
"base_upload":null,"error":null}\
""",
        ok(server.get(PATH)).path("writer").toString());
    assertTrue(ok(server.get("/v1/cluster/encryption")).at("/archive/clear_data").asBoolean());
    assertEquals("off", ok(server.post(PATH + "/disable", "")).path("pending_mode").asString());
  }

  @Test
  void aModeMustBeAsyncOrSyncAndNeedsAnEnabledArchive() throws Exception {
    assertProblem(server.post(PATH + "/mode", SYNC), 409, "archive_conflict");
    assertProblem(server.post(PATH + "/mode", "{}"), 422, "request_invalid");
    assertProblem(server.post(PATH + "/enable", "{\"mode\":\"off\"}"), 422, "request_invalid");
    assertEquals("off", ok(server.post(PATH + "/disable", "")).path("mode").asString());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "200 | /v1/namespaces |",
        "200 | /v1/namespaces/a?consistency=local |",
        "200 | /v1/namespaces/a/refs/r |",
        "200 | /v1/namespaces/a/documents |",
        "200 | /v1/namespaces/a/gaps |",
        "200 | /v1/namespaces/a/series |",
        "200 | /v1/ids/1?namespace=a |",
        "200 | /v1/search?q=r |",
        "200 | /v1/transactions |",
        "200 | /v1/transactions/t |",
        "200 | /v1/compensations |",
        "200 | /v1/leases/l |",
        "200 | /v1/events |",
        "200 | /v1/namespaces/a/preview | {}",
        "200 | /v1/namespaces/a/raise | {\"dry_run\":true,\"to\":7}",
        "409 | /v1/namespaces/a/continue | {\"dry_run\":true,\"after\":\"1\"}",
        "409 | /v1/namespaces/a/documents/import |"
            + " {\"dry_run\":true,\"documents\":[{\"id\":\"5\",\"ref\":\"r\"}]}",
        "404 | /v1/namespaces/a/refs/unknown |",
      })
  void noReadShowsWhatIsNotArchived(int status, String path, @Nullable String body)
      throws Exception {
    Callable<RunningServer.Reply> read =
        () -> body == null ? server.get(path) : server.post(path, body);
    beginOutage();
    assertProblem(read.call(), 503, "archive_unavailable");
    ok(server.post(PATH + "/mode", FORCE));
    RunningServer.Reply reply = read.call();
    assertEquals(status, reply.status(), reply::body);
  }

  @Test
  void anExportFailsBeforeItsFirstRow() throws Exception {
    beginOutage();
    assertProblem(
        server.get("/v1/namespaces/a/documents", "Accept", "text/csv"), 503, "archive_unavailable");
  }

  @Test
  void anOperatorCanInspectAndEndAnOutage() throws Exception {
    server.node.keys.create("root", TenantId.DEFAULT, Grants.ROOT);
    ok(server.post(PATH + "/enable", SYNC, "X-API-Key", "root"));
    server.node.member().log.loseArchive();
    commitElsewhere();
    for (String part : List.of("archive", "findings", "limits", "encryption", "upgrade")) {
      ok(server.get("/v1/cluster/" + part, "X-API-Key", "root"));
    }
    assertTrue(
        ok(server.post(PATH + "/mode", FORCE, "X-API-Key", "root")).path("forced").asBoolean());
  }

  @Test
  void aTransactionWaitsOnlyForItsOwnEntries() throws Exception {
    createNamespace("a", GAPLESS);
    ok(server.post(PATH + "/enable", SYNC));
    FakeLog log = server.node.member().log;
    int reports = log.submitted(IncarnationCommand.ReportClock.class).size();
    commitElsewhere();
    ok(server.put("/v1/transactions/t", RESERVE));
    commitElsewhere();
    ok(server.post("/v1/transactions/t/commit", ""));
    assertEquals(reports, log.submitted(IncarnationCommand.ReportClock.class).size());
  }
}
