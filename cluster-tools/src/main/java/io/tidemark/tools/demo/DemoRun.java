package io.tidemark.tools.demo;

import io.tidemark.clock.Ticker;
import io.tidemark.server.command.ExitCode;
import io.tidemark.tools.definitions.DefinitionsException;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * Starts, monitors and stops the demo's processes. The main thread owns all state; signals and
 * process exits reach it through a queue.
 */
final class DemoRun {
  private static final long READY_MILLIS_MAX = 120_000;
  private static final long POLL_MILLIS = 250;
  private static final long GRACEFUL_MILLIS_MAX = 12_000;
  private static final long FORCED_MILLIS_MAX = 5_000;

  private sealed interface Event {
    /** A node's process exited. */
    record Ended(DemoNode node, int exitCode) implements Event {}

    /** Ctrl-C or SIGTERM. */
    record StopRequested() implements Event {}
  }

  private final List<DemoNode> nodes;
  private final DemoLauncher launcher;
  private final DemoScreen screen;
  private final DemoSetup setup;
  private final Ticker ticker;
  private final BlockingQueue<Event> events = new LinkedBlockingQueue<>();
  private final Map<DemoNode, Process> processes = new LinkedHashMap<>();

  /**
   * @param ticker a monotonic clock
   */
  DemoRun(
      List<DemoNode> nodes,
      DemoLauncher launcher,
      DemoScreen screen,
      DemoSetup setup,
      Ticker ticker) {
    this.nodes = List.copyOf(nodes);
    this.launcher = launcher;
    this.screen = screen;
    this.setup = setup;
    this.ticker = ticker;
  }

  /**
   * Runs until a stop is requested or no node is left, then waits for all processes to exit.
   *
   * @param directory closed after a clean stop, and kept after a failure
   */
  ExitCode run(DemoDirectory directory) throws IOException, InterruptedException {
    CountDownLatch finished = new CountDownLatch(1);
    Thread hook = new Thread(() -> onShutdown(finished), "tidemark-demo-stop");
    Runtime.getRuntime().addShutdownHook(hook);
    ExitCode result = ExitCode.FAILED;
    try {
      screen.say("starting %d nodes in %s".formatted(nodes.size(), directory.path()));
      for (DemoNode node : nodes) {
        start(node);
      }
      result = awaitReady(directory) ? watch() : ExitCode.FAILED;
      return result;
    } finally {
      setup.close();
      stopAll();
      if (result == ExitCode.OK) {
        directory.close();
      } else {
        screen.say("the files of the nodes are kept in " + directory.path());
      }
      finished.countDown();
    }
  }

