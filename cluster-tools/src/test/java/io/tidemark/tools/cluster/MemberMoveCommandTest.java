package io.tidemark.tools.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.server.FakeNode;
import io.tidemark.tools.CommandRun;
import java.util.List;
import org.junit.jupiter.api.Test;

final class MemberMoveCommandTest {

  private static final String DONE = "{\"configuration_index\":9}";

  @Test
  void aStoppedMemberIsRemovedAndAddedAtTheNewAddress() {
    try (FakeNode node = FakeNode.answering(200, DONE)) {
      node.first(cluster("down")).first(409, problem("run: tidemark member move n3 new:7400"));
      CommandRun run = move(node);
      assertEquals(0, run.exit(), run::toString);
      assertEquals(List.of("GET", "POST", "DELETE", "POST"), methods(node));
      assertTrue(run.out().contains("--peers n1=a:7400,n2=b:7400,n3=new:7400"), run.out());
    }
  }

  @Test
  void noMemberIsRemovedIfTheClusterCannotMoveIt() {
    try (FakeNode node = FakeNode.answering(200, DONE)) {
      node.first(cluster("down")).first(409, problem("a name keeps its address"));
      CommandRun run = move(node);
      assertTrue(run.exit() != 0 && run.err().contains("keeps its address"), run::toString);
      assertFalse(methods(node).contains("DELETE"));
    }
  }

  @Test
  void aRunningMemberIsNotMoved() {
    try (FakeNode node = FakeNode.answering(200, cluster("up"))) {
      CommandRun run = move(node);
      assertEquals(6, run.exit(), run::toString);
      assertEquals(List.of("GET"), methods(node));
    }
  }

  private static CommandRun move(FakeNode node) {
    return CommandRun.run("member", "move", "n3", "new:7400", "--endpoints", node.url());
  }

  private static List<String> methods(FakeNode node) {
    return node.calls().stream().map(call -> call.substring(0, call.indexOf(' '))).toList();
  }

  private static String problem(String detail) {
    return "{\"status\":409,\"code\":\"member_unfit\",\"detail\":\"%s\"}".formatted(detail);
  }

  private static String cluster(String stateOfThird) {
    return """
    {"configuration_index":4,"members":[
      {"name":"n1","role":"voter","raft_address":"a:7400"},
      {"name":"n2","role":"voter","raft_address":"b:7400"},
      {"name":"n3","role":"voter","raft_address":"c:7400","state":"%s","raft_role":"follower"}]}
    """
        .formatted(stateOfThird);
  }
}
