package io.tidemark.core.tenant;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.tidemark.core.TestCommands;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class DailyUsageTest extends TenantScenario {

  @Test
  void theLastHundredDaysAreKeptInAsManyRows() {
    limit(0, 0);
    List<DailyUsage> expected = new ArrayList<>();
    for (int i = 0; i < 130; i++) {
      cluster.passMillis(DAY);
      accepted(ACME, TestCommands.openTransaction("t" + i, List.of(), "", DAY));
      expected.add(new DailyUsage(cluster.nowMillis() / DAY, 0, 0, 1));
    }

    assertEquals(expected.subList(30, 130), days());
    assertEquals(100, cluster.find(view -> view.table(DailyUsage.TABLE).rows()).orElseThrow());
    cluster.passMillis(50 * DAY);
    assertEquals(expected.subList(80, 130), days());
  }

  private List<DailyUsage> days() {
    return cluster.store.read(view -> DailyUsage.of(view, ACME));
  }
}
