package io.tidemark.jepsen.checker;

import static io.tidemark.jepsen.checker.HistoryBuilder.expect;
import static io.tidemark.jepsen.checker.HistoryBuilder.history;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.tidemark.jepsen.checker.Verdict.Validity;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

final class RisingTest {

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
  void anUnprintedSeriesThatRestartsAfterItsDeletionIsDetected() {
    String deleted = "{'line':'m-series/a'}";
    for (String next : List.of("1", "2")) {
      expect(
          next.equals("2") ? Validity.VALID : Validity.INVALID,
          Rising.monotonic("m-"),
          history()
              .issue(0, "n1", "m-series/a", "1")
              .issue(0, "n1", "m-series/b", "1")
              .invoke(0, "n1", "delete-series", deleted)
              .ok(0, "n1", "delete-series", deleted)
              .issue(1, "n2", "m-series/a", next));
    }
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
  void aRepeatedNumberIsDetectedEvenInConcurrentRequests() {
    expectInvalid(history().issue(0, "n1", "m-a", "5").issue(1, "n2", "m-a", "5"));
    expect(
        Validity.INVALID,
        new Unique(),
        history()
            .invoke(0, "n1", "generate", "{'line':'m-a'}")
            .invoke(1, "n2", "generate", "{'line':'m-a'}")
            .ok(0, "n1", "generate", HistoryBuilder.ids("m-a", "5"))
            .ok(1, "n2", "generate", HistoryBuilder.ids("m-a", "5")));
  }

  @Test
  void aNumberBelowAnEarlierRaiseIsDetected() {
    expectValid(next(upToFive(), Rising.RAISE, 100).issue(1, "n2", "m-a", "100"));
    expectInvalid(next(upToFive(), Rising.RAISE, 100).issue(1, "n2", "m-a", "99"));
    expectValid(next(upToFive(), Rising.RAISE, 100).issue(1, "n2", "m-b", "1"));
  }

  @Test
  void aRaiseBindsOnlyRequestsSentAfterItSucceeded() {
    String raise = "{'line':'m-a','next':100}";
    expectValid(
        upToFive()
            .invoke(0, "n1", Rising.RAISE, raise)
            .invoke(1, "n2", "generate", "{'line':'m-a'}")
            .ok(0, "n1", Rising.RAISE, raise)
            .ok(1, "n2", "generate", HistoryBuilder.ids("m-a", "6")));
    expectValid(
        upToFive()
            .invoke(0, "n1", Rising.RAISE, raise)
            .info(0, "n1", Rising.RAISE, raise)
            .issue(1, "n2", "m-a", "6"));
  }

  @Test
  void aSuccessfulRaiseToAnIssuedNumberIsDetected() {
    expectInvalid(next(upToFive(), Rising.RAISE, 5));
  }

  @Test
  void aReadBelowAnEarlierResultIsDetected() {
    expectValid(next(next(upToFive(), Rising.NEXT, 6), Rising.NEXT, 6));
    expectInvalid(next(upToFive(), Rising.NEXT, 5));
    expectInvalid(next(next(upToFive(), Rising.NEXT, 10), Rising.NEXT, 9));
    expectInvalid(next(next(upToFive(), Rising.RAISE, 10), Rising.NEXT, 9));
  }

  @Test
  void aNumberBelowAnEarlierReadIsDetected() {
    expectInvalid(next(upToFive(), Rising.NEXT, 10).issue(1, "n2", "m-a", "9"));
  }

  @Test
  void onlySustainedLoadOnOneNodeIsABusySpell() {
    // A request takes 2 ms.
    assertEquals(2, busySpells(2_500, "n1"));
    assertEquals(0, busySpells(1_400, "n1"));
    assertEquals(0, busySpells(2_500, "n1", "n2", "n3", "n4", "n5"));
  }

  /** Sends the requests twice, with a pause, to the nodes in turn. */
  private static int busySpells(int requests, String... nodes) {
    HistoryBuilder history = history();
    for (int i = 0; i < 2 * requests; i++) {
      history.passes(i == requests ? 2 : 0);
      history.issue(0, nodes[i % nodes.length], "m-a", Integer.toString(i));
    }
    Verdict verdict = history.checkedBy(Rising.monotonic("m-"));
    return Objects.requireNonNull(verdict.figures().get("busy_spells")).intValue();
  }

  private static HistoryBuilder upToFive() {
    return history().issue(0, "n1", "m-a", "4", "5");
  }

  private static HistoryBuilder next(HistoryBuilder history, String f, long next) {
    return history
        .invoke(0, "n1", f, "{'line':'m-a'}")
        .ok(0, "n1", f, "{'line':'m-a','next':%d}".formatted(next));
  }

  private static void expectValid(HistoryBuilder history) {
    expect(Validity.VALID, Rising.monotonic("m-"), history);
  }

  private static void expectInvalid(HistoryBuilder history) {
    expect(Validity.INVALID, Rising.monotonic("m-"), history);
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
}
