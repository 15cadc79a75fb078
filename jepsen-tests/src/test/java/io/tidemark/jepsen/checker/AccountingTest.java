package io.tidemark.jepsen.checker;

import static io.tidemark.jepsen.checker.HistoryBuilder.expect;
import static io.tidemark.jepsen.checker.HistoryBuilder.history;

import io.tidemark.jepsen.checker.Verdict.Validity;
import org.junit.jupiter.api.Test;

final class AccountingTest {

  private static String registry(String node, long applied, long mark, String ranges) {
    return """
    {'node':'%s','applied':%d,'epoch':1,'hash':'h%d','members':1,
     'incarnations':{'1':{'node':'n1','process':'p1'},'2':{'node':'n2','process':'p2'}},
     'lines':{'range-a':{'start':1,'step':1,'mark':%d,'reserved_total':%d,'ranges':[%s]}}}\
    """
        .formatted(node, applied, applied, mark, mark - 1, ranges);
  }

  private static HistoryBuilder issuedAndDecoded(String issuer, String id, String reported) {
    return history()
        .issue(0, issuer, "range-a", id)
        .invoke(9, "n1", "registry", "{'node':'n1'}")
        .ok(9, "n1", "registry", reported);
  }

  @Test
  void idsIssuedAfterTheLastRegistryCopyAreNotChecked() {
    String reported = registry("n1", 7, 11, "[1,11,1,-1]");
    expect(
        Validity.UNKNOWN,
        new Accounting(),
        issuedAndDecoded("n1", "4", reported).issue(0, "n1", "range-a", "12"));
  }

  @Test
  void aValueMustLieInARangeOfTheNodeThatIssuedIt() {
    String reported = registry("n1", 7, 21, "[1,11,1,-1],[11,21,2,-1]");
    expect(Validity.VALID, new Accounting(), issuedAndDecoded("n2", "15", reported));
    expect(Validity.INVALID, new Accounting(), issuedAndDecoded("n1", "15", reported));
    expect(Validity.INVALID, new Accounting(), issuedAndDecoded("n1", "21", reported));
  }

  @Test
  void aValueBeyondTheEndOfASealedRangeIsDetected() {
    String reported = registry("n1", 7, 11, "[1,11,1,5]");
    expect(Validity.VALID, new Accounting(), issuedAndDecoded("n1", "4", reported));
    expect(Validity.INVALID, new Accounting(), issuedAndDecoded("n1", "5", reported));
  }

  @Test
  void rangesMustCoverTheLineUpToItsHighWaterMark() {
    expect(
        Validity.INVALID,
        new Accounting(),
        issuedAndDecoded("n1", "4", registry("n1", 7, 21, "[1,11,1,-1],[10,21,2,-1]")));
    expect(
        Validity.INVALID,
        new Accounting(),
        issuedAndDecoded("n1", "4", registry("n1", 7, 11, "[1,12,1,-1]")));
    // Ranges that the registry deleted before it was read cannot be verified.
    expect(
        Validity.UNKNOWN,
        new Accounting(),
        issuedAndDecoded("n2", "12", registry("n1", 7, 21, "[11,21,2,-1]")));
  }

  @Test
  void aDecreasingHighWaterMarkIsDetected() {
    expect(
        Validity.INVALID,
        new Accounting(),
        history()
            .ok(9, "n1", "registry", registry("n1", 7, 21, "[1,11,1,-1],[11,21,2,-1]"))
            .ok(9, "n2", "registry", registry("n2", 8, 11, "[1,11,1,-1]")));
  }

  @Test
  void anIncarnationNumberSharedByTwoProcessesIsDetected() {
    String reported = registry("n1", 7, 11, "[1,11,1,-1]");
    expect(
        Validity.INVALID,
        new Accounting(),
        history()
            .ok(9, "n1", "registry", reported)
            .ok(
                9,
                "n1",
                "registry",
                reported.replace("'p2'", "'p3'").replace("'applied':7", "'applied':8")));
  }
}
