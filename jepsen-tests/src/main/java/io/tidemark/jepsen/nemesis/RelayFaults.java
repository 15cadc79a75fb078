package io.tidemark.jepsen.nemesis;

import io.tidemark.jepsen.db.Db;
import io.tidemark.jepsen.db.Node;
import io.tidemark.jepsen.nemesis.Fault.Injection;
import io.tidemark.jepsen.nemesis.Fault.Need;
import io.tidemark.jepsen.os.Relay;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** Faults that put a proxy between clients and nodes, or between nodes. */
final class RelayFaults {
  private static final Duration LASTS = Duration.ofSeconds(12);
  private static final Duration RESET = Duration.ofMillis(1_500);
  private static final Duration DELAY = Duration.ofMillis(100);
  private static final int RESPONSES_CUT_PERCENT = 30;

  private RelayFaults() {}

  static List<Fault> all() {
    return List.of(
        new Fault("cut-answers", Need.NOTHING, RelayFaults::cutResponses),
        new Fault("latency", Need.NOTHING, RelayFaults::latency));
  }

  /**
   * Drops client connections after the node has executed the request. Clients retry on another
   * node.
   */
  private static Injection cutResponses(Db db, SplittableRandom random) {
    Node victim = Victims.any(db.nodes(), random);
    Relay relay =
        Relay.droppingResponses(
            db.network().clientAddress(), addressOf(victim, Node.HTTP_PORT), RESPONSES_CUT_PERCENT);
    victim.serveThrough("%s:%d".formatted(db.network().clientAddress(), relay.address().getPort()));
    return Injection.of(
        victim,
        LASTS,
        () -> {
          victim.serveDirectly();
          relay.close();
        });
  }

  /** Delays all Raft traffic between the victim and the others by 100 ms. */
  private static Injection latency(Db db, SplittableRandom random) {
    Node victim = Victims.any(db.nodes(), random);
    List<Relay> relays = new ArrayList<>();
    for (Node other : db.others(victim)) {
      divert(db, victim, other, relays);
      divert(db, other, victim, relays);
    }
    Db.pause(RESET);
    db.network().endResets();
    return Injection.of(
        victim,
        LASTS,
        () -> {
          db.network().heal();
          relays.forEach(Relay::close);
        });
  }

  private static void divert(Db db, Node from, Node to, List<Relay> relays) {
    Relay relay =
        Relay.delaying(db.network().clientAddress(), addressOf(to, Node.RAFT_PORT), DELAY);
    relays.add(relay);
    db.network()
        .divert(
            from.name(),
            to.name(),
            Node.RAFT_PORT,
            db.network().clientAddress(),
            relay.address().getPort());
  }

  private static InetSocketAddress addressOf(Node node, int port) {
    return new InetSocketAddress(node.host(), port);
  }
}
