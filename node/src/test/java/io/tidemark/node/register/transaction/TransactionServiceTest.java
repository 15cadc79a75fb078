package io.tidemark.node.register.transaction;

import static io.tidemark.node.issue.TestingNode.get;
import static io.tidemark.node.issue.TestingNode.later;
import static io.tidemark.node.issue.TestingNode.problemOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.state.View;
import io.tidemark.core.transaction.TransactionAttempts;
import io.tidemark.core.transaction.TransactionState;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.config.NodeLimits;
import io.tidemark.node.issue.TestingNode;
import io.tidemark.node.log.ClientCommands;
import io.tidemark.node.log.ClusterState;
import io.tidemark.node.log.FakeLog.Fate;
import io.tidemark.node.log.ReplicatedLog.ReadPoint;
import io.tidemark.node.log.StateReader;
import io.tidemark.node.register.gap.GapSelection;
import io.tidemark.node.register.gap.GapService;
import io.tidemark.node.register.gap.GapService.Gap;
import io.tidemark.node.register.gap.GapService.Report;
import io.tidemark.node.register.transaction.OpenRequest.Item;
import io.tidemark.node.register.transaction.OpenRequest.Name;
import io.tidemark.node.register.transaction.TransactionService.Page;
import io.tidemark.node.service.request.JobThread;
import io.tidemark.node.service.request.LoadControl;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.period.Reset;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

final class TransactionServiceTest {

  private static final RequestContext CONTEXT = new RequestContext(TenantId.DEFAULT, "shop", "r-1");
  private static final NamespaceName INVOICES = new NamespaceName("invoices");
  private static final SequenceRule RULE =
      SequenceRule.DEFAULT
          .withMode(SequenceMode.GAPLESS)
          .withTemplate("{date:yyyy}-{seq:4}", Reset.YEARLY, "UTC");

  private final TestingNode node = new TestingNode();
  private final AtomicLong generated = new AtomicLong();
  private final StateReader state =
      new StateReader() {
        @Override
        public <R> R read(Function<? super View, R> query) {
          return node.log.store().read(query);
        }
      };
  private final TransactionService service = serviceThatReads(state);
  @AutoClose private final JobThread scans = new LoadControl(NodeLimits.DEFAULT, () -> 0).scans();
  private final GapService gaps =
      new GapService(
          new ClientCommands(node.proposer, node.leaderTracker),
          node.state,
          scans,
          node.context.printing());

  TransactionServiceTest() {
    node.put("invoices", RULE);
  }

  private TransactionService serviceThatReads(StateReader applied) {
    return new TransactionService(
        new ClientCommands(node.proposer, node.leaderTracker),
        new ClusterState(applied, node.log, node.leaderTracker),
        node.context.shares(),
        node.context.disk(),
        node.context.printing(),
        generated::incrementAndGet,
        _ -> fail("only sequences are used"));
  }

  private static <T> T granted(Supplier<T> call) {
    return get(later(call));
  }

  private static Problem.Code code(Supplier<TransactionStatus> call) {
    return problemOf(call::get).code();
  }

  private static OpenRequest opening(Name name, boolean early) {
    return new OpenRequest(
        name,
        List.of(new Item(INVOICES, 1, early)),
        "order-8812",
        Duration.ofMinutes(15),
        List.of());
  }

  private TransactionStatus reserve(String id, boolean early) {
    return granted(() -> service.reserve(CONTEXT, opening(new Name.Given(id), early)));
  }

  private List<String> committed(String id) {
    TransactionStatus status =
        granted(() -> service.commit(CONTEXT, id, false, TransactionAttempts.NONE));
    assertEquals(TransactionState.COMMITTED, status.state());
    return status.numbers().getFirst().ids();
  }

  private Report report() {
    return granted(() ->
        gaps.report(
            CONTEXT, INVOICES, new GapSelection(null, null, null, null), 10, Optional.empty()));
  }

