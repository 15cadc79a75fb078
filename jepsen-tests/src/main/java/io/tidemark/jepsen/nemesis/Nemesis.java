package io.tidemark.jepsen.nemesis;

import io.tidemark.jepsen.db.Db;
import io.tidemark.jepsen.db.Node;
import io.tidemark.jepsen.db.OperatorCommand;
import io.tidemark.jepsen.history.History;
import io.tidemark.jepsen.history.Operation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Injects and heals faults, waits for the cluster to recover, and records the times. Faults never
 * overlap: every node must serve again before the next one.
 */
public final class Nemesis {
  private static final JsonMapper JSON = new JsonMapper();
  private static final Duration CALM_SPREAD = Duration.ofSeconds(3);
  private static final int LOG_LINES = 3;

  /** A recovery without restarts that takes longer than this triggers a diagnostic dump. */
  private static final Duration SLOW = Duration.ofSeconds(4);

  /** The same threshold for a recovery in which nodes were restarted. */
  private static final Duration SLOW_START = Duration.ofSeconds(15);

  private final Db db;
  private final History history;
  private final Duration calm;
  private final SplittableRandom random;
  private boolean missed;

  /**
   * Creates a nemesis.
   *
   * @param calm the minimum quiet period before each fault
   * @param random derived from the run's seed
   */
  public Nemesis(Db db, History history, Duration calm, SplittableRandom random) {
    this.db = db;
    this.history = history;
    this.calm = calm;
    this.random = random;
  }

  /**
   * Waits for a quiet period and injects one fault. Returns false if the cluster did not recover.
   */
  public boolean injectFault(Fault fault) {
    Db.pause(calm.plusMillis(random.nextLong(CALM_SPREAD.toMillis())));
    // The victims are known only after the injection. Until then any node may be affected.
    note("fault", describe(fault, db.allNodes()));
    try {
      Fault.Injection injection = fault.injector().inject(db, random.split());
      ObjectNode event = describe(fault, withDependents(injection.affected()));
      injection.details().forEach(event::put);
      missed = "false".equals(injection.details().get(Fault.Injection.STRUCK));
      long injectedNanos = System.nanoTime();
      note("wounded", event);
      Db.pause(injection.lasts());
      injection.heal().run();
      long healed = history.now();
      note("healed", describe(fault, injection.affected()));
      boolean started = restartExited(fault, injection, injectedNanos);
      long serving = awaitAllServing(fault, started ? SLOW_START : SLOW);
      if (serving < 0) {
        for (Node node : db.serving()) {
          noteExit(fault, node, isDamaged(injection, node), injectedNanos);
        }
        note("lost", describe(fault, db.serving().stream().filter(n -> !n.serves()).toList()));
        return false;
      }
      note(
          "recovered",
          describe(fault, injection.affected()).put("millis", (serving - healed) / 1_000_000));
      return true;
    } catch (IllegalStateException e) {
      note("lost", describe(fault, db.nodes()).put("why", String.valueOf(e.getMessage())));
      return false;
    }
  }

  /** Returns whether the last fault missed its moment. */
  public boolean missed() {
    return missed;
  }

