package io.tidemark.jepsen.nemesis;

import io.tidemark.jepsen.checker.Sickness;
import io.tidemark.jepsen.db.Db;
import io.tidemark.jepsen.db.Node;
import io.tidemark.jepsen.nemesis.Fault.Injection;
import io.tidemark.jepsen.nemesis.Fault.Need;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Callers that send costly requests to one node, time out and retry. {@link Sickness} checks what
 * the node serves meanwhile.
 */
final class OverloadFaults {
  private static final int CALLERS = 600;
  private static final Duration PATIENCE = Duration.ofSeconds(1);
  private static final Duration LASTS = Duration.ofSeconds(10);
  private static final Duration RECOVERY_MAX = Duration.ofSeconds(5);
  private static final String LOGGED = "this node is overloaded";
  private static final String BATCH = "/generate?format=nanoid&count=10000";

  private static final String DOCUMENTS =
      IntStream.rangeClosed(1, 1_000)
          .mapToObj(i -> "%d,order-%d\n".formatted(i, i))
          .collect(Collectors.joining("", "id,ref\n", ""));

  private OverloadFaults() {}

  static List<Fault> all() {
    return List.of(
        new Fault("abandoned-lists", Need.OVERLOAD, OverloadFaults::lists),
        new Fault("abandoned-batches", Need.OVERLOAD, OverloadFaults::batches));
  }

  private static Injection lists(Db db, SplittableRandom random) {
    Node victim = Victims.leader(db, random);
    String path = "/v1/namespaces/listed-" + random.nextInt(Integer.MAX_VALUE);
    String rule = "{\"kind\":\"sequence\",\"mode\":\"gapless\"}";
    Db.require(path + " could not be created", () -> victim.client().put(path, rule, null).isOk());
    Db.require(
        path + " could not be filled",
        () -> victim.client().post(path + "/documents/import-file", DOCUMENTS).isOk());
    String list = path + "/documents?limit=1000";
    return burst(victim, "GET", list, () -> victim.client().get(list).isOk());
  }

  private static Injection batches(Db db, SplittableRandom random) {
    Node victim = Victims.follower(db, random);
    return burst(victim, "POST", BATCH, () -> victim.client().post(BATCH, "").isOk());
  }

  private static Injection burst(Node victim, String method, String path, BooleanSupplier served) {
    Db.require("%s does not serve %s".formatted(victim, path), served);
    ExecutorService callers = Executors.newVirtualThreadPerTaskExecutor();
    for (int i = 0; i < CALLERS; i++) {
      callers.execute(() -> {
        while (!callers.isShutdown()) {
          victim.client().sendImpatiently(method, path, PATIENCE);
        }
      });
    }
    Runnable heal =
        () -> {
          callers.close();
          requireRecovery(victim, served);
          requireLogged(victim);
        };
    return Injection.of(victim, LASTS, heal)
        .withDetail(Sickness.LEADER_STAYS, true)
        .withDetail(Sickness.RESPONDS, true)
        .withDetail(Sickness.STAYS_READY, true)
        .withDetail(Sickness.SERVES_REFS, victim.name());
  }

  private static void requireRecovery(Node victim, BooleanSupplier served) {
    long begun = System.nanoTime();
    if (!Db.await(RECOVERY_MAX, () -> served.getAsBoolean() && victim.serves())
        || System.nanoTime() - begun > RECOVERY_MAX.toNanos()) {
      throw new IllegalStateException(
          "%s did not serve %d s after the burst".formatted(victim, RECOVERY_MAX.toSeconds()));
    }
  }

  private static void requireLogged(Node victim) {
    try {
      if (!Files.readString(victim.log()).contains(LOGGED)) {
        throw new IllegalStateException(victim + " did not log that it was overloaded");
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
