package io.tidemark.node.log;

import static io.tidemark.node.issue.TestingNode.problemOf;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.tidemark.core.state.View;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.node.config.Limit;
import io.tidemark.node.issue.TestingNode;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Requester;
import io.tidemark.node.service.request.Requester.Work;
import io.tidemark.node.service.request.RunningRequest;
import io.tidemark.node.service.request.Turns;
import org.junit.jupiter.api.Test;

final class ClusterStateTest {
  private final TestingNode node = new TestingNode();
  private final ClusterState state = node.state;

  private void requireRegister() {
    state.requireFeatureLevel(FeatureLevel.REGISTER, level -> "at " + level);
  }

  @Test
  void aReadWhoseClientLeavesDuringTheQuorumRoundRunsNoQuery() {
    Requester requester = new Requester(Work.READ, () -> node.log.readCount() > 0);
    RunningRequest request = new RunningRequest(requester, new Turns(), () -> 0, why -> why);
    ClusterState during = state.during(RequestContext.ofNode().in(request));

    Problem dropped = problemOf(() -> during.read(_ -> fail("ran")));

    assertEquals(RunningRequest.ABANDONED, dropped);
  }

  @Test
  void aReadThatStartsAfterItsDeadlineDoesNotBlameAMissingLeader() {
    long deadline = node.leaderTracker.deadlineNanos();
    node.ticker.advanceMillis(node.limits.get(Limit.REQUEST_MILLIS_MAX));
    QuorumRead read = new QuorumRead(node.log, node.leaderTracker);

    assertFalse(read.confirm(deadline).detail().contains("no leader"));
    node.log.loseLeader();
    assertTrue(read.confirm(deadline).detail().contains("no leader"));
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
    node.log.reads(() -> {
      node.setFeatureLevel(FeatureLevel.REGISTER);
      return reached;
    });
    assertDoesNotThrow(this::requireRegister);
  }
}
