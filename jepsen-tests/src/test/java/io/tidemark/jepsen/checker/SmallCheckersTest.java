package io.tidemark.jepsen.checker;

import static io.tidemark.jepsen.checker.HistoryBuilder.expect;
import static io.tidemark.jepsen.checker.HistoryBuilder.history;

import io.tidemark.jepsen.checker.Verdict.Validity;
import org.junit.jupiter.api.Test;

final class SmallCheckersTest {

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
    expect(Validity.VALID, new Exits(), exit(134, "no-threads-failover", false));
    expect(Validity.INVALID, new Exits(), exit(134, "kill-leader", false));
    expect(Validity.INVALID, new Exits(), exit(71, "flip-log", true));
    expect(Validity.INVALID, new Exits(), exit(1, "kill-all", false));
    expect(Validity.VALID, new Exits(), exit(1, "flip-log", true));
    expect(Validity.VALID, new Exits(), exit(73, "outdated-page", true));
    expect(Validity.INVALID, new Exits(), exit(139, "outdated-page", true));
    expect(Validity.INVALID, new Exits(), exit(73, "outdated-page", false));
    expect(Validity.VALID, new Exits(), exit(6, "older-volume", true));
    expect(Validity.INVALID, new Exits(), exit(74, "older-volume", true));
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
  void aHarnessFailureInvalidatesTheRun() {
    expect(Validity.VALID, new Harness(), history().nemesis("begin", "{}"));
    expect(Validity.UNKNOWN, new Harness(), history());
    expect(
        Validity.INVALID,
        new Harness(),
        history().nemesis("begin", "{}").nemesis("broken", "{'why':'client-1 ended'}"));
  }

  @Test
  void growingDiskUsageIsDetected() {
    expect(Validity.VALID, new Bounded(), history().ok(0, "n1", "disk", "{'bytes':1000}"));
    expect(Validity.INVALID, new Bounded(), history().ok(0, "n1", "disk", "{'bytes':1000000000}"));
  }

  @Test
  void onlyTheLmdbFileOfANodeWithAStalledSnapshotMayGrow() {
    String largeLmdb = "{'bytes':90000000,'lmdb_bytes':88000000}";
    String largeLog = "{'bytes':90000000,'lmdb_bytes':1000000}";
    expect(Validity.VALID, new Bounded(), faultOfN1(true).ok(0, "n1", "disk", largeLmdb));
    expect(Validity.INVALID, new Bounded(), faultOfN1(true).ok(0, "n1", "disk", largeLog));
    expect(Validity.INVALID, new Bounded(), faultOfN1(true).ok(0, "n2", "disk", largeLmdb));
    expect(Validity.INVALID, new Bounded(), faultOfN1(false).ok(0, "n1", "disk", largeLmdb));
  }

  private static HistoryBuilder faultOfN1(boolean stallsSnapshot) {
    return history()
        .nemesis("wounded", "{'nodes':['n1'],'stalls_snapshot':'%s'}".formatted(stallsSnapshot));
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
}
