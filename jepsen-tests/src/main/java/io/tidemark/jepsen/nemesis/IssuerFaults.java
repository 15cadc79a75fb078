package io.tidemark.jepsen.nemesis;

import io.tidemark.jepsen.client.NodeClient;
import io.tidemark.jepsen.db.Db;
import io.tidemark.jepsen.db.Node;
import io.tidemark.jepsen.nemesis.Fault.Injection;
import io.tidemark.jepsen.nemesis.Fault.Need;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;

/** Faults of issuer nodes. */
final class IssuerFaults {
  private static final Duration HOUR = Duration.ofHours(1);

  /** Long enough for clients to change things that the issuer has cached. */
  private static final Duration MISSED = Duration.ofSeconds(8);

  /** More changes than a voter remembers for its issuers. */
  private static final int GAP_CHANGES = 1_100;

  private static final int GAP_WRITERS = 16;

  private IssuerFaults() {}

  static List<Fault> all() {
    return List.of(
        of("kill-issuer", Need.ISSUERS, (_, victim) -> ProcessFaults.kill(victim)),
        of("restart-issuer", Need.ISSUERS, (_, victim) -> terminate(victim)),
        of("pause-issuer-2s", Need.ISSUERS, (_, victim) -> ProcessFaults.pause(victim, 2)),
        of("pause-issuer-15s", Need.ISSUERS, (_, victim) -> ProcessFaults.pause(victim, 15)),
        of("pause-issuer-70s", Need.ISSUERS, (_, victim) -> ProcessFaults.pause(victim, 70)),
        of("isolate-issuer", Need.ISSUERS, (db, victim) -> isolate(db, victim, 12)),
        of("isolate-issuer-90s", Need.ISSUERS, (db, victim) -> isolate(db, victim, 90)),
        of("gap-issuer", Need.ISSUERS, IssuerFaults::gap),
        of("issuer-clock-ahead", Need.ISSUER_CLOCKS, (_, victim) -> ClockFaults.jump(victim, HOUR)),
        of(
            "issuer-clock-behind",
            Need.ISSUER_CLOCKS,
            (_, victim) -> ClockFaults.jump(victim, HOUR.negated())));
  }

  private static Fault of(String name, Need need, BiFunction<Db, Node, Injection> inject) {
    return new Fault(
        name, need, (db, random) -> inject.apply(db, Victims.any(db.issuers(), random)));
  }

  private static Injection terminate(Node victim) {
    victim.terminate();
    return Injection.of(victim, Duration.ZERO, Injection::nothing);
  }

  private static Injection isolate(Db db, Node victim, int seconds) {
    db.nodes().forEach(voter -> db.network().cut(victim.name(), voter.name()));
    return Injection.of(victim, Duration.ofSeconds(seconds), db.network()::heal);
  }

  /** Isolates an issuer until the voters can no longer tell it what it has missed. */
  private static Injection gap(Db db, Node victim) {
    Injection isolation = isolate(db, victim, 0);
    return Injection.of(
        victim,
        MISSED,
        () -> {
          try {
            changeOften(db.nodes().getFirst().client());
          } finally {
            isolation.heal().run();
          }
        });
  }

  private static void changeOften(NodeClient voter) {
    AtomicInteger sent = new AtomicInteger();
    AtomicInteger changed = new AtomicInteger();
    BooleanSupplier isEnough =
        () -> {
          while (changed.get() < GAP_CHANGES) {
            String rule =
                "{\"kind\":\"ulid\",\"description\":\"%d\"}".formatted(sent.incrementAndGet());
            if (!voter.put("/v1/namespaces/gap", rule, null).isOk()) {
              return false;
            }
            changed.incrementAndGet();
          }
          return true;
        };
    try (ExecutorService writers = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int i = 0; i < GAP_WRITERS; i++) {
        writers.execute(() -> Db.await(Db.PATIENCE, isEnough));
      }
    }
    if (changed.get() < GAP_CHANGES) {
      throw new IllegalStateException(
          "only %s changes were made, too few for a gap".formatted(changed));
    }
  }
}
