package io.tidemark.jepsen.checker;

import static io.tidemark.jepsen.checker.HistoryBuilder.expect;
import static io.tidemark.jepsen.checker.HistoryBuilder.history;

import io.tidemark.jepsen.checker.Verdict.Validity;
import org.junit.jupiter.api.Test;

final class FencedTest {

  /** Two successive holders both write, and then the first one writes again. */
  private static HistoryBuilder fenced(String next, long token, boolean lateIsTaken, long after) {
    String reported = "{'lease':'l','holder':'%s','token':%d,'left_millis':5000}";
    String wrote = "{'lease':'l','holder':'%s','token':%d,'taken':%b}";
    return history()
        .invoke(0, "n1", "lease", "{'lease':'l','holder':'a'}")
        .ok(0, "n1", "lease", reported.formatted("a", 7))
        .ok(0, "n1", "write", wrote.formatted("a", 7, true))
        .passes(after)
        .invoke(1, "n2", "lease", "{'lease':'l','holder':'%s'}".formatted(next))
        .ok(1, "n2", "lease", reported.formatted(next, token))
        .ok(1, "n2", "write", wrote.formatted(next, token, true))
        .ok(0, "n1", "write", wrote.formatted("a", 7, lateIsTaken))
        .ok(0, "n1", "write", wrote.formatted("a", 6, false));
  }

  @Test
  void aDecreasingOrSharedFencingTokenAndAnEarlyTakeoverAreDetected() {
    expect(Validity.VALID, new Fenced(), fenced("b", 8, false, 5));
    expect(Validity.VALID, new Fenced(), fenced("a", 7, true, 1));
    expect(Validity.INVALID, new Fenced(), fenced("b", 8, true, 5));
    expect(Validity.INVALID, new Fenced(), fenced("b", 7, false, 5));
    expect(Validity.INVALID, new Fenced(), fenced("b", 6, false, 5));
    expect(Validity.INVALID, new Fenced(), fenced("b", 8, false, 4));
    expect(Validity.UNKNOWN, new Fenced(), history());
  }
}
