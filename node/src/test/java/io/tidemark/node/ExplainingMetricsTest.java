package io.tidemark.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.SkipCause;
import io.tidemark.node.config.HostPort;
import io.tidemark.node.config.NodeConfig;
import io.tidemark.node.config.NodeConfigs;
import io.tidemark.node.log.TestCommands;
import io.tidemark.node.operate.meter.IssuingMeters;
import io.tidemark.node.operate.meter.SkipMeters;
import io.tidemark.node.service.IdIssuing;
import io.tidemark.node.service.Idempotency;
import io.tidemark.node.service.IssueRequest;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The metrics that say why a counter is slow, and how many numbers were skipped. */
final class ExplainingMetricsTest {

  private static final NamespaceName ORDERS = new NamespaceName("orders");
  private static final SequenceRule MONOTONIC =
      SequenceRule.DEFAULT.withMode(SequenceMode.MONOTONIC);
  private static final IssueRequest ONE =
      new IssueRequest(RequestContext.ofNode(), new IssueRequest.Source.OfNamespace(ORDERS), 1);

  private final MeterRegistry registry = new SimpleMeterRegistry();
  private final InMemoryNode node = new InMemoryNode(registry);

  @TempDir Path directory;

  @AfterEach
  void stop() {
    node.close();
  }

  private void put(SequenceRule rule) {
    node.commit(
        RequestContext.ofNode(),
        TestCommands.putNamespace(ORDERS, NamespaceRule.of(rule), Precondition.none()));
  }

  private void issue(IssueRequest request, int times) {
    for (int i = 0; i < times; i++) {
      var result = node.issue(request, IdIssuing.BlockingRunner.CALLING_THREAD).join();
      assertTrue(result instanceof Result.Success, result::toString);
    }
  }

  private long requests(String path, String reason) {
    return (long)
        registry
            .get("tidemark.counter.requests")
            .tags("path", path, "reason", reason)
            .counter()
            .count();
  }

  private static long skipped(MeterRegistry in, String cause) {
    return (long) in.get("tidemark.skipped.values").tag("cause", cause).counter().count();
  }

  private long reserved() {
    return node.member().log.submitted(LineCommand.ReserveRange.class).stream()
        .mapToLong(LineCommand.ReserveRange::countWanted)
        .sum();
  }

  private SkipWatch watch(SkipMeters meters) {
    HostPort unused = new HostPort("127.0.0.1", 1);
    NodeConfig config =
        NodeConfigs.of(
            node.self(),
            directory,
            unused,
            unused,
            new TreeMap<>(Map.of(node.self(), unused)),
            null);
    return new SkipWatch(config, node.member(), meters, Runnable::run);
  }

  private IncarnationNumber incarnation() {
    return node.member().read(view -> view.cluster().current().get(node.self()));
  }

  /** Returns the metrics of the node's next process. */
  private MeterRegistry restarted() {
    MeterRegistry next = new SimpleMeterRegistry();
    watch(new IssuingMeters(next).skips()).start(new IncarnationNumber(incarnation().value() + 1));
    return next;
  }

  @Test
  void eachRequestOfACounterHasAReasonForTheLog() {
    put(MONOTONIC);
    issue(ONE, 3);
    issue(ONE.withIdempotency(new Idempotency.ByRef("a")), 2);
    put(SequenceRule.plain(SequenceMode.MONOTONIC, 1, 1, 1_000, new SequenceRule.RangeSize(1, 1)));
    issue(ONE, 1);

    assertEquals(
        List.of(3L, 2L, 1L, 0L),
        List.of(
            requests("log", "quiet"),
            requests("log", "idempotent"),
            requests("log", "rule"),
            requests("memory", "held")));
  }

  @Test
  void aRaiseCountsExactlyWhatItPassesAndWhatNodesDrop() {
    put(SequenceRule.DEFAULT);
    issue(ONE, 50);
    long mark = reserved() + 1;

    node.commit(
        RequestContext.ofNode(),
        TestCommands.raiseHighWaterMark(ORDERS, PeriodLabel.NONE, mark + 7));

    assertEquals(7, skipped(registry, "raise"));
    assertEquals(mark - 51, skipped(registry, "dropped"));
    assertEquals(0, requests("log", "quiet"));
  }

  @Test
  void aCrashCountsAtLeastWhatWasHeld() {
    put(SequenceRule.DEFAULT);
    issue(ONE, 50);

    long bound = skipped(restarted(), "crash");

    assertTrue(
        reserved() > 50 && bound >= reserved() - 50 && bound <= reserved(),
        () -> bound + " of " + reserved());
  }

  @Test
  void theNextProcessCountsWhatAStopDropped() {
    put(SequenceRule.DEFAULT);
    issue(ONE, 2);
    MeterRegistry stopping = new SimpleMeterRegistry();
    SkipMeters meters = new IssuingMeters(stopping).skips();
    SkipWatch watch = watch(meters);
    watch.start(incarnation());
    meters.pause();
    meters.add(SkipCause.DROPPED, 12);
    watch.recordStop();

    MeterRegistry next = restarted();

    assertEquals(
        List.of(0L, 12L, 0L),
        List.of(skipped(stopping, "dropped"), skipped(next, "stop"), skipped(next, "crash")));
    meters.resume();
    assertEquals(12, skipped(stopping, "stop"));
  }
}
