package io.tidemark.integration;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.tidemark.tools.FreePorts;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * One three-node cluster for all classes marked {@link UsesSharedCluster}. It has the namespaces of
 * {@link IdKind} and Redis listeners, and runs until the last test has finished.
 *
 * <p>A test may stop or kill nodes: they are restarted before the next test. It must use namespace
 * names of its own, and must leave membership, access control, clocks and node settings unchanged.
 */
final class SharedCluster implements BeforeAllCallback, BeforeEachCallback {
  private static final int SIZE = 3;
  private static final RealCluster CLUSTER = RealCluster.of(SIZE);
  private static final int FIRST_REDIS_PORT = FreePorts.row(SIZE);

  private static double startMillis;

  static RealCluster get() {
    return CLUSTER;
  }

  /** The Redis port of the first node. The other nodes use the following ports. */
  static int firstRedisPort() {
    return FIRST_REDIS_PORT;
  }

  /** The time from the first start until all nodes were ready. */
  static double startMillis() {
    return startMillis;
  }

  @Override
  public void beforeAll(ExtensionContext context) {
    // JUnit closes the values of the root store at the end of the run.
    context
        .getRoot()
        .getStore(ExtensionContext.Namespace.GLOBAL)
        .computeIfAbsent(SharedCluster.class, _ -> start());
    awaitHealthy();
  }

  @Override
  public void beforeEach(ExtensionContext context) {
    awaitHealthy();
  }

  private static RealCluster start() {
    for (int i = 0; i < SIZE; i++) {
      CLUSTER.node(i).flags().addAll(List.of("--redis", "127.0.0.1:" + (FIRST_REDIS_PORT + i)));
    }
    long started = System.nanoTime();
    CLUSTER.startAll();
    CLUSTER.awaitAllReady();
    startMillis = Bounds.millisSince(started);
    CLUSTER.putNamespaces();
    return CLUSTER;
  }

  /** Restarts stopped nodes, then waits until every node reaches every other. */
  private static void awaitHealthy() {
    CLUSTER.nodes().stream().filter(node -> !node.isAlive()).forEach(CLUSTER::start);
    CLUSTER.awaitAllReady();
    for (RealNode node : CLUSTER.nodes()) {
      Awaitility.await(node + " reaches all members")
          .atMost(RealCluster.PATIENCE)
          .pollDelay(Duration.ZERO)
          .untilAsserted(() ->
              assertEquals(
                  Collections.nCopies(SIZE, "up"),
                  node.cluster().path("members").findValuesAsString("state")));
    }
  }
}
