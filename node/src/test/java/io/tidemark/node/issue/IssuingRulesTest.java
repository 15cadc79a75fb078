package io.tidemark.node.issue;

import static io.tidemark.node.issue.TestingNode.get;
import static io.tidemark.node.issue.TestingNode.later;
import static io.tidemark.node.issue.TestingNode.problem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.tidemark.access.AccessKeyId;
import io.tidemark.access.Principal;
import io.tidemark.access.SecretHash;
import io.tidemark.core.access.AccessCommand;
import io.tidemark.core.access.AccessOutcome;
import io.tidemark.core.access.TenantLimits;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.namespace.NamespaceCommand;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.log.Proposal;
import io.tidemark.node.log.TestCommands;
import io.tidemark.node.log.TestingClock;
import io.tidemark.node.service.IdIssuing.BlockingRunner;
import io.tidemark.node.service.IdText;
import io.tidemark.node.service.Idempotency;
import io.tidemark.node.service.IssueRequest;
import io.tidemark.node.service.IssuedIds;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The implicit namespace {@code default} of a tenant. */
final class IssuingRulesTest {

  private static final TenantId ACME = new TenantId("acme");
  private static final AccessKeyId ROOT = new AccessKeyId("root000000000000");
  private static final NamespaceKey DEFAULT = new NamespaceKey(ACME, NamespaceName.DEFAULT);
  private static final IssueRequest PLAIN = request(NamespaceName.DEFAULT);

  private final TestingNode node = new TestingNode();
  private final IdGenerators generators =
      new IdGenerators(
          node.context,
          key -> node.log.store().read(view -> IssuingRules.find(view, key)).orElse(null),
          TestingClock.START_MILLIS);
  private final IssuingService service =
      new IssuingService(node.load, node.leaderTracker, node.log);

  @BeforeEach
  void createTenant() {
    propose(
        TenantId.DEFAULT,
        Principal.ofDisk("n1"),
        new AccessCommand.ResetRootKey(ROOT, SecretHash.of("secret")));
    propose(
        TenantId.DEFAULT, Principal.of(ROOT), new AccessCommand.PutTenant(ACME, TenantLimits.NONE));
    service.open(generators);
  }

  private Outcome propose(TenantId tenant, Principal principal, Command command) {
    RequestContext context = new RequestContext(tenant, principal.text(), "r");
    return ((Proposal.Decided) get(node.proposer.propose(command, context))).outcome();
  }

  private Outcome byRoot(Command command) {
    return propose(ACME, Principal.of(ROOT), command);
  }

  private static IssueRequest request(NamespaceName name) {
    return new IssueRequest(
        new RequestContext(ACME, "shop", "r"), new IssueRequest.Source.OfNamespace(name), 1);
  }

  private Result<IssuedIds> resultOf(IssueRequest request) {
    return get(later(() -> service.issue(request, BlockingRunner.CALLING_THREAD).join()));
  }

  private List<String> idsOf(IssueRequest request) {
    Result<IssuedIds> result = resultOf(request);
    if (result instanceof Result.Success<IssuedIds>(IssuedIds ids)) {
      IdText text = new IdText();
      ids.writer().accept(text);
      return text.ids();
    }
    throw new AssertionError("the request failed: " + result);
  }

  private String issue() {
    return idsOf(PLAIN).getFirst();
  }

  private void assertNotFound(IssueRequest request) {
    assertEquals(Problem.Code.NAMESPACE_NOT_FOUND, problem(resultOf(request)).code());
  }

  private void storeSequence() {
    byRoot(
        TestCommands.putNamespace(
            NamespaceName.DEFAULT, NamespaceRule.of(SequenceRule.DEFAULT), Precondition.none()));
    generators.ruleChanged(DEFAULT, 1);
  }

  private void deleteSequence() {
    byRoot(new NamespaceCommand.DeleteNamespace(NamespaceName.DEFAULT, Precondition.none()));
    generators.ruleChanged(DEFAULT, 2);
  }

  @Test
  void aPlainRequestGetsAUuid7AndTheTenantCanStillBeDeleted() {
    assertEquals(7, UUID.fromString(issue()).version());
    assertNotFound(request(new NamespaceName("orders")));
    assertInstanceOf(
        AccessOutcome.TenantDeleted.class, byRoot(new AccessCommand.DeleteTenant(ACME)));
  }

  @Test
  void aStoredRuleReplacesItAndARetryStillGetsItsFirstId() {
    IssueRequest keyed = PLAIN.withIdempotency(new Idempotency.ByKey("a"));
    List<String> first = idsOf(keyed);
    assertEquals(first, idsOf(keyed));
    storeSequence();
    assertEquals(first, idsOf(keyed));
    assertEquals("1", issue());
  }

  @Test
  void itReturnsWhenAnUnusedRuleIsDeleted() {
    storeSequence();
    deleteSequence();
    assertEquals(7, UUID.fromString(issue()).version());
  }

  @Test
  void theCallersOfADeletedSequenceGetNoUuids() {
    storeSequence();
    assertEquals("1", issue());
    deleteSequence();
    assertNotFound(PLAIN);
  }
}
