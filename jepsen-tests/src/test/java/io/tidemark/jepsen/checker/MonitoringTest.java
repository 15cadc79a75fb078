package io.tidemark.jepsen.checker;

import static io.tidemark.jepsen.checker.HistoryBuilder.expect;
import static io.tidemark.jepsen.checker.HistoryBuilder.history;
import static io.tidemark.jepsen.checker.Verdict.Validity.INVALID;
import static io.tidemark.jepsen.checker.Verdict.Validity.UNKNOWN;
import static io.tidemark.jepsen.checker.Verdict.Validity.VALID;

import java.util.List;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;

/** Which outages must be visible, and which findings make them so. */
final class MonitoringTest {
  private static final String NAMED = "{'check':'members','node':'n1'}";

  /** n1 fails durable requests. n2 reports nothing, and n3 the findings given for each second. */
  private static HistoryBuilder outage(int seconds, IntFunction<String> findings) {
    HistoryBuilder history = history();
    for (int second = 0; second < seconds; second++) {
      history
          .probe("n1", true, 200, 503, 1)
          .findings("n2", "")
          .findings("n3", findings.apply(second))
          .passes(1);
    }
    return history;
  }

  @Test
  void onlyALongOutageNeedsAFinding() {
    expect(VALID, new Monitoring(), outage(15, _ -> ""));
    expect(INVALID, new Monitoring(), outage(18, _ -> ""));
  }

  @Test
  void oneVoterMayNameTheNodeOrAClusterWideCause() {
    for (String finding : List.of(NAMED, "{'check':'quorum'}", "{'check':'archive'}")) {
      expect(VALID, new Monitoring(), outage(40, second -> second < 15 ? "" : finding));
    }
  }

  @Test
  void unrelatedFindingsExplainNothing() {
    for (String finding :
        List.of(
            "{'check':'members','node':'n2'}",
            "{'check':'access'}",
            "{'check':'certificates','node':'n1'}",
            "{'check':'disk','node':'n1','message':'The disk of n1 is 85% full'}")) {
      expect(INVALID, new Monitoring(), outage(40, _ -> finding));
    }
  }

  @Test
  void theFindingMustNeitherComeLateNorEndEarly() {
    expect(INVALID, new Monitoring(), outage(40, second -> second > 21 ? NAMED : ""));
    expect(INVALID, new Monitoring(), outage(40, second -> second < 30 ? NAMED : ""));
  }

  @Test
  void aSuccessEndsAnOutage() {
    HistoryBuilder history = outage(12, _ -> "").probe("n1", true, 200, 200, 1);
    history.probe("n1", true, 200, 503, 1).passes(12).findings("n2", "");
    expect(VALID, new Monitoring(), history.probe("n1", true, 200, 503, 1));
  }

  @Test
  void aClusterThatIsDownNeedsNoFinding() {
    expect(
        VALID,
        new Monitoring(),
        history()
            .probe("n1", false, 0, 0, 1)
            .passes(60)
            .probe("n1", false, 0, 0, 1)
            .findings("n1", ""));
  }

  @Test
  void aNodeThatServesNothingMustNotStayReady() {
    expect(
        INVALID,
        new Monitoring(),
        history().probe("n1", true, 503, 503, 1).passes(6).probe("n1", true, 503, 503, 1));
    expect(
        VALID,
        new Monitoring(),
        history().probe("n1", true, 503, 503, 1).passes(6).probe("n1", false, 503, 503, 1));
  }

  @Test
  void aRunWithoutProbesProvesNothing() {
    expect(UNKNOWN, new Monitoring(), history());
  }
}
