package io.tidemark.node.access;

import static io.tidemark.core.transaction.TransactionAttempts.NONE;
import static io.tidemark.node.issue.TestingNode.problemOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.tidemark.access.Grant;
import io.tidemark.access.Grants;
import io.tidemark.access.NamePattern;
import io.tidemark.access.Principal;
import io.tidemark.access.Role;
import io.tidemark.core.command.Entry;
import io.tidemark.core.compensation.Compensation;
import io.tidemark.core.compensation.DestinationRecord;
import io.tidemark.core.compensation.WebhookSecret;
import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.namespace.NamespaceCommand;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.time.TimeCommand;
import io.tidemark.core.transaction.TransactionState;
import io.tidemark.core.value.DocumentId;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.access.guard.GuardedCompensations;
import io.tidemark.node.access.guard.GuardedTransactions;
import io.tidemark.node.access.quota.DailyQuota;
import io.tidemark.node.cluster.process.VoterClocks;
import io.tidemark.node.issue.IdGenerators;
import io.tidemark.node.issue.IssuingService;
import io.tidemark.node.issue.TestingNode;
import io.tidemark.node.issue.lease.LeaseService;
import io.tidemark.node.log.ClientCommands;
import io.tidemark.node.log.ClusterState;
import io.tidemark.node.log.FakeLog;
import io.tidemark.node.log.ReplicatedLog;
import io.tidemark.node.log.TestingClock;
import io.tidemark.node.log.TestingTicker;
import io.tidemark.node.register.compensation.CompensationService;
import io.tidemark.node.register.document.DocumentIssuing;
import io.tidemark.node.register.document.DocumentService;
import io.tidemark.node.register.transaction.OpenRequest;
import io.tidemark.node.register.transaction.TransactionService;
import io.tidemark.node.register.transaction.TransactionStatus;
import io.tidemark.node.service.Admission;
import io.tidemark.node.service.DocumentDate;
import io.tidemark.node.service.IdIssuing;
import io.tidemark.node.service.Idempotency;
import io.tidemark.node.service.IssueRequest;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.IdQuota;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.period.Reset;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Counts the proposals and the linearizable reads of requests. The services have their own copy of
 * the state. While it lags, only a linearizable read advances it.
 */
final class RoundTripsTest {

  private static final NamespaceName INVOICES = new NamespaceName("invoices");
  private static final NamespaceName CREDITS = new NamespaceName("credits");
  private static final RequestContext ANYONE = adminOf("*");
  private static final Compensation CALL = new Compensation("https://a.example/undo", "");
  private static final SequenceRule RULE =
      SequenceRule.DEFAULT
          .withMode(SequenceMode.GAPLESS)
          .withTemplate("{date:yyyyMMdd}-{seq:1+}", Reset.YEARLY, "UTC");

  private final TestingTicker ticker = new TestingTicker();
  private final FakeLog log = new FakeLog(ticker, "n1");
  private final FakeLog copy = new FakeLog(ticker, "n1");
  private final Queue<Entry> unapplied = new ArrayDeque<>();
  private final TestingNode node;
  private final GuardedTransactions transactions;
  private final TransactionService elsewhere;
  private final GuardedCompensations compensations;
  private final DocumentService documents;
  private final DocumentIssuing issuing;
  private final LeaseService leases;
  private volatile boolean lagging;

  RoundTripsTest() {
    log.onApplied((entry, _) -> committed(entry));
    log.reads(this::catchUp);
    node = new TestingNode("n1", log, ticker, new TestingClock());
    ClusterState state = new ClusterState(copy.store()::read, log, node.leaderTracker);
    ClientCommands commands = new ClientCommands(node.proposer, node.leaderTracker);
    TransactionService unguarded = service(node, commands, state);
    FakeAccessState access = new FakeAccessState();
    Admission admission =
        Authorizers.ofMember(
            access,
            access,
            access::read,
            access,
            _ -> (_, wanted) -> new DailyQuota.Share(0, wanted),
            ticker,
            node.clock);
    transactions = new GuardedTransactions(unguarded, admission);
    elsewhere = service(node, commands, node.state);
    compensations =
        new GuardedCompensations(new CompensationService(commands, state), unguarded, admission);
    documents = new DocumentService(commands, state, node.context.printing());
    IssuingService ids = new IssuingService(node.load, node.leaderTracker, log);
    ids.open(new IdGenerators(node.context, node::live, node.clock.millis()));
    issuing = new DocumentIssuing(ids, state, node.context.printing());
    VoterClocks clocks =
        new VoterClocks(
            new NodeName("n1"),
            _ -> fail("clocks were requested"),
            Optional::empty,
            node.clock,
            ticker);
    leases = new LeaseService(commands, state, node.context.shares(), clocks, ticker);
    var destination =
        new DestinationRecord("https://a.example/", WebhookSecret.of(new byte[24]), null, 0, 0);
    for (FakeLog each : List.of(log, copy)) {
      each.store()
          .writeOnly(tables ->
              tables.table(DestinationRecord.TABLE).put(TestingNode.key("shop"), destination));
    }
    for (NamespaceName name : List.of(INVOICES, CREDITS)) {
      node.put(name.value(), RULE);
      number(name, "first", null);
    }
  }

