package io.tidemark.node.access;

import static io.tidemark.node.issue.TestingNode.problemOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.tidemark.access.AccessMode;
import io.tidemark.access.Grant;
import io.tidemark.access.Grants;
import io.tidemark.access.NamePattern;
import io.tidemark.access.Role;
import io.tidemark.core.compensation.Compensation;
import io.tidemark.core.compensation.DestinationRecord;
import io.tidemark.core.compensation.WebhookSecret;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.register.ImportRow;
import io.tidemark.core.transaction.TransactionAttempts;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.access.guard.GuardedCompensations;
import io.tidemark.node.access.guard.GuardedTransactions;
import io.tidemark.node.access.quota.DailyQuota;
import io.tidemark.node.issue.TestingNode;
import io.tidemark.node.log.ClientCommands;
import io.tidemark.node.log.ReplicatedLog.ReadPoint;
import io.tidemark.node.log.TestingClock;
import io.tidemark.node.log.TestingTicker;
import io.tidemark.node.register.compensation.CompensationService;
import io.tidemark.node.register.imports.ImportService;
import io.tidemark.node.register.transaction.OpenRequest;
import io.tidemark.node.register.transaction.TransactionService;
import io.tidemark.node.service.request.Credential;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.service.request.RequestContext;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Calls the guarded services directly, as any protocol would, for a two-namespace transaction. */
final class NamespaceGuardTest {

  private static final NamespaceName ORDERS = new NamespaceName("orders");
  private static final NamespaceName REFUNDS = new NamespaceName("refunds");
  private static final List<NamespaceName> BOTH = List.of(ORDERS, REFUNDS);
  private static final List<String> CHANGES =
      List.of(
          "reserve",
          "commit",
          "voidUnlessShared",
          "voidTransaction",
          "cancel",
          "register",
          "retry",
          "dismiss");
  private static final int OPERATIONS = 11;
  private static final long ANY = TransactionAttempts.NONE;
  private static final RequestContext OWNER = RequestContext.ofNode();
  private static final Compensation CALL = new Compensation("https://shop.example/undo", "{}");

  private final FakeAccessState state = new FakeAccessState();
  private final Authorizer authorizer =
      Authorizers.ofMember(
          state,
          state,
          state::read,
          state,
          _ -> (_, wanted) -> new DailyQuota.Share(state.millis, wanted),
          new TestingTicker(),
          new TestingClock());
  private final List<String> executed = new ArrayList<>();
  private final TestingNode node = new TestingNode();
  private final ClientCommands commands = new ClientCommands(node.proposer, node.leaderTracker);
  private final TransactionService unguarded =
      new TransactionService(
          commands,
          node.state,
          node.context.shares(),
          node.context.disk(),
          node.context.printing(),
          () -> 1,
          _ -> fail("only sequences are used"));
  private final GuardedTransactions transactions = new GuardedTransactions(unguarded, authorizer);
  private final CompensationService steps = new CompensationService(commands, node.state);
  private final GuardedCompensations compensations =
      new GuardedCompensations(steps, unguarded, authorizer);
  private List<NamespaceName> reserved = BOTH;
  private int opened;

  NamespaceGuardTest() {
    for (String name : List.of("orders", "refunds", "parcels")) {
      node.put(name, SequenceRule.DEFAULT.withMode(SequenceMode.GAPLESS));
    }
    var key = new NamespaceKey(TenantId.DEFAULT, new NamespaceName("shop"));
    var shop = new DestinationRecord(CALL.url(), WebhookSecret.of(new byte[24]), null, 0, 0);
    node.log.store().writeOnly(tables -> tables.table(DestinationRecord.TABLE).put(key, shop));
  }

  private OpenRequest opening() {
    return new OpenRequest(
        new OpenRequest.Name.Given("t" + ++opened),
        reserved.stream().map(name -> new OpenRequest.Item(name, 1, false)).toList(),
        "",
        Duration.ofMinutes(1),
        List.of());
  }

  private String open() {
    return unguarded.reserve(OWNER, opening()).id();
  }

  private RequestContext caller(Role role, String pattern) {
    Grants grants = new Grants(List.of(new Grant(role, List.of(new NamePattern(pattern)))));
    String key = state.make(TenantId.DEFAULT, grants).reveal();
    authorizer.renew();
    Credential credential = new Credential(key, InetAddress.getLoopbackAddress());
    return new RequestContext(
        Objects.requireNonNull(authorizer.authenticateCached(credential)), "");
  }

  /** Tries every operation, and returns the names of those that were allowed. */
  private List<String> allowed(RequestContext context) {
    String toCommit = open();
    String toVoid = open();
    String undecided = open();
    String voided = open();
    String step = steps.register(OWNER, voided, CALL, ANY).id();
    unguarded.voidTransaction(OWNER, voided, "", ANY);
    Map<String, Runnable> operations = new LinkedHashMap<>();
    operations.put("reserve", () -> transactions.reserve(context, opening()));
    operations.put("commit", () -> transactions.commit(context, toCommit, false, ANY));
    operations.put(
        "voidUnlessShared", () -> transactions.voidUnlessShared(context, toVoid, "", ANY));
    operations.put("voidTransaction", () -> transactions.voidTransaction(context, toVoid, "", ANY));
    operations.put("cancel", () -> transactions.cancel(context, toCommit, ""));
    operations.put("register", () -> compensations.register(context, undecided, CALL, ANY));
    operations.put("retry", () -> compensations.retry(context, step));
    operations.put("dismiss", () -> compensations.dismiss(context, step, "by hand"));
    operations.put("get", () -> transactions.get(context, undecided));
    operations.put("getCompensation", () -> compensations.get(context, step));
    operations.put("list", () -> transactions.list(context, null, REFUNDS, 1, Optional.empty()));
    List<String> allowed = new ArrayList<>();
    operations.forEach((name, operation) -> {
      int submitted = node.log.submitted().size();
      try {
        operation.run();
        allowed.add(name);
      } catch (ProblemException e) {
        assertEquals(Problem.Code.NOT_ALLOWED, e.problem().code(), name + ": " + e.problem());
      }
      if (node.log.submitted().size() > submitted) {
        executed.add(name);
      }
    });
    return allowed;
  }

