package io.tidemark.client;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The process of a node for tests. It ends with this JVM, also if that is killed. Its standard
 * error is copied to this JVM's. Thread-safe once it has started.
 */
final class TestNodeProcess {
  private static final String LAUNCHER = "tidemark";
  private static final int LOG_LINES_MAX = 100;
  private static final Duration END_MAX = Duration.ofSeconds(5);

  private final Process process;
  private final Deque<String> log = new ArrayDeque<>();
  private final Thread logReader;
  private String url = "";
  private String redisUrl = "";
  private String rootKey = "";

  private TestNodeProcess(Process process) {
    this.process = process;
    this.logReader = Transport.daemons("tidemark-test-node-log-").newThread(this::readLog);
  }

  /**
   * Finds the command {@code tidemark}.
   *
   * @param setting the system property {@code tidemark.home}; empty if it is not set
   */
  static Path findLauncher(String setting, Map<String, String> environment) {
    String home = setting.isEmpty() ? environment.getOrDefault("TIDEMARK_HOME", "") : setting;
    Stream<String> directories =
        home.isEmpty()
            ? Stream.of(environment.getOrDefault("PATH", "").split(File.pathSeparator, -1))
            : Stream.of(home);
    String named = setting.isEmpty() ? "TIDEMARK_HOME" : "the system property tidemark.home";
    return directories
        .filter(directory -> !directory.isEmpty())
        .map(directory -> Path.of(directory, LAUNCHER).toAbsolutePath())
        .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
        .findFirst()
        .orElseThrow(() ->
            new IllegalStateException(
                home.isEmpty()
                    ? "this test needs the command 'tidemark'; put it on the PATH, or set"
                        + " TIDEMARK_HOME or the system property tidemark.home to its directory"
                    : "%s is %s, which has no command 'tidemark'; set it to the directory of an unpacked release"
                        .formatted(named, home)));
  }

  /**
   * Starts a node, and waits until it serves.
   *
   * @throws IllegalStateException with the node's standard error, if it doesn't
   */
  static TestNodeProcess start(Path launcher, @Nullable Path definitions, Duration patience) {
    List<String> command = new ArrayList<>(List.of(launcher.toString(), "demo", "--nodes", "1"));
    command.addAll(List.of("--http-port", "0", "--redis-port", "0", "--access", "-o", "json"));
    if (definitions != null) {
      command.addAll(List.of("--apply", definitions.toString()));
    }
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.environment().putIfAbsent("JAVA_HOME", System.getProperty("java.home"));
    TestNodeProcess node;
    try {
      node = new TestNodeProcess(builder.start());
    } catch (IOException e) {
      throw new IllegalStateException("can't run %s: %s".formatted(launcher, e.getMessage()), e);
    }
    node.logReader.start();
    Runtime.getRuntime().addShutdownHook(new Thread(node::stop, "tidemark-test-node-stop"));
    node.awaitAddresses(launcher, patience);
    return node;
  }

  String url() {
    return url;
  }

  String redisUrl() {
    return redisUrl;
  }

  String rootKey() {
    return rootKey;
  }

  /** Returns an exception that shows the end of the node's standard error. */
  IllegalStateException failure(String reason, @Nullable Throwable cause) {
    synchronized (log) {
      return new IllegalStateException(
          log.isEmpty() ? reason : reason + "; the node wrote:\n" + String.join("\n", log), cause);
    }
  }

  private void awaitAddresses(Path launcher, Duration patience) {
    FutureTask<@Nullable String> firstLine =
        new FutureTask<>(() -> process.inputReader(StandardCharsets.UTF_8).readLine());
    Transport.daemons("tidemark-test-node-output-").newThread(firstLine).start();
    String fault;
    try {
      String line = firstLine.get(patience.toMillis(), TimeUnit.MILLISECONDS);
      if (line != null) {
        JsonObject addresses = JsonObject.parse(line);
        url = addresses.requiredText("http");
        redisUrl = addresses.requiredText("redis");
        rootKey = addresses.requiredText("root_key");
        return;
      }
      fault =
          process.waitFor(END_MAX)
              ? "exited with code " + process.exitValue()
              : "closed its output";
    } catch (TimeoutException _) {
      fault = "did not serve within %d s".formatted(patience.toSeconds());
    } catch (ExecutionException | MalformedResponseException e) {
      fault = "printed no addresses (%s)".formatted(e.getMessage());
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      fault = "was still starting when the test was interrupted";
    }
    stop();
    throw failure("the test node of %s %s".formatted(launcher, fault), null);
  }

  private void readLog() {
    try (BufferedReader lines = process.errorReader(StandardCharsets.UTF_8)) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        synchronized (log) {
          if (log.size() == LOG_LINES_MAX) {
            log.removeFirst();
          }
          log.addLast(line);
        }
        System.err.println(line);
      }
    } catch (IOException _) {
      // The process has ended.
    }
  }

  /** Uses handles, because {@code Process.destroy} would close the pipe of the log. */
  private void stop() {
    process.descendants().forEach(ProcessHandle::destroy); // The launcher may be building.
    process.toHandle().destroy();
    try {
      if (!process.waitFor(END_MAX)) {
        process.toHandle().destroyForcibly();
      }
      var _ = logReader.join(END_MAX);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
