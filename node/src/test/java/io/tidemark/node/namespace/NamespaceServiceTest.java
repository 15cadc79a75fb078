package io.tidemark.node.namespace;

import static io.tidemark.node.issue.TestingNode.get;
import static io.tidemark.node.issue.TestingNode.later;
import static io.tidemark.node.issue.TestingNode.problem;
import static io.tidemark.node.issue.TestingNode.problemOf;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.tidemark.access.Grant;
import io.tidemark.access.Grants;
import io.tidemark.access.NamePattern;
import io.tidemark.access.Principal;
import io.tidemark.access.Role;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.namespace.Form;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespaceCommand;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.namespace.SequenceRule.RangeSize;
import io.tidemark.core.state.ClusterRecord;
import io.tidemark.core.state.EpochFloor;
import io.tidemark.core.value.FieldFault;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.TenantId;
import io.tidemark.layout.UuidRendering;
import io.tidemark.node.cluster.peer.FakePeers;
import io.tidemark.node.config.Limit;
import io.tidemark.node.config.NodeLimits;
import io.tidemark.node.issue.TestingNode;
import io.tidemark.node.log.BatchTimer;
import io.tidemark.node.log.ClientCommands;
import io.tidemark.node.log.FakeLog.Fate;
import io.tidemark.node.log.Proposer;
import io.tidemark.node.log.ReplicatedLog.ReadPoint;
import io.tidemark.node.log.TestCommands;
import io.tidemark.node.namespace.NamespaceReadService.Listed;
import io.tidemark.node.namespace.NamespaceReadService.Page;
import io.tidemark.node.namespace.NamespaceService.Change;
import io.tidemark.node.namespace.PreviewService.Preview;
import io.tidemark.node.namespace.mark.MarkService;
import io.tidemark.node.namespace.mark.MarkService.Raised;
import io.tidemark.node.namespace.mark.TestingMarks;
import io.tidemark.node.service.DocumentDate;
import io.tidemark.node.service.IssueRequest;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.IdQuota;
import io.tidemark.node.service.request.JobThread;
import io.tidemark.node.service.request.LoadControl;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.period.Reset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

final class NamespaceServiceTest {

  private static final RequestContext CONTEXT =
      new RequestContext(TenantId.DEFAULT, "ops", "request-1");
  private static final NamespaceName ORDERS = new NamespaceName("orders");
  private static final NamespaceService.Options FOR_REAL =
      new NamespaceService.Options(false, false);
  private static final NamespaceRule RULE = NamespaceRule.of(SequenceRule.DEFAULT);

  @AutoClose private final JobThread scans = new LoadControl(NodeLimits.DEFAULT, () -> 0).scans();
  private final TestingNode node = new TestingNode();
  private final FakePeers peers = new FakePeers();
  private final NamespaceService service = service(node.proposer);
  private final NamespaceReadService reads =
      new NamespaceReadService(
          node.state,
          scans,
          node.clock,
          node.context.printing(),
          new NamespaceWatch(node.log.store()::read, scans, node.clock, node.ticker));
  private final PreviewService previews =
      new PreviewService(node.state, scans, node.clock, node.context.printing());

  private final MarkService marks = TestingMarks.of(node, peers);

  private NamespaceService service(Proposer proposer) {
    return new NamespaceService(
        new ClientCommands(proposer, node.leaderTracker),
        peers,
        node.state,
        scans,
        node.limits,
        node.clock);
  }

  private static <T> T run(Supplier<T> call) {
    return get(later(call));
  }

  private Change put(NamespaceRule rule, Precondition precondition) {
    return run(() -> service.put(CONTEXT, ORDERS, rule, precondition, false, FOR_REAL));
  }

  private Change delete(Precondition precondition) {
    return run(() -> service.delete(CONTEXT, ORDERS, precondition));
  }

  private Raised raise(long to) {
    return run(() ->
        marks.raise(CONTEXT, ORDERS, new MarkService.Raise(Optional.empty(), "", to, ""), null));
  }

