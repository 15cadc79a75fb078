package io.tidemark.jepsen.checker;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.tidemark.jepsen.checker.Verdict.Validity;
import org.junit.jupiter.api.Test;

final class DurableTest {

  private static final String FIRST = "{'receipt':'ref-1','id':'1'}";

  private final HistoryBuilder history = new HistoryBuilder().ok(0, "n1", Durable.SEE, FIRST);

  @Test
  void aReceiptThatKeepsItsIdIsValid() {
    assertValidity(Validity.VALID, history.ok(0, "n2", Durable.RECALL, FIRST));
  }

  @Test
  void aLostReceiptIsInvalid() {
    assertValidity(Validity.INVALID, history.notFound(0, "n2", Durable.RECALL, FIRST));
  }

  @Test
  void aSecondIdIsInvalid() {
    assertValidity(
        Validity.INVALID, history.ok(0, "n2", Durable.RECALL, "{'receipt':'ref-1','id':'2'}"));
  }

  @Test
  void aSharedIdIsInvalid() {
    assertValidity(
        Validity.INVALID, history.ok(0, "n2", Durable.SEE, "{'receipt':'ref-2','id':'1'}"));
  }

  @Test
  void aFailedLastLookupProvesNothing() {
    assertValidity(Validity.UNKNOWN, history.fail(0, "n2", Durable.RECALL, FIRST));
  }

  private static void assertValidity(Validity expected, HistoryBuilder history) {
    assertEquals(expected, history.checkedBy(new Durable()).validity());
  }
}
