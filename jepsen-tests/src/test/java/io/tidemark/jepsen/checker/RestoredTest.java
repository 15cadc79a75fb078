package io.tidemark.jepsen.checker;

import static io.tidemark.jepsen.checker.HistoryBuilder.expect;
import static io.tidemark.jepsen.checker.HistoryBuilder.history;

import io.tidemark.jepsen.checker.Verdict.Validity;
import org.junit.jupiter.api.Test;

final class RestoredTest {

  private static HistoryBuilder drilled(long epoch, String otherHash, long mark) {
    String state = "{'hash':'%s','epoch':%d,'lines':{'b-one':{'mark':%d}}}";
    return history()
        .issue(0, "n1", "b-one", "100")
        .ok(
            9,
            "n1",
            "drill",
            "{'epoch_before':1,'restored':[%s,%s]}"
                .formatted(
                    state.formatted("a", epoch, mark), state.formatted(otherHash, epoch, mark)));
  }

  @Test
  void aRestoreBelowTheIssuedIdsIsDetected() {
    expect(Validity.VALID, new Restored(), drilled(2, "a", 101));
    expect(Validity.INVALID, new Restored(), drilled(2, "a", 100));
    expect(Validity.INVALID, new Restored(), drilled(2, "b", 101));
    expect(Validity.INVALID, new Restored(), drilled(1, "a", 101));
    expect(Validity.UNKNOWN, new Restored(), history());
  }
}