  /** Exits with 0 after a signal, which is the normal way to stop the demo. */
  private void onShutdown(CountDownLatch finished) {
    if (finished.getCount() == 0) {
      return;
    }
    events.add(new Event.StopRequested());
    try {
      if (finished.await(GRACEFUL_MILLIS_MAX + 2 * FORCED_MILLIS_MAX, TimeUnit.MILLISECONDS)) {
        Runtime.getRuntime().halt(ExitCode.OK.code());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void start(DemoNode node) throws IOException {
    Process process = launcher.start(node);
    processes.put(node, process);
    Thread.ofVirtual().name("tidemark-demo-" + node.name()).start(() -> reportEnd(node, process));
  }

  private void reportEnd(DemoNode node, Process process) {
    try {
      events.add(new Event.Ended(node, process.waitFor()));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Waits for all nodes to become ready. Returns false if one exits or the wait times out. */
  private boolean awaitReady(DemoDirectory directory) throws InterruptedException {
    long started = ticker.nanos();
    Set<DemoNode> waiting = new LinkedHashSet<>(nodes);
    while (!waiting.isEmpty()) {
      Event event = events.poll(POLL_MILLIS, TimeUnit.MILLISECONDS);
      if (event instanceof Event.Ended(DemoNode node, int exitCode)) {
        showEnded(node, exitCode, 0);
        return false;
      }
      if (event != null) {
        events.add(event);
        return true;
      }
      long elapsedMillis = TimeUnit.NANOSECONDS.toMillis(ticker.nanos() - started);
      for (DemoNode node : List.copyOf(waiting)) {
        if (setup.isReady(node, directory.path(), screen::say)) {
          waiting.remove(node);
          screen.say("%s is ready after %.1f s".formatted(node.name(), elapsedMillis / 1_000.0));
        }
      }
      if (elapsedMillis > READY_MILLIS_MAX) {
        waiting.forEach(node ->
            screen.say(
                "%s was not ready within %d s; see %s"
                    .formatted(node.name(), READY_MILLIS_MAX / 1_000, node.log())));
        return false;
      }
    }
    return present(directory);
  }

  /** Sets up the ready cluster and shows it. Returns false if that fails. */
  private boolean present(DemoDirectory directory) throws InterruptedException {
    try {
      setup.prepareAccess(directory.path(), screen::say);
      setup.applyDefinitions();
    } catch (DefinitionsException e) {
      if (stopIsNext()) {
        return true;
      }
      screen.say(String.valueOf(e.getMessage()));
      return false;
    } catch (IOException e) {
      if (stopIsNext()) {
        return true;
      }
      screen.say("can't set up access: " + e.getMessage());
      return false;
    }
    Map<DemoNode, Long> pids = new LinkedHashMap<>();
    processes.forEach((node, process) -> pids.put(node, process.pid()));
    screen.showCluster(nodes, pids, setup);
    setup.startShop(screen);
    return true;
  }

  private ExitCode watch() throws InterruptedException {
    int running = nodes.size();
    while (running > 0) {
      switch (events.take()) {
        case Event.StopRequested() -> {
          screen.say("stopping");
          return ExitCode.OK;
        }
        case Event.Ended(DemoNode node, int exitCode) -> {
          running--;
          if (!stopIsNext()) {
            showEnded(node, exitCode, running);
          }
        }
      }
    }
    screen.say("no node is left");
    return ExitCode.FAILED;
  }

  private void showEnded(DemoNode node, int exitCode, int running) {
    screen.showEnded(node, exitCode);
    if (running > 0) {
      screen.say(
          running > nodes.size() / 2
              ? "the cluster goes on with %d of %d nodes".formatted(running, nodes.size())
              : "%d of %d nodes run: no majority, so they only issue what they hold"
                  .formatted(running, nodes.size()));
      screen.say(
          "to start it again, in another terminal: " + String.join(" ", launcher.command(node)));
    }
  }

  /** Returns whether a stop is pending. Nodes also get Ctrl-C, and may exit before we see it. */
  private boolean stopIsNext() throws InterruptedException {
    Event next = events.poll(POLL_MILLIS, TimeUnit.MILLISECONDS);
    if (next != null) {
      events.add(next);
    }
    return events.stream().anyMatch(event -> event instanceof Event.StopRequested);
  }

  /**
   * Stops all nodes, gracefully if possible. Uses process handles because {@code Process.destroy}
   * also closes the stdin pipe, which would halt the node at once.
   */
  private void stopAll() throws InterruptedException {
    List<Process> alive = processes.values().stream().filter(Process::isAlive).toList();
    alive.forEach(process -> process.toHandle().destroy());
    long deadline = ticker.nanos() + TimeUnit.MILLISECONDS.toNanos(GRACEFUL_MILLIS_MAX);
    for (Process process : alive) {
      long left = Math.max(0, deadline - ticker.nanos());
      if (!process.waitFor(left, TimeUnit.NANOSECONDS)) {
        screen.say("%s did not stop in time; killed".formatted(nameOf(process)));
        process.toHandle().destroyForcibly();
        process.waitFor(FORCED_MILLIS_MAX, TimeUnit.MILLISECONDS);
      }
    }
  }

  private String nameOf(Process process) {
    return processes.entrySet().stream()
        .filter(entry -> entry.getValue().equals(process))
        .map(entry -> entry.getKey().name())
        .findFirst()
        .orElseThrow();
  }
}
