package io.tidemark.node.operate;

import static io.tidemark.core.limit.LimitCommand.SetLimits.UNCHANGED;
import static io.tidemark.node.issue.TestingNode.get;
import static io.tidemark.node.issue.TestingNode.later;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.tidemark.core.limit.LimitCommand;
import io.tidemark.core.state.HistoryLimits;
import io.tidemark.core.state.View;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.issue.TestingNode;
import io.tidemark.node.log.ClientCommands;
import io.tidemark.node.log.QuorumRead;
import io.tidemark.node.log.StateReader;
import io.tidemark.node.service.ClusterLimits;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

final class LimitServiceTest {

  private static final RequestContext CONTEXT =
      new RequestContext(TenantId.DEFAULT, "admin", "r-1");

  private final TestingNode node = new TestingNode();
  private final LimitService service =
      new LimitService(
          new ClientCommands(node.proposer, node.sight),
          new StateReader() {
            @Override
            public <R> R read(Function<? super View, R> query) {
              return node.log.store().read(query);
            }
          },
          new QuorumRead(node.log, node.sight),
          node.sight);

  @Test
  void aChangedLimitIsReadBackAndTheOthersStay() {
    HistoryLimits before = limits(get(later(() -> service.get(CONTEXT))));

    HistoryLimits set =
        limits(
            get(
                later(
                    () ->
                        service.set(
                            CONTEXT,
                            new LimitCommand.SetLimits(5_000_000_000L, UNCHANGED, UNCHANGED)))));

    assertEquals(
        new HistoryLimits(5_000_000_000L, before.transactions(), before.idempotencyRecords()), set);
    assertEquals(set, limits(get(later(() -> service.get(CONTEXT)))));
  }

  private static HistoryLimits limits(Result<ClusterLimits.Status> result) {
    if (result instanceof Result.Success<ClusterLimits.Status>(ClusterLimits.Status status)) {
      return status.limits();
    }
    throw new AssertionError("request failed: " + result);
  }
}
