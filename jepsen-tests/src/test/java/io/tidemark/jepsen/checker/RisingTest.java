package io.tidemark.jepsen.checker;

import static io.tidemark.jepsen.checker.HistoryBuilder.expect;
import static io.tidemark.jepsen.checker.HistoryBuilder.history;

import io.tidemark.jepsen.checker.Verdict.Validity;
import org.junit.jupiter.api.Test;

final class RisingTest {

  @Test
  void aSmallerIdForALaterRequestIsDetected() {
    expect(
        Validity.VALID,
        Rising.monotonic("m-"),
        history().issue(0, "n1", "m-a", "1", "2").issue(1, "n2", "m-a", "3"));
    expect(
        Validity.INVALID,
        Rising.monotonic("m-"),
        history().issue(0, "n1", "m-a", "5").issue(1, "n2", "m-a", "4"));
    expect(Validity.INVALID, Rising.monotonic("m-"), history().issue(0, "n1", "m-a", "2", "1"));
  }

  @Test
  void concurrentRequestsMayGetTheirIdsInAnyOrder() {
    expect(
        Validity.VALID,
        Rising.monotonic("m-"),
        history()
            .invoke(0, "n1", "generate", "{'line':'m-a'}")
            .invoke(1, "n2", "generate", "{'line':'m-a'}")
            .ok(0, "n1", "generate", HistoryBuilder.ids("m-a", "2"))
            .ok(1, "n2", "generate", HistoryBuilder.ids("m-a", "1")));
  }

  @Test
  void aHighWaterMarkMayStayTheSameButNotDecrease() {
    HistoryBuilder still = history();
    for (String mark : new String[] {"10", "10", "20"}) {
      still
          .invoke(0, "n1", "mark", "{'line':'a'}")
          .ok(0, "n1", "mark", HistoryBuilder.ids("a", mark));
    }
    expect(Validity.VALID, Rising.marks(), still);
    still
        .invoke(1, "n2", "mark", "{'line':'a'}")
        .ok(1, "n2", "mark", HistoryBuilder.ids("a", "19"));
    expect(Validity.INVALID, Rising.marks(), still);
  }
}
