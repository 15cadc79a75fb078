package io.tidemark.jepsen.checker;

import static io.tidemark.jepsen.checker.HistoryBuilder.expect;
import static io.tidemark.jepsen.checker.HistoryBuilder.history;

import io.tidemark.jepsen.checker.Verdict.Validity;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TrueTimeTest {

  private static final long BEGIN_MILLIS = 1_800_000_000_000L;

  private static HistoryBuilder begun() {
    return stamp(history().nemesis("begin", "{'wall_millis':%d}".formatted(BEGIN_MILLIS)), 0);
  }

  private static String id(long seconds) {
    return Long.toString((BEGIN_MILLIS + seconds * 1_000) << 18);
  }

  private static HistoryBuilder stamp(HistoryBuilder history, long seconds) {
    return history.issue(0, "n1", "t-a", id(seconds));
  }

  private static HistoryBuilder during(String fault) {
    return begun().nemesis("fault", "{'name':'%s'}".formatted(fault));
  }

  @ParameterizedTest
  @CsvSource({
    "kill-leader, 1, VALID",
    "kill-leader, 3, INVALID",
    "kill-leader, -3, INVALID",
    "clock-behind, 3, INVALID",
    "clock-behind, -3, INVALID",
    "clock-ahead, 20, VALID",
    "clock-ahead, 22, INVALID",
    "restore-backup, 61, VALID",
    "restore-backup, 63, INVALID",
    "restore-backup, -3, INVALID"
  })
  void onlyAFastClockOrARestoreExcusesALeadAndNothingALag(
      String fault, long seconds, Validity expected) {
    expect(expected, new TrueTime("t-"), stamp(during(fault), seconds));
  }

  @ParameterizedTest
  @CsvSource({"30, 60, VALID", "30, 65, INVALID", "100, 100, VALID", "100, 105, INVALID"})
  void aLeadShrinksOnceItsFaultHasEnded(long passed, long seconds, Validity expected) {
    expect(
        expected,
        new TrueTime("t-"),
        stamp(during("restore-backup").nemesis("recovered", "{}").passes(passed), seconds));
  }

  @Test
  void aSlowRequestMayHaveAnyTimeSinceItWasSent() {
    expect(
        Validity.VALID,
        new TrueTime("t-"),
        begun()
            .invoke(1, "n2", "generate", "{'line':'t-a'}")
            .passes(15)
            .ok(1, "n2", "generate", HistoryBuilder.ids("t-a", id(0))));
  }

  @Test
  void aHistoryWithoutTimestampsIsNoPass() {
    expect(Validity.UNKNOWN, new TrueTime("other-"), begun());
  }
}
