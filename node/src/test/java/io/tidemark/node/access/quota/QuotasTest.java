package io.tidemark.node.access.quota;

import static io.tidemark.node.access.FakeAccessState.ACME;
import static io.tidemark.property.Property.forAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.access.TenantLimits;
import io.tidemark.core.access.TenantRecord;
import io.tidemark.node.access.quota.DailyQuota.Share;
import io.tidemark.node.log.TestingTicker;
import io.tidemark.node.service.request.IdQuota;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.service.request.Result;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class QuotasTest {

  /** The shares of a tenant's daily quota that the log has granted. */
  private static final class Days implements DailyQuota.Shares {
    private final long perDay;
    private final AtomicLong millis;
    private final Map<Long, Long> taken = new HashMap<>();
    int requested;
    boolean reachable = true;

    Days(long perDay, AtomicLong millis) {
      this.perDay = perDay;
      this.millis = millis;
    }

    @Override
    public synchronized Share take(long min, long wanted) {
      requested++;
      if (!reachable) {
        throw ProblemException.unavailable(Problem.Code.NO_QUORUM, "nobody answers");
      }
      long today = millis.get() / DailyQuota.DAY_MILLIS;
      long left = perDay - taken.getOrDefault(today, 0L);
      if (left < min) {
        throw ProblemException.refused(Problem.Code.LIMIT_REACHED, "used up");
      }
      long count = Math.min(left, wanted);
      taken.merge(today, count, Long::sum);
      return new Share(today, count);
    }
  }

  private static DailyQuota quota(long perDay, AtomicLong millis, Days days) {
    return new DailyQuota(
        new TenantRecord(ACME, new TenantLimits(0, perDay, 0), 0, 0, 0, 0), millis::get, days);
  }

  private static boolean isGranted(Result<Long> result) {
    return result instanceof Result.Success<Long>;
  }

  private static Problem problem(Result<Long> result) {
    if (result instanceof Result.Failure<Long>(Problem problem)) {
      return problem;
    }
    throw new AssertionError("granted: " + result);
  }

  /** Holds for any returned shares, on any day, and with any number of nodes. */
  @Test
  void aDayIsNeverPassed() {
    forAll(
        300,
        any -> {
          int perDay = any.intIn(1, 3_000);
          Random random = new Random(any.seed());
          AtomicLong millis = new AtomicLong();
          Days days = new Days(perDay, millis);
          List<DailyQuota> nodes = new ArrayList<>();
          for (int i = 0; i < 3; i++) {
            nodes.add(quota(perDay, millis, days));
          }
          record Taken(DailyQuota node, int count, long day) {}
          List<Taken> open = new ArrayList<>();
          Map<Long, Long> issued = new HashMap<>();
          for (int step = 0; step < 400; step++) {
            if (random.nextInt(60) == 0) {
              millis.addAndGet(DailyQuota.DAY_MILLIS / 2);
            }
            if (!open.isEmpty() && random.nextBoolean()) {
              Taken taken = open.remove(random.nextInt(open.size()));
              if (random.nextInt(3) == 0) {
                taken.node().refund(taken.count(), taken.day());
              } else {
                issued.merge(taken.day(), (long) taken.count(), Long::sum);
              }
            }
            DailyQuota node = nodes.get(random.nextInt(nodes.size()));
            int count = 1 + random.nextInt(20);
            if (node.take(count) instanceof Result.Success<Long>(Long day)) {
              open.add(new Taken(node, count, day));
            }
          }
          open.forEach(taken -> issued.merge(taken.day(), (long) taken.count(), Long::sum));
          issued.forEach((day, count) ->
              assertTrue(count <= perDay, () -> "day %d: %d".formatted(day, count)));
        });
  }

  @Test
  void manyWaitingRequestsTakeFewShares() throws InterruptedException {
    AtomicLong millis = new AtomicLong();
    Days days = new Days(100_000, millis);
    DailyQuota node = quota(100_000, millis, days);
    CountDownLatch ready = new CountDownLatch(1);
    AtomicInteger granted = new AtomicInteger();
    List<Thread> waiting = new ArrayList<>();
    for (int i = 0; i < 200; i++) {
      waiting.add(
          Thread.startVirtualThread(() -> {
            try {
              ready.await();
            } catch (InterruptedException e) {
              throw new IllegalStateException(e);
            }
            if (isGranted(node.take(1))) {
              granted.incrementAndGet();
            }
          }));
    }
    ready.countDown();
    for (Thread thread : waiting) {
      thread.join();
    }
    assertEquals(200, granted.get());
    assertTrue(days.requested <= 10, () -> days.requested + " shares");
  }

  @Test
  void theReservedCountStaysCloseToWhatWasIssuedOnEachDay() {
    AtomicLong millis = new AtomicLong();
    Days days = new Days(10_000_000, millis);
    DailyQuota node = quota(10_000_000, millis, days);
    for (long day = 0; day < 2; day++, millis.addAndGet(DailyQuota.DAY_MILLIS)) {
      for (int issued = 1; issued <= 20_000; issued++) {
        assertTrue(isGranted(node.take(1)));
        long unused = days.taken.get(day) - issued;
        assertTrue(unused < issued && unused <= Math.max(100, issued / 10));
      }
    }
    assertTrue(days.requested < 120, () -> days.requested + " shares");
  }

  @Test
  void anExhaustedDailyQuotaIsRejectedFromMemoryUntilTheDayEnds() {
    AtomicLong millis = new AtomicLong(DailyQuota.DAY_MILLIS - 30_000);
    Days days = new Days(10, millis);
    DailyQuota node = quota(10, millis, days);
    for (int i = 0; i < 10; i++) {
      assertTrue(isGranted(node.take(1)));
    }
    assertEquals(30, problem(node.take(1)).retryAfterSeconds());
    int requested = days.requested;
    for (int i = 0; i < 100; i++) {
      assertEquals(Problem.Code.LIMIT_REACHED, problem(node.take(1)).code());
    }
    assertEquals(requested, days.requested);
    millis.addAndGet(30_000);
    assertNull(node.tryTake(1));
    assertTrue(isGranted(node.take(1)));
  }

  @Test
  void aDailyQuotaIsNotReportedAsExhaustedWhileTheOutcomeIsUnknown() {
    AtomicLong millis = new AtomicLong();
    Days days = new Days(10, millis);
    DailyQuota node = quota(10, millis, days);
    days.reachable = false;
    assertEquals(Problem.Code.NO_QUORUM, problem(node.take(1)).code());
    days.reachable = true;
    assertTrue(isGranted(node.take(1)));
  }

  @Test
  void aRequestAboveThePerSecondRateIsServedAndCharged() {
    TestingTicker ticker = new TestingTicker();
    RateQuota rate = new RateQuota("key k", 100, ticker);
    assertTrue(isGranted(rate.tryTake(350)));
    assertEquals(3, problem(rate.tryTake(1)).retryAfterSeconds());
    ticker.advanceMillis(2_500);
    assertEquals(Problem.Code.LIMIT_REACHED, problem(rate.tryTake(1)).code());
    ticker.advanceMillis(20);
    assertTrue(isGranted(rate.tryTake(1)));
    ticker.advanceMillis(3_600_000);
    assertTrue(isGranted(rate.tryTake(100)));
    assertEquals(Problem.Code.LIMIT_REACHED, problem(rate.tryTake(1)).code());
  }

  @Test
  void aRequestRejectedByOneLimitDoesNotConsumeTheOther() {
    TestingTicker ticker = new TestingTicker();
    AtomicLong millis = new AtomicLong();
    Days days = new Days(10, millis);
    IdQuota both = CombinedQuota.of(new RateQuota("key k", 20, ticker), quota(10, millis, days));
    assertEquals(Problem.Code.LIMIT_REACHED, problem(both.take(11)).code());
    assertTrue(isGranted(both.take(10)));
    both.refund(10, 0);
    assertTrue(isGranted(both.take(10)), "returned to the day that it was taken from");
  }
}
