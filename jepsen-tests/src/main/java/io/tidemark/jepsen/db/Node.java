package io.tidemark.jepsen.db;

import io.tidemark.jepsen.client.ApiKey;
import io.tidemark.jepsen.client.NodeClient;
import io.tidemark.jepsen.client.RedisClient;
import io.tidemark.jepsen.history.Operation;
import io.tidemark.jepsen.os.Disk;
import io.tidemark.jepsen.os.DiskStalls;
import io.tidemark.jepsen.os.FakeClock;
import io.tidemark.jepsen.os.FsyncedFiles;
import io.tidemark.jepsen.os.Network;
import io.tidemark.jepsen.os.Shell;
import io.tidemark.jepsen.os.Volume;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One node under test: its host, its files, and its process while it has one. */
public final class Node {
  /** The HTTP port of every node. Each node has its own address. */
  public static final int HTTP_PORT = 8080;

  /** The Redis port of every node. */
  private static final int REDIS_PORT = 6379;

  /** The Raft port of every node. */
  public static final int RAFT_PORT = 7400;

  /** The {@code monotonic} namespace that {@link #serves} probes. */
  public static final String PROBE = "probe";

  private static final long END_SECONDS_MAX = 60;
  private static final String UNCACHED_HISTORY =
      "-Dtidemark.history.cache.mib=0 -Dtidemark.scrub.delay.seconds=1";

  private final String name;
  private final Network network;
  private final HttpClient http;
  private final ApiKey key;
  private final DbPlan plan;
  private final Path home;
  private final Path dataDir;
  private final Path log;
  private final Supplier<List<String>> flags;
  private final NodeClient client;
  private final @Nullable HostNames hostNames;
  private final @Nullable FakeClock clock;
  private final @Nullable Disk disk;
  private final @Nullable Volume volume;
  private final @Nullable FsyncedFiles fsynced;
  private final @Nullable DiskStalls stalls;
  private volatile NodeClient service;
  private @Nullable Process process;
  private boolean ended;
  private volatile String javaOptions = "";
  private CompletableFuture<Long> endedNanos = new CompletableFuture<>();

  /**
   * Creates a node without starting it.
   *
   * @param home a new directory, which may become a file system of its own
   * @param flags supplies the flags for each start, in addition to those of the plan
   */
  Node(
      String name,
      Network network,
      DbPlan plan,
      Path home,
      Path log,
      HttpClient http,
      ApiKey key,
      Supplier<List<String>> flags) {
    this.name = name;
    this.http = http;
    this.key = key;
    this.network = network;
    this.plan = plan;
    this.home = home;
    this.dataDir = home.resolve("state");
    this.log = log;
    this.flags = flags;
    this.client = new NodeClient(http, key, httpAddress());
    this.service = client;
    this.hostNames = plan.hostNames() ? new HostNames(beside(".hosts")) : null;
    this.clock = plan.fakeClocks() ? new FakeClock(beside(".clock")) : null;
    this.stalls = plan.diskStalls() ? new DiskStalls(beside(".stalls")) : null;
    this.disk =
        plan.dataMebibytes() > 0 && !isIssuer() ? Disk.mount(home, plan.dataMebibytes()) : null;
    this.volume = plan.volumes() && !isIssuer() ? Volume.mount(home) : null;
    this.fsynced =
        plan.powerCuts() && !isIssuer()
            ? FsyncedFiles.of(home.resolveSibling(Db.FSYNC_LIBRARY), beside(".forced"))
            : null;
  }

  /** Returns the member name. */
  public String name() {
    return name;
  }

  private boolean isIssuer() {
    return name.startsWith(Operation.ISSUER_PREFIX);
  }

  /** Host and port of HTTP. */
  public String httpAddress() {
    return "%s:%d".formatted(network.addressOf(name), HTTP_PORT);
  }

  /** Host and port of Raft. */
  public String raftAddress() {
    return "%s:%d".formatted(plan.hostNames() ? name : host(), RAFT_PORT);
  }

  /** The address of its machine. */
  public String host() {
    return network.addressOf(name);
  }

