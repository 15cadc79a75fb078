package io.tidemark.jepsen.checker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

final class RegisterTest {
  /** 1 and 2 are external, 3 is imported, 4 cancelled, 5 voided and 6 committed. */
  private static final String AUDIT =
      """
      {'namespace':'n','series':'a','mark':6,'issued':2,'explained':2,'external':2,
       'documents':[{'id':'a-3','ref':'r1','state':'issued'},
                    {'id':'a-4','ref':'r2','state':'cancelled'},
                    {'id':'a-6','ref':null,'transaction':'t2','state':'issued'}],
       'gaps':[{'first':'a-1','last':'a-2','count':'2','cause':'external'},
               {'first':'a-4','last':'a-4','count':'1','cause':'cancelled'},
               {'first':'a-5','last':'a-5','count':'1','cause':'voided'}]}
      """;

  private final HistoryBuilder history = new HistoryBuilder();

  RegisterTest() {
    call("import", "r1", "a-3");
    call("issue", "r2", "a-4");
    call("cancel", "r2", "");
    call("void", "t1", "");
    call("commit", "t2", "a-6");
  }

  private void call(String f, String owner, String id) {
    String value = "{'namespace':'n','series':'a','document':'%s','id':'%s'}".formatted(owner, id);
    history.invoke(0, "n1", f, value).ok(0, "n1", f, value);
  }

  private Verdict verdict(String audit) {
    return history.ok(0, "n1", "audit", audit).checkedBy(new Register());
  }

  private void assertRejected(String audit, String expected) {
    Verdict verdict = verdict(audit);
    assertEquals(Verdict.Validity.INVALID, verdict.validity());
    assertTrue(
        verdict.violations().stream().anyMatch(violation -> violation.contains(expected)),
        verdict.violations()::toString);
  }

  @Test
  void acceptsARegisterThatMatchesTheResponses() {
    call("issue", "r1", "a-3");
    Verdict verdict = verdict(AUDIT);
    assertEquals(List.of(), verdict.violations());
    assertTrue(verdict.isValid());
  }

  @Test
  void rejectsAnImportOfAnIssuedNumber() {
    call("import", "r3", "a-4");
    assertRejected(AUDIT, "a-4 belongs to r2 and to r3");
  }

  @Test
  void rejectsOneTextInTwoSeries() {
    history.ok(0, "n1", "issue", "{'namespace':'n','series':'A','document':'r3','id':'a-3'}");
    assertRejected(AUDIT, "a-3 belongs to r1 and to r3");
  }

  @Test
  void rejectsASecondIdForARef() {
    call("issue", "r1", "a-7");
    assertRejected(AUDIT, "r1 got [a-7], but already had [a-3]");
  }

  @Test
  void rejectsARefThatIsListedTwice() {
    assertRejected(AUDIT.replace("'ref':null", "'ref':'r1'"), "lists r1 more than once");
  }

  @Test
  void rejectsAGeneratedTransactionIdThatRepeats() {
    call("open", "", "u");
    call("open", "", "u");
    assertRejected(AUDIT, "two transactions got the id u");
  }

  @Test
  void rejectsALostDocument() {
    call("issue", "r3", "a-7");
    assertRejected(AUDIT, "r3 got [a-7], but the register has []");
  }

  @Test
  void rejectsAnotherOwnerInTheRegister() {
    assertRejected(AUDIT.replace("'r1'", "'r9'"), "a-3 belongs to r1 and to r9");
  }

  @Test
  void rejectsACreditNoteThatItsOriginalDoesNotName() {
    history.ok(
        0,
        "n1",
        "correct",
        "{'namespace':'n','series':'a','document':'r2','id':'a-4','corrects':'a-3'}");
    String oneWay = AUDIT.replace("'r2'", "'r2','corrects':'a-3'");
    assertTrue(verdict(oneWay.replace("'r1'", "'r1','corrected_by':['a-4']")).isValid());
    assertRejected(oneWay, "a-4 corrects a-3, but");
  }

  @Test
  void rejectsALostExplanation() {
    String audit =
        AUDIT
            .replace("'external':2", "'unexplained':2")
            .replace("'external'", "'not_imported','explained':false");
    assertTrue(verdict(audit).isValid());
    call("explain", "", "a-2");
    assertRejected(audit, "2 has lost its explanation");
  }

  @Test
  void rejectsALostCancellation() {
    call("cancel", "r1", "");
    assertRejected(AUDIT, "r1 can't be in the state 'issued'");
  }

  @Test
  void rejectsACancellationThatNobodyRequested() {
    assertRejected(
        AUDIT.replace("'r1','state':'issued'", "'r1','state':'cancelled'"),
        "r1 can't be in the state 'cancelled'");
  }

  @Test
  void rejectsAVoidedTransactionInTheRegister() {
    call("void", "t2", "");
    assertRejected(AUDIT, "t2 can't be in the state 'issued'");
  }

  @Test
  void rejectsAHoleAndAnOverlapThatLeaveTheTotalsRight() {
    String audit = AUDIT.replace("'first':'a-5','last':'a-5'", "'first':'a-6','last':'a-6'");
    assertEquals(
        List.of(
            "operation 10: n/a: 5 to 5 are unaccounted for",
            "operation 10: n/a: 6 is both issued and voided"),
        verdict(audit).violations());
  }

  @Test
  void rejectsValuesThatEndBelowTheMark() {
    assertRejected(AUDIT.replace("'mark':6", "'mark':7"), "end at 6, but the mark is 7");
  }

  @Test
  void rejectsExternalValuesThatCountAsIssued() {
    assertRejected(AUDIT.replace("'issued':2", "'issued':4"), "issued=4, but 2 are listed");
  }

  @Test
  void rejectsACancelledDocumentWithAnotherCause() {
    assertRejected(AUDIT.replace("'cause':'cancelled'", "'cause':'raised'"), "no cancelled gap");
  }

  @Test
  void rejectsACancelledGapWithoutADocument() {
    assertRejected(AUDIT.replace("'voided'", "'cancelled'"), "no cancelled document");
  }

  @Test
  void rejectsANumberFromAHeldNamespace() {
    history.nemesis("wounded", "{'held':'n'}");
    call("issue", "r3", "a-7");
    assertRejected(AUDIT, "n issued [a-7] while it was held");
  }

  @Test
  void rejectsSkippedValuesInAHeldNamespace() {
    history.nemesis("wounded", "{'held':'n'}");
    assertRejected(AUDIT.replace("'voided'", "'restored'"), "despite the hold");
  }

  @Test
  void hasNoVerdictWithoutTheFinalRegisterOfEachLine() {
    history.ok(0, "n1", "issue", "{'namespace':'n','series':'b','document':'r3','id':'b-1'}");
    assertEquals(Verdict.Validity.UNKNOWN, verdict(AUDIT).validity());
  }

  @Test
  void rejectsANumberInClosedBooksUnlessItWasRequestedBefore() {
    String racing = "{'ref':'a','date':'1980-01-02'}";
    history.invoke(1, "n1", "backdate", racing);
    history.ok(0, "n1", "put-books", "{'closed_through':'1980-01-02'}");
    history.ok(1, "n1", "backdate", racing);
    assertTrue(verdict(AUDIT).isValid());

    String late = "{'ref':'b','date':'1980-01-02'}";
    history.invoke(1, "n1", "backdate", late).ok(1, "n1", "backdate", late);
    assertRejected(AUDIT, "closed through 1980-01-02");
  }
}