  @ParameterizedTest
  @CsvSource({"false,*", "true,*", "false,inv*", "true,inv*"})
  void aChangeOfATransactionIsOneProposal(boolean lags, String pattern) {
    lagging = lags;
    RequestContext caller = adminOf(pattern);
    long a = costs(1, 0, () -> transactions.reserve(caller, opening("a", INVOICES))).attempt();
    assertEquals(
        CompensationService.Phase.REGISTERED,
        costs(1, 0, () -> compensations.register(caller, "a", CALL, a)).phase());
    assertEquals("20260101-2", idOf(costs(1, 0, () -> transactions.commit(caller, "a", false, a))));
    assertTrue(costs(1, 0, () -> transactions.commit(caller, "a", false, NONE)).replayed());
    costs(1, 0, () -> transactions.cancel(caller, "a", ""));
    long b = transactions.reserve(caller, opening("b", INVOICES)).attempt();
    costs(1, 0, () -> transactions.voidTransaction(caller, "b", "", b));

    assertEquals(
        TransactionState.CANCELLED, costs(0, 1, () -> transactions.get(caller, "a")).state());
    costs(0, 1, () -> problemOf(() -> transactions.get(caller, "unknown")));
  }

  @ParameterizedTest
  @CsvSource({"*,0", "inv*,1"})
  void anOpeningThatTheNodeHasNotSeenCostsOneReadAtMost(String pattern, int readsToVoid) {
    lagging = true;
    RequestContext caller = adminOf(pattern);
    long a = elsewhere.reserve(caller, opening("a", INVOICES)).attempt();
    costs(1, 1, () -> transactions.commit(caller, "a", false, a));
    long b = elsewhere.reserve(caller, opening("b", INVOICES)).attempt();
    costs(1, readsToVoid, () -> transactions.voidTransaction(caller, "b", "", b));
  }

  @ParameterizedTest
  @ValueSource(strings = {"*", "credits"})
  void aStaleAttemptDecidesNeitherTheScopeNorTheDate(String pattern) {
    transactions.reserve(ANYONE, opening("a", INVOICES));
    lagging = true;
    pass(Duration.ofDays(1));
    long current = elsewhere.reserve(ANYONE, opening("a", CREDITS)).attempt();

    assertEquals(
        Problem.Code.TRANSACTION_ENDED,
        problemOf(() -> transactions.voidTransaction(adminOf("inv*"), "a", "", NONE)).code());
    assertEquals(
        Problem.Code.NOT_ALLOWED,
        problemOf(() -> transactions.voidTransaction(adminOf("inv*"), "a", "", current)).code());
    assertEquals("20260102-2", idOf(transactions.commit(adminOf(pattern), "a", false, current)));
  }

  @Test
  void noCommitIsPreparedForAnAttemptOutsideTheScope() {
    transactions.reserve(ANYONE, opening("a", INVOICES));
    lagging = true;
    pass(Duration.ofDays(1));
    long current = elsewhere.reserve(ANYONE, opening("a", CREDITS)).attempt();

    Problem problem =
        costs(
            0, 1, () -> problemOf(() -> transactions.commit(adminOf("inv*"), "a", false, current)));
    assertEquals(Problem.Code.NOT_ALLOWED, problem.code());
  }

  @Test
  void aLaggingNodeDatesACommitByTheDayOfTheCommit() {
    lagging = true;
    pass(Duration.ofDays(1).minusSeconds(10));
    transactions.reserve(ANYONE, opening("a", INVOICES));
    pass(Duration.ofSeconds(20));
    assertEquals("20260102-2", idOf(transactions.commit(ANYONE, "a", false, NONE)));

    pass(Duration.ofDays(364));
    transactions.reserve(ANYONE, opening("b", INVOICES));
    assertEquals("20270101-1", idOf(transactions.commit(ANYONE, "b", false, NONE)));
  }

