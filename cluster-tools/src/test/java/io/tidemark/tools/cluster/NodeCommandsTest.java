package io.tidemark.tools.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.http.api.cluster.Cluster;
import io.tidemark.http.json.ApiJson;
import io.tidemark.server.FakeNode;
import io.tidemark.tools.CommandRun;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The node and member commands, against a fake node. */
final class NodeCommandsTest {
  private static final String DRAINED =
      "{\"node\":\"n2\",\"draining\":true,\"leader\":\"n3\",\"detail\":null}";

  @Test
  void aNodeIsDrainedByItsNameThroughAnyEndpoint() {
    try (FakeNode node = FakeNode.answering(200, DRAINED)) {
      assertEquals(
          new CommandRun(0, "n2 is drained; the leader is n3\n", ""),
          CommandRun.run("node", "drain", "n2", "--endpoints", node.url()));
      assertEquals(
          new CommandRun(0, DRAINED + "\n", ""),
          CommandRun.run("node", "drain", "n2", "--yes", "-o", "json", "--endpoints", node.url()));
      assertEquals(
          List.of(
              "POST /v1/cluster/members/n2/drain application/json {}",
              "POST /v1/cluster/members/n2/drain application/json {\"force\":true}"),
          node.calls());
    }
  }

  @Test
  void aNodeIsUndrained() {
    try (FakeNode node = FakeNode.answering(200, DRAINED.replace("true", "false"))) {
      assertEquals(
          new CommandRun(0, "n2 serves again; the leader is n3\n", ""),
          CommandRun.run("node", "undrain", "n2", "--endpoints", node.url()));
      assertEquals(
          List.of("POST /v1/cluster/members/n2/undrain application/json {}"), node.calls());
    }
  }

  @Test
  void aWarningFromTheNodeIsPrinted() {
    try (FakeNode node =
        FakeNode.answering(200, DRAINED.replace("null", "\"requests still waited\""))) {
      assertEquals(
          "n2 is drained, but requests still waited; the leader is n3\n",
          CommandRun.run("node", "drain", "n2", "--endpoints", node.url()).out());
    }
  }

  @Test
  void theLastServingNodeIsAConflictAndAnUnknownNameAFailure() {
    assertEquals(6, drainWithResponse(409, "last_serving_member").exit());
    CommandRun unknown = drainWithResponse(404, "member_not_found");
    assertEquals(1, unknown.exit());
    assertTrue(unknown.err().contains("it has [n1, n2, n3]"), unknown.err());
  }

  @Test
  void severalNodesAreAddedOneAfterTheOther() {
    String cluster =
        """
        {"cluster_id":"c","configuration_index":7,"members":[{"name":"n1","role":"voter",\
        "state":"up","raft_address":"h:7400"},{"name":"n4","role":"listener","state":"up",\
        "raft_address":"h4:7400"},{"name":"n5","role":"listener","state":"up",\
        "raft_address":"h5:7400"}]}\
        """;
    try (FakeNode node = FakeNode.answering(200, cluster)) {
      CommandRun added =
          CommandRun.run(
              "member", "add", "n4", "h4:7400", "n5", "h5:7400", "--endpoints", node.url());
      assertEquals(
          new CommandRun(
              0, "n4 has caught up and is a voter\nn5 has caught up and is a voter\n", ""),
          added);
      assertEquals(
          List.of("n4", "n5"),
          node.calls().stream()
              .filter(call -> call.startsWith("POST"))
              .map(call -> call.replaceAll(".*\"name\":\"(n\\d)\".*", "$1"))
              .toList());
    }
  }

  @Test
  void aNodeWithoutAnAddressIsNotAdded() {
    CommandRun odd = CommandRun.run("member", "add", "n4", "h4:7400", "n5");
    assertEquals(2, odd.exit());
    assertTrue(odd.err().contains("'n5' has no HOST:PORT after it"), odd.err());
  }

