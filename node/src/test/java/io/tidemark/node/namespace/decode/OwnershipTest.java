package io.tidemark.node.namespace.decode;

import static io.tidemark.node.issue.TestRequests.inSeries;
import static io.tidemark.node.issue.TestingNode.get;
import static io.tidemark.node.issue.TestingNode.later;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.access.Grant;
import io.tidemark.access.Grants;
import io.tidemark.access.NamePattern;
import io.tidemark.access.Principal;
import io.tidemark.access.Role;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.transaction.TransactionAttempts;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.config.Limit;
import io.tidemark.node.issue.IdGenerators;
import io.tidemark.node.issue.IssuingService;
import io.tidemark.node.issue.TestingNode;
import io.tidemark.node.log.ClientCommands;
import io.tidemark.node.log.TestingClock;
import io.tidemark.node.namespace.decode.Reading.Owner;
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
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.period.Reset;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Decoding shows the owner and state of registered IDs. */
final class OwnershipTest {

  private static final RequestContext SHOP = new RequestContext(TenantId.DEFAULT, "shop", "r-1");
  private static final NamespaceName BOOKS = new NamespaceName("books");
  private static final SequenceRule GAPLESS = SequenceRule.DEFAULT.withMode(SequenceMode.GAPLESS);

  private final TestingNode node = new TestingNode();
  private final IdGenerators generators =
      new IdGenerators(node.context, node::live, TestingClock.START_MILLIS);
  private final IssuingService issuing =
      new IssuingService(node.load, node.leaderTracker, node.log);
  private final DecodingService decoding = new DecodingService(node.state, node.context.printing());

  private final TransactionService transactions =
      new TransactionService(
          new ClientCommands(node.proposer, node.leaderTracker),
          node.state,
          node.context.shares(),
          node.context.disk(),
          node.context.printing(),
          () -> 1,
          request -> issuing.issue(request, BlockingRunner.CALLING_THREAD).join().orThrow());

  OwnershipTest() {
    issuing.open(generators);
  }

  @ParameterizedTest
  @EnumSource(
      value = Kind.class,
      names = {"UUID7", "UUID4", "ULID", "KSUID", "OBJECTID", "NANOID", "TIMESTAMP"})
  void aRefIsFoundWithAndWithoutItsNamespace(Kind kind) {
    node.put("books", NamespaceRule.of(kind));
    String id = issue(byRef("pay-1"));
    for (Optional<NamespaceName> namespace :
        List.of(Optional.of(BOOKS), Optional.<NamespaceName>empty())) {
      int reads = node.log.readCount();
      Owner owner = owner(decode(SHOP, id, namespace).getFirst());
      assertEquals(
          List.of("pay-1", "issued", "shop"), List.of(owner.ref(), owner.state(), owner.by()));
      assertEquals(Optional.of(BOOKS), owner.namespace());
      assertFalse(owner.stale());
      assertEquals(reads + 1, node.log.readCount());
    }
  }

  @Test
  void aUuidIsFoundInAnyRendering() {
    node.put("books", NamespaceRule.of(Kind.UUID7));
    String typed = issue(byRef("pay-1")).replace("-", "").toUpperCase(Locale.ROOT);
    assertEquals("pay-1", owner(anywhere(typed).getFirst()).ref());
  }

  @Test
  void aPlainNumberHasACandidateForItsSequence() {
    node.put("books", GAPLESS);
    assertEquals("a", owner(anywhere(issue(byRef("a"))).getLast()).ref());
  }

  @Test
  void aCallerSeesNoOwnerInANamespaceThatItMayNotRead() {
    node.put("books", NamespaceRule.of(Kind.UUID7));
    String id = issue(byRef("pay-1"));
    Grants grants = new Grants(List.of(new Grant(Role.READER, List.of(new NamePattern("other")))));
    Caller reader =
        new Caller(
            new Principal("key:reader"),
            TenantId.DEFAULT,
            grants,
            false,
            "",
            "",
            IdQuota.UNLIMITED);
    assertInstanceOf(
        Reading.Stamped.class,
        decode(new RequestContext(reader, ""), id, Optional.empty()).getFirst());
  }

  @Test
  void anOwnerIsMarkedStaleWithoutAQuorum() {
    node.put("books", NamespaceRule.of(Kind.UUID7));
    String id = issue(byRef("pay-1"));
    node.log.loseLeader();
    node.ticker.advanceMillis(node.limits.get(Limit.LEADERLESS_MILLIS_MAX));
    assertTrue(owner(anywhere(id).getFirst()).stale());
  }