  @Test
  void aGapKeepsTheEpochOfItsIdsAfterARestore() {
    node.put("invoices", RULE.withTemplate("{seq}@{epoch}", Reset.NONE, "UTC"));
    String voided = reserve("a", true).numbers().getFirst().ids().getFirst();
    granted(() -> service.voidTransaction(CONTEXT, "a", "", TransactionAttempts.NONE));
    reserve("b", false);
    String cancelled = committed("b").getFirst();
    granted(() -> service.cancel(CONTEXT, "b", "sent back"));
    ClientCommands commands = new ClientCommands(node.proposer, node.leaderTracker);
    GapService restored =
        new GapService(commands, node.state, scans, node.context.printing().inEpoch(9));

    GapSelection all = new GapSelection(null, null, null, null);
    Report report = granted(() -> restored.report(CONTEXT, INVOICES, all, 10, Optional.empty()));

    assertEquals(
        List.of(voided, cancelled), report.gaps().stream().map(GapService.Gap::first).toList());
  }

  @Test
  void lowDiskSpaceRefusesOnlyNewTransactions() {
    reserve("a", false);
    reserve("b", true);
    node.diskFull = Problem.refused(Problem.Code.DISK_FULL, "n1 has no space");
    assertEquals(
        Problem.Code.DISK_FULL,
        code(() -> service.reserve(CONTEXT, opening(new Name.Given("c"), false))));
    assertTrue(reserve("a", false).replayed());
    assertEquals(List.of("2026-0002"), committed("a"));
    assertEquals(
        TransactionState.VOIDED,
        granted(() -> service.voidTransaction(CONTEXT, "b", "", TransactionAttempts.NONE)).state());
    node.diskFull = null;
    assertEquals(TransactionState.OPEN, reserve("c", false).state());
  }

  @Test
  void aLostResponseChangesNothing() {
    node.log.next(Fate.LOSE_REPLY);
    assertTrue(reserve("a", false).replayed());
    node.log.next(Fate.LOSE_REPLY, Fate.LOSE_ENTRY);
    assertEquals(List.of("2026-0001"), committed("a"));
    node.log.commitLate();
    assertEquals(List.of("2026-0001"), committed("a"));
    assertEquals(1, report().issued());
  }

  @Test
  void aLaggingNodeFormatsNumbersWithTheRuleThatTheyWereIssuedUnder() {
    AtomicBoolean caughtUp = new AtomicBoolean();
    node.log.reads(() -> {
      caughtUp.set(true);
      return new ReadPoint.Reached(new LogPosition(1, 1));
    });
    List<String> ids =
        state.read(before -> {
          node.put("invoices", RULE.withTemplate("R{date:yyyy}-{seq:4}", Reset.YEARLY, "UTC"));
          StateReader behind =
              new StateReader() {
                @Override
                public <R> R read(Function<? super View, R> query) {
                  return caughtUp.get() ? state.read(query) : query.apply(before);
                }
              };
          OpenRequest opening = opening(new Name.Given("a"), true);
          return granted(() -> serviceThatReads(behind).reserve(CONTEXT, opening))
              .numbers()
              .getFirst()
              .ids();
        });
    assertEquals(List.of("R2026-0001"), ids);
  }

  @Test
  void anIdempotencyKeyReturnsTheSameTransaction() {
    Name key = new Name.ByKey("k-1");
    TransactionStatus first = granted(() -> service.reserve(CONTEXT, opening(key, true)));
    TransactionStatus retried = granted(() -> service.reserve(CONTEXT, opening(key, true)));
    assertFalse(first.replayed());
    assertTrue(retried.replayed());
    assertEquals(first.id(), retried.id());
    assertEquals(first.numbers(), retried.numbers());
    assertEquals(
        Problem.Code.IDEMPOTENCY_KEY_REUSED,
        code(() -> service.reserve(CONTEXT, opening(key, false))));
    Name none = new Name.Generated();
    assertFalse(
        granted(() -> service.reserve(CONTEXT, opening(none, true)))
            .id()
            .equals(granted(() -> service.reserve(CONTEXT, opening(none, true))).id()));
  }