  /** Returns this node's entry in {@code --peers}. */
  String peer() {
    return name + "=" + raftAddress();
  }

  /** Bytes that its data directory takes on disk. */
  public long bytesOnDisk() {
    if (!Files.exists(dataDir)) {
      return 0; // A restore failed.
    }
    // It warns and fails if the node deletes a file meanwhile, but still ends with the total.
    String output =
        Shell.tryRun(List.of("du", "-s", "--block-size=1", dataDir.toString())).output();
    return Long.parseLong(output.lines().toList().getLast().split("\\s+", 2)[0]);
  }

  /** Returns the part of {@link #bytesOnDisk} that LMDB's files take. */
  public long lmdbBytesOnDisk() {
    String live = dataDir.resolve("replica/live").toString();
    return Shell.tryRun(List.of("find", live, "-name", "data.mdb", "-printf", "%k\\n"))
        .output()
        .lines()
        .filter(line -> line.matches("\\d+")) // The others are warnings about missing files.
        .mapToLong(kibibytes -> Long.parseLong(kibibytes) << 10)
        .sum();
  }

  /** Returns the data directory. */
  public Path dataDir() {
    return dataDir;
  }

  /** Returns the directory of the snapshots' checkpoints. */
  public Path checkpoints() {
    return dataDir.resolve("replica/checkpoints");
  }

  /** Returns a path outside the data directory, possibly on another file system. */
  public Path beside(String suffix) {
    return home.resolveSibling(name + suffix);
  }

  /** Returns the log file. */
  public Path log() {
    return log;
  }

  /** Returns a client that connects directly from the clients' host. */
  public NodeClient client() {
    return client;
  }

  public RedisClient redis() {
    return new RedisClient(network.addressOf(name), REDIS_PORT, key);
  }

  /** Returns the client that workloads use, which goes through the proxy if one is set. */
  public NodeClient service() {
    return service;
  }

  /** Routes client requests through this address. */
  public void serveThrough(String address) {
    service = new NodeClient(http, key, address);
  }

  /** Routes client requests directly to the node again. */
  public void serveDirectly() {
    service = client;
  }

  /**
   * Simulates a power cut: kills the node and discards everything that was not fsynced.
   *
   * @throws IllegalStateException if the plan has no power cuts
   */
  public void cutPower() {
    if (fsynced == null) {
      throw new IllegalStateException("this run does not record what its nodes fsync");
    }
    kill();
    fsynced.cutPower(dataDir);
  }

  /** Treats the current contents of the data directory, which the harness wrote, as durable. */
  public void assumeFsynced() {
    if (fsynced != null) {
      fsynced.assumeFsynced(dataDir);
    }
  }

  /**
   * Returns the hosts file with which the node resolves its peers.
   *
   * @throws IllegalStateException if the plan has no host names
   */
  public HostNames hostNames() {
    if (hostNames == null) {
      throw new IllegalStateException("the nodes of this run use IP addresses");
    }
    return hostNames;
  }

  /**
   * Returns the node's wall clock.
   *
   * @throws IllegalStateException if the plan has no clocks that can be changed
   */
  public FakeClock clock() {
    if (clock == null) {
      throw new IllegalStateException("the nodes of this run use the real clock");
    }
    return clock;
  }

  /**
   * The file system of its data directory.
   *
   * @throws IllegalStateException if the plan has none
   */
  public Disk disk() {
    if (disk == null) {
      throw new IllegalStateException("the nodes of this run have no disks of their own");
    }
    return disk;
  }

  /** Returns its file system that can be frozen, which the plan must provide. */
  public Volume volume() {
    return Objects.requireNonNull(volume, "the disks of this run can't be frozen");
  }

  /** Returns the control of its file I/O, which the plan must provide. */
  public DiskStalls stalls() {
    return Objects.requireNonNull(stalls, "the disks of this run can't stall");
  }

  /** Sets JVM options for later starts. */
  public void setJavaOptions(String options) {
    javaOptions = options;
  }