  private long refusals() {
    return authorizer.refused().take().stream().mapToLong(refusal -> refusal.count()).sum();
  }

  private long denials() {
    return authorizer.denials().stream().mapToLong(denial -> denial.times()).sum();
  }

  @Test
  void aPermissionInOnlySomeOfTheNamespacesChangesNothing() {
    assertEquals(List.of(), allowed(caller(Role.ADMIN, "orders")));
    assertEquals(List.of(), executed);
    assertEquals(OPERATIONS, refusals());
  }

  @Test
  void aRefusedRequestIsCountedOnce() {
    assertEquals(List.of(), allowed(caller(Role.ADMIN, "parcels")));
    assertEquals(OPERATIONS, refusals());
    assertEquals(OPERATIONS, denials());
  }

  @Test
  void eachRoleGetsItsOwnOperations() {
    assertEquals(List.of("get", "getCompensation", "list"), allowed(caller(Role.READER, "*")));
    assertEquals(
        List.of(
            "reserve",
            "commit",
            "voidUnlessShared",
            "voidTransaction",
            "cancel",
            "register",
            "get",
            "getCompensation"),
        allowed(caller(Role.ISSUER, "*")));
    assertEquals(OPERATIONS, allowed(caller(Role.ADMIN, "*")).size());
  }

  @Test
  void aTransactionWithoutNamespacesNeedsThePermissionSomewhere() {
    reserved = List.of();
    assertEquals(List.of("get", "getCompensation", "list"), allowed(caller(Role.READER, "*")));
    assertEquals(List.of(), executed);
    assertEquals(
        List.of(
            "reserve",
            "commit",
            "voidUnlessShared",
            "voidTransaction",
            "cancel",
            "register",
            "get",
            "getCompensation"),
        allowed(caller(Role.ISSUER, "parcels")));
  }

  @Test
  void reportModeAllowsEverythingAndRecordsWhatWouldBeRefused() {
    state.in(AccessMode.REPORT);
    assertEquals(OPERATIONS, allowed(caller(Role.ADMIN, "orders")).size());
    assertEquals(CHANGES, executed);
    assertEquals(0, refusals());
    assertEquals(OPERATIONS, denials());
  }

  @Test
  void nothingIsRecordedWhileAccessControlIsOff() {
    state.in(AccessMode.OFF);
    assertEquals(OPERATIONS, allowed(caller(Role.ADMIN, "orders")).size());
    assertEquals(0, denials());
  }

  @Test
  void aFailedLookupOfTheNamespacesFailsTheRequest() {
    RequestContext admin = caller(Role.ADMIN, "*");
    String voided = open();
    String step = steps.register(OWNER, voided, CALL, ANY).id();
    unguarded.voidTransaction(OWNER, voided, "", ANY);
    // The lookup of a transaction needs a quorum only if this node has not seen it open,
    // and the caller may not issue everywhere.
    RequestContext scoped = caller(Role.ADMIN, "inv*");
    assertFailsClosed(() -> transactions.commit(scoped, "unseen", false, ANY));
    assertFailsClosed(() -> transactions.voidTransaction(scoped, "unseen", "", ANY));
    assertFailsClosed(() -> transactions.cancel(scoped, "unseen", ""));
    assertFailsClosed(() -> compensations.register(scoped, "unseen", CALL, ANY));
    assertFailsClosed(() -> compensations.get(admin, step));
    assertFailsClosed(() -> compensations.retry(admin, step));
    assertFailsClosed(() -> compensations.dismiss(admin, step, "by hand"));
  }

  /** Only the first read times out, which is the guard's. The service could read and write. */
  private void assertFailsClosed(Runnable operation) {
    ReadPoint reached = node.log.readPoint(0).join();
    node.log.reads(() -> {
      node.log.reads(() -> reached);
      node.ticker.advanceMillis(node.leaderTracker.millisUntil(node.leaderTracker.deadlineNanos()));
      return new ReadPoint.Unreachable("the lookup timed out");
    });
    int submitted = node.log.submitted().size();
    Problem problem = problemOf(operation::run);
    assertEquals(Problem.Code.NO_QUORUM, problem.code());
    assertTrue(problem.detail().endsWith("the lookup timed out"), problem::detail);
    assertEquals(submitted, node.log.submitted().size());
  }

  @Test
  void aReplayedOpeningShowsNoNumbersOfOtherNamespaces() {
    var row = new ImportService.Row("1", "", "", ImportRow.State.UNSTATED, "t1", "", "", null);
    new ImportService(
            commands,
            node.state,
            node.context.shares(),
            node.context.disk(),
            node.context.printing())
        .importDocuments(OWNER, ORDERS, List.of(row), false, ImportService.Mode.ADD);
    reserved = List.of(new NamespaceName("parcels"));
    OpenRequest opening = opening();
    assertEquals(
        Problem.Code.NOT_ALLOWED,
        problemOf(() -> transactions.reserve(caller(Role.ISSUER, "parcels"), opening)).code());
    assertTrue(transactions.reserve(caller(Role.ISSUER, "*"), opening).replayed());
  }
}
