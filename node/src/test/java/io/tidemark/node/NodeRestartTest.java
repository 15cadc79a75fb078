package io.tidemark.node;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.member.TestPorts;
import io.tidemark.node.config.HostPort;
import io.tidemark.node.config.NodeConfig;
import io.tidemark.node.config.NodeConfigs;
import io.tidemark.node.log.RecordedFaults;
import io.tidemark.node.service.IdText;
import io.tidemark.node.service.IssueRequest;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.FutureTask;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** One real voter that is stopped and started again. */
@Tag("slow")
@Timeout(180)
final class NodeRestartTest {
  private static final NodeName N1 = new NodeName("n1");
  private static final IssueRequest REQUEST =
      new IssueRequest(RequestContext.ofNode(), new IssueRequest.Source.OfKind(Kind.UUID4), 1);

  /** Is registered when the node already serves other requests, but before it issues IDs. */
  private static final String LATE_METER = "tidemark.time.held";

  private final RecordedFaults faults = new RecordedFaults();

  /** A request that waited instead could end in {@code no_quorum}, which counts as a failure. */
  @Test
  void refusesIdsAsNotReadyWithoutWaitingUntilItsStartIsComplete(@TempDir Path data)
      throws Exception {
    HostPort raft = new HostPort("127.0.0.1", TestPorts.next());
    NodeConfig config =
        NodeConfigs.of(
            N1, data, new HostPort("127.0.0.1", 1), raft, new TreeMap<>(Map.of(N1, raft)), null);
    runUntilReady(node(config, new SimpleMeterRegistry()));

    MeterRegistry registry = new SimpleMeterRegistry();
    Node restarted = node(config, registry);
    FutureTask<?> check = new FutureTask<>(() -> assertRefusesOnlyIds(restarted), true);
    // The listener runs on the thread that starts the node, so the start can't overtake it.
    registry
        .config()
        .onMeterAdded(meter -> {
          if (meter.getId().getName().equals(LATE_METER)) {
            check.run();
          }
        });
    runUntilReady(restarted);

    assertTrue(check.isDone(), "the start no longer registers " + LATE_METER);
    check.get();
    assertEquals(List.of(), faults.causes());
  }

  private static void assertRefusesOnlyIds(Node node) {
    assertDoesNotThrow(node::serving, "an earlier step of the start would explain the refusals");
    assertNotReady(node.issue(REQUEST, _ -> fail("the request waits for a quorum")).join());
    assertNotReady(node.tryIssue(REQUEST, new IdText()));
  }

  private static void assertNotReady(@Nullable Result<?> result) {
    Problem problem = assertInstanceOf(Result.Failure.class, result).problem();
    assertEquals(Problem.Code.NOT_READY, problem.code(), problem.detail());
  }

  private Node node(NodeConfig config, MeterRegistry registry) {
    return new Node(config, registry, faults, InstantSource.system(), System::nanoTime);
  }

  private static void runUntilReady(Node node) throws Exception {
    try {
      node.run();
      Awaitility.await().atMost(Duration.ofSeconds(60)).until(() -> node.health().ready());
    } finally {
      node.drain();
    }
  }
}
