package io.tidemark.node.register.compensation;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.tidemark.core.compensation.CallAddress;
import io.tidemark.core.compensation.Compensation;
import io.tidemark.core.compensation.CompensationRecord;
import io.tidemark.core.compensation.DestinationRecord;
import io.tidemark.core.compensation.WebhookSecret;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.state.View;
import io.tidemark.core.transaction.TransactionAttempts;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.issue.TestingNode;
import io.tidemark.node.log.ClientCommands;
import io.tidemark.node.log.FakeLog.Fate;
import io.tidemark.node.log.StateReader;
import io.tidemark.node.register.compensation.CompensationService.CompensationStatus;
import io.tidemark.node.register.compensation.CompensationService.Page;
import io.tidemark.node.register.compensation.CompensationService.Phase;
import io.tidemark.node.register.transaction.OpenRequest;
import io.tidemark.node.register.transaction.OpenRequest.Item;
import io.tidemark.node.register.transaction.OpenRequest.Name;
import io.tidemark.node.register.transaction.TransactionService;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.service.request.RequestContext;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The leader compensates a transaction despite failures of receivers and of the log. */
final class CompensationCallsTest {

  private static final RequestContext CONTEXT = new RequestContext(TenantId.DEFAULT, "shop", "r-1");
  private static final NamespaceName INVOICES = new NamespaceName("invoices");
  private static final String SHOP = "https://shop.example/undo/";

  private final TestingNode node = new TestingNode();
  private final StateReader state =
      new StateReader() {
        @Override
        public <R> R read(Function<? super View, R> query) {
          return node.log.store().read(query);
        }
      };
  private final ClientCommands commands = new ClientCommands(node.proposer, node.leaderTracker);
  private final CompensationService service = new CompensationService(commands, node.state);
  private final TransactionService transactions =
      new TransactionService(
          commands,
          node.state,
          node.context.shares(),
          node.context.disk(),
          node.context.printing(),
          () -> 7,
          _ -> fail("only sequences are used"));
  private final Queue<String> called = new ConcurrentLinkedQueue<>();
  private final Queue<Integer> responses = new ArrayDeque<>();
  private final CountDownLatch slowResponse = new CountDownLatch(1);
  private volatile boolean leads = true;
  private volatile Executor threads = call -> Thread.ofPlatform().daemon().start(call);
  private final CompensationCalls calls =
      new CompensationCalls(
          state,
          commands,
          () -> leads,
          this::receive,
          call -> threads.execute(call),
          node.clock,
          node.clock::millis,
          node.ticker);

  CompensationCallsTest() {
    node.put("invoices", SequenceRule.DEFAULT);
    allow("shop", SHOP);
  }

  private void allow(String name, String url) {
    node.log
        .store()
        .writeOnly(tables ->
            tables
                .table(DestinationRecord.TABLE)
                .put(
                    new NamespaceKey(TenantId.DEFAULT, new NamespaceName(name)),
                    new DestinationRecord(url, WebhookSecret.of(new byte[24]), null, 0, 0)));
  }

  /**
   * Responds with the scripted statuses, then 200; 0 means no response. Slow calls wait until
   * released.
   */
  private HttpPost.Response receive(CallAddress to, Map<String, String> headers, String body)
      throws IOException {
    if (to.host().startsWith("slow")) {
      TestingNode.await(slowResponse);
      return new HttpPost.Response(200);
    }
    synchronized (responses) {
      called.add(to.path().substring("/undo/".length()) + " " + headers.get("Idempotency-Key"));
      int response = responses.isEmpty() ? 200 : responses.remove();
      if (response == 0) {
        throw new IOException("connection refused");
      }
      return new HttpPost.Response(response, response == 429 ? "120" : "", "");
    }
  }

  /** Creates an aborted transaction. */
  private void undo(String id, String... steps) {
    undoAt(SHOP, id, steps);
  }

  private void undoAt(String destination, String id, String... steps) {
    List<Compensation> compensations =
        List.of(steps).stream().map(step -> new Compensation(destination + step, "{}")).toList();
    transactions.reserve(
        CONTEXT,
        new OpenRequest(
            new Name.Given(id),
            List.of(new Item(INVOICES, 1, false)),
            "",
            Duration.ofMinutes(1),
            compensations));
    transactions.voidTransaction(CONTEXT, id, "no", TransactionAttempts.NONE);
  }

  private Page list(@Nullable Phase phase) {
    return service.list(CONTEXT, phase, null, false, 100, Optional.empty());
  }

  private void scanUntil(Phase phase, int count) {
    await()
        .until(() -> {
          calls.poll();
          return list(phase).compensations().size() == count;
        });
    await().until(() -> calls.underway().isEmpty());
  }

  private List<String> stepsCalled() {
    return called.stream().map(call -> call.substring(0, call.indexOf(' '))).toList();
  }

  @Test
  void stepsAreCompensatedInReverseOrder() {
    undo("a", "stock", "payment", "parcel");
    leads = false;
    calls.poll();
    assertTrue(calls.underway().isEmpty(), "another node leads");
    leads = true;
    scanUntil(Phase.DONE, 3);
    assertEquals(List.of("parcel", "payment", "stock"), stepsCalled());
  }

