package io.tidemark.jepsen.run;

import io.tidemark.jepsen.checker.Verdict;
import io.tidemark.jepsen.client.CallResult;
import io.tidemark.jepsen.db.Db;
import io.tidemark.jepsen.db.DbPlan;
import io.tidemark.jepsen.db.Node;
import io.tidemark.jepsen.history.History;
import io.tidemark.jepsen.history.Operation;
import io.tidemark.jepsen.nemesis.Fault;
import io.tidemark.jepsen.nemesis.Nemesis;
import io.tidemark.jepsen.workload.Session;
import io.tidemark.jepsen.workload.Workload;
import io.tidemark.jepsen.workload.Workloads;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * Executes a test: sets up the cluster, runs clients and faults, reads the final state, and checks
 * the history.
 */
public final class TestRun {
  private static final JsonMapper JSON = new JsonMapper();
  private static final Duration REGISTRY_EVERY = Duration.ofSeconds(5);
  private static final int SAME_INDEX_TRIES = 40;
  private static final long NANOS_PER_SECOND = 1_000_000_000L;
  private static final long PAUSE_NANOS_MAX = 20_000_000L;

  /**
   * Limits small enough that, within a minute, the log is compacted and lagging nodes get
   * snapshots.
   */
  private static final List<String> FLAGS =
      List.of(
          "--limit",
          "snapshot_entries=150",
          "--limit",
          "log_kept_entries=50",
          "--limit",
          "log_segment_bytes=16384");

  /** Release runs require every fault to strike, but some must hit a moment of milliseconds. */
  private static final int FAULT_ATTEMPTS_MAX = 4;

  private static final int DISK_MEBIBYTES = 192;

  /** The first requests of every workload at once overload new JVMs that share two slow cores. */
  private static final Duration RAMP_UP_PER_CLIENT = Duration.ofMillis(400);

  /** How long clients continue after the last recovery, so that they see what the fault broke. */
  private static final Duration AFTER_LAST_FAULT = Duration.ofSeconds(3);

  /** The operator's first process number, far above those of the clients. */
  private static final int OPERATOR = 1 << 30;

  /** The first process number of a workload's final calls. */
  private static final int FINISHER = OPERATOR + (1 << 29);

  private static final int OPERATOR_STEP = 1;
  private static final Duration OPERATOR_PAUSE = Duration.ofSeconds(2);

  /** Enabling midway waits no longer, because most long runs end after a number of faults. */
  private static final Duration CLEAR_MAX = Duration.ofMinutes(1);

  private final TestPlan plan;
  private final Path directory;
  private final SplittableRandom nemesisRandom;
  private final SplittableRandom random;
  private final List<Thread> clients = new ArrayList<>();
  private volatile boolean clientsRunning = true;
  private volatile boolean reading = true;

  private TestRun(TestPlan plan, Path directory) {
    this.plan = plan;
    this.directory = directory;
    this.random = new SplittableRandom(plan.seed());
    this.nemesisRandom =
        random.split(); // Split first, so that its random choices do not depend on the clients.
  }

  /**
   * Runs a test and checks its history, even if the test was aborted.
   *
   * @param directory a new directory for all results
   * @return each checker's verdict
   */
  public static List<Verdict> run(TestPlan plan, Path directory) throws IOException {
    Files.createDirectories(directory);
    TestRun run = new TestRun(plan, directory);
    try (History history = History.begin(directory, System::nanoTime)) {
      try {
        run.execute(history);
      } catch (RuntimeException e) {
        recordHarnessFailure(history, "the run", e);
      }
    }
    List<Verdict> verdicts = Analysis.pass(directory, Analysis.Subject.of(plan));
    if (verdicts.stream().allMatch(Verdict::isValid)) {
      Node.remove(
          directory.resolve(Db.DATA)); // Keep the files of a run that is not valid, for diagnosis.
    }
    return verdicts;
  }

  /** Records a harness failure, so that an incomplete run cannot pass. */
  private static void recordHarnessFailure(History history, String what, RuntimeException thrown) {
    thrown.printStackTrace();
    history.add(
        Operation.NEMESIS,
        Operation.Type.INFO,
        "broken",
        null,
        JSON.createObjectNode().put("why", "%s ended with %s".formatted(what, thrown)));
  }

  private static Thread start(History history, String name, Runnable work) {
    return Thread.ofVirtual()
        .name(name)
        .start(() -> {
          try {
            work.run();
          } catch (RuntimeException e) {
            recordHarnessFailure(history, name, e);
          }
        });
  }