  @Test
  void onlyTheIssuedSeriesAndDateHaveTheOwner() {
    node.put("books", GAPLESS.withTemplate("{series}/{date:yyyy}/{seq}", Reset.NONE, "UTC"));
    String first = issue(inSeries(byRef("a"), "x"));
    String second = issue(inSeries(byRef("b"), "y"));
    assertEquals("a", owner(anywhere(first).getFirst()).ref());
    assertEquals("y", owner(anywhere(second).getFirst()).series());
    assertInstanceOf(Reading.Value.class, anywhere("x/2001/1").getFirst());
    assertInstanceOf(Reading.Value.class, anywhere(first.replace('x', 'z')).getFirst());
  }

  @Test
  void idsOfFormerTemplatesKeepTheirOwners() {
    node.put("books", GAPLESS.withTemplate("INV-{seq:4}", Reset.NONE, "UTC"));
    issue(byRef("a"));
    node.put("books", GAPLESS.withTemplate("INV-{seq:6}", Reset.NONE, "UTC"));
    node.put("books", GAPLESS.withTemplate("RE {seq}", Reset.NONE, "UTC"));
    assertEquals("a", owner(anywhere("INV-0001").getFirst()).ref());
    Reading.Respelled typed =
        assertInstanceOf(Reading.Respelled.class, anywhere("inv-1").getFirst());
    assertEquals("INV-0001", typed.id());
    assertEquals("a", owner(typed).ref());
    assertInstanceOf(Reading.Value.class, anywhere("RE 1").getFirst());
  }

  @Test
  void theUuidOfATransactionHasItsState() {
    String id = open(List.of()).id();
    assertEquals("open", owner(anywhere(id).getFirst()).state());
    granted(() -> transactions.voidTransaction(SHOP, id, "declined", TransactionAttempts.NONE));
    assertEquals("voided", owner(anywhere(id).getFirst()).state());
    assertEquals("order-1", owner(anywhere(id).getFirst()).ref());
  }

  @ParameterizedTest
  @EnumSource(
      value = Kind.class,
      names = {"ULID", "SNOWFLAKE", "TIMESTAMP", "SEQUENCE"})
  void anIdOfATransactionFollowsItsState(Kind kind) {
    boolean isSequence = kind == Kind.SEQUENCE;
    node.put(
        "books",
        isSequence
            ? NamespaceRule.of(GAPLESS.withTemplate("A-{seq}", Reset.NONE, "UTC"))
            : NamespaceRule.of(kind));
    TransactionStatus opened = open(List.of(new Item(BOOKS, 1, true)));
    String id = opened.numbers().getFirst().ids().getFirst();
    assertEquals("open", owner(anywhere(id).getLast()).state());
    granted(() -> transactions.commit(SHOP, opened.id(), false, TransactionAttempts.NONE));
    assertEquals("issued", owner(anywhere(id).getLast()).state());
    granted(() -> transactions.cancel(SHOP, opened.id(), "returned"));
    Owner owner = owner(anywhere(id).getLast());
    assertEquals("cancelled", owner.state());
    assertEquals(opened.id(), owner.transaction().orElseThrow().id());
  }

  private TransactionStatus open(List<Item> items) {
    OpenRequest request =
        new OpenRequest(new Name.Generated(), items, "order-1", Duration.ofMinutes(5), List.of());
    return granted(() -> transactions.reserve(SHOP, request));
  }

  private static IssueRequest byRef(String ref) {
    return new IssueRequest(SHOP, new Source.OfNamespace(BOOKS), 1)
        .withIdempotency(new Idempotency.ByRef(ref));
  }

  private String issue(IssueRequest request) {
    IdText text = new IdText();
    granted(() -> issuing.issue(request, BlockingRunner.CALLING_THREAD).join().orThrow())
        .writer()
        .accept(text);
    return text.ids().getFirst();
  }

  private List<Reading> anywhere(String id) {
    return decode(SHOP, id, Optional.empty());
  }

  private List<Reading> decode(
      RequestContext context, String id, Optional<NamespaceName> namespace) {
    return granted(() -> decoding.decode(context, id, namespace));
  }

  private static Owner owner(Reading reading) {
    Reading meant = reading instanceof Reading.Respelled respelled ? respelled.reading() : reading;
    return assertInstanceOf(Reading.Owned.class, meant).owner();
  }

  private static <T> T granted(Supplier<T> call) {
    return get(later(call));
  }
}
