package io.tidemark.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

/** How many IDs are fetched, by a clock that the test sets. */
final class IdPrefetcherTest {
  private final AtomicLong issued = new AtomicLong();
  private final AtomicLong millis = new AtomicLong();

  private CompletableFuture<List<String>> fetch(int count) {
    long first = issued.getAndAdd(count) + 1;
    return CompletableFuture.completedFuture(
        LongStream.range(first, first + count).mapToObj(Long::toString).toList());
  }

  private IdPrefetcher start(PrefetchSettings settings, IdPrefetcher.Source source) {
    Transport transport =
        new Transport(Credentials.NONE, threads -> (node, call, key) -> new CompletableFuture<>());
    // Each reading is a millisecond later, so that no burst begins.
    Clocks clocks =
        () -> new Clocks.Moment(TimeUnit.MILLISECONDS.toNanos(millis.incrementAndGet()), 0);
    IdPrefetcher prefetcher =
        new IdPrefetcher("orders", settings, source, 30_000, transport, clocks);
    prefetcher.refill();
    return prefetcher;
  }

  private List<String> take(IdPrefetcher prefetcher, int count, int secondsApart) {
    return Stream.generate(
            () -> {
              millis.addAndGet(TimeUnit.SECONDS.toMillis(secondsApart));
              String id = prefetcher.stock().take();
              return id == null ? Waiting.await(prefetcher.next()) : id;
            })
        .limit(count)
        .toList();
  }

  @Test
  void aQuietShopBurnsOneBlockAndPrefetchesAgainWhenDemandReturns() {
    IdPrefetcher prefetcher = start(PrefetchSettings.defaults(), this::fetch);
    assertEquals(List.of("1"), take(prefetcher, 1, 0));
    assertEquals(List.of("11", "12", "13"), take(prefetcher, 3, 61));
    assertEquals("43", take(prefetcher, 30, 10).get(29));
    assertEquals(43, issued.get());

    assertEquals("55", take(prefetcher, 12, 0).get(11));
    Awaitility.await().until(() -> issued.get() > 55);
  }

  @Test
  void aBusyCallerOfADistantNodePrefetchesAgain() {
    AtomicInteger fetches = new AtomicInteger();
    IdPrefetcher prefetcher =
        start(
            PrefetchSettings.defaults().ageMax(Duration.ofSeconds(1)),
            count -> {
              fetches.incrementAndGet();
              millis.addAndGet(150);
              return fetch(count);
            });
    assertEquals(List.of("11"), take(prefetcher, 1, 2));

    assertEquals(100, take(prefetcher, 100, 0).size());
    assertTrue(fetches.get() < 50, fetches + " fetches");
  }

  @Test
  void idsThatWereWronglyCountedAsTakenDoNotProlongAQuietPeriod() {
    Clocks.Moment now = new Clocks.Moment(0, 0);
    QuietPeriod quiet = new QuietPeriod(60_000, 2_000, now);

    assertFalse(quiet.isOver(1, now));
    assertTrue(quiet.isOver(11, now));
  }

  @Test
  void anExplicitMinimumStillHolds() {
    IdPrefetcher prefetcher = start(PrefetchSettings.defaults().held(5, 100), this::fetch);

    assertEquals(List.of("6", "12", "18"), take(prefetcher, 3, 61));
  }

  @Test
  void aMaximumAloneSetsNoMinimum() {
    IdPrefetcher prefetcher = start(PrefetchSettings.defaults().heldAtMost(5), this::fetch);

    assertEquals(List.of("6", "7", "8"), take(prefetcher, 3, 61));
  }

  @Test
  void fetchesThatThrowDoNotBlockLaterOnes() {
    AtomicInteger calls = new AtomicInteger();
    IdPrefetcher prefetcher =
        start(
            PrefetchSettings.defaults(),
            count -> {
              if (calls.incrementAndGet() <= 2) {
                throw new IllegalStateException("no thread can start");
              }
              return fetch(count);
            });

    assertEquals(List.of("1"), take(prefetcher, 1, 0));
    assertTrue(calls.get() > 2);
  }
}
