package io.tidemark.tools.cluster.change;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.tidemark.files.DurableFiles;
import io.tidemark.tools.CommandRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/** Whole nodes in this JVM, and their operator's commands. */
final class LocalCluster implements AutoCloseable {

  /** The limit for whatever has no promised duration. */
  static final Duration PATIENCE = Duration.ofMinutes(2);

  private final Path root;
  private final Setup setup;
  private final List<Machine> founders = new ArrayList<>();
  private final List<Machine> machines = new CopyOnWriteArrayList<>();
  private final List<String> history = new CopyOnWriteArrayList<>();
  private final long begunNanos = System.nanoTime();

  /** What a cluster has besides the default settings. */
  enum Setup {
    PLAIN,
    /** Peer TLS, encryption, the archive in {@code sync}, and snapshots to send to a new node. */
    SECURED
  }

  LocalCluster(Path root, Setup setup) {
    this.root = root;
    this.setup = setup;
  }

  void form(int voters) throws IOException {
    if (setup == Setup.SECURED) {
      Files.createDirectories(root.resolve("archive"));
      prepare("certs", "init", "--dir", root.resolve("certs").toString());
      prepare("encryption", "keygen", root.resolve("master.key").toString());
    }
    for (int i = 0; i < voters; i++) {
      founders.add(newMachine());
    }
    founders.forEach(founder -> founder.set("peers", peers(founders)).start());
  }

  /** Completes the setup, once the founders serve. */
  void finishSetup() {
    if (setup == Setup.SECURED) {
      complete("archive enable --mode sync");
      founders.forEach(founder -> complete("snapshot take " + founder));
    }
  }

  private static void prepare(String... command) {
    CommandRun run = CommandRun.run(command);
    assertEquals(0, run.exit(), run::toString);
  }

  /** Returns an empty machine with the next unused name. */
  Machine newMachine() {
    String name = "n" + (machines.size() + 1);
    if (setup == Setup.SECURED) {
      prepare("certs", "issue", "--dir", root.resolve("certs").toString(), name);
    }
    return newMachine(name);
  }

  /** Returns a machine with new addresses, and with the data directory of this name. */
  Machine newMachine(String name) {
    Machine machine = new Machine(name).set("data_dir", root.resolve(name));
    if (setup == Setup.SECURED) {
      Path certificates = root.resolve("certs").resolve(name);
      machine
          .set("peer_tls.mode", "required")
          .set("peer_tls.certificate", certificates.resolve("node.crt"))
          .set("peer_tls.key", certificates.resolve("node.key"))
          .set("peer_tls.authority", certificates.resolve("authority.crt"))
          .set("encryption_key_file", root.resolve("master.key"))
          .set("archive", root.resolve("archive").toUri());
    }
    machines.add(machine);
    return machine;
  }

  /** Starts a node that waits to be added, or that takes a founder's place under its name. */
  Machine startWaiting(Machine machine) {
    List<Machine> peers = new ArrayList<>(founders);
    peers.removeIf(founder -> founder.name().equals(machine.name()));
    peers.add(machine);
    machine.set("peers", peers(peers)).start();
    return machine;
  }

  Path newDirectory() {
    return root.resolve("disk-" + history.size());
  }

  static String peers(List<Machine> machines) {
    return machines.stream().map(each -> each + "=" + each.raftAddress()).collect(joining(","));
  }

  List<Machine> founders() {
    return founders;
  }

  /** Returns the machines that run Raft. */
  List<Machine> running() {
    return machines.stream().filter(machine -> machine.raft().isPresent()).toList();
  }

  Optional<Machine> leader() {
    return machines.stream().filter(Machine::leads).findFirst();
  }

  Machine awaitLeader() {
    return find("a leader", this::leader);
  }

  /** Returns the configuration in the most recent log of a running node. */
  Optional<RaftConfiguration> configuration() {
    return machines.stream()
        .flatMap(machine -> machine.raft().stream())
        .filter(raft -> raft.getRaftLog().getLastEntryTermIndex() != null)
        .max(Comparator.comparing(raft -> raft.getRaftLog().getLastEntryTermIndex()))
        .map(RaftServer.Division::getRaftConf);
  }

  /**
   * Returns whether a majority of the latest configuration runs; of both halves, if it is joint.
   */
  boolean hasMajority() {
    return configuration()
        .filter(latest -> hasMajority(latest.getCurrentPeers()))
        .map(RaftConfiguration::getPreviousPeers)
        .filter(previous -> previous.isEmpty() || hasMajority(previous))
        .isPresent();
  }

  private boolean hasMajority(Collection<RaftPeer> voters) {
    Set<String> names = names(voters);
    return 2 * running().stream().filter(each -> names.contains(each.name())).count()
        > names.size();
  }

  static Set<String> names(Collection<RaftPeer> peers) {
    return peers.stream().map(peer -> peer.getId().toString()).collect(Collectors.toSet());
  }

  /** Runs a command against the nodes that are up. */
  CommandRun run(String command) {
    String endpoints =
        machines.stream().filter(Machine::isUp).map(Machine::url).collect(joining(","));
    CommandRun run = CommandRun.run((command + " --endpoints " + endpoints).split(" "));
    note("%s: exit %d %s".formatted(command, run.exit(), run.err().lines().toList()));
    return run;
  }

  /** Repeats a command until it succeeds. */
  void complete(String command) {
    patiently(command, PATIENCE).until(() -> run(command).exit() == 0);
  }

  void await(String what, Duration limit, Callable<Boolean> condition) {
    patiently(what, limit).until(condition);
    note(what);
  }

  <T> T find(String what, Callable<Optional<T>> search) {
    return patiently(what, PATIENCE).until(search, Optional::isPresent).orElseThrow();
  }

  private static ConditionFactory patiently(String what, Duration limit) {
    return Awaitility.await(what)
        .atMost(limit)
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(100))
        .pollInSameThread()
        .dontCatchUncaughtExceptions();
  }

  static void crash(List<Machine> victims) {
    try (ExecutorService threads = Executors.newCachedThreadPool()) {
      victims.forEach(victim -> threads.execute(victim::crash));
    }
  }

  void note(String event) {
    history.add("%5.1f s  %s".formatted((System.nanoTime() - begunNanos) / 1e9, event));
  }

  /** Returns each node's state, and what has happened. */
  String describe() {
    return Stream.concat(machines.stream().map(Machine::describe), history.stream())
        .collect(joining("\n"));
  }

  @Override
  public void close() throws IOException {
    crash(machines);
    machines.forEach(Machine::discard);
    DurableFiles.deleteTree(root);
  }
}