  synchronized void start(String peers, List<String> more) {
    if (isAlive()) {
      throw new IllegalStateException(name + " runs already");
    }
    ended = false;
    Process started = start(name, dataDir, 0, peers, more, log);
    process = started;
    endedNanos = started.onExit().thenApply(exited -> System.nanoTime());
  }

  /**
   * Starts a second process with a copy of the data directory, as a careless operator might: on the
   * same machine, at the next ports.
   */
  public Process startTwin(Path copy, String peers) {
    return start(name, copy, 1, peers, List.of(), log.resolveSibling(name + "-twin.log"));
  }

  /** Starts a new cluster on another host, whose only node has this node's name. */
  public Process startNamesake(String host, Path directory) {
    String peers = "%s=%s:%d".formatted(name, network.addressOf(host), RAFT_PORT);
    List<String> throwaway = List.of("--cluster-id-file", "none");
    return start(host, directory, 0, peers, throwaway, log.resolveSibling(name + "-namesake.log"));
  }

  private Process start(
      String host, Path directory, int portsLater, String peers, List<String> more, Path output) {
    List<String> command = new ArrayList<>(network.on(host));
    // Linux shares the CPU equally between sessions, if autogroup is on and they are in the root
    // CPU cgroup (see sched(7)). Otherwise the single thread of a starting node competes with every
    // thread of the busy nodes.
    command.add("setsid");
    command.addAll(Launch.words(plan));
    command.addAll(
        List.of(
            isIssuer() ? "issuer" : "server",
            "--name",
            name,
            "--http",
            "%s:%d".formatted(network.addressOf(host), HTTP_PORT + portsLater),
            "--redis",
            "%s:%d".formatted(network.addressOf(host), REDIS_PORT + portsLater),
            "--peers",
            peers,
            "--exit-on-stdin-close"));
    if (!isIssuer()) {
      String raft = "%s:%d".formatted(network.addressOf(host), RAFT_PORT + portsLater);
      command.addAll(List.of("--data-dir", directory.toString(), "--raft", raft));
      command.addAll(plan.flags());
    }
    command.addAll(flags.get());
    command.addAll(more);
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(output.toFile()));
    builder
        .environment()
        .keySet()
        .removeIf(
            variable -> variable.startsWith("TIDEMARK_") && !variable.equals("TIDEMARK_JAVA_OPTS"));
    builder.environment().put("XDG_STATE_HOME", stateHome().toString());
    if (!javaOptions.isEmpty()) {
      builder.environment().put("JDK_JAVA_OPTIONS", javaOptions);
    }
    Bucket.setCredentials(builder.environment());
    if (hostNames != null) {
      builder.environment().putAll(hostNames.variables());
    }
    if (plan.uncachedHistory()) {
      builder.environment().put("JAVA_TOOL_OPTIONS", UNCACHED_HISTORY);
    }
    List<String> libraries = new ArrayList<>();
    if (clock != null) {
      libraries.add(clock.library().toString());
      builder.environment().putAll(clock.variables());
    }
    if (stalls != null) {
      libraries.add(stalls.library().toString());
      builder.environment().putAll(stalls.variables());
    }
    if (fsynced != null) {
      libraries.add(fsynced.library().toString());
      builder.environment().putAll(fsynced.variables());
    }
    if (!libraries.isEmpty()) {
      builder.environment().put("LD_PRELOAD", String.join(":", libraries));
    }
    try {
      return builder.start();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns whether the process exists, even if it is paused. */
  public synchronized boolean isAlive() {
    return process != null && process.isAlive();
  }

  /** Returns the id of its last process. */
  public synchronized long pid() {
    return Objects.requireNonNull(process, "it never ran").pid();
  }

  /** Returns whether the node reports that it is ready. */
  public boolean isReady() {
    return isAlive() && client.isReady();
  }

  /**
   * Returns whether the node can issue both IDs that need a quorum now and time-based IDs from
   * memory.
   */
  public boolean serves() {
    return isReady() && issues(client);
  }

  /** Sends the requests of {@link #serves} to any process. */
  public static boolean issues(NodeClient client) {
    return client.post("/generate", "{\"namespace\":\"%s\"}".formatted(PROBE)).isOk()
        && client.post("/generate", "{\"format\":\"uuid7\"}").isOk()
        && client.post("/generate", "{\"format\":\"snowflake\"}").isOk();
  }

  /** Sends SIGKILL and waits for the process to exit. */
  public void kill() {
    Process running = toEnd();
    if (running != null) {
      running.destroyForcibly();
      end(running);
    }
  }

  /** Sends SIGTERM and waits for the process to exit. */
  public int terminate() {
    Process running = toEnd();
    if (running == null) {
      return 0;
    }
    running.toHandle().destroy(); // Process.destroy would close its input as well.
    return end(running);
  }

  /** SIGSTOP. */
  public void stop() {
    signal("STOP");
  }

  /** SIGCONT. */
  public void resume() {
    signal("CONT");
  }

  private void signal(String which) {
    Process running = running();
    if (running != null) {
      Shell.run("kill", "-" + which, Long.toString(running.pid()));
    }
  }

  private synchronized @Nullable Process running() {
    return process != null && process.isAlive() ? process : null;
  }

  /** Returns the running process, if any, and records that the harness is stopping it. */
  private synchronized @Nullable Process toEnd() {
    ended |= isAlive();
    return running();
  }

  /** Returns a human-readable dump of the node's connections and threads. */
  public String state() {
    return network.state(name) + threads(process);
  }

  /** Returns a thread dump of a node's process. */
  public static String threads(@Nullable Process process) {
    if (process == null || !process.isAlive()) {
      return "it does not run\n";
    }
    String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
    return Shell.tryRun(List.of(jcmd, Long.toString(process.pid()), "Thread.print")).output();
  }

  /** Returns whether the harness stopped the last process. */
  public synchronized boolean wasEnded() {
    return ended;
  }

  /** When its last process ended, by {@link System#nanoTime}; now if that is not known yet. */
  public synchronized long endedNanos() {
    return endedNanos.getNow(System.nanoTime());
  }

  /** The exit code of its last process; null while it runs or if it never ran. */
  public synchronized @Nullable Integer exitCode() {
    return process == null || process.isAlive() ? null : process.exitValue();
  }

  private static int end(Process process) {
    try {
      if (!process.waitFor(END_SECONDS_MAX, TimeUnit.SECONDS)) {
        throw new IllegalStateException("process %d does not exit".formatted(process.pid()));
      }
      return process.exitValue();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  private Path stateHome() {
    return beside(".state-home").toAbsolutePath();
  }

  /**
   * Deletes all of the node's data, and its record of the cluster, as a new machine has neither.
   */
  public void wipe() {
    wipeData();
    removeBelow(stateHome());
  }

  /** Empties the data directory, and keeps what the node has recorded outside it. */
  public void wipeData() {
    removeBelow(dataDir);
  }

  /** Deletes the contents of a directory. */
  public static void removeBelow(Path directory) {
    if (Files.exists(directory)) {
      Shell.run("find", directory.toString(), "-mindepth", "1", "-delete");
    }
  }

  /** Deletes a file, or a directory recursively. */
  public static void remove(Path directory) {
    removeBelow(directory);
    try {
      Files.deleteIfExists(directory);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Copies the data directory. */
  public void copyTo(Path copy) {
    Shell.run("cp", "-a", dataDir.toString(), copy.toString());
  }

  /** Replaces the contents of the data directory with a copy, which is then deleted. */
  public void replaceDataWith(Path copy) {
    wipeData();
    Shell.run("cp", "-a", copy + "/.", dataDir.toString());
    assumeFsynced();
    remove(copy);
  }

  void close() {
    Process running = toEnd();
    if (running != null) {
      running.destroyForcibly();
    }
    if (volume != null) {
      volume.close(); // A process that waits for a frozen file system can't exit.
    }
    if (running != null) {
      end(running);
    }
    if (disk != null) {
      disk.unmount();
    }
  }

  @Override
  public String toString() {
    return name;
  }
}
