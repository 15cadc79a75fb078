package io.tidemark.jepsen.checker;

import static io.tidemark.jepsen.checker.HistoryBuilder.history;
import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

final class RecoveryTest {

  private static HistoryBuilder injected(String fault, String node) {
    String what = "{'name':'%s','nodes':['%s']}".formatted(fault, node);
    return history().nemesis("fault", what).nemesis("wounded", what);
  }

  @Test
  void aReservationCountsAsRecoveryOnlyIfRequestedAfterTheFault() {
    Verdict verdict =
        history()
            .invoke(0, "n2", "generate", "{'line':'m-a'}")
            .nemesis("wounded", "{'name':'kill-leader','nodes':['n1']}")
            .ok(0, "n2", "generate", HistoryBuilder.ids("m-a", "1"))
            .passes(1)
            .issue(1, "n1", "m-a", "2")
            .issue(0, "n2", "m-a", "3")
            .issue(0, "n2", "m-a", "4")
            .nemesis("recovered", "{'name':'kill-leader','nodes':['n1'],'millis':700}")
            .checkedBy(new Recovery());
    assertEquals(1_005.0, verdict.figures().get("reservation_max_ms.kill-leader"));
    assertEquals(700.0, verdict.figures().get("serving_p50_ms.kill-leader"));
    assertEquals(1L, verdict.figures().get("hurt_answered.kill-leader"));
    assertEquals(0L, verdict.figures().get("hurt_refused.kill-leader"));
    assertEquals(1L, verdict.figures().get("faults.kill-leader"));
  }

  @Test
  void onlySlowCoresExcuseALateStartAfterACrash() {
    assertEquals(0, lateStarts("1.0", 10_000));
    assertEquals(1, lateStarts("1.0", 10_001));
    assertEquals(0, lateStarts("1.5", 15_000));
    assertEquals(1, lateStarts("1.5", 15_001));
  }

  private static int lateStarts(String slowdown, int millis) {
    return injected("restart-all", "n1")
        .nemesis("recovered", "{'millis':20000}")
        .nemesis("wounded", "{'name':'kill-all','slowdown':'%s'}".formatted(slowdown))
        .nemesis("recovered", "{'millis':%d}".formatted(millis))
        .checkedBy(new Recovery())
        .figures()
        .getOrDefault("late_starts.kill-all", -1)
        .intValue();
  }

  @Test
  void fileCorruptionsAreCountedByTypeAndByWhetherTheyWereDetected() {
    Verdict verdict =
        injected("flip-log", "n1")
            .nemesis("hit", "{'type':'log','noticed':true}")
            .nemesis("hit", "{'type':'log','noticed':false}")
            .nemesis("hit", "{'type':'store','noticed':false}")
            .checkedBy(new Corruption());
    assertEquals(2L, verdict.figures().get("hits.log"));
    assertEquals(1L, verdict.figures().get("noticed.log"));
    assertEquals(1L, verdict.figures().get("hits.store"));
    assertEquals(0L, verdict.figures().get("noticed.store"));
  }

  @Test
  void aFaultThatMissedItsTriggerIsNotCounted() {
    Verdict verdict =
        history()
            .nemesis("wounded", "{'name':'kill-snapshot-take','nodes':['n1'],'struck':'false'}")
            .nemesis("recovered", "{'millis':5}")
            .nemesis("wounded", "{'name':'kill-snapshot-take','nodes':['n1'],'struck':'true'}")
            .nemesis("recovered", "{'millis':5}")
            .checkedBy(new Recovery());
    assertEquals(1L, verdict.figures().get("faults.kill-snapshot-take"));
    assertEquals(1L, verdict.figures().get("missed.kill-snapshot-take"));
  }
}
