package io.tidemark.http;

import static io.tidemark.http.ProblemAssertions.assertProblem;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.encryption.EncryptionCommand;
import io.tidemark.core.encryption.WrappedKey;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.NodeName;
import io.tidemark.http.RunningServer.Reply;
import io.tidemark.http.api.cluster.CommittedEntry;
import io.tidemark.http.json.ApiJson;
import io.tidemark.node.cluster.peer.DrainControl;
import io.tidemark.node.cluster.peer.EncryptionKeyReport;
import io.tidemark.node.cluster.peer.FakePeers;
import io.tidemark.node.cluster.peer.LeadershipTransfer;
import io.tidemark.node.cluster.peer.MemberHealth;
import io.tidemark.node.cluster.peer.MemberStatus;
import io.tidemark.node.cluster.peer.MemberStatus.ProcessStatus;
import io.tidemark.node.cluster.peer.MemberStatus.RaftStatus;
import io.tidemark.node.cluster.peer.SnapshotResult;
import io.tidemark.node.cluster.peer.UpgradeState;
import io.tidemark.node.cluster.peer.Vitals;
import io.tidemark.node.operate.OperationsService;
import io.tidemark.node.service.request.RequestContext;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** The routes that commit, transfer leadership, drain and take snapshots. */
final class OperationsTest extends SharedServer {

  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private final FakePeers peers = server.node.member().peers;
  private final LargeBackup backup = new LargeBackup();

  @BeforeEach
  void scriptMember() {
    peers.statuses =
        List.of(
            voter(FakePeers.N2, MemberStatus.State.UP, null),
            voter(FakePeers.N3, MemberStatus.State.UP, null));
    server.node.member().backups = _ -> backup;
  }

  private static MemberStatus voter(
      NodeName name, MemberStatus.State state, @Nullable Vitals vitals) {
    return new MemberStatus(
        name,
        MemberStatus.Role.VOTER,
        state,
        "127.0.0.1:1",
        new ProcessStatus(null, "1.2.3", 0, vitals),
        new RaftStatus("follower", FakePeers.N1, 1, 1, 1, MemberHealth.UNKNOWN),
        true,
        "",
        false);
  }

  /** Encrypts the cluster. Of its members, n1 is done and n2 is down. */
  static void encrypt() {
    WrappedKey key = new WrappedKey("a".repeat(16), "d".repeat(16), "0".repeat(80));
    server.node.real().commit(RequestContext.ofNode(), new EncryptionCommand.ChangeKey(0, key));
    EncryptionKeyReport done =
        new EncryptionKeyReport(
            key, List.of(key), false, "", List.of(key.masterKeyId()), "", 0, 0, 0);
    server.node.member().peers.keyReports =
        _ -> new TreeMap<>(Map.of(FakePeers.N1, Optional.of(done), FakePeers.N2, Optional.empty()));
  }

  @Test
  void aCommitReturnsItsPositionAndLatency() throws Exception {
    Reply reply = server.post("/v1/cluster/commit", "");
    assertEquals(200, reply.status(), reply.body());
    assertTrue(
        reply
            .body()
            .matches(
                "\\{\"term\":1,\"index\":[1-9]\\d*,\"leader\":\"n1\",\"millis\":\\d+\\.\\d{1,3}}"),
        reply::body);
  }

  @Test
  void aCommitsLatencyIsRoundedToMicroseconds() throws Exception {
    var commit = new OperationsService.Commit(new LogPosition(3, 77), FakePeers.N1, 2_345_678);
    assertEquals(
        "{\"term\":3,\"index\":77,\"leader\":\"n1\",\"millis\":2.346}",
        ApiJson.MAPPER.writeValueAsString(CommittedEntry.of(commit)));
  }

  @Test
  void leadershipIsTransferredToTheNamedOrTheBestNode() throws Exception {
    peers.handover = new LeadershipTransfer.Done(FakePeers.N2);
    Reply chosen = server.post("/v1/cluster/transfer-leader", "{}");
    assertEquals("{\"from\":\"n1\",\"leader\":\"n2\"}", chosen.body());
    peers.handover = new LeadershipTransfer.Done(FakePeers.N3);
    Reply named = server.post("/v1/cluster/transfer-leader", "{\"to\":\"n3\"}");
    assertEquals("{\"from\":\"n1\",\"leader\":\"n3\"}", named.body());
    assertEquals(
        List.of(Optional.empty(), Optional.of(new NodeName("n3"))),
        List.copyOf(peers.drainRequests));
  }

