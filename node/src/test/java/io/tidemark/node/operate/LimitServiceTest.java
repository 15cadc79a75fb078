package io.tidemark.node.operate;

import static io.tidemark.core.limit.LimitCommand.SetLimits.UNCHANGED;
import static io.tidemark.node.issue.TestingNode.get;
import static io.tidemark.node.issue.TestingNode.later;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.tidemark.core.limit.LimitCommand;
import io.tidemark.core.state.HistoryLimits;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.issue.TestingNode;
import io.tidemark.node.log.ClientCommands;
import io.tidemark.node.service.request.RequestContext;
import org.junit.jupiter.api.Test;

final class LimitServiceTest {

  private static final RequestContext CONTEXT =
      new RequestContext(TenantId.DEFAULT, "admin", "r-1");

  private final TestingNode node = new TestingNode();
  private final LimitService service =
      new LimitService(new ClientCommands(node.proposer, node.leaderTracker), node.state);

  @Test
  void aChangedLimitIsReadBackAndTheOthersStay() {
    HistoryLimits before = get(later(() -> service.get())).limits();

    HistoryLimits set =
        get(later(() ->
            service.set(CONTEXT, new LimitCommand.SetLimits(5_000_000_000L, UNCHANGED, UNCHANGED))))
            .limits();

    assertEquals(
        new HistoryLimits(5_000_000_000L, before.transactions(), before.idempotencyRecords()), set);
    assertEquals(set, get(later(() -> service.get())).limits());
  }
}
