package io.tidemark.tools.demo;

import io.tidemark.clock.Ticker;
import io.tidemark.node.config.LoadedConfig;
import io.tidemark.node.config.NodeConfig;
import io.tidemark.node.config.NodeConfigLoader;
import io.tidemark.node.config.identity.StartRefusedException;
import io.tidemark.server.EmbeddedProcess;
import io.tidemark.server.Member;
import io.tidemark.server.command.ExitCode;
import io.tidemark.tools.definitions.DefinitionsException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Runs one node in this process, until a signal arrives or the parent process ends.
 *
 * <p>The main thread starts and stops the node, and deletes its files. The shutdown hook waits for
 * that, and then halts with the main thread's exit code.
 */
final class SingleNodeRun {
  private static final long READY_SECONDS_MAX = 120;
  private static final long POLL_MILLIS = 10;
  private static final long STOP_SECONDS_MAX = 20;

  /** The node's files name its Raft address, so a free port that it was given must be reused. */
  static final String RAFT_PORT_FILE = "raft.port";

  private final Member.Start start;
  private final DemoScreen screen;
  private final Function<DemoNode, DemoSetup> setups;
  private final Ticker ticker;
  private final CompletableFuture<ExitCode> stop = new CompletableFuture<>();
  private final CompletableFuture<Integer> exitCode = new CompletableFuture<>();

  SingleNodeRun(
      Member.Start start, DemoScreen screen, Function<DemoNode, DemoSetup> setups, Ticker ticker) {
    this.start = start;
    this.screen = screen;
    this.setups = setups;
    this.ticker = ticker;
  }

  /**
   * Returns the exit code.
   *
   * @param dataDir where to keep the files; null to keep none
   */
  int run(DemoPorts ports, @Nullable Path dataDir, Map<String, String> environment)
      throws InterruptedException {
    EmbeddedProcess.prepare(environment);
    Runtime.getRuntime().addShutdownHook(new Thread(this::onShutdown, "tidemark-demo-stop"));
    ParentWatch.start(this::onShutdown);
    int code = ExitCode.FAILED.code();
    try {
      code =
          (dataDir == null
                  ? runInScratch(ports, environment)
                  : runIn(dataDir, ports, UnaryOperator.identity()))
              .code();
    } catch (StartRefusedException e) {
      screen.say(String.valueOf(e.getMessage()));
      code = e.kind().exitCode();
    } catch (IOException e) {
      screen.say("can't use the node's directory or ports: " + e);
    } finally {
      exitCode.complete(code);
    }
    return code;
  }

  private void onShutdown() {
    stop.complete(ExitCode.OK);
    EmbeddedProcess.halt(
        exitCode
            .completeOnTimeout(ExitCode.FAILED.code(), STOP_SECONDS_MAX, TimeUnit.SECONDS)
            .join());
  }

  private ExitCode runInScratch(DemoPorts ports, Map<String, String> environment)
      throws IOException, InterruptedException, StartRefusedException {
    String given = environment.getOrDefault("TMPDIR", "");
    Path temporary = Path.of(given.isEmpty() ? System.getProperty("java.io.tmpdir") : given);
    try (ScratchDirectory scratch = ScratchDirectory.create(temporary)) {
      return runIn(scratch.path(), ports, NodeConfig::asTemporary);
    }
  }

  private ExitCode runIn(Path given, DemoPorts ports, UnaryOperator<NodeConfig> lifetime)
      throws IOException, InterruptedException, StartRefusedException {
    Path directory = DemoDirectory.open(given).path();
    try (ReservedPorts reserved = new ReservedPorts()) {
      Path portFile = directory.resolve(RAFT_PORT_FILE);
      int raft = reserved.resolve(ports.raft() == 0 ? savedPort(portFile) : ports.raft());
      if (Files.notExists(portFile)) {
        Files.writeString(portFile, Integer.toString(raft));
      }
      Integer redis = ports.redis();
      DemoNode node =
          DemoNode.of(
              1,
              reserved.resolve(ports.http()),
              raft,
              redis == null ? null : reserved.resolve(redis),
              directory);
      return switch (NodeConfigLoader.load("", node.settings(List.of(node)), Map.of())) {
        case LoadedConfig.Valid valid -> serve(lifetime.apply(valid.config()), node, directory);
        case LoadedConfig.Refused refused -> {
          refused.faults().forEach(screen::say);
          yield ExitCode.USAGE;
        }
      };
    }
  }

  /** Returns 0 if none was saved. */
  private static int savedPort(Path file) throws IOException {
    String saved = Files.exists(file) ? Files.readString(file).strip() : "";
    return saved.matches("\\d{1,5}") ? Integer.parseInt(saved) : 0;
  }

  private ExitCode serve(NodeConfig config, DemoNode node, Path directory)
      throws InterruptedException, StartRefusedException {
    boolean restarted = Files.exists(node.dataDir());
    Member member = start.start(config);
    try {
      // On another thread, so that a stop doesn't wait for it.
      Thread.ofPlatform()
          .daemon()
          .name("tidemark-demo-setup")
          .uncaughtExceptionHandler((_, thrown) -> fail("can't set up the node: " + thrown))
          .start(() -> present(node, directory, restarted));
      return stop.join();
    } finally {
      member.drain();
    }
  }

  private void present(DemoNode node, Path directory, boolean restarted) {
    try (DemoSetup setup = setups.apply(node)) {
      long deadline = ticker.nanos() + TimeUnit.SECONDS.toNanos(READY_SECONDS_MAX);
      while (!setup.isReady(node, directory, screen::say)) {
        if (ticker.nanos() - deadline > 0) {
          fail("the node was not ready within %d s".formatted(READY_SECONDS_MAX));
          return;
        }
        Thread.sleep(POLL_MILLIS);
      }
      // In a new cluster, the root key revokes none, and it is shown anyway.
      setup.prepareAccess(directory, restarted ? screen::say : _ -> {});
      setup.applyDefinitions();
      if (!stop.isDone()) {
        screen.showNode(node, directory, setup);
      }
    } catch (DefinitionsException e) {
      fail(String.valueOf(e.getMessage()));
    } catch (IOException e) {
      fail("can't set up access: " + e.getMessage());
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private void fail(String reason) {
    if (!stop.isDone()) {
      screen.say(reason);
      stop.complete(ExitCode.FAILED);
    }
  }
}
