package io.tidemark.tools.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.server.FakeNode;
import io.tidemark.tools.CommandRun;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class MemberRemoveCommandTest {

  @ParameterizedTest
  @CsvSource({"500, ours, 70, 70", "500, ours, 10, 40", "500, theirs, 70, 40", "0, ours, 70, 40"})
  void theMembersOfALaggingNodeAreReplacedByNewerOnesOfTheSameCluster(
      int lag, String otherCluster, int otherIndex, int expectedIndex) {
    try (FakeNode first = FakeNode.answering(200, status("ours", "n1", 40, lag));
        FakeNode other = FakeNode.answering(200, status(otherCluster, "n2", otherIndex, lag))) {
      String endpoints = first.url() + "," + other.url();
      CommandRun run = CommandRun.run("member", "remove", "n3", "--yes", "--endpoints", endpoints);
      assertEquals(0, run.exit(), run::toString);
      String removal = first.calls().getLast();
      assertTrue(removal.contains("configuration_index=" + expectedIndex), removal);
    }
  }

  private static String status(String cluster, String self, int index, int lagOfFirst) {
    return """
    {"cluster_id":"%s","self":"%s","configuration_index":%d,"members":[
      {"name":"n1","role":"voter","raft_address":"a:7400","lag":%d},
      {"name":"n2","role":"voter","raft_address":"b:7400","lag":0},
      {"name":"n3","role":"voter","raft_address":"c:7400","lag":0}]}
    """
        .formatted(cluster, self, index, lagOfFirst);
  }
}
