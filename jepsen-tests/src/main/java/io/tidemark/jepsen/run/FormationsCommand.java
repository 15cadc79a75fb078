package io.tidemark.jepsen.run;

import io.tidemark.jepsen.db.Db;
import io.tidemark.jepsen.db.DbPlan;
import io.tidemark.jepsen.db.Node;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code formations}: a soak test of the first start, for races that occur once in hundreds. */
@Command(
    name = "formations",
    mixinStandardHelpOptions = true,
    description = {
      "Form new three-node clusters with default settings, one after the other.",
      "Keeps the logs of each, and the thread dumps and data of those that are slow.",
      "Exit code 0: all nodes of every cluster were ready in time; 1: one was not."
    },
    footer = {"", "Example:", "  tidemark-jepsen formations --count 20"})
public final class FormationsCommand implements Callable<Integer> {

  private static final int NODES = 3;
  private static final int DUMPS = 3;

  @Option(
      names = "--count",
      defaultValue = "300",
      paramLabel = "N",
      description = "How many clusters (default: ${DEFAULT-VALUE}).")
  private int count;

  @Option(
      names = "--within",
      defaultValue = "45",
      paramLabel = "SECONDS",
      description = "How long a cluster may take (default: ${DEFAULT-VALUE}).")
  private long withinSeconds;

  @Mixin private Distribution distribution = new Distribution();
  @Mixin private Store store = new Store();

  @Override
  public Integer call() throws IOException {
    List<String> missing = distribution.missing();
    if (!missing.isEmpty()) {
      missing.forEach(what -> System.err.println("missing: " + what));
      return 2;
    }
    Path directory = store.newRun("formations");
    DbPlan plan =
        new DbPlan(
            distribution.directory(),
            NODES,
            0,
            0,
            List.of(),
            false,
            false,
            false,
            0,
            false,
            false,
            false,
            false,
            false,
            null);
    int failed = 0;
    long slowestMillis = 0;
    try (Db db = Db.setUp(plan, directory)) {
      for (int i = 1; i <= count; i++) {
        long started = System.nanoTime();
        db.startAll();
        boolean ready = db.awaitAllReady(Duration.ofSeconds(withinSeconds));
        long millis = Duration.ofNanos(System.nanoTime() - started).toMillis();
        slowestMillis = Math.max(slowestMillis, millis);
        Path kept = Files.createDirectories(directory.resolve("formation-" + i));
        System.out.printf("%4d  %s after %d ms%n", i, ready ? "ready" : "NOT READY", millis);
        if (!ready) {
          failed++;
          keepEvidence(db, kept);
        }
        for (Node node : db.nodes()) {
          node.kill();
          Files.move(node.log(), kept.resolve(node.log().getFileName()));
          node.wipe();
        }
      }
    }
    System.out.printf(
        "MEASURED formations=%d failed=%d slowest_ms=%d, in %s%n",
        count, failed, slowestMillis, directory);
    return failed == 0 ? 0 : 1;
  }

  /** Several dumps show whether a thread is stuck or only slow. */
  private static void keepEvidence(Db db, Path kept) throws IOException {
    for (int dump = 1; dump <= DUMPS; dump++) {
      for (Node node : db.nodes()) {
        Files.writeString(
            kept.resolve("%s-state-%d.txt".formatted(node.name(), dump)),
            "%s%n%s".formatted(node.client().get("/health/readiness"), node.state()));
      }
    }
    for (Node node : db.nodes()) {
      node.kill();
      if (Files.exists(node.dataDir())) {
        node.copyTo(kept.resolve(node.name()));
      }
    }
  }
}
