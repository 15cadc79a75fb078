package io.tidemark.integration;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.awaitility.Awaitility;

/** Starts again what has ended, as an init system does, and restarts all nodes one at a time. */
final class Supervisor implements AutoCloseable {

  private static final Duration ROUND_MAX = Duration.ofMinutes(4);
  private static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private final RealCluster cluster;
  private final Thread thread;
  private volatile boolean supervising = true;
  private int rounds;

  Supervisor(RealCluster cluster) {
    this.cluster = cluster;
    cluster.nodes().forEach(this::notePid);
    this.thread = Thread.ofPlatform().name("supervisor").start(this::supervise);
  }

  /** By the command of the operator's guide. */
  void restartAll() {
    Map<String, String> variables = new TreeMap<>();
    variables.put(
        "TIDEMARK_ENDPOINTS",
        String.join(
            ",", cluster.nodes().stream().map(n -> "http://127.0.0.1:" + n.httpPort()).toList()));
    variables.put("TIDEMARK_API_KEY", cluster.node(0).key());
    RealProcess command =
        RealProcess.start(
            cluster.directory().resolve("rolling-%d.log".formatted(rounds++)),
            variables,
            List.of(
                "cluster",
                "rolling-restart",
                "--yes",
                "--wait",
                "90s",
                "--command",
                "kill -TERM \"$(cat '%s'/\"$TIDEMARK_NODE\".pid)\""
                    .formatted(cluster.directory())));
    Awaitility.await("a round").atMost(ROUND_MAX).until(() -> !command.isAlive());
    assertEquals(0, command.exitCode(), command::output);
  }

  private void supervise() {
    while (supervising) {
      for (RealNode node : cluster.nodes()) {
        if (!node.isAlive()) {
          cluster.start(node);
          notePid(node);
        }
      }
      LockSupport.parkNanos(LOOK_NANOS);
    }
  }

  private void notePid(RealNode node) {
    Path file = cluster.directory().resolve(node.name() + ".pid");
    try {
      Files.writeString(file, Long.toString(node.process().pid()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** What ends from now on stays down. */
  @Override
  public void close() {
    supervising = false;
    Awaitility.await("the end of the last look").until(() -> !thread.isAlive());
  }
}