  private void execute(History history) throws IOException {
    Workload workload = Workloads.of(plan.workload());
    try (Db db = Db.setUp(dbPlan(), directory)) {
      if (workload.archives()) {
        db.setUpArchive(directory);
      }
      form(db);
      db.issuers().forEach(db::start);
      put(db, new Workload.Rule(Node.PROBE, "{\"kind\":\"sequence\",\"mode\":\"monotonic\"}"));
      workload.namespaces().forEach(rule -> put(db, rule));
      if (workload.keepsKeys()
          && plan.faults().stream().noneMatch(fault -> fault.need().restores())) {
        db.enforceAccess();
      }
      if (workload.archives()) {
        db.archive().enable();
      }
      workload.prepare(db.nodes().getFirst().client());
      require(db.awaitAllServing(Db.PATIENCE), "the cluster does not serve");
      history.add(
          Operation.NEMESIS,
          Operation.Type.INFO,
          "begin",
          null,
          JSON.createObjectNode()
              .put("wall_millis", System.currentTimeMillis())
              .put("encryption", plan.encryption() != Encryption.OFF));
      Registry registry = new Registry(history, directory, plan.voters(), db.masterKeys());
      try {
        startClients(db, history, workload);
        startOperator(db, history, workload.operator());
        Thread reader = startReader(db, history, registry);
        startKeyRotator(db, history);
        startMonitor(db, history);
        injectFaults(db, history);
        clientsRunning = false;
        join(clients);
        workload.finish(
            new Session(
                history, db.nodes().getFirst(), db.nodes().getLast(), random.split(), FINISHER, 1));
        reading = false;
        join(List.of(reader));
        finalReads(db, history, registry);
      } finally {
        clientsRunning = false;
        reading = false;
      }
    }
  }

  private void form(Db db) {
    if (plan.encryption() == Encryption.MIDWAY) {
      // A cluster that forms without keys stays clear when its nodes get them.
      db.startAll();
      require(db.awaitAllReady(Db.PATIENCE), "the cluster did not come up in clear");
      db.nodes().forEach(Node::kill);
    }
    if (plan.encryption() != Encryption.OFF) {
      db.masterKeys().addPrimary();
    }
    db.startAll();
    require(db.awaitAllReady(Db.PATIENCE), "the cluster did not come up");
    if (plan.encryption() != Encryption.OFF) {
      CallResult status = db.nodes().getFirst().client().get(Db.ENCRYPTION);
      require(
          status.isOk()
              && status.body().path("enabled").asBoolean()
                  == (plan.encryption() == Encryption.FOUNDED),
          "the new cluster has the wrong encryption status: " + status);
    }
  }

  private static void put(Db db, Workload.Rule rule) {
    Supplier<CallResult> request =
        () ->
            db.nodes().getFirst().client().put("/v1/namespaces/" + rule.name(), rule.body(), null);
    CallResult put = request.get();
    // A new cluster reaches the latest feature level shortly after it is ready.
    if (String.valueOf(put.error()).endsWith("unknown_feature")
        && Db.await(Db.PATIENCE, () -> request.get().isOk())) {
      return;
    }
    require(put.isOk(), "namespace %s was not created: %s".formatted(rule.name(), put));
  }

  private static void require(boolean holds, String otherwise) {
    if (!holds) {
      throw new IllegalStateException(otherwise);
    }
  }

  private DbPlan dbPlan() {
    return new DbPlan(
        plan.distribution(),
        plan.voters(),
        Math.max(plan.needs(Fault.Need.SPARE) ? 1 : 0, Workloads.of(plan.workload()).spares()),
        plan.issuers(),
        plan.needs(Fault.Need.SICK_WITH_LONG_LOG) ? List.of() : FLAGS,
        plan.peerTls(),
        plan.needs(Fault.Need.HOST_NAMES),
        plan.needs(Fault.Need.CLOCKS) || plan.needs(Fault.Need.ISSUER_CLOCKS),
        plan.needs(Fault.Need.DISKS) ? DISK_MEBIBYTES : 0,
        plan.needs(Fault.Need.POWER),
        plan.needs(Fault.Need.UNCACHED_HISTORY) || plan.sickens(),
        plan.sickens(),
        plan.needs(Fault.Need.SICK_ON_VOLUME),
        plan.needs(Fault.Need.SICK_IN_ZONE),
        plan.mutant());
  }

  // ---- Clients ----

  private void startClients(Db db, History history, Workload workload) {
    List<Node> nodes = db.serving();
    int all = nodes.size() * plan.sessionsPerNode();
    for (int i = 0; i < all; i++) {
      Node node = nodes.get(i % nodes.size());
      Node elsewhere = nodes.get((i + 1) % nodes.size());
      Session session = new Session(history, node, elsewhere, random.split(), i, all);
      clients.add(start(history, "client-" + i, () -> runClient(workload, session)));
      if (plan.workload().equals(Workloads.ALL)) {
        Db.pause(RAMP_UP_PER_CLIENT);
      }
    }
  }

  private void startOperator(Db db, History history, Workload.@Nullable Operator operator) {
    if (operator == null) {
      return;
    }
    List<Node> nodes = db.nodes();
    Session session =
        new Session(
            history, nodes.getFirst(), nodes.getLast(), random.split(), OPERATOR, OPERATOR_STEP);
    clients.add(
        start(
            history,
            "operator",
            () -> {
              while (clientsRunning) {
                operator.operate(db, session);
                Db.pause(OPERATOR_PAUSE);
              }
            }));
  }