  @ParameterizedTest
  @CsvSource({"false,0", "true,1"})
  void aCancelledDocumentNeedsAReadOnlyOnANodeThatLags(boolean lags, int reads) {
    String id = costs(1, 0, () -> number(INVOICES, "second", null));
    lagging = lags;
    costs(1, 0, () -> number(CREDITS, "credit", new DocumentId(INVOICES, id)));
    assertEquals(
        1,
        costs(1, reads, () -> documents.cancel(ANYONE, INVOICES, "second", ""))
            .correctedBy()
            .size());
    assertEquals(
        DocumentService.State.CANCELLED,
        costs(1, reads, () -> documents.cancelById(ANYONE, INVOICES, "20260101-1", "")).state());
  }

  @Test
  void aLaggingNodeCorrectsANewDocumentButNoneOfADeletedNamespace() {
    lagging = true;
    DocumentId target = new DocumentId(INVOICES, number(INVOICES, "second", null));
    costs(1, 1, () -> number(CREDITS, "a", target));
    node.outcomeOf(new NamespaceCommand.DeleteNamespace(INVOICES, Precondition.none()));

    Problem problem = problemOf(() -> number(CREDITS, "b", target));
    assertEquals(Problem.Code.NAMESPACE_NOT_FOUND, problem.code());
    assertTrue(problem.detail().contains("invoices"), problem.detail());
    assertEquals("20260101-2", number(CREDITS, "a", target));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aChangeOfALeaseIsOneProposal(boolean lags) {
    lagging = lags;
    Duration life = Duration.ofMinutes(1);
    costs(1, 0, () -> leases.acquire(ANYONE, INVOICES, "a", life));
    long token = costs(1, 0, () -> leases.acquire(ANYONE, INVOICES, "a", life)).token();
    assertTrue(costs(1, 0, () -> leases.release(ANYONE, INVOICES, token)));
    costs(
        2,
        0,
        () ->
            List.of(
                leases.claimNumber(ANYONE, INVOICES, "a", 4, life, null),
                leases.claimNumber(ANYONE, INVOICES, "a", 4, life, null)));
  }

  private <T> T costs(int proposals, int reads, Supplier<T> request) {
    int proposed = log.submitted().size();
    int read = log.readCount();
    T result = request.get();
    assertEquals(proposals, log.submitted().size() - proposed, "proposals");
    assertEquals(reads, log.readCount() - read, "reads");
    return result;
  }

  private synchronized void committed(Entry entry) {
    unapplied.add(entry);
    if (!lagging) {
      catchUp();
    }
  }

  private synchronized ReplicatedLog.ReadPoint catchUp() {
    while (!unapplied.isEmpty()) {
      copy.submit(unapplied.remove(), 0).join();
    }
    return copy.readPoint(0).join();
  }

  private void pass(Duration time) {
    node.clock.stepMillis(time.toMillis());
    node.outcomeOf(new TimeCommand.AcceptStep(node.clock.millis()));
    node.outcomeOf(new IncarnationCommand.ReportClock());
  }

  private String number(NamespaceName name, String ref, @Nullable DocumentId corrects) {
    var source = new IssueRequest.Source.OfNamespace(name);
    DocumentDate date = DocumentDate.parse("2026-01-01").orElseThrow();
    var request =
        new IssueRequest(ANYONE, source, 1, date, new Idempotency.ByRef(ref), "", corrects);
    return issuing
        .issue(request, IdIssuing.BlockingRunner.CALLING_THREAD)
        .join()
        .orThrow()
        .ids()
        .getFirst();
  }

  private static TransactionService service(
      TestingNode node, ClientCommands commands, ClusterState state) {
    return new TransactionService(
        commands,
        state,
        node.context.shares(),
        node.context.disk(),
        node.context.printing(),
        () -> 1,
        _ -> fail("only sequences are used"));
  }

  private static OpenRequest opening(String id, NamespaceName name) {
    return new OpenRequest(
        new OpenRequest.Name.Given(id),
        List.of(new OpenRequest.Item(name, 1, false)),
        "",
        Duration.ofSeconds(30),
        List.of());
  }

  private static String idOf(TransactionStatus status) {
    return status.numbers().getFirst().ids().getFirst();
  }

  private static RequestContext adminOf(String pattern) {
    Grants grants = new Grants(List.of(new Grant(Role.ADMIN, List.of(new NamePattern(pattern)))));
    return new RequestContext(
        new Caller(
            new Principal("token:a:b"), TenantId.DEFAULT, grants, false, "", "", IdQuota.UNLIMITED),
        "r-1");
  }
}
