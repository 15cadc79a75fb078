package io.tidemark.node.log;

import static io.tidemark.node.issue.TestingNode.problemOf;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.tidemark.core.state.View;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.node.config.Limit;
import io.tidemark.node.issue.TestingNode;
import io.tidemark.node.service.request.Problem;
import org.junit.jupiter.api.Test;

final class ClusterStateTest {
  private final TestingNode node = new TestingNode();
  private final ClusterState state = node.state;

  private void requireRegister() {
    state.requireFeatureLevel(FeatureLevel.REGISTER, level -> "at " + level);
  }

  @Test
  void onlyALinearizableReadNeedsAQuorum() {
    node.log.loseLeader();
    node.ticker.advanceMillis(node.limits.get(Limit.LEADERLESS_MILLIS_MAX));
    assertEquals(Problem.Code.NO_QUORUM, problemOf(() -> state.read(View::cluster)).code());
    assertEquals(FeatureLevel.LATEST, state.readLocal(View::cluster).featureLevel());
    assertDoesNotThrow(this::requireRegister);
  }

  @Test
  void aFeatureIsRefusedOnlyAfterCatchingUp() {
    node.setFeatureLevel(FeatureLevel.REGISTER - 1);
    assertEquals(
        Problem.refused(Problem.Code.UNKNOWN_FEATURE, "at " + (FeatureLevel.REGISTER - 1)),
        problemOf(this::requireRegister));

    ReplicatedLog.ReadPoint reached = node.log.readPoint(1).join();
    node.log.reads(
        () -> {
          node.setFeatureLevel(FeatureLevel.REGISTER);
          return reached;
        });
    assertDoesNotThrow(this::requireRegister);
  }
}
