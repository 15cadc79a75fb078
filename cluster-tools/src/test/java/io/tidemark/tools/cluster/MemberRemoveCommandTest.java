package io.tidemark.tools.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.server.FakeNode;
import io.tidemark.tools.CommandRun;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class MemberRemoveCommandTest {

  @ParameterizedTest
  @CsvSource({"500, ours, 70, 70", "500, ours, 10, 40", "500, theirs, 70, 40", "0, ours, 70, 40"})
  void theMembersOfALaggingNodeAreReplacedByNewerOnesOfTheSameCluster(
      int lag, String otherCluster, int otherIndex, int expectedIndex) {
    assertRemovalUsesIndex(
        expectedIndex, status("ours", "n1", 40, lag), status(otherCluster, "n2", otherIndex, lag));
  }

  @Test
  void theMembersOfAJoiningNodeAreReplaced() {
    assertRemovalUsesIndex(70, status("ours", "n4", 40, 0), status("ours", "n2", 70, 0));
  }

  @Test
  void theMembersOfAStartingNodeAreReplaced() {
    String starting =
        """
        {"self":"n1","members":[{"name":"n1","role":"voter","raft_address":"a:7400"}]}
        """;
    assertRemovalUsesIndex(70, starting, status("ours", "n2", 70, 0));
  }

  private static void assertRemovalUsesIndex(int index, String firstStatus, String otherStatus) {
    try (FakeNode first = FakeNode.answering(200, firstStatus);
        FakeNode other = FakeNode.answering(200, otherStatus)) {
      String endpoints = first.url() + "," + other.url();
      CommandRun run = CommandRun.run("member", "remove", "n3", "--yes", "--endpoints", endpoints);
      assertEquals(0, run.exit(), run::toString);
      String removal = first.calls().getLast();
      assertTrue(removal.contains("configuration_index=" + index), removal);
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
