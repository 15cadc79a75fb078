package io.tidemark.jepsen.checker;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

final class ArchivedTest {

  @Test
  void aFaultOfTheStoreMayFailRequestsOnlyInSync() {
    assertTrue(isValid(requestIn("sync").fail(0, "n1", "issue", "{}")));
    assertFalse(isValid(requestIn("async").fail(0, "n1", "issue", "{}")));
    assertFalse(isValid(requestIn("async").info(0, "n1", "issue", "{}")));
  }

  @Test
  void aClientErrorIsNoFailure() {
    assertTrue(isValid(requestIn("async").notFound(0, "n1", "issue", "{}")));
  }

  @Test
  void whatAFaultObservedIsJudged() {
    assertTrue(isValid(fault("{'burned':'0','refused':'true','halted':'true'}")));
    assertFalse(isValid(fault("{'burned':'1'}")));
    assertFalse(isValid(fault("{'refused':'false'}")));
    assertFalse(isValid(fault("{'halted':'false'}")));
  }

  @Test
  void onlyClientsMayCauseGaps() {
    assertTrue(isValid(audit("{'namespace':'d-invoices','gaps':[{'cause':'voided'}]}")));
    assertFalse(isValid(audit("{'namespace':'other','gaps':[{'cause':'restored'}]}")));
    assertFalse(isValid(audit("{'namespace':'d-invoices','unexplained':1}")));
  }

  private static HistoryBuilder fault(String details) {
    return new HistoryBuilder().nemesis("wounded", details);
  }

  private static HistoryBuilder requestIn(String mode) {
    return fault("{'mode':'%s'}".formatted(mode)).invoke(0, "n1", "issue", "{}");
  }

  private static HistoryBuilder audit(String report) {
    return new HistoryBuilder().ok(0, "n1", "audit", report);
  }

  private static boolean isValid(HistoryBuilder history) {
    return history.checkedBy(new Archived()).isValid();
  }
}
