package io.tidemark.node.service.request;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;

import io.tidemark.core.value.TenantId;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class OverloadLogTest {
  private static final Caller ANN = new RequestContext(new TenantId("shop"), "ann", "").caller();

  private final List<String> lines = new ArrayList<>();
  private long nanos;
  private final OverloadLog log = new OverloadLog(() -> nanos, lines::add);

  private void shed(int requests, Problem why) {
    for (int i = 0; i < requests; i++) {
      log.shed(ANN, why);
    }
  }

  @Test
  void refusalsAreLoggedOnceAPeriod() {
    shed(1_000, RunningRequest.LATE);
    assertLinesMatch(List.of("this node is overloaded.* ann of tenant shop.*"), lines);
    nanos += OverloadLog.PERIOD.toNanos();
    shed(1, RunningRequest.LATE);
    assertEquals(2, lines.size());
  }

  @Test
  void aFewClientsThatLeaveAreNoOverload() {
    shed(OverloadLog.ABANDONED_MIN - 1, RunningRequest.ABANDONED);
    nanos += OverloadLog.PERIOD.toNanos();
    shed(OverloadLog.ABANDONED_MIN - 1, RunningRequest.ABANDONED);
    assertEquals(List.of(), lines);
    shed(1, RunningRequest.ABANDONED);
    assertLinesMatch(List.of("this node is overloaded.* whose clients have left.*"), lines);
  }
}
