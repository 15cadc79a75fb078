package io.tidemark.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.client.FakeNode.Behaviour;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Callers keep getting unique IDs while nodes fail. */
final class TidemarkClientTest {
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private final FakeCluster cluster = new FakeCluster();
  private final FakeNode one = new FakeNode(cluster);
  private final FakeNode other = new FakeNode(cluster);
  private final TidemarkClient client = TidemarkClient.of(one.url(), other.url());

  @AfterEach
  void close() {
    client.close();
    one.close();
    other.close();
  }

  /** The node that the client currently uses. */
  private FakeNode preferred() {
    int before = one.calls();
    client.generate("orders");
    return one.calls() > before ? one : other;
  }

  @ParameterizedTest
  @ValueSource(strings = {"10.0.0.1:8080", "localhost:8080", "ftp://localhost", "http://", ""})
  void anInvalidEndpointIsNamedInTheError(String url) {
    TidemarkClient.Builder builder = TidemarkClient.builder();

    assertEquals(
        "\"" + url + "\" is not a node address such as http://10.0.0.1:8080",
        assertThrows(IllegalArgumentException.class, () -> builder.urls(url)).getMessage());
  }

  @Test
  void credentialsDoNotAppearInErrorMessages() {
    TidemarkClient.Builder builder = TidemarkClient.builder();

    assertEquals(
        "the API key has a line break or another character that no key has; give the key only",
        assertThrows(IllegalArgumentException.class, () -> builder.apiKey("a\nb")).getMessage());
    assertEquals(
        "\"ftp://node\" is not a node address such as http://10.0.0.1:8080",
        assertThrows(IllegalArgumentException.class, () -> builder.urls("ftp://ann:secret@node"))
            .getMessage());
    assertEquals("http://node:8080", Node.at("http://ann:secret@node:8080/").toString());
  }

  @ParameterizedTest
  @EnumSource(value = Behaviour.class, names = "ANSWERS", mode = EnumSource.Mode.EXCLUDE)
  void failsOverToAnotherNodeUntilTheFirstRecovers(Behaviour broken) {
    FakeNode node = preferred().behaving(broken);
    Set<String> ids = new HashSet<>();
    for (int i = 0; i < 20; i++) {
      assertTrue(ids.add(client.generate("orders")));
    }
    assertTrue(ids.addAll(client.generate("orders", 50)));
    assertEquals(70, ids.size());

    int calls = node.calls();
    node.behaving(Behaviour.ANSWERS);
    Awaitility.await("the client comes back")
        .atMost(PATIENCE)
        .until(() -> !client.generate("orders").isEmpty() && node.calls() > calls);
  }

  @Test
  void aNodeRestartIsInvisibleToCallers() throws Exception {
    Set<String> ids = ConcurrentHashMap.newKeySet();
    AtomicBoolean enough = new AtomicBoolean();
    ExecutorService threads = Executors.newCachedThreadPool();
    FakeNode victim = preferred();
    try {
      List<Future<?>> callers =
          Stream.<Runnable>generate(() -> () -> takeUntil(enough, ids))
              .limit(8)
              .<Future<?>>map(threads::submit)
              .toList();
      Awaitility.await().atMost(PATIENCE).until(() -> ids.size() > 200);
      victim.close();
      int then = ids.size();
      Awaitility.await().atMost(PATIENCE).until(() -> ids.size() > then + 200);
      try (FakeNode recovered = restarted(victim)) {
        Awaitility.await("it is used again").atMost(PATIENCE).until(() -> recovered.calls() > 0);
        enough.set(true);
        for (Future<?> caller : callers) {
          caller.get();
        }
      }
    } finally {
      threads.shutdownNow();
    }
  }

  /** Another connection may briefly occupy the port. */
  private FakeNode restarted(FakeNode dead) {
    return Awaitility.await()
        .atMost(PATIENCE)
        .ignoreExceptions()
        .until(() -> new FakeNode(cluster, dead.port()), Objects::nonNull);
  }

  private void takeUntil(AtomicBoolean enough, Set<String> ids) {
    while (!enough.get()) {
      String id = client.generate("orders");
      assertTrue(ids.add(id), () -> id + " came twice");
    }
  }