  /**
   * Returns the time at which all nodes serve, or -1 on timeout. Dumps diagnostics if that is slow.
   */
  private long awaitAllServing(Fault fault, Duration slow) {
    if (db.awaitAllServing(slow)) {
      return history.now();
    }
    note("slow", describe(fault, db.serving().stream().filter(n -> !n.serves()).toList()));
    // Dump in the background, so as not to delay a slow recovery further.
    Thread writing = Thread.ofPlatform().daemon().name("states").start(this::writeStates);
    long serving = db.awaitAllServing(Db.PATIENCE) ? history.now() : -1;
    try {
      if (!writing.join(Db.PATIENCE)) {
        throw new IllegalStateException("cannot record the nodes' states");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("the run was interrupted", e);
    }
    return serving;
  }

  /** Writes a diagnostic dump next to each node's log. */
  private void writeStates() {
    long seconds = history.now() / 1_000_000_000;
    for (Node node : db.allNodes()) {
      try {
        Files.writeString(
            node.log().resolveSibling("%s-at-%d-s.txt".formatted(node.name(), seconds)),
            node.state());
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  /** A fault that affects a majority of the voters affects every issuer too. */
  private List<Node> withDependents(List<Node> affected) {
    long voters = db.nodes().stream().filter(affected::contains).count();
    return voters * 2 > db.nodes().size()
        ? Stream.concat(affected.stream(), db.issuers().stream()).distinct().toList()
        : affected;
  }

  private void note(String f, ObjectNode value) {
    history.add(Operation.NEMESIS, Operation.Type.INFO, f, null, value);
  }

  private static ObjectNode describe(Fault fault, List<Node> nodes) {
    ObjectNode value = JSON.createObjectNode().put("name", fault.name());
    nodes.forEach(node -> value.withArray("nodes").add(node.name()));
    return value;
  }

  /**
   * Restarts dead nodes like a supervisor. A node that cannot start rejoins the cluster.
   *
   * @return whether any was dead
   */
  private boolean restartExited(Fault fault, Fault.Injection injection, long injectedNanos) {
    boolean noticed = false;
    boolean started = false;
    for (Node node : db.serving()) {
      boolean damaged = isDamaged(injection, node);
      noticed |= noteExit(fault, node, damaged, injectedNanos) && damaged;
      if (!node.isAlive()) {
        started = true;
        db.start(node);
      }
    }
    if (injection.damage() != null) {
      for (Node node : injection.affected()) {
        awaitOutcome(node, injection.damage());
        if (!node.isReady()) {
          noticed = true;
          noteExit(fault, node, true, injectedNanos);
          cure(node, injection.damage());
        }
      }
      noteHit(injection, injection.damage(), noticed);
    }
    return started;
  }

  /** Waits until a damaged node has exited, is stuck, or is ready and rid of the damage. */
  private static void awaitOutcome(Node node, Fault.Damage damage) {
    Db.await(
        Db.PATIENCE,
        () ->
            !node.isAlive()
                || isWaiting(node)
                || (!damage.latent().getAsBoolean() && node.isReady()));
    if (damage.latent().getAsBoolean() && node.isReady()) {
      throw new IllegalStateException(node + " keeps serving with a damaged file");
    }
  }

  private static boolean isDamaged(Fault.Injection injection, Node node) {
    return injection.damage() != null && injection.affected().contains(node);
  }

  private void noteHit(Fault.Injection injection, Fault.Damage damage, boolean noticed) {
    if (damage.type() != null && injection.details().containsKey("path")) {
      note("hit", JSON.createObjectNode().put("type", damage.type()).put("noticed", noticed));
    }
  }

  /** Repairs a node's files. It refused to start and so changed nothing, which lets it resume. */
  private void cure(Node node, Fault.Damage damage) {
    if (damage.cure() == null || node.isAlive()) {
      rejoin(node);
      return;
    }
    damage.cure().run();
    db.start(node);
  }

  /** Returns whether the node is running but stuck: it is empty and its cluster already exists. */
  private static boolean isWaiting(Node node) {
    return node.isAlive() && isEmpty(node);
  }

  private static boolean isEmpty(Node node) {
    return !Files.exists(node.dataDir().resolve("identity"));
  }

  private void rejoin(Node node) {
    node.kill();
    node.wipeData();
    OperatorCommand rejoin =
        OperatorCommand.start(db, "member", "rejoin", node.name(), "--yes", "--wait", "100s");
    db.masterKeys()
        .withoutNewKeys(() -> {
          db.startJoining(node);
          rejoin.requireSuccess();
        });
    note("rejoined", JSON.createObjectNode().put("node", node.name()));
  }

  /** Records an exit. Returns whether the node exited on its own. */
  private boolean noteExit(Fault fault, Node node, boolean damaged, long injectedNanos) {
    Integer code = node.exitCode();
    boolean byItself = code != null && !node.wasEnded();
    if (byItself) {
      history.add(
          Operation.NEMESIS,
          Operation.Type.INFO,
          "exit",
          node.name(),
          JSON.createObjectNode()
              .put("code", code)
              .put("damaged", damaged)
              .put("fault", fault.name())
              .put("after_millis", (node.endedNanos() - injectedNanos) / 1_000_000)
              .put("said", lastLines(node)));
    }
    return byItself;
  }

  private static String lastLines(Node node) {
    try {
      List<String> lines = Files.readAllLines(node.log());
      return String.join("\n", lines.subList(Math.max(0, lines.size() - LOG_LINES), lines.size()));
    } catch (IOException e) {
      return e.toString();
    }
  }
}