  private List<Long> noncesOf(Class<? extends Command> kind) {
    return node.log.submitted().stream()
        .flatMap(entry -> entry.envelopes().stream())
        .filter(envelope -> kind.isInstance(envelope.command()))
        .map(Envelope::nonce)
        .toList();
  }

  @Test
  void aChangeIsProposedOnBehalfOfItsCallerAndReportsWhereItIsInForce() {
    Change change = put(RULE, Precondition.none());
    assertTrue(change.created());
    assertEquals(1, change.namespace().generation());
    assertEquals(List.of(FakePeers.N1, FakePeers.N2, FakePeers.N3), change.inForceOn());
    assertEquals(List.of(), change.stillHolding());
    assertEquals(node.clock.millis(), change.heldUntilMillis());
    Envelope envelope = node.log.submitted().getLast().envelopes().getFirst();
    assertEquals("ops", envelope.principal());
    assertEquals("request-1", envelope.requestId());
  }

  @Test
  void membersThatDidNotApplyAChangeMayUseOldRangesUntilTheyExpire() {
    put(RULE, Precondition.none());
    peers.upToDate(FakePeers.N1);
    Change change = delete(Precondition.none());
    assertEquals(List.of(FakePeers.N1), change.inForceOn());
    assertEquals(List.of(FakePeers.N2, FakePeers.N3), change.stillHolding());
    assertEquals(
        node.clock.millis() + node.limits.get(Limit.HOLD_MILLIS_MAX), change.heldUntilMillis());
  }

  @Test
  void conditionsAreHonoured() {
    assertEquals(
        Problem.Code.PRECONDITION_FAILED,
        problemOf(() -> put(RULE, new Precondition.Present())).code());
    put(RULE, new Precondition.Absent());
    assertEquals(
        Problem.Code.PRECONDITION_FAILED,
        problemOf(() -> put(RULE, new Precondition.Absent())).code());
    assertEquals(
        Problem.Code.PRECONDITION_FAILED,
        problemOf(() -> delete(new Precondition.AtGeneration(7))).code());
    delete(new Precondition.AtGeneration(1));
    assertEquals(
        Problem.Code.NAMESPACE_NOT_FOUND, problemOf(() -> delete(Precondition.none())).code());
  }

  @Test
  void validationErrorsNameTheFields() {
    NamespaceRule contradicting =
        NamespaceRule.of(SequenceRule.plain(SequenceMode.RANGE, 10, 0, 5, new RangeSize(1, 1)));
    Problem invalid = problemOf(() -> put(contradicting, Precondition.none()));
    assertEquals(Problem.Code.RULE_INVALID, invalid.code());
    assertEquals(List.of("step", "max"), invalid.faults().stream().map(FieldFault::field).toList());

    put(NamespaceRule.of(Kind.ULID), Precondition.none());
    Problem frozen = problemOf(() -> put(RULE, Precondition.none()));
    assertEquals(Problem.Code.RULE_FROZEN, frozen.code());
    assertEquals(List.of("kind"), frozen.faults().stream().map(FieldFault::field).toList());
  }

  @Test
  void aHighWaterMarkCanOnlyBeRaised() {
    put(RULE, Precondition.none());
    assertEquals(new Raised(1, 5_000, false, "5000", List.of()), raise(5_000));
    assertEquals(Problem.Code.MARK_NOT_RAISED, problemOf(() -> raise(5_000)).code());
    Listed listed = run(() -> reads.get(CONTEXT, ORDERS, Consistency.LOCAL));
    assertEquals(OptionalLong.of(5_000), listed.highWaterMark());
  }