  @ParameterizedTest
  @EnumSource(
      value = Behaviour.class,
      names = {"HANGS_UP", "CUTS_OFF"})
  void aRetriedRequestForADocumentGetsOnlyOneNumber(Behaviour broken) {
    FakeNode node = preferred().behaving(broken);

    Transaction transaction = client.reserve(TransactionRequest.unnamed().numbers("invoices", 1));
    assertEquals(Transaction.State.OPEN, transaction.state());
    Set<String> keys = new HashSet<>(one.keys());
    keys.addAll(other.keys());
    assertEquals(1, keys.size());
    assertEquals(1, node.keys().size());

    node.behaving(Behaviour.ANSWERS);
    String number = client.generateFor("invoices", "order-8812");
    preferred().behaving(broken);
    assertEquals(number, client.generateFor("invoices", "order-8812"));
    IdRequest idempotent = IdRequest.of("orders").count(3).once();
    assertEquals(client.generate(idempotent), client.generate(idempotent));
  }

  @Test
  void eachUnnamedRequestOpensOneTransaction() {
    TransactionRequest order = TransactionRequest.unnamed().numbers("invoices", 1);
    preferred().behaving(Behaviour.HANGS_UP);

    String first = client.reserve(order).id();

    assertEquals(1, one.keys().size());
    assertEquals(one.keys(), other.keys());
    assertNotEquals(
        first, client.reserve(TransactionRequest.unnamed().numbers("invoices", 1)).id());
  }

  @Test
  void anUnderscoreInAHostNameIsNamedAsTheCause() {
    TidemarkClient.Builder builder = TidemarkClient.builder();
    String message =
        assertThrows(
                IllegalArgumentException.class, () -> builder.urls("http://shop_tidemark:8080"))
            .getMessage();

    assertTrue(message.contains("has an underscore in its host name"), message);
  }

  @Test
  void theExceptionReportsTheErrorsFromTheNodes() {
    one.refuseFor(Duration.ofMinutes(1));
    other.refuseFor(Duration.ofMinutes(1));
    TidemarkException refused =
        assertThrows(
            TidemarkException.class,
            () -> client.within(Duration.ofSeconds(30)).generate("orders"));

    assertEquals("draining", refused.code());
    assertEquals(503, refused.status());
    assertEquals("scripted failure", refused.detail());
    assertEquals(Optional.of(Duration.ofMinutes(1)), refused.retryAfter());
    assertFalse(refused.isOutcomeUnknown());
    assertEquals(2, one.calls() + other.calls());
  }

  @Test
  void aPermanentErrorIsNotRetried() {
    TidemarkException refused =
        assertThrows(TidemarkException.class, () -> client.generate("none"));

    assertEquals("namespace_not_found", refused.code());
    assertEquals(1, one.calls() + other.calls());
    assertEquals(Optional.empty(), client.transaction("unknown"));
  }

  @Test
  void aMissingResponseMakesTheOutcomeUnknown() {
    one.behaving(Behaviour.HANGS_UP);
    other.behaving(Behaviour.HANGS_UP);
    TidemarkException noResponse =
        assertThrows(
            TidemarkException.class,
            () -> client.within(Duration.ofMillis(300)).generate("orders"));

    assertEquals(TidemarkException.NO_ANSWER, noResponse.code());
    assertTrue(noResponse.isOutcomeUnknown());
  }

  @Test
  void onlyClusterWideMonotonicIdsAreReportedAsOrdered() {
    OrderedIds tickets = client.orderedIds("tickets");
    assertTrue(Long.parseLong(tickets.next()) < Long.parseLong(tickets.next()));
    assertEquals(
        "not_ordered",
        assertThrows(TidemarkException.class, () -> client.orderedIds("orders").next()).code());
  }

  @Test
  void aClosedClientRejectsCalls() {
    PrefetchedIds ids = client.ids("orders");
    ids.next();
    client.close();

    for (Runnable call : List.<Runnable>of(ids::next, () -> client.generate("orders"))) {
      assertEquals(
          TidemarkException.CLOSED, assertThrows(TidemarkException.class, call::run).code());
    }
  }
}
