package io.tidemark.jepsen.checker;

import static io.tidemark.jepsen.checker.HistoryBuilder.expect;
import static io.tidemark.jepsen.checker.HistoryBuilder.history;
import static io.tidemark.jepsen.checker.Verdict.Validity.INVALID;
import static io.tidemark.jepsen.checker.Verdict.Validity.VALID;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.util.function.ObjIntConsumer;
import org.junit.jupiter.api.Test;

/** What is required while n1 is sick for 30 s. */
final class SicknessTest {
  private static final String LEADER = "'leader_stays':'false'";
  private static final String SLOW = LEADER + ",'speeds_up':'true'";

  private static HistoryBuilder sick(String details, ObjIntConsumer<HistoryBuilder> eachSecond) {
    return sickAfter(history().leader("n1", 1), details, eachSecond);
  }

  private static HistoryBuilder sickAfter(
      HistoryBuilder history, String details, ObjIntConsumer<HistoryBuilder> eachSecond) {
    history.nemesis("wounded", "{'name':'f','nodes':['n1'],%s}".formatted(details));
    for (int second = 1; second <= 30; second++) {
      eachSecond.accept(history.passes(1), second);
    }
    return history.nemesis("healed", "{}").nemesis("recovered", "{}");
  }

  @Test
  void refsMustResumeOnTheHealthyNodes() {
    Verdict verdict =
        sick(LEADER, (h, second) -> h.probe("n2", true, 200, second < 4 ? 503 : 200, 1))
            .checkedBy(new Sickness());
    assertEquals(VALID, verdict.validity());
    assertEquals(4_000, verdict.figures().getOrDefault("without_refs_ms.f", 0).doubleValue(), 50);
    expect(INVALID, new Sickness(), sick(LEADER, (h, _) -> h.probe("n2", true, 200, 503, 1)));
  }

  @Test
  void aHealthyNodeRefusesNoPlainId() {
    expect(
        INVALID,
        new Sickness(),
        sick(LEADER, (h, second) -> h.probe("n2", true, second == 9 ? 503 : 200, 200, 1)));
  }

  @Test
  void theSickNodeIsUnreadyBeforeItRefuses() {
    expect(
        VALID,
        new Sickness(),
        sick(LEADER, (h, second) -> h.probe("n1", second < 10, second < 20 ? 200 : 503, 503, 1)));
    expect(
        INVALID,
        new Sickness(),
        sick(LEADER, (h, second) -> h.probe("n1", second < 20, second < 20 ? 200 : 503, 503, 1)));
  }

  @Test
  void aSlowLeaderHandsOverOnceInFiveMinutes() {
    ObjIntConsumer<HistoryBuilder> staysSlow = (h, _) -> h.probe("n2", true, 200, 200, 800);
    HistoryBuilder history =
        sick(
            SLOW,
            (h, second) -> h.leader("n2", 2).probe("n2", true, 200, 200, second < 12 ? 800 : 5));
    expect(VALID, new Sickness(), sickAfter(history, SLOW, staysSlow));
    expect(INVALID, new Sickness(), sick(SLOW, staysSlow));
  }

  @Test
  void leadershipDoesNotFlap() {
    expect(VALID, new Sickness(), sick(LEADER, (h, _) -> h.leader("n2", 2).leader("n1", 1)));
    expect(INVALID, new Sickness(), sick(LEADER, (h, second) -> h.leader("n2", second / 5)));
    expect(INVALID, new Sickness(), sick("'leader_stays':'true'", (h, _) -> h.leader("n2", 2)));
  }

  @Test
  void aFaultCanRequireThatANodeLeadsInTheEnd() {
    String leads = LEADER + ",'leads':'n3'";
    expect(VALID, new Sickness(), sick(leads, (h, _) -> h.leader("n3", 2).leader("n1", 1)));
    expect(INVALID, new Sickness(), sick(leads, (h, _) -> h.leader("n1", 1)));
    expect(INVALID, new Sickness(), sick(leads, (h, _) -> h.leader("n3", 2).leader("n2", 3)));
  }

  @Test
  void aRestartedVictimCanBeRequiredToServeRefs() {
    String serves = LEADER + ",'serves_refs':'n1'";
    expect(
        VALID,
        new Sickness(),
        sick(serves, (h, second) -> h.probe("n1", true, 200, second < 19 ? 503 : 200, 1)));
    expect(
        INVALID,
        new Sickness(),
        sick(serves, (h, second) -> h.probe("n1", true, 200, second < 22 ? 503 : 200, 1)));
  }

  @Test
  void aFaultCanRequireAFindingForOneCulprit() {
    String named = LEADER + ",'named':'true','culprit':'n3'";
    expect(VALID, new Sickness(), sick(named, (h, _) -> h.findings("n2", "{'node':'n3'}")));
    expect(INVALID, new Sickness(), sick(named, (h, _) -> h.findings("n2", "{'node':'n1'}")));
  }

  @Test
  void aFrozenNodeServesLivenessAndMetrics() {
    expect(VALID, new Sickness(), frozen((h, _) -> h.scrape("n1", 200, 200)));
    expect(INVALID, new Sickness(), frozen((h, _) -> h.scrape("n1", 503, 200)));
    expect(
        INVALID,
        new Sickness(),
        frozen((h, second) -> h.scrape("n1", 200, second == 20 ? 0 : 200)));
    expect(
        INVALID, new Sickness(), frozen((h, _) -> h.scrape("n2", 200, 200)).scrape("n1", 200, 200));
  }

  @Test
  void anOverloadedNodeStaysReadyAndServesPlainIds() {
    String ready = LEADER + ",'stays_ready':'true'";
    expect(VALID, new Sickness(), sick(ready, (h, _) -> h.probe("n1", true, 200, 200, 1)));
    expect(
        INVALID,
        new Sickness(),
        sick(ready, (h, second) -> h.probe("n1", second != 9, 200, 200, 1)));
  }

  private static HistoryBuilder frozen(ObjIntConsumer<HistoryBuilder> eachSecond) {
    return sickAfter(
        history().probe("n1", true, 200, 200, 1), LEADER + ",'responds':'true'", eachSecond);
  }

  @Test
  void newTermsAreCountedOnlyIfTheTermWasReadAfterTheLastFault() {
    HistoryBuilder history = history().leader("n1", 2).nemesis("recovered", "{}");
    assertNull(history.checkedBy(new Sickness()).figures().get("new_terms"));
    assertEquals(0L, history.leader("n1", 2).checkedBy(new Sickness()).figures().get("new_terms"));
    assertEquals(2L, history.leader("n1", 4).checkedBy(new Sickness()).figures().get("new_terms"));
  }

  @Test
  void aFaultCanRequireAParticularCheck() {
    String named = LEADER + ",'named':'true','check':'progress'";
    expect(
        VALID,
        new Sickness(),
        sick(named, (h, _) -> h.findings("n2", "{'node':'n1','check':'progress'}")));
    expect(
        INVALID,
        new Sickness(),
        sick(named, (h, _) -> h.findings("n2", "{'node':'n1','check':'network'}")));
  }

  @Test
  void aFindingNamesTheSickNode() {
    String named = LEADER + ",'named':'true'";
    expect(VALID, new Sickness(), sick(named, (h, _) -> h.findings("n2", "{'node':'n1'}")));
    expect(INVALID, new Sickness(), sick(named, (h, _) -> h.findings("n2", "{'node':'n3'}")));
  }
}