  @Test
  void aChangeWhoseResponseWasLostIsRetriedWithItsNonceAndAppliedOnce() {
    node.log.next(Fate.LOSE_REPLY);
    Change change = put(RULE, new Precondition.Absent());
    assertTrue(change.created());
    assertEquals(1, change.namespace().generation());
    node.log.next(Fate.LOSE_REPLY);
    assertEquals(5_000, raise(5_000).to());
    node.log.next(Fate.LOSE_REPLY);
    assertEquals(2, delete(Precondition.none()).namespace().generation());
    for (Class<? extends Command> kind :
        List.of(
            NamespaceCommand.PutNamespace.class,
            LineCommand.RaiseHighWaterMark.class,
            NamespaceCommand.DeleteNamespace.class)) {
      List<Long> nonces = noncesOf(kind);
      assertEquals(2, nonces.size());
      assertEquals(1, nonces.stream().distinct().count());
    }
  }

  @Test
  void theOutcomeIsUnknownIfTheFirstAttemptMayHaveCausedTheRetryToBeRefused() {
    put(RULE, Precondition.none());
    TestingNode other = node.sibling("n2");
    node.log.next(Fate.LOSE_REPLY);
    node.log.onApplied((entry, replies) -> {
      if (entry.envelopes().getFirst().command() instanceof LineCommand.RaiseHighWaterMark raise
          && raise.to() == 5_000
          && node.log.submitted(LineCommand.RaiseHighWaterMark.class).size() == 1) {
        var _ = other.outcomeOf(TestCommands.raiseHighWaterMark(ORDERS, PeriodLabel.NONE, 9_000));
      }
    });
    Problem problem = problemOf(() -> raise(5_000));
    assertEquals(Problem.Effect.UNKNOWN, problem.effect());
  }

  @ParameterizedTest
  @MethodSource
  void aRetriedChangeDoesNotUndoAnotherOperatorsChange(Precondition condition) {
    put(RULE, Precondition.none());
    TestingNode other = node.sibling("n2");
    node.log.next(Fate.LOSE_REPLY);
    node.log.onApplied((entry, replies) -> {
      if (entry.envelopes().getFirst().command() instanceof NamespaceCommand.PutNamespace put
          && put.rule().equals(described("mine"))
          && stored().generation() == 2) {
        var _ =
            other.outcomeOf(
                TestCommands.putNamespace(ORDERS, described("theirs"), Precondition.none()));
      }
    });
    Problem problem = problemOf(() -> put(described("mine"), condition));
    assertEquals(Problem.Effect.UNKNOWN, problem.effect());
    assertEquals(described("theirs"), stored().rule());
  }

  static List<Precondition> aRetriedChangeDoesNotUndoAnotherOperatorsChange() {
    return List.of(Precondition.none(), new Precondition.Present());
  }

  @Test
  void aConditionThatRequiresExistenceFailsForAMissingNamespace() {
    Problem problem = problemOf(() -> put(RULE, new Precondition.Present()));
    assertEquals(Problem.Code.PRECONDITION_FAILED, problem.code());
  }

