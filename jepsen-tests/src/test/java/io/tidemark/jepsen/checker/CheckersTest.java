package io.tidemark.jepsen.checker;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.tidemark.jepsen.checker.Verdict.Validity;
import org.junit.jupiter.api.Test;

/** Every checker accepts a valid history and rejects an invalid one. */
final class CheckersTest {

  private static HistoryBuilder history() {
    return new HistoryBuilder();
  }

  private static void expect(Validity expected, Checker checker, HistoryBuilder history) {
    Verdict verdict = history.checkedBy(checker);
    assertEquals(expected, verdict.validity(), verdict::toString);
  }

  // ---- unique ----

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
  void aRunThatIssuedNothingProvesNothing() {
    expect(Validity.UNKNOWN, new Unique(), history());
    expect(Validity.UNKNOWN, Rising.monotonic("m-"), history().issue(0, "n1", "other", "1"));
    expect(Validity.UNKNOWN, new Accounting(), history());
    expect(Validity.UNKNOWN, new Origins(), history());
    expect(Validity.UNKNOWN, new SameState(), history());
    expect(Validity.UNKNOWN, new Linearizable(), history());
    expect(Validity.UNKNOWN, new Availability(), history());
    expect(Validity.UNKNOWN, new Bounded(), history());
    expect(Validity.UNKNOWN, new Stamps(), history());
  }

  // ---- monotonic ----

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

  // ---- accounting ----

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

  // ---- same-state ----

  @Test
  void statesThatDifferAtTheSameIndexAreDetected() {
    String one = "{'node':'n1','applied':7,'epoch':1,'hash':'a','members':2}";
    String other = one.replace("n1", "n2");
    expect(
        Validity.VALID,
        new SameState(),
        history().ok(9, "n1", "registry", one).ok(9, "n2", "registry", other));
    expect(
        Validity.INVALID,
        new SameState(),
        history()
            .ok(9, "n1", "registry", one)
            .ok(9, "n2", "registry", other.replace("'a'", "'b'")));
    expect(Validity.UNKNOWN, new SameState(), history().ok(9, "n1", "registry", one));
  }

  // ---- other checkers ----

  @Test
  void aWrongOriginIsDetected() {
    String response =
        "{'line':'range-a','id':'5','issued_by':'n1','first':'1','end':'11','node':'n1'}";
    expect(Validity.VALID, new Origins(), history().ok(0, "n1", "decode", response));
    expect(Validity.VALID, new Origins(), history().ok(0, "n2", "decode", response));
    expect(
        Validity.INVALID,
        new Origins(),
        history().ok(0, "n1", "decode", response.replace("'node':'n1'", "'node':'n2'")));
    expect(
        Validity.INVALID,
        new Origins(),
        history().ok(0, "n1", "decode", response.replace("'5'", "'11'")));
  }

  @Test
  void anUnexplainedProcessExitIsDetected() {
    expect(Validity.VALID, new Exits(), exit(74, "clone", true));
    expect(Validity.INVALID, new Exits(), exit(74, "kill-follower", false));
    expect(Validity.INVALID, new Exits(), exit(72, "kill-follower", false));
    expect(Validity.VALID, new Exits(), exit(75, "pause-leader-70s", false));
    expect(Validity.VALID, new Exits(), exit(73, "disk-full", false));
    expect(Validity.INVALID, new Exits(), exit(74, "disk-full", false));
    expect(Validity.INVALID, new Exits(), exit(71, "flip-log", true));
    expect(Validity.INVALID, new Exits(), exit(1, "kill-all", false));
    expect(Validity.VALID, new Exits(), exit(1, "flip-log", true));
  }

