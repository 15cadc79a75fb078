package io.tidemark.node.register.transaction;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.tidemark.core.namespace.Numbering;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.namespace.SeriesCounter;
import io.tidemark.core.transaction.TransactionAttempts;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.node.issue.IdGenerators;
import io.tidemark.node.issue.IssuingService;
import io.tidemark.node.issue.SplitMixBits;
import io.tidemark.node.issue.TestingNode;
import io.tidemark.node.log.ClientCommands;
import io.tidemark.node.register.transaction.OpenRequest.Item;
import io.tidemark.node.service.DocumentDate;
import io.tidemark.node.service.IdIssuing;
import io.tidemark.node.service.Idempotency;
import io.tidemark.node.service.IssueRequest;
import io.tidemark.node.service.IssuedIds;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.period.Reset;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Undated requests on a node that still takes 1 January for the present. */
final class DateEndTest {
  private static final RequestContext CONTEXT = RequestContext.ofNode();
  private static final NamespaceName NAME = new NamespaceName("invoices");
  private static final SequenceRule RULE =
      SequenceRule.DEFAULT
          .withMode(SequenceMode.GAPLESS)
          .withTemplate("{date:yyyyMMdd}-{seq}", Reset.YEARLY, "UTC");

  private final TestingNode node = new TestingNode();
  private final IssuingService issuing =
      new IssuingService(node.load, node.leaderTracker, node.log);
  private final TransactionService transactions =
      new TransactionService(
          new ClientCommands(node.proposer, node.leaderTracker),
          node.state,
          node.context.shares(),
          node.context.disk(),
          node.context.printing(),
          new SplitMixBits(1),
          this::issue);

  DateEndTest() {
    issuing.open(new IdGenerators(node.context, node::live, node.clock.millis()));
    node.context.periodClock().sample();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aReplayKeepsItsDateAndANewNumberGetsTheNext(boolean byRef) {
    node.put(NAME.value(), RULE);
    assertEquals("20260101-1", number("a", byRef));
    reachMidnight();
    assertEquals("20260101-1", number("a", byRef));
    assertEquals("20260102-2", number("b", byRef));
  }

  @Test
  void aRefTakesTwoProposalsAtMidnight() {
    node.put(NAME.value(), RULE);
    reachMidnight();
    int before = node.log.submitted().size();
    assertEquals("20260102-1", number("a", true));
    assertEquals(before + 2, node.log.submitted().size());
  }

  @Test
  void aChronologicalSequenceAcceptsTheRequestAfterADocumentOfTheNextDay() {
    node.put(NAME.value(), RULE.withNumbering(new Numbering(0, true, SeriesCounter.SEPARATE)));
    reachMidnight();
    open(new Item(NAME, 1, true, null, ""));
    assertEquals("20260102-2", number("a", true));
  }

  @ParameterizedTest
  @CsvSource({"MONOTONIC,true", "MONOTONIC,false", "RANGE,false"})
  void aPlainRequestIsNotDatedBeforeItsReservation(SequenceMode mode, boolean chronological) {
    node.put(
        NAME.value(),
        RULE.withMode(mode).withNumbering(new Numbering(0, chronological, SeriesCounter.SEPARATE)));
    reachMidnight();
    var source = new IssueRequest.Source.OfNamespace(NAME);
    assertEquals(List.of("20260102-1"), issue(new IssueRequest(CONTEXT, source, 1)).ids());
  }

  @Test
  void aCommitGetsTheNextDateUnlessTheCallerGaveOne() {
    node.put(NAME.value(), RULE);
    open(new Item(NAME, 1, false, null, ""), datedItem());
    reachMidnight();
    assertEquals(List.of("20260102-1", "20260101-1"), commit());
  }

  @Test
  void anOpeningIsRetriedEvenIfAnotherItemIsDated() {
    node.put(NAME.value(), RULE);
    Item dated = datedItem();
    reachMidnight();
    open(new Item(NAME, 1, true, null, ""), dated);
    assertEquals(List.of("20260102-1", "20260101-1"), commit());
  }

  /** Replicated time follows only with the next entry. */
  private void reachMidnight() {
    node.clock.stepMillis(Duration.ofDays(1).toMillis());
  }

  private Item datedItem() {
    return new Item(
        node.put("notes", RULE).name(),
        1,
        false,
        DocumentDate.parse("2026-01-01").orElseThrow(),
        "");
  }

  private IssuedIds issue(IssueRequest request) {
    return issuing.issue(request, IdIssuing.BlockingRunner.CALLING_THREAD).join().orThrow();
  }

  private String number(String name, boolean byRef) {
    var source = new IssueRequest.Source.OfNamespace(NAME);
    Idempotency idempotency = byRef ? new Idempotency.ByRef(name) : new Idempotency.ByKey(name);
    return issue(new IssueRequest(CONTEXT, source, 1, null, idempotency, "")).ids().getFirst();
  }

  private void open(Item... items) {
    transactions.reserve(
        CONTEXT,
        new OpenRequest(
            new OpenRequest.Name.Given("t"),
            List.of(items),
            "",
            Duration.ofMinutes(15),
            List.of()));
  }

  private List<String> commit() {
    return transactions.commit(CONTEXT, "t", false, TransactionAttempts.NONE).numbers().stream()
        .flatMap(numbers -> numbers.ids().stream())
        .toList();
  }
}
