package io.tidemark.integration;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** One node: its process, when it runs, and its files. */
final class RealNode {
  private static final Duration POLL = Duration.ofMillis(50);

  private final String name;
  private final int httpPort;
  private final int raftPort;
  private final Path directory;
  private final Map<String, String> variables = new HashMap<>();
  private final List<String> flags = new ArrayList<>();
  private volatile Path launcher = RealProcess.launcher();
  private volatile String key = "";
  private @Nullable RealProcess process;

  RealNode(String name, int httpPort, int raftPort, Path directory) {
    this.name = name;
    this.httpPort = httpPort;
    this.raftPort = raftPort;
    this.directory = directory;
  }

  String name() {
    return name;
  }

  int httpPort() {
    return httpPort;
  }

  int raftPort() {
    return raftPort;
  }

  Path dataDir() {
    return directory.resolve(name);
  }

  Path log() {
    return directory.resolve(name + ".log");
  }

  String logText() {
    try {
      return Files.exists(log()) ? Files.readString(log()) : "";
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Environment variables from the next start on. */
  Map<String, String> variables() {
    return variables;
  }

  /** Flags of {@code server} from the next start on. */
  List<String> flags() {
    return flags;
  }

  /** The launcher of the distribution that it runs from the next start on. */
  void launchBy(Path other) {
    launcher = other;
  }

  /** The key that {@link #get} and {@link #put} show from now on. */
  void show(String other) {
    key = other;
  }

  /** The key that {@link #get} and {@link #put} show; empty for none. */
  String key() {
    return key;
  }

  /** The arguments of {@code tidemark} that start this node. */
  List<String> serverArguments(String peers) {
    List<String> arguments =
        new ArrayList<>(
            List.of(
                "server",
                "--name",
                name,
                "--data-dir",
                dataDir().toString(),
                "--http",
                "127.0.0.1:" + httpPort,
                "--raft",
                "127.0.0.1:" + raftPort,
                "--peers",
                peers));
    arguments.addAll(flags);
    return arguments;
  }

  void start(String peers) {
    start(serverArguments(peers));
  }

  /** Starts this node as an issuer of the cluster with the given voters. */
  void startIssuer(String peers) {
    List<String> arguments =
        new ArrayList<>(
            List.of("issuer", "--name", name, "--http", "127.0.0.1:" + httpPort, "--peers", peers));
    arguments.addAll(flags);
    start(arguments);
  }

  private void start(List<String> arguments) {
    arguments.add("--exit-on-stdin-close");
    Map<String, String> environment = new HashMap<>(variables);
    if (!Scale.FULL && launcher.equals(RealProcess.launcher())) {
      // A node lives for seconds here, too briefly to recover the CPU time that C2 takes, or
      // that of C1's deeper inlining.
      environment.putIfAbsent(
          "TIDEMARK_JAVA_OPTS",
          "-XX:TieredStopAtLevel=1 -XX:C1MaxInlineSize=10 -XX:C1MaxInlineLevel=3");
    }
    process = RealProcess.start(launcher, log(), environment, arguments);
  }

  RealProcess process() {
    RealProcess running = process;
    if (running == null) {
      throw new IllegalStateException(name + " was never started");
    }
    return running;
  }

  boolean isAlive() {
    return process != null && process.isAlive();
  }

  /** SIGKILL, if it runs. */
  void kill() {
    if (isAlive()) {
      process().kill();
    }
  }

  /** Removes everything that the node remembers. */
  void wipe() {
    removeTree(dataDir());
    removeTree(RealProcess.stateHome(log()));
  }

  static void removeTree(Path root) {
    if (!Files.exists(root)) {
      return;
    }
    try (Stream<Path> files = Files.walk(root)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.deleteIfExists(file);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Whether the node says that it can issue; false also if it says nothing. */
  boolean isReady() {
    return answersOk("/health/readiness");
  }

  void awaitReady(Duration atMost) {
    await(atMost, "ready", this::isReady);
  }

  /** Waits for a condition; fails at once if the process ends. A timeout quotes the readiness. */
  void await(Duration atMost, String what, BooleanSupplier condition) {
    try {
      Awaitility.await()
          .atMost(atMost)
          .pollInterval(POLL)
          .pollDelay(Duration.ZERO)
          .until(() -> !isAlive() || condition.getAsBoolean());
    } catch (ConditionTimeoutException e) {
      throw new AssertionError(
          "%s was not %s within %d s; its readiness: %s"
              .formatted(name, what, atMost.toSeconds(), readiness()),
          e);
    }
    if (!isAlive()) {
      throw new AssertionError(
          "%s ended with exit code %d before it was %s"
              .formatted(name, process().exitCode(), what));
    }
  }

  private String readiness() {
    try {
      return tryCall("GET", "/health/readiness", Map.of(), null).body().strip();
    } catch (IOException e) {
      return e.toString();
    }
  }

  private boolean answersOk(String path) {
    try {
      return tryCall("GET", path, Map.of(), null).ok();
    } catch (IOException e) {
      return false;
    }
  }

  /** One call on a connection of its own. */
  Answer tryCall(String method, String path, Map<String, String> headers, @Nullable String body)
      throws IOException {
    try (Connection connection = Connection.open(httpPort)) {
      return connection.send(Connection.request(method, path, headers, body));
    }
  }

  /** One call on a connection of its own that must be answered. */
  Answer call(String method, String path, Map<String, String> headers, @Nullable String body) {
    try {
      return tryCall(method, path, headers, body);
    } catch (IOException e) {
      throw new AssertionError("%s %s on %s was not answered".formatted(method, path, name), e);
    }
  }

  Answer get(String path) {
    return call("GET", path, showing(key), null);
  }

  Answer put(String path, String body) {
    return call("PUT", path, showing(key), body);
  }

  /** The headers of a request that shows a key, if there is one. */
  static Map<String, String> showing(String key) {
    return key.isEmpty() ? Map.of() : Map.of("Authorization", "Bearer " + key);
  }

  Answer generate(String body) {
    return call("POST", "/generate", Map.of(), body);
  }

  /** One ID. */
  String issue(IdKind kind) {
    Answer answer = generate(kind.one());
    if (!answer.ok()) {
      throw new AssertionError("%s did not issue: %s".formatted(name, answer));
    }
    return answer.json().path("id").asString();
  }

  JsonNode cluster() {
    return get("/v1/cluster").json();
  }

  @Override
  public String toString() {
    return name;
  }
}