  private static HistoryBuilder exit(int code, String fault, boolean damaged) {
    return history()
        .ok(
            0,
            "n1",
            "exit",
            "{'code':%d,'fault':'%s','damaged':%s}".formatted(code, fault, damaged));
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

  @Test
  void aHarnessFailureInvalidatesTheRun() {
    expect(Validity.VALID, new Harness(), history().nemesis("begin", "{}"));
    expect(Validity.UNKNOWN, new Harness(), history());
    expect(
        Validity.INVALID,
        new Harness(),
        history().nemesis("begin", "{}").nemesis("broken", "{'why':'client-1 ended'}"));
  }

  @Test
  void aFaultThatMissedItsTriggerIsNotCounted() {
    Verdict verdict =
        history()
            .nemesis("wounded", "{'name':'kill-snapshot-take','nodes':['n1'],'struck':'false'}")
            .nemesis("recovered", "{'millis':5}")
            .nemesis("wounded", "{'name':'kill-snapshot-take','nodes':['n1'],'struck':'true'}")
            .nemesis("recovered", "{'millis':5}")
            .checkedBy(new Recovery());
    assertEquals(1L, verdict.figures().get("faults.kill-snapshot-take"));
    assertEquals(1L, verdict.figures().get("missed.kill-snapshot-take"));
  }

  @Test
  void growingDiskUsageIsDetected() {
    expect(Validity.VALID, new Bounded(), history().ok(0, "n1", "disk", "{'bytes':1000}"));
    expect(Validity.INVALID, new Bounded(), history().ok(0, "n1", "disk", "{'bytes':1000000000}"));
  }

  @Test
  void aTimestampFarInTheFutureIsDetected() {
    String begin = "{'wall_millis':1763805600000}";
    expect(
        Validity.VALID,
        new Stamps(),
        history()
            .nemesis("begin", begin)
            .issue(0, "n1", "uuid7", stamp(1763805630000L) + "-7000-8000-000000000000"));
    expect(
        Validity.INVALID,
        new Stamps(),
        history()
            .nemesis("begin", begin)
            .issue(0, "n1", "uuid7", stamp(1763809200000L) + "-7000-8000-000000000000"));
  }

  private static String stamp(long millis) {
    String hex = "%012x".formatted(millis);
    return hex.substring(0, 8) + "-" + hex.substring(8);
  }

  // ---- recovery, corruption ----

  private static HistoryBuilder injected(String fault, String node) {
    String what = "{'name':'%s','nodes':['%s']}".formatted(fault, node);
    return history().nemesis("fault", what).nemesis("wounded", what);
  }

  @Test
  void aReservationCountsAsRecoveryOnlyIfRequestedAfterTheFault() {
    Verdict verdict =
        history()
            .invoke(0, "n2", "generate", "{'line':'m-a'}")
            .nemesis("wounded", "{'name':'kill-leader','nodes':['n1']}")
            .ok(0, "n2", "generate", HistoryBuilder.ids("m-a", "1"))
            .passes(1)
            .issue(1, "n1", "m-a", "2")
            .issue(0, "n2", "m-a", "3")
            .issue(0, "n2", "m-a", "4")
            .nemesis("recovered", "{'name':'kill-leader','nodes':['n1'],'millis':700}")
            .checkedBy(new Recovery());
    assertEquals(1_005.0, verdict.figures().get("reservation_max_ms.kill-leader"));
    assertEquals(700.0, verdict.figures().get("serving_p50_ms.kill-leader"));
    assertEquals(1L, verdict.figures().get("hurt_answered.kill-leader"));
    assertEquals(0L, verdict.figures().get("hurt_refused.kill-leader"));
    assertEquals(1L, verdict.figures().get("faults.kill-leader"));
  }

  @Test
  void fileCorruptionsAreCountedByTypeAndByWhetherTheyWereDetected() {
    Verdict verdict =
        injected("flip-log", "n1")
            .nemesis("hit", "{'type':'log','noticed':true}")
            .nemesis("hit", "{'type':'log','noticed':false}")
            .nemesis("hit", "{'type':'store','noticed':false}")
            .checkedBy(new Corruption());
    assertEquals(2L, verdict.figures().get("hits.log"));
    assertEquals(1L, verdict.figures().get("noticed.log"));
    assertEquals(1L, verdict.figures().get("hits.store"));
    assertEquals(0L, verdict.figures().get("noticed.store"));
  }

  // ---- members ----

  private static HistoryBuilder listed(HistoryBuilder to, String names) {
    return to.invoke(3, "n2", "members", "{}")
        .ok(3, "n2", "members", "{'names':[%s]}".formatted(names));
  }

  private static HistoryBuilder joinedAndListed(String names) {
    HistoryBuilder joined =
        history()
            .invoke(0, "n1", "add-member", "{'name':'n4'}")
            .ok(0, "n1", "add-member", "{'name':'n4'}");
    return listed(joined, names)
        .invoke(0, "n1", "remove-member", "{'name':'n4'}")
        .ok(0, "n1", "remove-member", "{'name':'n4'}");
  }

  @Test
  void aStaleMemberListIsDetected() {
    expect(Validity.VALID, new Members(), listed(joinedAndListed("'n1','n4'"), "'n1'"));
    expect(Validity.INVALID, new Members(), joinedAndListed("'n1'"));
    expect(Validity.INVALID, new Members(), listed(joinedAndListed("'n1','n4'"), "'n1','n4'"));
    expect(Validity.UNKNOWN, new Members(), history());
  }

  @Test
  void aMemberListMayBeStaleOnlyWhileAFaultAffectsItsNode() {
    String stale = "'n1','n4'";
    expect(Validity.VALID, new Members(), listed(removedWhileIsolating("n2"), stale));
    expect(Validity.INVALID, new Members(), listed(removedWhileIsolating("n3"), stale));
    expect(
        Validity.INVALID,
        new Members(),
        listed(removedWhileIsolating("n2").nemesis("recovered", "{}"), stale));
  }

  private static HistoryBuilder removedWhileIsolating(String node) {
    return joinedAndListed("'n1','n4'").nemesis("wounded", "{'nodes':['%s']}".formatted(node));
  }

  // ---- revoked ----

  private static HistoryBuilder usedAfter(long seconds, String node, String keyOfUse) {
    String use = "{'key':'%s'}".formatted(keyOfUse);
    return history()
        .invoke(0, node, "use-key", "{'key':'k1'}")
        .ok(0, node, "use-key", "{'key':'k1'}")
        .invoke(1, "n1", "revoke-key", "{'key':'k1'}")
        .ok(1, "n1", "revoke-key", "{'key':'k1','in_force_on':['n1','n2']}")
        .invoke(0, "n1", "use-key", "{'key':'k1'}")
        .fail(0, "n1", "use-key", "{'key':'k1'}")
        .passes(seconds)
        .invoke(0, node, "use-key", use)
        .ok(0, node, "use-key", use);
  }

  @Test
  void aKeyThatIsAcceptedAfterRevocationIsDetected() {
    expect(Validity.INVALID, new Revoked(), usedAfter(0, "n2", "k1"));
    expect(Validity.VALID, new Revoked(), usedAfter(0, "n2", "k2"));
    expect(Validity.VALID, new Revoked(), usedAfter(59, "n3", "k1"));
    expect(Validity.INVALID, new Revoked(), usedAfter(61, "n3", "k1"));
    expect(Validity.UNKNOWN, new Revoked(), history());
  }

  private static HistoryBuilder deleted(
      String namespace, String inForce, String holding, HistoryBuilder history) {
    return history
        .invoke(1, "n1", "delete-namespace", "{'namespace':'%s'}".formatted(namespace))
        .ok(
            1,
            "n1",
            "delete-namespace",
            "{'namespace':'%s','in_force_on':[%s],'still_holding':[%s]}"
                .formatted(namespace, inForce, holding));
  }

  private static HistoryBuilder usedOnIssuer(HistoryBuilder history) {
    String use = "{'namespace':'a'}";
    return history
        .invoke(0, "n1", "use-namespace", use)
        .fail(0, "n1", "use-namespace", use)
        .invoke(0, "i1", "use-namespace", use)
        .ok(0, "i1", "use-namespace", use);
  }

  @Test
  void onlyANodeThatIsListedAsHoldingMayUseADeletedNamespace() {
    expect(Validity.VALID, new Revoked(), usedOnIssuer(deleted("a", "'n1'", "'i1'", history())));
    expect(Validity.INVALID, new Revoked(), usedOnIssuer(deleted("a", "'n1'", "", history())));
  }

  @Test
  void aNodeThatConfirmsAChangeHasAlsoAppliedTheEarlierOnes() {
    HistoryBuilder missed = deleted("a", "'n1'", "'i1'", history());
    expect(Validity.INVALID, new Revoked(), usedOnIssuer(deleted("b", "'i1','n1'", "", missed)));
  }

  // ---- undone ----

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

  // ---- one-number ----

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

  // ---- fenced ----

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

  // ---- restored ----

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
