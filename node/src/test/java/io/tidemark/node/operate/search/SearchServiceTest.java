package io.tidemark.node.operate.search;

import static io.tidemark.node.issue.TestRequests.inSeries;
import static io.tidemark.node.issue.TestingNode.get;
import static io.tidemark.node.issue.TestingNode.later;
import static io.tidemark.node.issue.TestingNode.problemOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.access.Grant;
import io.tidemark.access.Grants;
import io.tidemark.access.NamePattern;
import io.tidemark.access.Principal;
import io.tidemark.access.Role;
import io.tidemark.core.event.EventCommand;
import io.tidemark.core.event.PersonRecord;
import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.namespace.Form;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespacePattern;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.RestoreHistory;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.state.OneRow;
import io.tidemark.core.state.View;
import io.tidemark.core.transaction.TransactionAttempts;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.TenantId;
import io.tidemark.layout.Bits128;
import io.tidemark.layout.UlidText;
import io.tidemark.layout.UuidText;
import io.tidemark.node.config.Limit;
import io.tidemark.node.config.NodeLimits;
import io.tidemark.node.issue.IdGenerators;
import io.tidemark.node.issue.IssuingService;
import io.tidemark.node.issue.TestingNode;
import io.tidemark.node.log.ClientCommands;
import io.tidemark.node.log.StateReader;
import io.tidemark.node.log.TestingClock;
import io.tidemark.node.namespace.decode.DecodingService;
import io.tidemark.node.namespace.decode.Reading;
import io.tidemark.node.operate.search.SearchService.Found;
import io.tidemark.node.operate.search.SearchService.Match;
import io.tidemark.node.register.document.DocumentService;
import io.tidemark.node.register.transaction.OpenRequest;
import io.tidemark.node.register.transaction.OpenRequest.Item;
import io.tidemark.node.register.transaction.OpenRequest.Name;
import io.tidemark.node.register.transaction.TransactionService;
import io.tidemark.node.register.transaction.TransactionStatus;
import io.tidemark.node.service.IdIssuing.BlockingRunner;
import io.tidemark.node.service.IdText;
import io.tidemark.node.service.Idempotency;
import io.tidemark.node.service.IssueRequest;
import io.tidemark.node.service.IssueRequest.Source;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.IdQuota;
import io.tidemark.node.service.request.JobThread;
import io.tidemark.node.service.request.LoadControl;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.period.Reset;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class SearchServiceTest {

  private static final RequestContext SHOP = new RequestContext(TenantId.DEFAULT, "shop", "r-1");
  private static final NamespaceName BOOKS = new NamespaceName("books");
  private static final SequenceRule GAPLESS = SequenceRule.DEFAULT.withMode(SequenceMode.GAPLESS);

  @AutoClose private final JobThread scans = new LoadControl(NodeLimits.DEFAULT, () -> 0).scans();
  private final TestingNode node = new TestingNode();
  private final StateReader state =
      new StateReader() {
        @Override
        public <R> R read(Function<? super View, R> query) {
          return node.log.store().read(query);
        }
      };
  private final IssuingService issuing =
      new IssuingService(node.load, node.leaderTracker, node.log);
  private final ClientCommands commands = new ClientCommands(node.proposer, node.leaderTracker);
  private final DocumentService documents =
      new DocumentService(commands, node.state, node.context.printing());
  private final TransactionService transactions =
      new TransactionService(
          commands,
          node.state,
          node.context.shares(),
          node.context.disk(),
          node.context.printing(),
          () -> 1,
          request -> issuing.issue(request, BlockingRunner.CALLING_THREAD).join().orThrow());
  private final SearchService search =
      new SearchService(
          node.state,
          scans,
          new DecodingService(node.state, node.context.printing()),
          node.context.printing());

  SearchServiceTest() {
    issuing.open(new IdGenerators(node.context, node::live, TestingClock.START_MILLIS));
    node.put("books", GAPLESS.withTemplate("INV-{date:yyyy}-{seq:6}", Reset.YEARLY, "UTC"));
  }

  @Test
  void aDocumentIsFoundByItsIdRefOrNumberAsPeoplePasteThem() {
    issue("books", "order-1");
    String id = issue("books", "order 2");
    for (String text :
        List.of(
            id,
            " \u201c" + id + "\u201d\n",
            id.toLowerCase(Locale.ROOT),
            "order 2",
            " 'order 2' ",
            "2",
            "#0002")) {
      Found found = find(SHOP, text);
      Match.OfDocument match = document(found);
      assertEquals(
          List.of(BOOKS, id, "order 2", "shop"),
          List.of(
              match.namespace(),
              match.document().id(),
              match.document().ref(),
              match.document().by()),
          text);
      assertNotNull(match.reading());
      assertTrue(found.complete());
    }
  }

  @ParameterizedTest
  @EnumSource(
      value = Kind.class,
      names = {
        "UUID7",
        "UUID4",
        "ULID",
        "KSUID",
        "OBJECTID",
        "NANOID",
        "SNOWFLAKE",
        "TIMESTAMP",
        "SEQUENCE"
      })
  void documentsOfEveryKindAreFound(Kind kind) {
    node.put(
        "payments", kind == Kind.SEQUENCE ? NamespaceRule.of(GAPLESS) : NamespaceRule.of(kind));
    String id = issue("payments", "pay-1");
    granted(() -> documents.cancel(SHOP, new NamespaceName("payments"), "pay-1", ""));
    assertEquals("pay-1", document(find(SHOP, '"' + id + '"')).document().ref());
    assertEquals(id, document(find(SHOP, "pay-1")).document().id());
    assertEquals(List.of("document.cancelled"), actions(find(SHOP, id)));
  }

  @Test
  void aNumberIsFoundInEverySeries() {
    node.put("shops", GAPLESS.withTemplate("{series}/{seq}", Reset.NONE, "UTC"));
    issue(inSeries(request("shops").withIdempotency(new Idempotency.ByRef("a")), "x"));
    issue(inSeries(request("shops").withIdempotency(new Idempotency.ByRef("b")), "y"));
    assertEquals(2, find(SHOP, "1").matches().size());
    assertEquals("b", document(find(SHOP, "y/1")).document().ref());
  }

  @Test
  void anIdWithoutADocumentIsOnlyDecoded() {
    node.put("orders", SequenceRule.DEFAULT);
    Match.OfNumber reserved =
        assertInstanceOf(Match.OfNumber.class, only(find(SHOP, issue(request("orders")))));
    assertEquals(new NamespaceName("orders"), reserved.namespace());
    Match.OfId foreign =
        assertInstanceOf(
            Match.OfId.class, only(find(SHOP, "7c9e6679-7425-40de-944b-e07fc1f90ae7")));
    assertEquals(new Match.OfId(null, new Reading.Random(Kind.UUID4)), foreign);
    assertEquals(new Found(List.of(), List.of(), true), find(SHOP, "no such thing"));
  }

  @Test
  void aDocumentHasOnlyItsOwnEventsNewestFirst() {
    issue("books", "a");
    issue("books", "b");
    endMinute();
    issue("books", "c");
    endMinute();
    granted(() -> documents.cancel(SHOP, BOOKS, "a", ""));
    granted(() -> documents.cancel(SHOP, BOOKS, "c", ""));
    Found found = find(SHOP, "c");
    assertEquals(List.of("document.cancelled", "ids.issued"), actions(found));
    assertTrue(found.events().getLast().line().contains("\"first\":\"3\""), found::toString);
    assertEquals(List.of("ids.issued"), actions(find(SHOP, "b")));
  }

  @Test
  void theIssueComesBeforeACancellationInTheSameMinute() {
    issue("books", "a");
    granted(() -> documents.cancel(SHOP, BOOKS, "a", ""));
    endMinute();

    assertEquals(List.of("document.cancelled", "ids.issued"), actions(find(SHOP, "a")));
  }

  @Test
  void thePatternOfRefsLeadsToThoseThatAreNotAmongTheSamples() {
    List<String> refs =
        IntStream.range(0, Spellings.SAMPLES_MAX + 20)
            .mapToObj(i -> "Web/SO-00" + (9_000 + i))
            .toList();
    refs.forEach(ref -> issue("books", ref));

    for (int i = 0; i < refs.size(); i++) {
      assertEquals(refs.get(i), document(find(SHOP, "so " + (9_000 + i))).document().ref());
    }
  }

  @Test
  void afterARestoreNoNumberThatTheLostClusterMayHaveIssuedIsCalledUnissued() {
    node.put("held", GAPLESS.withTemplate("H-{seq}", Reset.NONE, "UTC"));
    node.put("skipped", GAPLESS.withTemplate("S-{seq}", Reset.NONE, "UTC"));
    var restore =
        new RestoreHistory.Restore(
            1,
            100,
            TestingClock.START_MILLIS,
            1,
            0,
            List.of(),
            List.of(NamespacePattern.parse("held").orElseThrow()),
            List.of(NamespacePattern.ALL));
    node.log
        .store()
        .writeOnly(tables ->
            tables
                .table(RestoreHistory.TABLE)
                .put(OneRow.KEY, RestoreHistory.of(tables).then(restore)));

    assertEquals(
        List.of(
            NumberStatus.Place.HELD, NumberStatus.Place.UNRECORDED, NumberStatus.Place.BEYOND_MARK),
        Stream.of("H-500", "S-50", "S-500")
            .map(
                id -> assertInstanceOf(Match.OfNumber.class, only(find(SHOP, id))).number().place())
            .toList());
  }

  @Test
  void anErasedRefFindsNothingAndIsNotShown() {
    String id = issue("books", "ann@example.com");
    documents.erase(SHOP, BOOKS, "ann@example.com");
    assertEquals(new Found(List.of(), List.of(), true), find(SHOP, "ann@example.com"));
    assertEquals(List.of(), find(SHOP, "Ann@Example.com").matches());
    Found found = find(SHOP, id);
    assertEquals(List.of("ref.erased"), actions(found));
    assertFalse(found.toString().contains("ann@"), found::toString);
  }

  @Test
  void anErasedPersonAppearsOnlyAsAPseudonym() {
    RequestContext ann = new RequestContext(TenantId.DEFAULT, "token:corp:ann", "r-2");
    issue(
        new IssueRequest(ann, new Source.OfNamespace(BOOKS), 1)
            .withIdempotency(new Idempotency.ByRef("a")));
    assertEquals(ann.principal(), document(find(SHOP, "a")).document().by());
    String name = state.read(view -> PersonRecord.nameOf(view.cluster(), ann.principal()));
    var _ = get(node.proposer.propose(new EventCommand.ErasePerson(name), SHOP));
    assertEquals(name, document(find(SHOP, "a")).document().by());
    assertFalse(find(SHOP, "a").toString().contains("corp"));
  }

  @Test
  void aTransactionIsFoundByItsIdRefAndNumbers() {
    TransactionStatus opened = open();
    String number = opened.numbers().getFirst().ids().getLast();
    assertInstanceOf(Match.OfNumber.class, only(find(SHOP, number)));
    granted(() -> transactions.commit(SHOP, opened.id(), false, TransactionAttempts.NONE));
    for (String text : List.of(opened.id(), opened.id().toUpperCase(Locale.ROOT), "basket 7")) {
      assertEquals(
          opened.id(),
          assertInstanceOf(Match.OfTransaction.class, only(find(SHOP, text))).transaction().id());
    }
    assertEquals(number, document(find(SHOP, number)).document().id());
    for (String text : List.of(opened.id(), number)) {
      assertEquals(
          List.of("transaction.committed", "transaction.opened"), actions(find(SHOP, text)));
    }
  }

  @Test
  void aRequestIsFoundByItsEvents() {
    var _ =
        get(
            node.proposer.propose(
                new EventCommand.RecordBackup(),
                new RequestContext(TenantId.DEFAULT, "ops", "req-77")));
    assertEquals(new Match.OfRequest("req-77"), only(find(SHOP, "'req-77'")));
    assertEquals(List.of("backup.taken"), actions(find(SHOP, "req-77")));
    assertEquals(List.of(), find(as(Role.READER, "*"), "req-77").matches());
  }

  @Test
  void aUlidOrTypeidIsFoundByItsUuid() {
    node.put("events", NamespaceRule.of(Kind.ULID));
    node.put("users", NamespaceRule.of(Kind.TYPEID, new Form.Prefixed("user")));
    for (String namespace : List.of("events", "users")) {
      Bits128 bits = UlidText.parse(issue(namespace, "a").replace("user_", "")).orElseThrow();
      Match first = find(SHOP, UuidText.format(bits.most(), bits.least())).matches().getFirst();
      assertEquals(namespace, assertInstanceOf(Match.OfDocument.class, first).namespace().value());
    }
  }

  @Test
  void whatACallerMayNotReadLooksAsIfItDidNotExist() {
    node.put("payments", NamespaceRule.of(Kind.UUID7));
    List<String> texts =
        List.of(
            issue("books", "a"),
            "a",
            "1",
            issue("payments", "b"),
            open().id(),
            "basket 7",
            "r-1",
            "book 1",
            "book 99",
            "A",
            "Basket-7",
            "7",
            "books");
    for (RequestContext outsider :
        List.of(
            as(Role.ADMIN, "other"),
            as(Role.MONITOR, "*"),
            new RequestContext(new TenantId("other"), "shop", ""))) {
      for (String text : texts) {
        Found found = find(outsider, text);
        assertEquals(List.of(), found.events());
        for (Match match : found.matches()) {
          Match.OfId id = assertInstanceOf(Match.OfId.class, match, text);
          assertNull(id.namespace());
          assertNull(ReadingParts.of(text, id.reading()).owner());
        }
        assertEquals(
            new Found(List.of(), List.of(), true),
            granted(() -> search.find(outsider, text, Optional.of(BOOKS))));
      }
    }
  }

  @Test
  void anIssuerFindsOnlyRefsAndTransactionIdsAndAReaderNoEvents() {
    String id = issue("books", "a");
    String transaction = open().id();
    RequestContext issuer = as(Role.ISSUER, "books");
    Match.OfDocument match = document(find(issuer, "a"));
    assertEquals("", match.document().by());
    assertNull(match.reading());
    assertInstanceOf(Match.OfTransaction.class, only(find(issuer, transaction)));
    assertEquals(List.of(), find(issuer, id).matches());
    assertEquals(List.of(), find(issuer, "A").matches());
    assertEquals(List.of(), find(issuer, "basket 7").matches());
    assertEquals(List.of(), find(as(Role.READER, "*"), transaction).events());
  }

  @Test
  void tooManyMatchesMakeTheResultIncompleteUntilANamespaceNarrowsIt() {
    for (int i = 0; i <= SearchService.MATCHES_MAX; i++) {
      node.put("n" + i, GAPLESS);
      issue("n" + i, "a");
    }
    assertEquals(SearchService.MATCHES_MAX, find(SHOP, "a").matches().size());
    assertFalse(find(SHOP, "a").complete());
    Found narrowed = granted(() -> search.find(SHOP, "a", Optional.of(new NamespaceName("n9"))));
    assertEquals(new NamespaceName("n9"), document(narrowed).namespace());
    assertTrue(narrowed.complete());
  }

  @Test
  void anIdIsFoundAmongThousandsOfTemplates() {
    String id = issue("books", "a");
    node.log.store().writeOnly(tables -> SearchSpeed.addNamespaces(tables, 3_000));
    assertEquals(id, document(find(SHOP, id)).document().id());
  }

  @Test
  void inALongLogEventsAreFoundNearTheirTimeAndAtTheEnd() {
    issue("books", "a");
    issue("books", "b");
    endMinute();
    node.log.store().writeOnly(tables -> SearchSpeed.addEvents(tables, 25_000));
    granted(() -> documents.cancel(SHOP, BOOKS, "a", ""));
    assertEquals(List.of("document.cancelled", "ids.issued"), actions(find(SHOP, "a")));
    assertFalse(find(SHOP, "a").complete());
    assertTrue(find(SHOP, "b").complete());
  }

  @Test
  void aSearchNeedsAQuorum() {
    node.log.loseLeader();
    node.ticker.advanceMillis(node.limits.get(Limit.LEADERLESS_MILLIS_MAX));
    assertTrue(problemOf(() -> search.find(SHOP, "a", Optional.empty())).retryable());
  }

  /** Lets a minute pass, and makes the cluster write its summaries. */
  private void endMinute() {
    node.clock.stepMillis(60_000);
    node.outcomeOf(new IncarnationCommand.ReportClock());
  }

  private static RequestContext as(Role role, String pattern) {
    Grants grants = new Grants(List.of(new Grant(role, List.of(new NamePattern(pattern)))));
    return new RequestContext(
        new Caller(
            new Principal("key:a"), TenantId.DEFAULT, grants, false, "", "", IdQuota.UNLIMITED),
        "");
  }

  private TransactionStatus open() {
    OpenRequest request =
        new OpenRequest(
            new Name.Given("019aa7c6-1f3e-7bd2-8c41-0a4e1c9d3f5b"),
            List.of(new Item(BOOKS, 2, true)),
            "basket 7",
            Duration.ofMinutes(5),
            List.of());
    return granted(() -> transactions.reserve(SHOP, request));
  }

  private static IssueRequest request(String namespace) {
    return new IssueRequest(SHOP, new Source.OfNamespace(new NamespaceName(namespace)), 1);
  }

  private String issue(String namespace, String ref) {
    return issue(request(namespace).withIdempotency(new Idempotency.ByRef(ref)));
  }

  private String issue(IssueRequest request) {
    IdText text = new IdText();
    granted(() -> issuing.issue(request, BlockingRunner.CALLING_THREAD).join().orThrow())
        .writer()
        .accept(text);
    return text.ids().getFirst();
  }

  private Found find(RequestContext context, String text) {
    return granted(() -> search.find(context, text, Optional.empty()));
  }

  private static Match only(Found found) {
    assertEquals(1, found.matches().size(), found::toString);
    return found.matches().getFirst();
  }

  private static Match.OfDocument document(Found found) {
    return assertInstanceOf(Match.OfDocument.class, only(found));
  }

  private static List<String> actions(Found found) {
    return found.events().stream()
        .map(event -> event.line().replaceAll(".*\"action\":\"([^\"]+)\".*", "$1"))
        .toList();
  }

  private static <T> T granted(Supplier<T> call) {
    return get(later(call));
  }

  @Test
  void aStoppingNodeBeginsNoSearch() {
    scans.close();
    Problem refused = problemOf(() -> search.find(SHOP, "order-1", Optional.empty()));
    assertEquals(Problem.Code.DRAINING, refused.code());
  }
}