  @Test
  void anUnconditionalChangeIsAppliedOnTopOfAConcurrentOne() {
    put(RULE, Precondition.none());
    TestingNode other = node.sibling("n2");
    node.log.next(Fate.HOLD);
    CompletableFuture<Change> mine =
        later(() ->
            service.put(CONTEXT, ORDERS, described("mine"), Precondition.none(), false, FOR_REAL));
    await().until(() -> node.log.held() == 1);
    var _ =
        other.outcomeOf(
            TestCommands.putNamespace(ORDERS, described("theirs"), Precondition.none()));
    node.log.release(0);
    assertEquals(3, get(mine).namespace().generation());
    assertEquals(described("mine"), stored().rule());
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void anOmittedStartIsKeptFromAConcurrentChange(boolean deleted) {
    if (!deleted) {
      put(RULE, Precondition.none());
    }
    TestingNode other = node.sibling("n2");
    node.log.next(Fate.HOLD);
    var options = new NamespaceService.Options(false, false, Set.of(Safeguard.START));
    CompletableFuture<Change> mine =
        later(() -> service.put(CONTEXT, ORDERS, RULE, Precondition.none(), false, options));
    await().until(() -> node.log.held() == 1);
    NamespaceRule seeded = NamespaceRule.of(SequenceRule.DEFAULT.withStart(500));
    var _ = other.outcomeOf(TestCommands.putNamespace(ORDERS, seeded, Precondition.none()));
    if (deleted) {
      var _ = other.outcomeOf(new NamespaceCommand.DeleteNamespace(ORDERS, Precondition.none()));
    }
    node.log.release(0);

    assertEquals(List.of("start"), get(mine).effects().kept());
    assertEquals(seeded, stored().rule());
  }

  private static NamespaceRule described(String description) {
    return new NamespaceRule(
        Kind.SEQUENCE,
        SequenceRule.DEFAULT,
        description,
        Collections.emptySortedMap(),
        Form.standardOf(Kind.SEQUENCE),
        0);
  }

  private NamespaceRecord stored() {
    NamespaceRecord stored =
        node.log
            .store()
            .read(view ->
                view.table(NamespaceRecord.TABLE).get(new NamespaceKey(TenantId.DEFAULT, ORDERS)));
    if (stored == null) {
      throw new AssertionError("not stored");
    }
    return stored;
  }

  @Test
  void atTheDeadlineASubmittedChangeIsUnknownAndAnUnsentOneIsRefused() {
    node.log.always(() -> {
      node.ticker.advanceMillis(node.limits.get(Limit.CHANGE_MILLIS_MAX) / 3 + 1);
      return Fate.LOSE_ENTRY;
    });
    Problem unknown = problemOf(() -> put(RULE, Precondition.none()));
    assertEquals(Problem.Effect.UNKNOWN, unknown.effect());
    assertEquals(3, noncesOf(NamespaceCommand.PutNamespace.class).size());
    assertEquals(1, noncesOf(NamespaceCommand.PutNamespace.class).stream().distinct().count());

    node.log.always(() -> {
      node.ticker.advanceMillis(node.limits.get(Limit.CHANGE_MILLIS_MAX) / 3 + 1);
      return Fate.REFUSE;
    });
    Problem refused = problemOf(() -> put(RULE, Precondition.none()));
    assertEquals(Problem.Effect.REFUSED, refused.effect());
    assertEquals(Problem.Code.NO_QUORUM, refused.code());
  }

  /** Clients and leaders may be slow for longer than a request for IDs may wait. */
  @Test
  void aChangeWaitsLongerForItsDecisionThanARequestForIds() {
    node.log.always(() -> {
      node.ticker.advanceMillis(node.limits.get(Limit.REQUEST_MILLIS_MAX));
      return noncesOf(NamespaceCommand.PutNamespace.class).size() < 3
          ? Fate.LOSE_ENTRY
          : Fate.COMMIT;
    });
    assertTrue(put(RULE, Precondition.none()).created());
  }

  @Test
  void theOutcomeStaysUnknownIfARetryIsRefusedAfterAnUnknownAttempt() {
    node.log.next(Fate.LOSE_ENTRY);
    node.log.always(() -> {
      node.ticker.advanceMillis(node.limits.get(Limit.CHANGE_MILLIS_MAX) / 3 + 1);
      return Fate.REFUSE;
    });
    assertEquals(Problem.Effect.UNKNOWN, problemOf(() -> put(RULE, Precondition.none())).effect());
  }

  @Test
  void withoutALeaderAChangeIsRefusedBeforeItIsProposed() {
    node.log.loseLeader();
    node.ticker.advanceMillis(node.limits.get(Limit.LEADERLESS_MILLIS_MAX));
    int submitted = node.log.submitted().size();
    Problem problem = problemOf(() -> put(RULE, Precondition.none()));
    assertEquals(Problem.Code.NO_QUORUM, problem.code());
    assertEquals(Problem.Effect.REFUSED, problem.effect());
    assertEquals(submitted, node.log.submitted().size());
  }

  @Test
  void beforeItIsRegisteredANodeChangesNothing() {
    Proposer unregistered =
        new Proposer(
            node.log,
            FakePeers.N1,
            node.clock,
            node.ticker,
            node.limits,
            node.faults,
            7,
            BatchTimer.IMMEDIATE);
    assertEquals(IncarnationNumber.NONE, unregistered.incarnation());
    NamespaceService early = service(unregistered);
    Problem refusal =
        problemOf(() -> early.put(CONTEXT, ORDERS, RULE, Precondition.none(), false, FOR_REAL));
    assertEquals(Problem.Code.NOT_READY, refusal.code());
  }

  @Test
  void pagesAreConsecutiveAndContainNoTombstones() {
    List<String> expected = new ArrayList<>(List.of("default"));
    for (int i = 10; i < 35; i++) {
      node.put("ns-" + i, SequenceRule.DEFAULT);
      expected.add("ns-" + i);
    }
    var _ =
        node.outcomeOf(
            new NamespaceCommand.DeleteNamespace(new NamespaceName("ns-20"), Precondition.none()));
    expected.remove("ns-20");

    List<String> listed = new ArrayList<>();
    Optional<String> token = Optional.empty();
    int pages = 0;
    do {
      Optional<String> from = token;
      Page page = run(() -> reads.list(CONTEXT, 10, from, Consistency.LINEARIZABLE, ""));
      page.namespaces().forEach(each -> listed.add(each.namespace().name().value()));
      assertTrue(page.namespaces().size() <= 10);
      token = page.nextPageToken();
      pages++;
    } while (token.isPresent());
    assertEquals(expected, listed);
    assertEquals(3, pages);
  }

  @Test
  void aPageThatEndsWithTheLastNamespaceIsTheLast() {
    node.put("orders", SequenceRule.DEFAULT);
    Page page = run(() -> reads.list(CONTEXT, 2, Optional.empty(), Consistency.LOCAL, ""));
    assertEquals(2, page.namespaces().size());
    assertEquals(Optional.empty(), page.nextPageToken());
    assertFalse(page.namespaces().getFirst().highWaterMark().isPresent(), "uuid7 has no line");
    assertEquals(OptionalLong.of(1), page.namespaces().getLast().highWaterMark());
  }

  @Test
  void aCallerListsOnlyTheNamespacesThatItMayRead() {
    for (String name : List.of("orders-a", "orders-b", "orders-c", "refunds")) {
      node.put(name, SequenceRule.DEFAULT);
    }
    Grants grants =
        new Grants(List.of(new Grant(Role.READER, List.of(new NamePattern("orders*")))));
    Caller reader =
        new Caller(
            new Principal("key:reader"),
            TenantId.DEFAULT,
            grants,
            false,
            "",
            "",
            IdQuota.UNLIMITED);
    RequestContext context = new RequestContext(reader, "request-1");
    Page first = run(() -> reads.list(context, 2, Optional.empty(), Consistency.LOCAL, ""));
    Page last = run(() -> reads.list(context, 2, first.nextPageToken(), Consistency.LOCAL, ""));
    assertEquals(
        List.of("orders-a", "orders-b", "orders-c"),
        Stream.concat(first.namespaces().stream(), last.namespaces().stream())
            .map(each -> each.namespace().name().value())
            .toList());
    assertEquals(Optional.empty(), last.nextPageToken());
  }

  @Test
  void aForeignPageTokenIsRefused() {
    Problem refusal =
        problemOf(() -> reads.list(CONTEXT, 10, Optional.of("No Name!"), Consistency.LOCAL, ""));
    assertEquals(Problem.Code.PAGE_TOKEN_INVALID, refusal.code());
  }

  @Test
  void withoutAQuorumOnlyALocalReadSucceeds() {
    node.put("orders", SequenceRule.DEFAULT);
    node.log.reads(() -> {
      node.ticker.advanceMillis(1_000);
      return new ReadPoint.Unreachable("no majority");
    });
    Problem refusal = problemOf(() -> reads.get(CONTEXT, ORDERS, Consistency.LINEARIZABLE));
    assertEquals(Problem.Code.NO_QUORUM, refusal.code());
    Listed local = run(() -> reads.get(CONTEXT, ORDERS, Consistency.LOCAL));
    assertEquals(ORDERS, local.namespace().name());
  }

  private static NamespaceRule templated(String template) {
    return NamespaceRule.of(
        SequenceRule.DEFAULT.withTemplate(template, Reset.NONE, SequenceRule.ZONE_DEFAULT));
  }

  private Preview preview(NamespaceRule rule, boolean neverIssued) {
    return run(() -> previews.preview(CONTEXT, ORDERS, Optional.of(rule), neverIssued, null, null));
  }

  static List<Arguments> aPreviewWarnsOfCollisionsInCaseInsensitiveColumns() {
    return List.of(
        arguments(NamespaceRule.of(Kind.KSUID), "ulid"),
        arguments(NamespaceRule.of(Kind.NANOID), "ulid"),
        arguments(
            NamespaceRule.of(Kind.UUID7, new Form.Rendered(UuidRendering.BASE58)), "no_dashes"),
        arguments(templated("{seq:6:base62}"), "base36"),
        arguments(templated("{opaque:8:base58}"), "base36"));
  }

  @ParameterizedTest
  @MethodSource
  void aPreviewWarnsOfCollisionsInCaseInsensitiveColumns(NamespaceRule rule, String instead) {
    Preview preview = preview(rule, false);
    assertEquals(10, preview.examples().stream().distinct().count(), preview.toString());
    assertEquals(1, preview.warnings().size(), preview.toString());
    String warning = preview.warnings().getFirst();
    assertTrue(warning.contains("case") && warning.contains(instead), warning);
  }

  private static SequenceRule yearly(String template) {
    return SequenceRule.DEFAULT.withTemplate(template, Reset.YEARLY, SequenceRule.ZONE_DEFAULT);
  }

  private List<String> warningsOfPut(String name, NamespaceRule rule) {
    return run(() ->
            service.put(
                CONTEXT, new NamespaceName(name), rule, Precondition.none(), false, FOR_REAL))
        .warnings();
  }

  @Test
  void aStartInEveryPeriodAndLatePeriodsBeforeTheNamespaceAreWarnedOf() {
    SequenceRule rule = yearly("{date:yyyy}-{seq:4}");
    assertEquals(List.of(), preview(NamespaceRule.of(rule), false).warnings());
    SequenceRule from348 =
        SequenceRule.plain(rule.mode(), 348, 1, rule.max(), new RangeSize(1, 1))
            .withTemplate(rule.template(), Reset.YEARLY, rule.periods().zone());
    String start = preview(NamespaceRule.of(from348), false).warnings().toString();
    assertTrue(
        start.contains("every period starts at 348") && start.contains("namespace continue orders"),
        start);

    NamespaceRule late = NamespaceRule.of(rule.withLate(366 * 86_400_000L));
    String warning = warningsOfPut("orders", late).getFirst();
    assertTrue(warning.startsWith("late opens periods"), warning);
    String oldest = warning.replaceAll(".*back to ([0-9]{4}).*", "$1");
    run(() ->
        marks.raise(
            CONTEXT, ORDERS, new MarkService.Raise(Optional.of(oldest), "", 348, ""), null));
    assertEquals(List.of(), warningsOfPut("orders", late));
  }

  @Test
  void aNamespaceThatCanPrintTheSameTextIsNamedEvenIfItWasDeleted() {
    assertEquals(List.of(), warningsOfPut("orders", templated("INV-{seq:4}")));
    assertEquals(List.of(), warningsOfPut("orders", templated("INV-{seq:4}")));
    assertEquals(List.of(), warningsOfPut("credits", templated("CN-{seq:4}")));
    assertEquals(List.of(), warningsOfPut("users", RULE));
    assertEquals(List.of(), warningsOfPut("posts", RULE));
    raise(10);
    delete(Precondition.none());
    String warning = warningsOfPut("wide", templated("INV-{seq:4+}")).getFirst();
    assertTrue(warning.startsWith("deleted namespace orders can print the same"), warning);
    assertTrue(warning.contains("tidemark namespace continue wide --after"), warning);
  }

  @Test
  void aPreviewPrintsTheSeriesAndTheDate() {
    NamespaceRule rule =
        NamespaceRule.of(
            SequenceRule.plain(
                    SequenceMode.GAPLESS, 1, 1, SequenceRule.VALUE_MAX, new RangeSize(1, 1))
                .withTemplate("{series}/{date:yyyy-MM}/{seq:3}", Reset.YEARLY, "UTC"));
    put(rule, Precondition.none());
    DocumentDate date = DocumentDate.parse("2031-04-05").orElseThrow();
    Preview preview =
        run(() -> previews.preview(CONTEXT, ORDERS, Optional.empty(), false, "acme", date));
    assertEquals("acme/2031-04/001", preview.examples().getFirst());
    assertEquals(Optional.of("2031"), preview.period());
    assertTrue(preview(rule, false).examples().getFirst().startsWith("EXAMPLE/"));
    assertEquals(
        Problem.Code.SERIES_INVALID,
        problemOf(() -> previews.preview(CONTEXT, ORDERS, Optional.empty(), false, "a b", null))
            .code());
    assertEquals(
        OptionalLong.empty(),
        run(() -> reads.get(CONTEXT, ORDERS, Consistency.LOCAL)).highWaterMark());
  }

  @Test
  void aPreviewWarnsOfIdsThatLookLikeCardNumbers() {
    for (String template : List.of("{seq:15}{check:luhn}", "{opaque:12}-{check:luhn}")) {
      List<String> warnings = preview(templated(template), false).warnings();
      assertTrue(warnings.toString().contains("card numbers"), template);
    }
    for (String template :
        List.of("ORD-{seq:15}-{check:luhn}", "{seq:8}{check:luhn}", "{seq:15}{check:damm}")) {
      assertEquals(List.of(), preview(templated(template), false).warnings(), template);
    }
  }

  @ParameterizedTest
  @EnumSource(value = Kind.class, names = "SEQUENCE", mode = EnumSource.Mode.EXCLUDE)
  void kindsOtherThanSequencesArePreviewedWithSampleIds(Kind kind) {
    Preview preview = preview(NamespaceRule.of(kind), false);
    assertEquals(10, preview.examples().stream().distinct().count(), preview.toString());
    assertEquals(Optional.empty(), preview.period());
    assertEquals(
        kind == Kind.KSUID || kind == Kind.NANOID, !preview.warnings().isEmpty(), kind.toString());
  }

  /** As in a cluster whose operator declared how far any line can have advanced. */
  private void restore(EpochFloor floor) {
    node.log
        .store()
        .writeOnly(tables -> {
          ClusterRecord c = tables.cluster();
          tables.putCluster(
              new ClusterRecord(
                  c.clusterId(),
                  c.epoch(),
                  c.featureLevel(),
                  c.applied(),
                  c.replicatedTimeMillis(),
                  c.nextIncarnation(),
                  c.nextNamespaceNumber(),
                  c.rows(),
                  c.rowsMax(),
                  c.members(),
                  c.clockMillis(),
                  c.current(),
                  c.secret(),
                  c.lineage(),
                  floor));
        });
  }

  @Test
  void afterARestoreAShortSequenceExplainsWhyItIsExhaustedAndHowToResume() {
    restore(new EpochFloor(1_000_000, node.clock.millis(), true));
    NamespaceRule vouchers = templated("V{seq:4}");
    Preview before = preview(vouchers, false);
    assertEquals(List.of(), before.examples());
    assertTrue(before.warnings().getFirst().contains("never_issued"), before.toString());
    assertEquals("V0001", preview(vouchers, true).examples().getFirst());

    put(vouchers, Precondition.none());
    IssueRequest request =
        new IssueRequest(CONTEXT, new IssueRequest.Source.OfNamespace(ORDERS), 1);
    Problem ended = Problem.refused(Problem.Code.SEQUENCE_EXHAUSTED, "0 values left");
    String refusal = reads.explained(request, ended).detail();
    assertTrue(refusal.startsWith("0 values left; 1000000 values were passed over"), refusal);
    assertTrue(refusal.contains("never_issued"), refusal);

    run(() -> service.put(CONTEXT, ORDERS, vouchers, Precondition.none(), true, FOR_REAL));
    assertEquals(ended, reads.explained(request, ended));
    Preview after =
        run(() -> previews.preview(CONTEXT, ORDERS, Optional.empty(), false, null, null));
    assertEquals("V0001", after.examples().getFirst());
    assertEquals(List.of(), after.warnings());
  }

  @Test
  void aClusterRestoredByAnEarlierVersionRejectsTheNeverIssuedFlag() {
    restore(new EpochFloor(1_000_000, node.clock.millis(), false));
    Problem refused =
        problemOf(() -> service.put(CONTEXT, ORDERS, RULE, Precondition.none(), true, FOR_REAL));
    assertEquals("never_issued", refused.faults().getFirst().field());
    assertEquals(List.of(), noncesOf(NamespaceCommand.PutNamespace.class));
  }

  @Test
  void theNeverIssuedFlagIsNotProposedInAClusterThatWasNeverRestored() {
    run(() -> service.put(CONTEXT, ORDERS, RULE, Precondition.none(), true, FOR_REAL));
    assertFalse(node.log.submitted(NamespaceCommand.PutNamespace.class).getFirst().neverIssued());
  }

  @Test
  void aSearchPagesThroughTheNamesThatContainTheTextInAnyCase() {
    for (String name : List.of("eu-orders", "orders", "refunds", "us-orders-old")) {
      node.put(name, SequenceRule.DEFAULT);
    }

    Page first = reads.list(CONTEXT, 2, Optional.empty(), Consistency.LOCAL, "ORDer");
    Page last = reads.list(CONTEXT, 2, first.nextPageToken(), Consistency.LOCAL, "ORDer");

    assertEquals(
        List.of("eu-orders", "orders", "us-orders-old"),
        Stream.concat(first.namespaces().stream(), last.namespaces().stream())
            .map(each -> each.namespace().name().value())
            .toList());
    assertEquals(Optional.empty(), last.nextPageToken());
    assertEquals(
        List.of(), reads.list(CONTEXT, 2, Optional.empty(), Consistency.LOCAL, "<b>").namespaces());
  }

  @Test
  void onlyASearchThroughManyNamesNeedsTheScanThread() {
    for (int i = 0; i < 1_100; i++) {
      node.put("n" + i, SequenceRule.DEFAULT);
    }
    node.put("orders", SequenceRule.DEFAULT);
    Page found = reads.list(CONTEXT, 2, Optional.empty(), Consistency.LOCAL, "ord");
    assertEquals(
        List.of(ORDERS), found.namespaces().stream().map(each -> each.namespace().name()).toList());

    scans.close();
    assertEquals(
        Problem.Code.DRAINING,
        problemOf(() -> reads.list(CONTEXT, 2, Optional.empty(), Consistency.LOCAL, "ord")).code());
    assertEquals(
        2, reads.list(CONTEXT, 2, Optional.empty(), Consistency.LOCAL, "n1").namespaces().size());
    assertEquals(
        1_000,
        reads.list(CONTEXT, 1_000, Optional.empty(), Consistency.LOCAL, "").namespaces().size());
  }
}
