package io.tidemark.http;

import static io.tidemark.http.ProblemAssertions.assertFaults;
import static io.tidemark.http.ProblemAssertions.assertProblem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.access.AccessMode;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.state.HistoryLimits;
import io.tidemark.core.value.IdRange;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.NodeName;
import io.tidemark.http.RunningServer.Reply;
import io.tidemark.http.api.id.DecodedId;
import io.tidemark.http.json.ApiJson;
import io.tidemark.node.cluster.peer.HistoryReport;
import io.tidemark.node.cluster.peer.MemberHealth;
import io.tidemark.node.cluster.peer.MemberStatus;
import io.tidemark.node.cluster.peer.MemberStatus.ProcessStatus;
import io.tidemark.node.cluster.peer.MemberStatus.RaftStatus;
import io.tidemark.node.cluster.peer.NodeTraffic;
import io.tidemark.node.cluster.peer.PendingMember;
import io.tidemark.node.cluster.peer.TlsState;
import io.tidemark.node.cluster.peer.TrafficCounts;
import io.tidemark.node.cluster.peer.Vitals;
import io.tidemark.node.config.Zones;
import io.tidemark.node.namespace.decode.Reading;
import io.tidemark.node.namespace.decode.Reading.Origin;
import io.tidemark.node.operate.ClusterObservation;
import io.tidemark.node.operate.ClusterObservation.Check;
import io.tidemark.node.operate.ClusterObservation.Health;
import io.tidemark.node.operate.ClusterObservation.Overview;
import io.tidemark.node.operate.LimitService;
import io.tidemark.node.operate.StateReport;
import io.tidemark.node.operate.TenantReport;
import io.tidemark.node.service.request.Problem;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

final class ObservationTest extends SharedServer {

  private static final Reading SEQUENCE =
      new Reading.Value(
          9_007_199_254_740_993L,
          Optional.of(
              new Origin(
                  new IdRange(9_007_199_254_740_001L, 9_007_199_254_741_001L, 1),
                  new IncarnationNumber(12),
                  Instant.parse("2026-11-22T10:00:00Z"),
                  Optional.of(new NodeName("n2")))),
          Optional.empty());

  private static final Reading SNOWFLAKE =
      new Reading.Snowflake(
          Kind.SNOWFLAKE,
          Instant.parse("2026-11-22T10:00:00.123Z"),
          5,
          77,
          List.of(),
          false,
          Optional.empty());

  private static final Reading TYPEID =
      new Reading.Stamped(
          Kind.TYPEID,
          Instant.parse("2026-11-22T10:00:00.123Z"),
          new IncarnationNumber(12),
          77,
          Optional.empty(),
          Optional.of("user"),
          Optional.of("01991f3c-5a80-7c41-b2c5-51d0b9e0a4f7"));

  @Test
  void anUnambiguousIdIsDecodedIntoFields() throws Exception {
    createNamespace(
        "orders",
        "{\"kind\":\"sequence\",\"start\":\"9007199254740001\",\"range_size_min\":1000,\"range_size_max\":1000}");
    ok(server.post("/generate?namespace=orders&count=1000", ""));
    String expected =
        """
        {"id":"9007199254740993","ambiguous":false,"kind":"sequence","incarnation":1,
         "value":"9007199254740993",
         "range":{"first":"9007199254740001","end":"9007199254741001","step":"1"},
         "reserved_at":"2026-12-18T12:00:00Z","node":"n1"}
        """;
    assertJson(expected, server.get("/v1/ids/9007199254740993?namespace=orders"));
    assertJson(
        expected,
        server.post("/v1/ids/decode", "{\"id\":\"9007199254740993\",\"namespace\":\"orders\"}"));
  }

  @Test
  void aDecodedTypeidIncludesItsPrefix() throws Exception {
    assertRendered(
        """
        {"id":"user_01kb","ambiguous":false,"kind":"typeid","prefix":"user",
         "uuid":"01991f3c-5a80-7c41-b2c5-51d0b9e0a4f7",
         "time":"2026-11-22T10:00:00.123Z","incarnation":12,"counter":77}
        """,
        DecodedId.of("user_01kb", List.of(TYPEID)));
  }