  @Test
  void anUpgradeIsShownAndFinished() throws Exception {
    int level = FeatureLevel.LATEST;
    assertEquals(
        level + " " + level,
        RegisterServer.fields(
            server.post("/v1/cluster/upgrade/finish", "").json(), "previous_level feature_level"));
    Vitals newer =
        new Vitals(
            false,
            300,
            1_000,
            16,
            4_096,
            null,
            null,
            new UpgradeState(level + 1, false, false),
            null,
            false,
            null);
    peers.statuses =
        List.of(
            voter(FakePeers.N2, MemberStatus.State.DOWN, null),
            voter(FakePeers.N3, MemberStatus.State.UP, newer));
    JsonNode progress = ok(server.get("/v1/cluster/upgrade"));
    assertEquals(level, progress.path("feature_level").asInt());
    assertEquals(level + 1, progress.path("target_level").asInt());
    assertTrue(progress.path("rollback_possible").asBoolean());
    assertEquals(
        "[\"n2 is not reachable, so start it or remove it\"]",
        progress.path("obstacles").toString());
    assertProblem(server.post("/v1/cluster/upgrade/finish", ""), 409, "member_unfit");
  }

  @Test
  void theEncryptionStatusListsAnUnreachableMemberWithoutValues() throws Exception {
    encrypt();
    String expected =
        """
        {"enabled":true,"complete":false,"clear_data":false,"master_key_id":"%1$s",\
        "data_key_id":"%2$s","destroyable_master_keys":[],"nodes":[\
        {"name":"n1","reachable":true,"clear_data":false,"master_keys_in_use":["%1$s"],\
        "data_keys_in_use":["%2$s"],"master_keys_available":["%1$s"],"pending":""},\
        {"name":"n2","reachable":false,"clear_data":null,"master_keys_in_use":[],\
        "data_keys_in_use":[],"master_keys_available":[],"pending":null}]}\
        """
            .formatted("a".repeat(16), "d".repeat(16));
    assertEquals(expected, server.get("/v1/cluster/encryption").body());
  }

  @Test
  void aRotationMustNameItsKey() throws Exception {
    String path = "/v1/cluster/encryption/rotate";
    assertEquals(422, server.post(path, "{}").status());
    assertEquals(422, server.post(path, "{\"key\":\"both\"}").status());
    assertEquals(422, server.post(path, "{\"key\":\"data\",\"replaces\":\"d\"}").status());
    encrypt();
    Reply stale = server.post(path, "{\"key\":\"data\",\"replaces\":\"0123456789abcdef\"}");
    assertProblem(stale, 412, "precondition_failed");
    assertTrue(stale.body().contains("the data key is dddddddddddddddd, not 0123456789abcdef"));
  }

  @Test
  void aMemberIsDrainedAndUndrainedByName() throws Exception {
    assertEquals(
        "{\"node\":\"n2\",\"draining\":true,\"leader\":\"n1\",\"detail\":null}",
        server.post("/v1/cluster/members/n2/drain", "").body());
    assertEquals(200, server.post("/v1/cluster/members/n2/drain", "{\"force\":true}").status());
    peers.drainResult =
        CompletableFuture.completedFuture(DrainControl.DrainResult.done("a remark"));
    assertEquals(
        "{\"node\":\"n2\",\"draining\":false,\"leader\":\"n1\",\"detail\":\"a remark\"}",
        server.post("/v1/cluster/members/n2/undrain", "{}").body());
    assertEquals(
        List.of("n2 off if fit", "n2 off by force", "n2 on if fit"), List.copyOf(peers.drains));
    assertProblem(server.post("/v1/cluster/members/N2/drain", ""), 422, "request_invalid");
    assertProblem(
        server.post("/v1/cluster/members/n2/undrain", "{\"force\":true}"), 422, "request_invalid");
    peers.drainResult =
        CompletableFuture.completedFuture(
            DrainControl.DrainResult.refused(
                DrainControl.Verdict.LAST_SERVING, "nobody else serves"));
    assertProblem(server.post("/v1/cluster/members/n2/drain", ""), 409, "last_serving_member");
    assertEquals(4, peers.drains.size());
  }

  @Test
  void aMemberTakesASnapshotByItsName() throws Exception {
    peers.snapshot =
        CompletableFuture.completedFuture(
            new SnapshotResult(SnapshotResult.Verdict.TAKEN, 3, 77, 649, 12, ""));
    assertEquals(
        "{\"node\":\"n2\",\"taken\":true,\"term\":3,\"index\":77,\"size_bytes\":649,\"millis\":12}",
        server.post("/v1/cluster/members/n2/snapshot", "").body());
    assertProblem(server.post("/v1/cluster/members/N2/snapshot", "{}"), 422, "request_invalid");
    assertProblem(
        server.post("/v1/cluster/members/n2/snapshot", "{\"now\":true}"), 422, "request_invalid");
    peers.snapshot =
        CompletableFuture.completedFuture(
            SnapshotResult.notTaken(SnapshotResult.Verdict.BUSY, "one is running"));
    assertProblem(server.post("/v1/cluster/members/n2/snapshot", ""), 409, "snapshot_running");
  }