  private void startKeyRotator(Db db, History history) {
    if (plan.encryption() != Encryption.OFF) {
      Duration clearFor = Collections.min(List.of(plan.lasts().dividedBy(2), CLEAR_MAX));
      EncryptionKeyRotator rotator =
          new EncryptionKeyRotator(
              db, history, random.split(), plan.encryption() == Encryption.MIDWAY, clearFor);
      clients.add(start(history, "key-rotator", () -> rotator.run(() -> clientsRunning)));
    }
  }

  private void startMonitor(Db db, History history) {
    Monitor monitor = new Monitor(history, plan.sickens(), () -> clientsRunning);
    db.serving().forEach(node -> clients.add(start(history, "probe", () -> monitor.probe(node))));
    db.nodes().forEach(node -> clients.add(start(history, "watch", () -> monitor.watch(node))));
    if (plan.needs(Fault.Need.SICK_ON_VOLUME) || plan.needs(Fault.Need.OVERLOAD)) {
      db.nodes().forEach(node -> clients.add(start(history, "scrape", () -> monitor.scrape(node))));
    }
  }

  private void runClient(Workload workload, Session session) {
    long everyNanos = (long) (NANOS_PER_SECOND / plan.rate());
    long next = System.nanoTime();
    while (clientsRunning) {
      workload.step(session);
      next = Math.max(next + everyNanos, System.nanoTime() - everyNanos);
      for (long now = System.nanoTime(); clientsRunning && now < next; now = System.nanoTime()) {
        LockSupport.parkNanos(Math.min(next - now, PAUSE_NANOS_MAX));
      }
    }
  }

  /** Starts a separate client that copies the registry. */
  private Thread startReader(Db db, History history, Registry registry) {
    SplittableRandom choice = random.split();
    int process = Integer.MAX_VALUE; // No session uses this process number.
    return start(
        history,
        "registry",
        () -> {
          while (reading) {
            registry.read(db.nodes().get(choice.nextInt(plan.voters())), process);
            long until = System.nanoTime() + REGISTRY_EVERY.toNanos();
            while (reading && System.nanoTime() < until) {
              LockSupport.parkNanos(PAUSE_NANOS_MAX);
            }
          }
        });
  }

  private static void join(List<Thread> threads) {
    for (Thread thread : threads) {
      try {
        if (!thread.join(Db.PATIENCE)) {
          throw new IllegalStateException(thread.getName() + " does not end");
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new IllegalStateException(e);
      }
    }
  }

  // ---- Faults ----

  private void injectFaults(Db db, History history) {
    Nemesis nemesis = new Nemesis(db, history, plan.calm(), nemesisRandom.split());
    SplittableRandom choice = nemesisRandom.split();
    long end = System.nanoTime() + plan.lasts().toNanos();
    boolean whole = true;
    for (int i = 0; whole && plan.allowsAnotherFault(i, System.nanoTime() >= end); i++) {
      if (plan.faults().isEmpty()) {
        break;
      }
      int which = plan.inOrder() ? i % plan.faults().size() : choice.nextInt(plan.faults().size());
      Fault fault = plan.faults().get(which);
      // A mutant's bug may hide the very sign that a fault has struck.
      int attempts = plan.inOrder() && plan.mutant() == null ? FAULT_ATTEMPTS_MAX : 1;
      do {
        System.out.printf("%5.0f s  %s%n", history.now() / 1e9, fault.name());
        whole = nemesis.injectFault(fault);
      } while (whole && nemesis.missed() && --attempts > 0 && System.nanoTime() < end);
    }
    if (whole && !plan.faults().isEmpty()) {
      Db.pause(AFTER_LAST_FAULT);
    }
    while (whole && plan.faults().isEmpty() && System.nanoTime() < end) {
      LockSupport.parkNanos(PAUSE_NANOS_MAX);
    }
  }

  // ---- The end ----

  private void finalReads(Db db, History history, Registry registry) {
    for (Node node : db.nodes()) {
      history.add(
          Integer.MAX_VALUE,
          Operation.Type.OK,
          "disk",
          node.name(),
          JSON.createObjectNode()
              .put("bytes", node.bytesOnDisk())
              .put("lmdb_bytes", node.lmdbBytesOnDisk()));
    }
    // An idle cluster still commits occasionally, so it takes a few reads to see all nodes at one
    // index.
    for (int i = 0; i < SAME_INDEX_TRIES && !areAtOneIndex(db); i++) {
      Db.pause(Duration.ofMillis(250));
    }
    for (int i = 0; i < SAME_INDEX_TRIES; i++) {
      long before = highestIndex(db);
      boolean all = db.nodes().stream().allMatch(node -> registry.read(node, Integer.MAX_VALUE));
      if (all && before == highestIndex(db)) {
        return;
      }
    }
  }

  private static boolean areAtOneIndex(Db db) {
    return indexes(db).distinct().count() == 1;
  }

  private static long highestIndex(Db db) {
    return indexes(db).max().orElse(-1);
  }

  private static java.util.stream.LongStream indexes(Db db) {
    return db.nodes().stream()
        .map(node -> node.client().get("/v1/cluster?consistency=local").body().path("members"))
        .flatMap(members -> java.util.stream.StreamSupport.stream(members.spliterator(), false))
        .mapToLong(member -> member.path("applied_index").asLong(-1));
  }
}
