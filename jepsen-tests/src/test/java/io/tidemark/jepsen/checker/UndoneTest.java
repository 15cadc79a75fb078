package io.tidemark.jepsen.checker;

import static io.tidemark.jepsen.checker.HistoryBuilder.expect;
import static io.tidemark.jepsen.checker.HistoryBuilder.history;

import io.tidemark.jepsen.checker.Verdict.Validity;
import org.junit.jupiter.api.Test;

final class UndoneTest {

  private static HistoryBuilder undone(long seconds, String end, String... undone) {
    String order = "{'order':'a','steps':2}";
    HistoryBuilder history =
        history()
            .invoke(0, "n1", "open-order", order)
            .ok(0, "n1", "open-order", order)
            .invoke(0, "n1", end, order)
            .ok(0, "n1", end, order);
    for (String step : undone) {
      history.ok(1, "n1", "undo", "{'order':'a',%s}".formatted(step));
    }
    return history.passes(seconds).nemesis("end", "{}");
  }

  @Test
  void partialOrOutOfOrderCompensationAndCompensationOfACommittedOrderAreDetected() {
    String last = "'step':2,'done':true";
    String first = "'step':1,'done':true";
    String refused = "'step':2,'done':false";
    expect(Validity.VALID, new Undone(), undone(301, "void-order", refused, last, first, last));
    expect(Validity.INVALID, new Undone(), undone(301, "void-order", last));
    expect(Validity.VALID, new Undone(), undone(10, "void-order", last));
    expect(Validity.INVALID, new Undone(), undone(10, "void-order", refused, first));
    expect(Validity.INVALID, new Undone(), undone(10, "commit-order", last));
    expect(Validity.UNKNOWN, new Undone(), undone(10, "commit-order"));
  }
}