  @Test
  void anUnreachableAddressIsRejectedBeforeAnyOutputOrRequest() {
    String cluster = "{\"cluster_id\":\"c\",\"configuration_index\":7,\"members\":[]}";
    String[][] wrong = {
      {"add n4 10.0.0.4", "'10.0.0.4' is not HOST:PORT", "for example n4 10.0.0.4:7400"},
      {"add n4 h4:7400 n5 h5", "'h5' is not HOST:PORT", "for example n5 h5:7400"},
      {"add n4 h4:port", "the port is not a number", ""},
      {"add n4 0.0.0.0:7400", "give the address by which they reach n4", ""},
      {"add N4 h4:7400", "node name 'N4'", ""},
      {"replace n1 n4 h4 --yes", "'h4' is not HOST:PORT", "for example n4 h4:7400"},
    };
    try (FakeNode node = FakeNode.answering(200, cluster)) {
      for (String[] typed : wrong) {
        CommandRun refused =
            CommandRun.run(("member " + typed[0] + " --endpoints " + node.url()).split(" ", -1));
        assertEquals(2, refused.exit(), refused.err());
        assertEquals("", refused.out());
        assertTrue(refused.err().contains(typed[1]), refused.err());
        assertTrue(refused.err().contains(typed[2]), refused.err());
      }
      assertEquals(List.of(), node.calls());
    }
  }

  @Test
  void aRollingRestartReportsWhichNodesItWaitsFor() throws Exception {
    String cluster =
        """
        {"leader":"n1","members":[
        {"name":"n1","state":"up","raft_role":"leader","ready":true,"lag":0,"incarnation":4},
        {"name":"n2","state":"up","raft_role":"follower","ready":false,"trouble":"catching up",
         "lag":0,"incarnation":5},
        {"name":"n3","state":"down"},
        {"name":"n4","state":"up","raft_role":"follower","ready":true,"lag":5000,"incarnation":6}]}
        """;
    String waited = "n2 does not serve: catching up, n3 is down, n4 has not caught up with the log";
    try (FakeNode node = FakeNode.answering(200, cluster)) {
      CommandRun run =
          CommandRun.run(
              "cluster",
              "rolling-restart",
              "--yes",
              "--wait",
              "1s",
              "--command",
              "true",
              "--endpoints",
              node.url());
      assertEquals(5, run.exit(), run.err());
      assertTrue(run.err().startsWith("waiting: " + waited + "\n"), run.err());
      assertTrue(run.err().contains(waited + ", so n2 was not restarted"), run.err());
    }
    ClusterRoster roster = ClusterRoster.of(ApiJson.MAPPER.readValue(cluster, Cluster.class));
    ClusterRoster.Entry n1 = roster.member("n1").orElseThrow();
    assertEquals(
        "n1 still runs as before, " + waited,
        String.join(", ", new RestartRules(roster).afterRestart(n1, n1)));
  }

  @Test
  void aRollingRestartStopsAtAVoterWithoutTheArchive() {
    String status =
        """
        {"leader":"n1","members":[
        {"name":"n1","role":"voter","state":"up","raft_role":"leader","ready":true,"lag":0,
         "raft_address":"h:1"},
        {"name":"n2","role":"voter","state":"up","raft_role":"follower","ready":true,"lag":0,
         "raft_address":"h:2","incarnation":%d,"archive_fault":"denied"}]}
        """;

    try (FakeNode node = FakeNode.answering(200, status.formatted(2))) {
      for (int i = 0; i < 3; i++) {
        node.first(status.formatted(1));
      }
      String err =
          CommandRun.run(
                  "cluster",
                  "rolling-restart",
                  "--yes",
                  "--wait=1s",
                  "--command=true",
                  "--endpoints",
                  node.url())
              .err();
      assertTrue(err.startsWith("warning: n2 can't write the archive: denied"), err);
      assertTrue(err.contains("n2 is back, but"), err);
    }
  }

  private static CommandRun drainWithResponse(int status, String code) {
    String problem = "{\"code\":\"%s\",\"detail\":\"it has [n1, n2, n3]\"}".formatted(code);
    try (FakeNode node = FakeNode.answering(status, problem)) {
      return CommandRun.run("node", "drain", "n9", "--endpoints", node.url());
    }
  }
}
