package io.tidemark.node.issue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.line.SeriesRecord;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.state.View;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.log.ClusterState;
import io.tidemark.node.log.TestingClock;
import io.tidemark.node.register.document.DocumentIssuing;
import io.tidemark.node.service.IdIssuing;
import io.tidemark.node.service.Idempotency;
import io.tidemark.node.service.IssueRequest;
import io.tidemark.node.service.IssuedIds;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.period.Reset;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** The search for a similar series reads the history. The test's thread delivers the replies. */
final class SeriesWarningThreadTest {

  private final TestingNode node = new TestingNode();
  private final List<Thread> searchers = new CopyOnWriteArrayList<>();
  private final DocumentIssuing documents;
  private volatile CountDownLatch disk = new CountDownLatch(0);

  SeriesWarningThreadTest() {
    IssuingService issuing = new IssuingService(node.load, node.leaderTracker, node.log);
    issuing.open(new IdGenerators(node.context, node::live, TestingClock.START_MILLIS));
    ClusterState state = new ClusterState(this::read, node.log, node.leaderTracker);
    documents = new DocumentIssuing(issuing, state, node.context.printing());
    node.put(
        "n",
        SequenceRule.DEFAULT
            .withMode(SequenceMode.GAPLESS)
            .withTemplate("{series}-{seq}", Reset.NONE, "UTC"));
  }

  @Test
  void onlyAFirstNumberIsSearchedForAndNotByTheThreadThatDeliversIt() {
    issue("a", "inv");
    assertTrue(issue("b", "INV").warnings().getFirst().contains("only in case"));
    assertFalse(searchers.isEmpty());
    assertFalse(searchers.contains(Thread.currentThread()));

    searchers.clear();
    issue("c", "INV");
    assertEquals(List.of(), searchers);
  }

  @Test
  void aHungSearchDoesNotWithholdTheNumber() {
    disk = new CountDownLatch(1);
    try {
      assertEquals(List.of("inv-1"), issue("a", "inv").ids());
    } finally {
      disk.countDown();
    }
  }

  private IssuedIds issue(String ref, String series) {
    IssueRequest request =
        new IssueRequest(
            new RequestContext(TenantId.DEFAULT, "shop", "r-1"),
            new IssueRequest.Source.OfNamespace(new NamespaceName("n")),
            1,
            null,
            new Idempotency.ByRef(ref),
            series);
    return TestingNode.get(documents.issue(request, IdIssuing.BlockingRunner.CALLING_THREAD))
        .orThrow();
  }

  private <R> R read(Function<? super View, R> query) {
    return node.log.store().read(view -> query.apply(watched(view)));
  }

  private View watched(View view) {
    InvocationHandler handler =
        (_, method, arguments) -> {
          if (arguments != null && SeriesRecord.TABLE.equals(arguments[0])) {
            searchers.add(Thread.currentThread());
            TestingNode.await(disk);
          }
          return method.invoke(view, arguments);
        };
    return (View)
        Proxy.newProxyInstance(View.class.getClassLoader(), new Class<?>[] {View.class}, handler);
  }
}
