package io.tidemark.jepsen.checker;

import static io.tidemark.jepsen.checker.HistoryBuilder.expect;
import static io.tidemark.jepsen.checker.HistoryBuilder.history;

import io.tidemark.jepsen.checker.Verdict.Validity;
import org.junit.jupiter.api.Test;

final class UniqueTest {

  @Test
  void aDuplicateIdIsDetected() {
    expect(
        Validity.VALID,
        new Unique(),
        history().issue(0, "n1", "a", "1", "2").issue(1, "n2", "b", "1").issue(0, "n1", "a", "3"));
    expect(
        Validity.INVALID,
        new Unique(),
        history().issue(0, "n1", "a", "1", "2").issue(1, "n2", "a", "2"));
    expect(Validity.INVALID, new Unique(), history().issue(0, "n1", "a", "1", "1"));
  }

  @Test
  void aResponseWithTooFewIdsIsDetected() {
    String request = "{'line':'u-plain','count':2}";
    expect(
        Validity.VALID,
        new Unique(),
        history()
            .invoke(0, "n1", "generate", request)
            .ok(0, "n1", "generate", HistoryBuilder.ids("u-plain", "1", "2")));
    expect(
        Validity.INVALID,
        new Unique(),
        history()
            .invoke(0, "n1", "generate", request)
            .ok(0, "n1", "generate", HistoryBuilder.ids("u-plain", "1")));
  }
}
