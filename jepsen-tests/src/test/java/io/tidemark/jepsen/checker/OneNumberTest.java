package io.tidemark.jepsen.checker;

import static io.tidemark.jepsen.checker.HistoryBuilder.expect;
import static io.tidemark.jepsen.checker.HistoryBuilder.history;

import io.tidemark.jepsen.checker.Verdict.Validity;
import org.junit.jupiter.api.Test;

final class OneNumberTest {

  private static HistoryBuilder numbered(String retry, String other, long issued) {
    String request = "{'document':'%s','count':1}";
    String reported = "{'document':'%s','ids':['%s']}";
    return history()
        .invoke(0, "n1", "number", request.formatted("a"))
        .ok(0, "n1", "number", reported.formatted("a", "1"))
        .invoke(0, "n2", "number", request.formatted("a"))
        .ok(0, "n2", "number", reported.formatted("a", retry))
        .invoke(0, "n2", "number", request.formatted("b"))
        .ok(0, "n2", "number", reported.formatted("b", other))
        .invoke(0, "n3", "gaps", "{}")
        .ok(0, "n3", "gaps", "{'issued':%d}".formatted(issued));
  }

  @Test
  void aDocumentWithTwoNumbersAndANumberSharedByTwoDocumentsAreDetected() {
    expect(Validity.VALID, new OneNumber(), numbered("1", "2", 2));
    expect(Validity.INVALID, new OneNumber(), numbered("3", "2", 2));
    expect(Validity.INVALID, new OneNumber(), numbered("1", "1", 2));
    expect(Validity.INVALID, new OneNumber(), numbered("1", "2", 1));
    expect(Validity.INVALID, new OneNumber(), numbered("1", "2", 3));
    expect(
        Validity.INVALID,
        new OneNumber(),
        numbered("1", "2", 2)
            .invoke(0, "n1", "void", "{'document':'a'}")
            .ok(0, "n1", "void", "{'document':'a'}"));
    expect(Validity.UNKNOWN, new OneNumber(), history());
  }

  @Test
  void aCommitThatReturnsADifferentNumberThanWasPrintedIsDetected() {
    String committed = "{'document':'a','printed':['%s'],'ids':['1']}";
    expect(
        Validity.VALID,
        new OneNumber(),
        numbered("1", "2", 2)
            .invoke(0, "n1", "number", "{'document':'a','count':1}")
            .ok(0, "n1", "number", committed.formatted("1")));
    expect(
        Validity.INVALID,
        new OneNumber(),
        numbered("1", "2", 2)
            .invoke(0, "n1", "number", "{'document':'a','count':1}")
            .ok(0, "n1", "number", committed.formatted("7")));
  }
}
