package io.tidemark.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.client.FakeNode.Behaviour;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Serving IDs from memory under varying demand. */
final class PrefetchedIdsTest {
  private final FakeNode node = new FakeNode(new FakeCluster());
  private final TidemarkClient client = TidemarkClient.of(node.url());
  private final ExecutorService threads = Executors.newCachedThreadPool();

  @AfterEach
  void close() {
    threads.shutdownNow();
    client.close();
    node.close();
  }

  private static List<String> take(PrefetchedIds ids, int count) {
    List<String> taken = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      taken.add(ids.next());
    }
    return taken;
  }

  /** Takes IDs from many threads concurrently and adds them to those taken earlier. */
  private void takeConcurrently(PrefetchedIds ids, int callers, int each, Set<String> seen)
      throws Exception {
    List<Future<List<String>>> takers = new ArrayList<>();
    for (int i = 0; i < callers; i++) {
      takers.add(threads.submit(() -> take(ids, each)));
    }
    for (Future<List<String>> taker : takers) {
      for (String id : taker.get()) {
        assertTrue(seen.add(id), () -> id + " came twice");
      }
    }
  }

  @Test
  void aBurstOfTwentyTimesTheUsualDemandFailsNoCallAndRepeatsNoId() throws Exception {
    PrefetchedIds ids = client.ids("orders");
    Set<String> seen = new HashSet<>();
    for (int round = 0; round < 5; round++) {
      takeConcurrently(ids, 4, 250, seen);
      takeConcurrently(ids, 80, 250, seen);
    }
    assertEquals(5 * 84 * 250, seen.size());
    assertTrue(node.calls() < seen.size() / 100, () -> node.calls() + " calls");
  }

  @Test
  void manyMoreCallersThanIdsAreServedWithoutAThreadPerCaller() {
    PrefetchedIds ids = client.ids("orders");
    List<CompletableFuture<String>> requested = new ArrayList<>();
    for (int i = 0; i < 20_000; i++) {
      requested.add(ids.nextAsync());
    }
    Set<String> seen = new HashSet<>();
    requested.forEach(id -> assertTrue(seen.add(id.join())));
  }

  @Test
  void aCallerWithAnEmptyBufferWaitsUntilANodeResponds() throws Exception {
    node.behaving(Behaviour.REFUSES);
    PrefetchedIds ids = client.ids("orders");
    Future<String> waiter = threads.submit(ids::next);
    int calls = node.calls();
    Awaitility.await().until(() -> node.calls() > calls);
    node.behaving(Behaviour.ANSWERS);

    assertTrue(Long.parseLong(waiter.get()) >= 0);
  }

  @Test
  void numbersThatRequireADocumentAreNotPrefetched() {
    TidemarkException refused =
        assertThrows(TidemarkException.class, () -> client.ids("invoices").next());

    assertEquals("idempotency_key_required", refused.code());
    assertTrue(refused.detail().contains("invoices is gapless"), refused::detail);
  }

  @Test
  void theLastNumbersOfASequenceAreAlsoReturned() {
    assertEquals(3, Set.copyOf(take(client.ids("few"), 3)).size());
  }
}