  @Test
  void theResponseStatesHowTheTextWasInterpreted() throws Exception {
    assertRendered(
        """
        {"id":"USER_01KB","ambiguous":false,"kind":"typeid","read_as":"user_01kb","prefix":"user",
         "uuid":"01991f3c-5a80-7c41-b2c5-51d0b9e0a4f7",
         "time":"2026-11-22T10:00:00.123Z","incarnation":12,"counter":77}
        """,
        DecodedId.of("USER_01KB", List.of(TYPEID.of("USER_01KB", "user_01kb"))));
    assertRendered(
        """
        {"id":"1.0","ambiguous":true,"candidates":[
          {"kind":"snowflake","read_as":"1","time":"2026-11-22T10:00:00.123Z","worker":5,"counter":77},
          {"kind":"snowflake","time":"2026-11-22T10:00:00.123Z","worker":5,"counter":77}]}
        """,
        DecodedId.of("1.0", List.of(SNOWFLAKE.of("1.0", "1"), SNOWFLAKE.of("1", "1"))));
  }

  @Test
  void anAmbiguousIdHasCandidates() throws Exception {
    assertRendered(
        """
        {"id":"9007199254740993","ambiguous":true,"candidates":[
          {"kind":"snowflake","time":"2026-11-22T10:00:00.123Z","worker":5,"counter":77},
          {"kind":"sequence","incarnation":12,"value":"9007199254740993",
           "range":{"first":"9007199254740001","end":"9007199254741001","step":"1"},
           "reserved_at":"2026-11-22T10:00:00Z","node":"n2"}]}
        """,
        DecodedId.of("9007199254740993", List.of(SNOWFLAKE, SEQUENCE)));
  }