  @Test
  void aFailedCallIsRetriedWithTheSameIdempotencyKey() {
    responses.addAll(List.of(503, 0, 302));
    undo("a", "payment");
    for (int attempts = 1; attempts <= 4; attempts++) {
      int wanted = attempts;
      await()
          .until(() -> {
            calls.poll();
            return called.size() == wanted && calls.underway().isEmpty();
          });
      node.clock.stepMillis(10_000);
    }
    assertEquals(1, called.stream().distinct().count(), called::toString);
    CompensationStatus done = list(Phase.DONE).compensations().getFirst();
    assertEquals(4, done.attempts());
    assertEquals(200, done.status());

    ProblemException late =
        assertThrows(ProblemException.class, () -> service.retry(CONTEXT, done.id()));
    assertEquals(Problem.Code.COMPENSATION_CONFLICT, late.problem().code());
  }

  @Test
  void aReceiverIsNotCalledBeforeItsRetryAfter() {
    responses.add(429);
    undo("a", "payment");
    await()
        .until(() -> {
          calls.poll();
          return called.size() == 1 && calls.underway().isEmpty();
        });
    long pause =
        state.read(view -> {
          long[] found = new long[1];
          view.table(CompensationRecord.TABLE)
              .scanAll((key, record) -> {
                found[0] = record.schedule().dueMillis() - record.changedMillis();
                return false;
              });
          return found[0];
        });
    assertTrue(pause >= 120_000 && pause < 150_000, "pause " + pause);
  }

  @Test
  void onlyCommittedAttemptsAreCalledAndALostResponseLosesNoCompensation() {
    undo("a", "payment");
    node.log.next(Fate.LOSE_ENTRY);
    calls.poll();
    await().until(() -> calls.underway().isEmpty());
    assertEquals(List.of(), stepsCalled());
    // Committed, but the leader gets no response, so no call is made until the attempt is overdue.
    node.log.next(Fate.LOSE_REPLY);
    calls.poll();
    await().until(() -> calls.underway().isEmpty());
    calls.poll();
    assertTrue(calls.underway().isEmpty());
    assertEquals(List.of(), stepsCalled());
    node.clock.stepMillis(CompensationRecord.RESPONSE_MILLIS_MAX);
    node.put("invoices", SequenceRule.DEFAULT); // Advances replicated time.
    scanUntil(Phase.DONE, 1);
    assertEquals(List.of("payment"), stepsCalled());
  }

  @Test
  void oneReceiversBacklogDoesNotDelayOthers() {
    allow("slow", "https://slow.example/");
    // More than one scan covers, not counting calls in progress.
    for (int i = 0; i < CompensationCalls.SCANNED_MAX + 100; i++) {
      undoAt("https://slow.example/", "slow-" + i, "x");
    }
    node.clock.stepMillis(1_000); // So that it comes last.
    undo("a", "payment");
    await()
        .until(() -> {
          calls.poll();
          return stepsCalled().equals(List.of("payment"));
        });
    slowResponse.countDown();
  }

  @Test
  void oneTenantsReceiversLeaveCapacityForOtherTenants() {
    for (int i = 0; i < CompensationCalls.CALLS_OF_TENANT_MAX; i++) {
      String destination = "https://slow-%d.example/".formatted(i);
      allow("slow-" + i, destination);
      undoAt(destination, "a-" + i, "x");
      undoAt(destination, "b-" + i, "x");
    }
    calls.poll();
    calls.poll();
    assertEquals(CompensationCalls.CALLS_OF_TENANT_MAX, calls.underway().size());
    slowResponse.countDown();
  }

  @Test
  void aCallThatGotNoThreadIsMadeByTheNextScan() {
    undo("a", "payment");
    Executor usual = threads;
    threads =
        call -> {
          throw new OutOfMemoryError("unable to create native thread");
        };
    assertThrows(OutOfMemoryError.class, calls::poll);
    threads = usual;
    scanUntil(Phase.DONE, 1);
  }

  @Test
  void aStoppingLeaderWaitsForCallsInProgress() throws InterruptedException {
    allow("slow", "https://slow.example/");
    undoAt("https://slow.example/", "a", "x");
    calls.poll();
    calls.close();
    undo("b", "payment");
    calls.poll();
    calls.awaitIdle(node.ticker.nanos());
    assertEquals(1, calls.underway().size(), "the time is over, and the other call never began");
    slowResponse.countDown();
    calls.awaitIdle(node.ticker.nanos() + TimeUnit.MINUTES.toNanos(1));
    assertEquals(1, list(Phase.DONE).compensations().size());
    assertEquals(List.of(), stepsCalled());
  }

  @Test
  void listPagesAreConsecutive() {
    undo("a", "stock", "payment");
    undo("b", "stock");
    Page first = service.list(CONTEXT, Phase.PENDING, null, false, 2, Optional.empty());
    Page second = service.list(CONTEXT, null, null, false, 2, first.nextPageToken());
    assertEquals(2, first.compensations().size());
    assertEquals(1, second.compensations().size());
    assertEquals(Optional.empty(), second.nextPageToken());
    assertEquals(
        2, service.list(CONTEXT, null, "a", false, 5, Optional.empty()).compensations().size());
  }
}
