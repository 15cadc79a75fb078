package io.tidemark.node.operate.traffic;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.cluster.peer.RecentTraffic;
import io.tidemark.node.cluster.peer.RecentTraffic.Share;
import io.tidemark.node.service.IdIssuing;
import io.tidemark.node.service.IdText;
import io.tidemark.node.service.IssueRequest;
import io.tidemark.node.service.IssuedIds;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class TrafficSketchTest {
  private static final Problem REFUSAL = Problem.refused(Problem.Code.NOT_ALLOWED, "no");

  private long nanos;
  private final TrafficSketch sketch = new TrafficSketch(() -> nanos);
  private final IdText text = new IdText();
  private Result<IdText> fromMemory = Result.of(text);
  private final IdIssuing issuing = new SampledIssuing(new ThreeMillisLater(), sketch, () -> nanos);

  private final class ThreeMillisLater implements IdIssuing {
    @Override
    public Result<IdText> tryIssue(IssueRequest request, IdText into) {
      return fromMemory;
    }

    @Override
    public CompletableFuture<Result<IssuedIds>> issue(IssueRequest request, BlockingRunner runner) {
      nanos += 3_000_000;
      return CompletableFuture.completedFuture(Result.of(IssuedIds.of(_ -> {})));
    }
  }

  private static IssueRequest request(String principal, String namespace, int count) {
    return new IssueRequest(
        new RequestContext(TenantId.DEFAULT, principal, ""),
        new IssueRequest.Source.OfNamespace(new NamespaceName(namespace)),
        count);
  }

  private void send(IssueRequest request, int times) {
    for (int i = 0; i < times; i++) {
      var _ = issuing.tryIssue(request, text);
    }
  }

  private RecentTraffic after(int seconds) {
    for (int i = 0; i < seconds; i++) {
      nanos += TimeUnit.SECONDS.toNanos(1);
      sketch.tick();
    }
    return sketch.recent();
  }

  @Test
  void aQuietNodeCountsExactlyAndForgetsAfterAMinute() {
    send(request("a", "orders", 10), 2);
    issuing.issue(request("b", "orders", 1), IdIssuing.BlockingRunner.CALLING_THREAD).join();
    fromMemory = Result.failure(REFUSAL);
    send(request("a", "invoices", 5), 1);

    assertEquals(
        new RecentTraffic(
            List.of(
                new Share("default", "orders", 3, 21, 0, 2, 1, 3_000),
                new Share("default", "invoices", 1, 0, 1, 0, 0, 0)),
            List.of(
                new Share("default", "a", 3, 20, 1, 2, 0, 0),
                new Share("default", "b", 1, 1, 0, 0, 1, 3_000))),
        after(55));
    assertEquals(new RecentTraffic(List.of(), List.of()), after(6));
  }

  @Test
  void aCallerWithoutAValidCredentialIsNotCounted() {
    fromMemory = Result.failure(REFUSAL);
    send(request("", "orders", 1).by(Caller.unknown(false, "wrong", "")), 1);
    assertEquals(List.of(), after(1).namespaces());
  }

  @Test
  void aBusyNamespaceAndKeyStandOutAmongManyQuietOnes() {
    IssueRequest busy = request("shop", "orders", 1);
    for (int i = 0; i < 6_000; i++) {
      send(request("scanner", "user-" + i, 1), 1);
      send(busy, i % 10 == 0 ? 1 : 0);
      after(i % 300 == 0 ? 1 : 0);
    }

    RecentTraffic recent = after(1);
    assertEquals(RecentTraffic.SHARES_MAX, recent.namespaces().size());
    assertEquals(
        new Share("default", "orders", 600, 600, 0, 600, 0, 0), recent.namespaces().getFirst());
    assertEquals(List.of(6_000L, 600L), recent.principals().stream().map(Share::requests).toList());
  }

  @Test
  void aSketchKeepsABoundedNumberOfNames() {
    HeavyHitters hitters = new HeavyHitters();
    for (int i = 0; i < 3 * HeavyHitters.NAMES_MAX; i++) {
      hitters.add(new Share("default", "n" + i, 1, 1, 0, 1, 0, 0));
    }
    assertEquals(HeavyHitters.NAMES_MAX, hitters.shares().count());
  }

  /** The tolerance is more than eight standard deviations. */
  @Test
  void aBusyNodeEstimatesFromASampleAndIsExactAgainAfterwards() {
    IssueRequest single = request("a", "orders", 1);
    IssueRequest batch = request("a", "bulk", 1_000);
    for (int second = 0; second < 40; second++) {
      for (int i = 0; i < 1_000; i++) {
        send(single, 50);
        send(batch, 1);
      }
      after(1);
    }
    List<Share> shares = sketch.recent().namespaces();
    assertEquals(2e6, (double) shares.getFirst().requests(), 2e5);
    assertEquals(4e7, (double) shares.getLast().ids(), 4e6);

    after(1);
    send(request("a", "quiet", 1), 7);
    assertEquals(7, after(1).namespaces().getLast().requests());
  }

  @Test
  void mostRequestsOfABusyNodeAllocateNothing() {
    IssueRequest request = request("a", "orders", 1);
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    send(request, 200_000);

    long before = threads.getCurrentThreadAllocatedBytes();
    send(request, 1_000_000);
    long bytes = threads.getCurrentThreadAllocatedBytes() - before;
    assertTrue(bytes < 1_000_000, bytes + " bytes");
  }
}
