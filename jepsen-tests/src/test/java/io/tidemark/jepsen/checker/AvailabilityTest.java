package io.tidemark.jepsen.checker;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.tidemark.jepsen.checker.Verdict.Validity;
import org.junit.jupiter.api.Test;

/** Which requests a node may reject during a fault, and for how long. */
final class AvailabilityTest {

  private static void expect(Validity expected, HistoryBuilder history) {
    Verdict verdict = history.checkedBy(new Availability());
    assertEquals(expected, verdict.validity(), verdict::toString);
  }

  private static HistoryBuilder faultOnN1() {
    return new HistoryBuilder()
        .issue(0, "n1", "uuid7", "x")
        .nemesis("fault", "{'name':'kill-leader','nodes':['n1','n2','n3']}")
        .nemesis("wounded", "{'name':'kill-leader','nodes':['n1']}");
  }

  private static HistoryBuilder refused(HistoryBuilder history, String node, String line) {
    String requested = "{'line':'%s'}".formatted(line);
    return history.invoke(5, node, "generate", requested).fail(5, node, "generate", requested);
  }

  @Test
  void onlyAFaultExcusesARejectedRequest() {
    expect(Validity.VALID, refused(faultOnN1(), "n1", "uuid7"));
    expect(Validity.INVALID, refused(faultOnN1(), "n2", "uuid7"));
    HistoryBuilder recovered =
        faultOnN1().nemesis("recovered", "{'name':'kill-leader','nodes':['n1'],'millis':5}");
    expect(Validity.INVALID, refused(recovered, "n1", "uuid7"));
  }

  @Test
  void requestsThatNeedAQuorumMayFailUntilALeaderIsElected() {
    expect(Validity.VALID, refused(faultOnN1(), "n2", "m-a"));
    HistoryBuilder recovered =
        faultOnN1().nemesis("recovered", "{'name':'kill-leader','nodes':['n1'],'millis':5}");
    expect(Validity.INVALID, refused(recovered.passes(6), "n2", "m-a"));
  }

  @Test
  void aNodeThatLostItsRangesNeedsAQuorumToo() {
    expect(Validity.VALID, refused(recoveredFromKillOf("n2"), "n2", "u-a"));
    expect(Validity.INVALID, refused(recoveredFromKillOf("n2").passes(6), "n2", "u-a"));
    expect(Validity.INVALID, refused(issued(recoveredFromKillOf("n2"), 1), "n2", "u-a"));
    expect(Validity.INVALID, refused(recoveredFromKillOf("n1"), "n2", "u-a"));
  }

  private static HistoryBuilder recoveredFromKillOf(String node) {
    String fault = "{'name':'kill-leader','nodes':['%s'],'millis':5}".formatted(node);
    return issued(1).nemesis("fault", fault).nemesis("wounded", fault).nemesis("recovered", fault);
  }

  @Test
  void aBurstOnASequenceDuringAFaultIsAllowedToFail() {
    expect(Validity.INVALID, burst(issued(1), 5));
    expect(Validity.VALID, burst(issued(1), 6));
    expect(Validity.INVALID, burst(issued(1_000), 5_000));
    expect(Validity.VALID, burst(issued(1_000).passes(11), 1_000));
    expect(Validity.INVALID, refused(issued(1), "n2", "u-a"));
  }

  @Test
  void aNodeIsNotExpectedToHoldValuesOfARarelyUsedSequence() {
    expect(Validity.VALID, burst(new HistoryBuilder(), 1));
    expect(Validity.VALID, burst(issued(new HistoryBuilder(), 1_000), 1));
    expect(Validity.INVALID, burst(issued(1), 1));
    HistoryBuilder restarted =
        issued(1)
            .nemesis("fault", "{'name':'kill-follower','nodes':['n1','n2','n3']}")
            .nemesis("wounded", "{'name':'kill-follower','nodes':['n2']}")
            .nemesis("recovered", "{'name':'kill-follower','nodes':['n2'],'millis':5}");
    expect(Validity.VALID, burst(restarted, 1));
  }

  @Test
  void onlyTheRequestsAfterItsRecoveryShowWhatANodeHolds() {
    String fault = "{'name':'isolate-leader','nodes':['n2'],'millis':5}";
    HistoryBuilder history = new HistoryBuilder().nemesis("fault", fault).nemesis("wounded", fault);
    for (int request = 0; request < 5; request++) {
      history = issued(history, 1);
    }
    expect(Validity.VALID, burst(history.nemesis("recovered", fault), 1));
  }

  /** A history of successful requests, enough of which make a sequence count as busy. */
  private static HistoryBuilder issued(int count) {
    HistoryBuilder history = new HistoryBuilder();
    for (int request = 0; request < 5; request++) {
      history = issued(history, count);
    }
    return history;
  }

  private static HistoryBuilder issued(HistoryBuilder before, int count) {
    return before
        .invoke(1, "n2", "generate", "{'line':'u-a','count':%d}".formatted(count))
        .ok(1, "n2", "generate", HistoryBuilder.ids("u-a", "x"));
  }

  /** A request that an unaffected node rejects some time into a fault. */
  private static HistoryBuilder burst(HistoryBuilder before, int count) {
    String requested = "{'line':'u-a','count':%d}".formatted(count);
    return before
        .nemesis("fault", "{'name':'kill-leader','nodes':['n1','n2','n3']}")
        .nemesis("wounded", "{'name':'kill-leader','nodes':['n1']}")
        .passes(11)
        .invoke(5, "n2", "generate", requested)
        .fail(5, "n2", "generate", requested);
  }

  @Test
  void aClusterThatDoesNotRecoverIsDetected() {
    expect(Validity.INVALID, faultOnN1().nemesis("lost", "{'name':'kill-leader','nodes':['n1']}"));
  }
}