  @Test
  void aFailedOperationReturnsAProblem() throws Exception {
    String path = "/v1/cluster/transfer-leader";
    peers.statuses = List.of(voter(FakePeers.N2, MemberStatus.State.DOWN, null));
    assertProblem(server.post(path, "{\"to\":\"n9\"}"), 404, "member_not_found");
    assertProblem(server.post(path, "{\"to\":\"n2\"}"), 409, "member_unfit");
    server.node.real().loseQuorum();
    assertProblem(server.post("/v1/cluster/commit", "{}"), 503, "no_quorum");
  }

  @Test
  void aSnapshotIsStreamedCompletelyAndClosed() throws Exception {
    HttpURLConnection connection = copy();
    assertEquals(200, connection.getResponseCode());
    assertEquals("application/octet-stream", connection.getContentType());
    assertEquals(LargeBackup.BYTES, connection.getContentLengthLong());
    assertEquals(
        "attachment; filename=\"tidemark-4d0c1f5e-9.snapshot\";"
            + " filename*=utf-8''tidemark-4d0c1f5e-9.snapshot",
        connection.getHeaderField("Content-Disposition"));
    try (InputStream in = connection.getInputStream()) {
      assertEquals(LargeBackup.BYTES, in.transferTo(OutputStream.nullOutputStream()));
    }
    await().atMost(PATIENCE).until(() -> backup.closes.get() == 1);
  }

  @Test
  void plaintextMustBeTrueOrFalse() throws Exception {
    assertProblem(server.get("/v1/cluster/snapshot?plaintext=yes"), 422, "request_invalid");
  }

  @Test
  void aSnapshotIsClosedIfTheClientDisconnects() throws Exception {
    try (Socket socket = new Socket("127.0.0.1", server.server.port())) {
      socket
          .getOutputStream()
          .write(
              "GET /v1/cluster/snapshot HTTP/1.1\r\nHost: localhost\r\n\r\n"
                  .getBytes(StandardCharsets.US_ASCII));
      assertEquals('H', socket.getInputStream().read());
    }
    await().atMost(PATIENCE).until(() -> backup.closes.get() == 1);
  }

  @Test
  void aSnapshotIsClosedIfTheClientDisconnectedBeforeItWasTaken() throws Exception {
    CountDownLatch requested = new CountDownLatch(1);
    CountDownLatch gone = new CountDownLatch(1);
    server.node.member().backups =
        _ -> {
          requested.countDown();
          await().atMost(PATIENCE).until(() -> gone.getCount() == 0);
          return backup;
        };
    try (Socket socket = new Socket("127.0.0.1", server.server.port())) {
      socket
          .getOutputStream()
          .write(
              "GET /v1/cluster/snapshot HTTP/1.1\r\nHost: localhost\r\n\r\n"
                  .getBytes(StandardCharsets.US_ASCII));
      assertTrue(requested.await(PATIENCE.toMillis(), TimeUnit.MILLISECONDS));
      socket.setSoLinger(true, 0);
    }
    assertEquals(200, server.get("/version").status());
    gone.countDown();
    await().atMost(PATIENCE).until(() -> backup.closes.get() == 1);
  }

  @Test
  void aSnapshotThatFailsHalfwayEndsTheConnection() throws Exception {
    backup.failsHalfway = true;
    try (Socket socket = new Socket("127.0.0.1", server.server.port())) {
      socket.setSoTimeout((int) PATIENCE.toMillis());
      socket
          .getOutputStream()
          .write(
              "GET /v1/cluster/snapshot HTTP/1.1\r\nHost: localhost\r\n\r\n"
                  .getBytes(StandardCharsets.US_ASCII));
      long received = socket.getInputStream().transferTo(OutputStream.nullOutputStream());
      assertTrue(received > 0 && received < LargeBackup.BYTES, received + " bytes");
    }
  }

  @Test
  void aFailedSnapshotReturnsAProblem() throws Exception {
    server.node.member().backups =
        _ -> {
          throw new IOException("No space left");
        };
    assertProblem(server.get("/v1/cluster/snapshot"), 503, "backup_failed");
  }

  private static HttpURLConnection copy() throws Exception {
    return (HttpURLConnection)
        URI.create("http://127.0.0.1:%d/v1/cluster/snapshot".formatted(server.server.port()))
            .toURL()
            .openConnection();
  }

  @Test
  void anInvalidRequestDoesNotReachTheService() throws Exception {
    for (String body : List.of("{\"to\":\"No Name\"}", "{\"to\":7}", "{\"target\":\"n2\"}")) {
      assertProblem(server.post("/v1/cluster/transfer-leader", body), 422, "request_invalid");
    }
    assertProblem(server.post("/v1/cluster/commit", "{\"x\":1}"), 422, "request_invalid");
    assertProblem(server.get("/v1/cluster/commit"), 405, "method_not_allowed");
    assertFalse(peers.drainRequests.iterator().hasNext());
  }
}
