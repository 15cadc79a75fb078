package io.tidemark.node.register.transaction;

import static io.tidemark.node.issue.TestingNode.get;
import static io.tidemark.node.issue.TestingNode.later;
import static io.tidemark.node.issue.TestingNode.problemOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.fail;

import io.tidemark.access.Grant;
import io.tidemark.access.Grants;
import io.tidemark.access.NamePattern;
import io.tidemark.access.Principal;
import io.tidemark.access.Role;
import io.tidemark.core.compensation.Compensation;
import io.tidemark.core.compensation.DestinationRecord;
import io.tidemark.core.compensation.WebhookSecret;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.transaction.TransactionAttempts;
import io.tidemark.core.transaction.TransactionState;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.issue.TestingNode;
import io.tidemark.node.log.ClientCommands;
import io.tidemark.node.register.compensation.CompensationService;
import io.tidemark.node.register.transaction.OpenRequest.Item;
import io.tidemark.node.register.transaction.OpenRequest.Name;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.IdQuota;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestContext;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Calls the services as a request does that was authorized before its target existed. */
final class ScopeCheckTest {

  private static final RequestContext OWNER = new RequestContext(TenantId.DEFAULT, "shop", "r-1");
  private static final RequestContext TICKETS = adminOf("tickets");
  private static final RequestContext INVOICES = adminOf("inv*");
  private static final Compensation CALL = new Compensation("https://a.example/undo", "");

  private final TestingNode node = new TestingNode();
  private final ClientCommands commands = new ClientCommands(node.proposer, node.leaderTracker);
  private final CompensationService compensations = new CompensationService(commands, node.state);
  private final TransactionService transactions =
      new TransactionService(
          commands,
          node.state,
          node.context.shares(),
          node.context.disk(),
          node.context.printing(),
          () -> 1,
          _ -> fail("only sequences are used"));

  ScopeCheckTest() {
    node.put("invoices", SequenceRule.DEFAULT.withMode(SequenceMode.GAPLESS));
  }

  private static RequestContext adminOf(String pattern) {
    Grants grants = new Grants(List.of(new Grant(Role.ADMIN, List.of(new NamePattern(pattern)))));
    return new RequestContext(
        new Caller(
            new Principal("token:a:b"), TenantId.DEFAULT, grants, false, "", "", IdQuota.UNLIMITED),
        "r-2");
  }

  private static <T> T granted(Supplier<T> call) {
    return get(later(call));
  }

  private static <T> void assertRefused(Problem.Code code, Supplier<T> call) {
    assertEquals(code, problemOf(call::get).code());
  }

  private TransactionStatus open() {
    Item item = new Item(new NamespaceName("invoices"), 1, false);
    return granted(() ->
        transactions.reserve(
            OWNER,
            new OpenRequest(
                new Name.Given("a"), List.of(item), "", Duration.ofMinutes(1), List.of())));
  }

  @Test
  void onlyACallerOfItsNamespacesChangesATransaction() {
    open();
    assertRefused(
        Problem.Code.NOT_ALLOWED,
        () -> transactions.commit(TICKETS, "a", false, TransactionAttempts.NONE));
    assertRefused(
        Problem.Code.NOT_ALLOWED,
        () -> transactions.voidTransaction(TICKETS, "a", "", TransactionAttempts.NONE));
    assertRefused(
        Problem.Code.NOT_ALLOWED,
        () -> compensations.register(TICKETS, "a", CALL, TransactionAttempts.NONE));
    assertEquals(
        TransactionState.COMMITTED,
        granted(() -> transactions.commit(INVOICES, "a", false, TransactionAttempts.NONE)).state());

    assertRefused(
        Problem.Code.NOT_ALLOWED,
        () -> transactions.commit(TICKETS, "a", false, TransactionAttempts.NONE));
    assertRefused(Problem.Code.NOT_ALLOWED, () -> transactions.cancel(TICKETS, "a", ""));
    assertEquals(
        TransactionState.CANCELLED, granted(() -> transactions.cancel(INVOICES, "a", "")).state());
  }

  @Test
  void onlyACallerOfItsNamespacesReadsOrChangesACompensation() {
    NamespaceName name = new NamespaceName("shop");
    node.log
        .store()
        .writeOnly(tables ->
            tables
                .table(DestinationRecord.TABLE)
                .put(
                    new NamespaceKey(TenantId.DEFAULT, name),
                    new DestinationRecord(
                        "https://a.example/", WebhookSecret.of(new byte[24]), null, 0, 0)));
    open();
    String id =
        granted(() -> compensations.register(INVOICES, "a", CALL, TransactionAttempts.NONE)).id();
    granted(() -> transactions.voidTransaction(OWNER, "a", "", TransactionAttempts.NONE));

    assertRefused(Problem.Code.NOT_ALLOWED, () -> compensations.get(TICKETS, id));
    assertRefused(Problem.Code.NOT_ALLOWED, () -> compensations.retry(TICKETS, id));
    assertRefused(Problem.Code.NOT_ALLOWED, () -> compensations.dismiss(TICKETS, id, ""));
    assertEquals("by hand", granted(() -> compensations.dismiss(INVOICES, id, "by hand")).detail());
  }
}