  @Test
  void textThatIsNotAnIdIsRejected() throws Exception {

    assertProblem(server.get("/v1/ids/x"), 422, "id_invalid");

    assertProblem(server.get("/v1/ids/" + "1".repeat(257)), 422, "id_invalid");
    assertProblem(server.get("/v1/ids/1?namespace=none"), 404, "namespace_not_found");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{}|id",
        "{\"id\":\"\"}|id",
        "{\"id\":5}|id",
        "{\"id\":\"1\",\"namespace\":\"A\"}|namespace",
        "{\"id\":\"1\",\"kind\":\"ulid\"}|kind"
      })
  void decodingNeedsAnId(String body, String field) throws Exception {
    Reply reply = server.post("/v1/ids/decode", body);
    assertProblem(reply, 422, "request_invalid");
    assertTrue(reply.json().path("errors").toString().contains("\"" + field + "\""), reply.body());
  }

  @Test
  void aNamespaceParameterMustBeAName() throws Exception {
    Reply reply = server.get("/v1/ids/1?namespace=A");
    assertProblem(reply, 422, "request_invalid");
    assertFaults(reply, "namespace");
  }

  @Test
  void theClusterStatusListsEveryMember() throws Exception {
    server.node.overview =
        new Overview(
            Optional.of("c-1"),
            2,
            Optional.of(new NodeName("n2")),
            7,
            1_700_000_000_000L,
            0,
            91,
            new NodeName("n1"),
            List.of(
                new MemberStatus(
                    new NodeName("n1"),
                    MemberStatus.Role.VOTER,
                    MemberStatus.State.UP,
                    "127.0.0.1:7400",
                    new ProcessStatus(
                        "127.0.0.1:8080",
                        "1.2.3",
                        1_700_000_000_005L,
                        new Vitals(
                            true,
                            300,
                            1_000,
                            16,
                            4_096,
                            new TlsState("prefer", 1_700_000_000_000L),
                            new HistoryReport(List.of(), List.of("n3"), false),
                            null,
                            new Zones("a", "b"),
                            false,
                            null)),
                    new RaftStatus(
                        "follower", new NodeName("n2"), 7, 100, 98, MemberHealth.UNKNOWN),
                    true,
                    "",
                    false),
                new MemberStatus(
                    new NodeName("n3"),
                    MemberStatus.Role.LISTENER,
                    MemberStatus.State.DOWN,
                    "127.0.0.1:7402",
                    ProcessStatus.UNKNOWN,
                    RaftStatus.UNKNOWN,
                    false,
                    "no answer",
                    false)),
            Map.of(new NodeName("n1"), new IncarnationNumber(12)),
            Optional.of(
                new PendingMember(
                    new NodeName("n4"),
                    MemberStatus.Role.VOTER,
                    "127.0.0.1:7403",
                    new NodeName("n3"),
                    1_234)),
            5_000,
            10_000_000,
            Optional.of(AccessMode.REPORT),
            List.of(
                new ClusterObservation.IssuerStatus(
                    new NodeName("i1"),
                    new IncarnationNumber(14),
                    "127.0.0.1:8090",
                    "",
                    "1.2.3",
                    1_700_000_000_000L,
                    1_700_000_300_000L)));
    assertJson(
        """
        {"cluster_id":"c-1","epoch":2,"leader":"n2","term":7,
         "replicated_time":"2023-11-14T22:13:20Z","held_time":null,"configuration_index":91,"self":"n1","access":"report","rows":5000,"rows_max":10000000,"members":[
          {"name":"n1","role":"voter","state":"up","raft_address":"127.0.0.1:7400",
           "http_address":"127.0.0.1:8080","raft_role":"follower","leader":"n2","term":7,
           "commit_index":100,"applied_index":98,"lag":2,"version":"1.2.3","ready":true,
           "draining":true,"awaits_rejoin":false,"trouble":null,"clock":"2023-11-14T22:13:20.005Z",
           "clock_offset_millis":0,"disk_usable_bytes":300,"disk_total_bytes":1000,
           "map_used_bytes":16,"map_bytes":4096,"peer_tls":"prefer",
           "peer_certificate_ends":"2023-11-14T22:13:20Z","incarnation":12,"history_differs_from":["n3"],
           "zone":"a","preferred_leader_zone":"b","forms_alone":false,"record_fault":null,"archive_fault":null,"archive_untested":false},
          {"name":"n3","role":"listener","state":"down","raft_address":"127.0.0.1:7402",
           "http_address":null,"raft_role":null,"leader":null,"term":null,"commit_index":null,
           "applied_index":null,"lag":null,"version":null,"ready":false,
           "draining":false,"awaits_rejoin":false,"trouble":"no answer","clock":null,
           "clock_offset_millis":null,"disk_usable_bytes":null,"disk_total_bytes":null,
           "map_used_bytes":null,"map_bytes":null,"peer_tls":null,"peer_certificate_ends":null,
           "history_differs_from":null,"incarnation":null,"zone":null,"preferred_leader_zone":null,
           "forms_alone":false,"record_fault":null,"archive_fault":null,"archive_untested":false}],
         "issuers":[{"name":"i1","incarnation":14,"http_address":"127.0.0.1:8090","zone":null,"version":"1.2.3",
          "started_at":"2023-11-14T22:13:20Z","lease_expires_at":"2023-11-14T22:18:20Z"}],
         "pending":{"name":"n4","role":"voter","raft_address":"127.0.0.1:7403","in_place_of":"n3",
          "lag":1234}}
        """,
        server.get("/v1/cluster"));
  }

  @Test
  void aClusterThatIsNotFormedHasNoIdAndNoLeader() throws Exception {
    assertJson(
        """
        {"cluster_id":null,"epoch":0,"leader":null,"term":null,"replicated_time":null,"held_time":null,
         "configuration_index":null,"self":"n1","access":null,"rows":null,"rows_max":null,"members":[],"pending":null,"issuers":[]}
        """,
        server.get("/v1/cluster"));
  }

  @ParameterizedTest
  @CsvSource({
    "true,true,200,200,200",
    "true,false,503,200,503",
    "false,true,503,503,200",
    "false,false,503,503,503"
  })
  void healthIsInTheStatus(boolean live, boolean ready, int all, int liveness, int readiness)
      throws Exception {
    server.node.health = new Health(live, ready, List.of(new Check("raft", ready, "no leader")));
    assertEquals(all, server.get("/health").status());
    assertEquals(liveness, server.get("/health/liveness").status());
    Reply reply = server.get("/health/readiness", "Accept", "text/html");
    assertEquals(readiness, reply.status());
    assertJson(
        """
        {"status":"%s","node":"n1","live":%s,"ready":%s,
         "checks":[{"name":"raft","ok":%s,"detail":"no leader"}]}
        """
            .formatted(ready ? "up" : "down", live, ready, ready),
        reply);
  }

  @ParameterizedTest
  @CsvSource({"true,200,503", "false,503,200"})
  void issuingIsReportedApartFromReadiness(boolean issuing, int status, int readiness)
      throws Exception {
    server.node.health = new Health(true, !issuing, List.of());
    server.node.issuingHealth = new Health(true, issuing, List.of());
    assertEquals(status, server.get("/health/issuing").status());
    assertEquals(readiness, server.get("/health/readiness").status());
  }

  @Test
  void metricsAreTheRegistrysScrape() throws Exception {
    server.registry.counter("tidemark.ids.issued", "kind", "uuid7").increment(3);
    Reply reply = server.get("/metrics", "Accept", "application/openmetrics-text");
    assertEquals(200, reply.status());
    assertEquals("text/plain; version=0.0.4; charset=utf-8", reply.header("Content-Type"));
    assertTrue(
        reply.body().contains("tidemark_ids_issued_total{kind=\"uuid7\"} 3.0\n"), reply.body());
  }

  @Test
  void theDebugRoutesReturnTheProcessDiagnostics() throws Exception {
    assertJson("{\"name\":\"n1\"}", server.get("/v1/cluster/debug/config"));
    Reply threads = server.get("/v1/cluster/debug/threads", "Accept", "text/plain");
    assertEquals("\"main\" waits\n", threads.body());
    assertEquals("text/plain; charset=utf-8", threads.header("Content-Type"));
    assertEquals("it began\n", server.get("/v1/cluster/debug/log", "Accept", "*/*").body());
    assertProblem(
        server.get("/v1/cluster/debug/log", "Accept", "application/json"), 406, "not_acceptable");
  }

  @Test
  void theVersionIsReturned() throws Exception {
    assertJson(
        "{\"version\":\"1.2.3\",\"build\":\"abc1234\",\"java\":\"%s\"}"
            .formatted(Runtime.version()),
        server.get("/version"));
  }

  private static void assertRendered(String expected, DecodedId decoded) throws Exception {
    Contract.checkSchema("DecodedId", expected);
    JsonMapper json = new JsonMapper();
    assertEquals(
        json.readTree(expected), json.readTree(ApiJson.MAPPER.writeValueAsString(decoded)));
  }

  private static void assertJson(String expected, Reply reply) throws Exception {
    assertEquals("application/json", reply.header("Content-Type"), reply.body());
    assertEquals(new JsonMapper().readTree(expected), reply.json());
  }

  @Test
  void trafficHasTheCountersOfEachNode() throws Exception {
    List<TrafficCounts.Bucket> waits =
        List.of(new TrafficCounts.Bucket(0L, 2), new TrafficCounts.Bucket(null, 3));
    server.node.traffic =
        List.of(
            new NodeTraffic(
                "i1", NodeTraffic.ISSUER, 14L, new TrafficCounts(1_000, 30, 3, 2L, waits, null)));

    assertEquals(
        """
        [{"name":"i1","role":"issuer","incarnation":14,"time":"1970-01-01T00:00:01Z","ids":30,"requests":3,"errors":2,\
        "latency_buckets":[{"le_micros":0,"count":2},{"le_micros":null,"count":3}]}]\
        """,
        server.get("/v1/cluster/traffic").json().path("nodes").toString());
  }

  @Test
  void findingsAreServedByANodeThatIsNotReady() throws Exception {
    server.node.problem = Problem.unavailable(Problem.Code.NOT_READY, "it is registering");

    JsonNode worst = server.get("/v1/cluster/findings").json().at("/findings/0");

    assertEquals("quorum", worst.path("check").asString());
    assertEquals("critical", worst.path("severity").asString());
  }

  @Test
  void encryptionIsCheckedOnlyInAnEncryptedClusterWithAQuorum() throws Exception {
    OperationsTest.encrypt();
    NodeName self = new NodeName("n1");
    MemberStatus leader =
        new MemberStatus(
            self,
            MemberStatus.Role.VOTER,
            MemberStatus.State.UP,
            "127.0.0.1:7400",
            new ProcessStatus("127.0.0.1:8080", "1.2.3", 0, null),
            new RaftStatus("leader", self, 7, 100, 100, MemberHealth.UNKNOWN),
            true,
            "",
            false);
    server.node.overview =
        new Overview(
            Optional.of("c-1"),
            2,
            Optional.of(self),
            7,
            0,
            0,
            91,
            self,
            List.of(leader),
            Map.of(),
            Optional.empty(),
            1,
            100,
            Optional.of(AccessMode.OFF),
            List.of());
    assertEquals(List.of(), encryptionFindings(false));
    assertEquals(
        List.of("warning Encryption is not done or not reachable: n2"), encryptionFindings(true));

    server.node.overview = null;
    assertEquals(List.of(), encryptionFindings(true));
  }

  private static List<String> encryptionFindings(boolean encrypted) throws Exception {
    HistoryLimits limits = new HistoryLimits(100_000_000, 100_000_000, 100_000_000);
    server.node.stateReport =
        new StateReport(
            new LimitService.Status(limits, 0, 0, 0, List.of(), true),
            encrypted,
            false,
            0,
            List.of(),
            List.of(),
            TenantReport.EMPTY);
    List<String> found = new ArrayList<>();
    for (JsonNode finding : server.get("/v1/cluster/findings").json().required("findings")) {
      if (finding.path("check").asString().equals("encryption")) {
        found.add(finding.path("severity").asString() + " " + finding.path("message").asString());
      }
    }
    return found;
  }
}
