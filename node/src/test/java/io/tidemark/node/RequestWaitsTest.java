package io.tidemark.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.tidemark.core.namespace.NamespaceCommand;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.Numbering;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.namespace.SeriesCounter;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.Precondition;
import io.tidemark.node.service.IdIssuing.BlockingRunner;
import io.tidemark.node.service.Idempotency;
import io.tidemark.node.service.IssueRequest;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.RequestProgress;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A request that takes the log counts as a wait, also if it is replayed. */
final class RequestWaitsTest {
  private static final NamespaceName NAME = new NamespaceName("invoices");
  private static final RequestContext ANYONE = new RequestContext(Caller.ANYONE, "");
  private static final IssueRequest ONE =
      new IssueRequest(ANYONE, new IssueRequest.Source.OfNamespace(NAME), 1);

  private final MeterRegistry registry = new SimpleMeterRegistry();
  private final InMemoryNode node = new InMemoryNode(registry);

  @AfterEach
  void stop() {
    node.close();
  }

  @Test
  void aRef() {
    assertWaitsTwice(
        SequenceRule.DEFAULT.withMode(SequenceMode.GAPLESS),
        ONE.withIdempotency(new Idempotency.ByRef("order-1")));
  }

  @Test
  void anIdempotencyKey() {
    assertWaitsTwice(SequenceRule.DEFAULT, ONE.withIdempotency(new Idempotency.ByKey("k")));
  }

  @Test
  void unprintedSeries() {
    assertWaitsTwice(
        SequenceRule.DEFAULT
            .withMode(SequenceMode.MONOTONIC)
            .withNumbering(new Numbering(0, false, SeriesCounter.UNPRINTED)),
        IssueRequest.ofSeries(ANYONE, NAME, List.of("a", "b"), 1));
  }

  private void assertWaitsTwice(SequenceRule rule, IssueRequest request) {
    node.commit(
        RequestContext.ofNode(),
        new NamespaceCommand.PutNamespace(
            NAME, NamespaceRule.of(rule), Precondition.none(), false, false));
    AtomicLong nanos = new AtomicLong();
    for (int i = 0; i < 2; i++) {
      RequestProgress progress = new RequestProgress(() -> nanos.addAndGet(1_000));
      node.issue(request.withContext(ANYONE.reportingTo(progress)), BlockingRunner.CALLING_THREAD)
          .join()
          .orThrow();
      assertTrue(progress.waitMicros().containsKey(RequestProgress.Wait.LOG));
    }
    assertEquals(2, registry.get("tidemark.request.wait").tag("kind", "sequence").timer().count());
  }
}