  @Test
  void theReportAccountsForEveryNumber() {
    reserve("a", true);
    reserve("b", true);
    committed("b");
    assertFalse(report().complete());
    granted(() ->
        service.voidTransaction(CONTEXT, "a", "the card was declined", TransactionAttempts.NONE));
    Report report = report();
    assertEquals(Optional.of("2026"), report.period());
    assertEquals(1, report.issued());
    Gap gap = report.gaps().getFirst();
    assertEquals("2026-0001", gap.first());
    assertEquals(0, gap.offset());
    assertEquals("voided", gap.cause());
    assertEquals("the card was declined", gap.reason());
    assertEquals("shop", gap.by());
    assertFalse(report.complete(), "the year goes on");
  }

  @Test
  void endingATransactionThatAlreadyEndedDifferentlyIsAConflict() {
    reserve("a", false);
    committed("a");
    assertEquals(
        Problem.Code.TRANSACTION_ENDED,
        code(() -> service.voidTransaction(CONTEXT, "a", "", TransactionAttempts.NONE)));
    assertEquals(
        TransactionState.CANCELLED,
        granted(() -> service.cancel(CONTEXT, "a", "sent back")).state());
    assertEquals(
        Problem.Code.TRANSACTION_ENDED,
        code(() -> service.commit(CONTEXT, "a", false, TransactionAttempts.NONE)));
  }

  @Test
  void anUnknownTransactionIsReportedAsDeletedOrAsNotFound() {
    assertEquals(
        Problem.Code.TRANSACTION_NOT_FOUND,
        code(() -> service.commit(CONTEXT, "never", false, TransactionAttempts.NONE)));
    assertEquals(
        Problem.Code.TRANSACTION_FORGOTTEN,
        code(() ->
            service.commit(
                CONTEXT,
                "tx_%012x%016x".formatted(1_700_000_000_000L, 7),
                false,
                TransactionAttempts.NONE)));
    assertEquals(
        TransactionState.VOIDED,
        granted(() -> service.voidTransaction(CONTEXT, "never", "", TransactionAttempts.NONE))
            .state());
    assertEquals(
        Problem.Code.TRANSACTION_ENDED,
        code(() -> service.reserve(CONTEXT, opening(new Name.Given("never"), false))));
  }

  @Test
  void listsContinueWhereThePreviousPageEnded() {
    for (String id : List.of("a", "b", "c")) {
      reserve(id, false);
    }
    committed("b");
    Page first =
        granted(() -> service.list(CONTEXT, TransactionState.OPEN, INVOICES, 1, Optional.empty()));
    assertEquals(List.of("a"), first.transactions().stream().map(TransactionStatus::id).toList());
    Page second =
        granted(() -> service.list(CONTEXT, TransactionState.OPEN, null, 1, first.nextPageToken()));
    assertEquals(List.of("c"), second.transactions().stream().map(TransactionStatus::id).toList());
    assertEquals(Optional.empty(), second.nextPageToken());
  }

  @Test
  void aStaleAttemptIsRefused() {
    long attempt = reserve("a", true).attempt();
    long stale = attempt - 1;
    assertEquals(
        Problem.Code.TRANSACTION_ENDED, code(() -> service.commit(CONTEXT, "a", false, stale)));
    assertEquals(
        Problem.Code.TRANSACTION_ENDED,
        code(() -> service.voidTransaction(CONTEXT, "a", "", stale)));
    assertEquals(
        Problem.Code.TRANSACTION_NOT_FOUND,
        code(() -> service.voidTransaction(CONTEXT, "b", "", stale)));
    assertEquals(attempt, granted(() -> service.commit(CONTEXT, "a", false, attempt)).attempt());
    granted(() -> service.voidTransaction(CONTEXT, "b", "", TransactionAttempts.NONE));
  }

  @Test
  void aVoidBeforeTheOpeningBindsOtherCallers() {
    granted(() ->
        service.voidTransaction(
            new RequestContext(TenantId.DEFAULT, "support", "r-2"),
            "a",
            "",
            TransactionAttempts.NONE));
    assertEquals(
        Problem.Code.TRANSACTION_ENDED,
        code(() -> service.reserve(CONTEXT, opening(new Name.Given("a"), false))));
  }
}
