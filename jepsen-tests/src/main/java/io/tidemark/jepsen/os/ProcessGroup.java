package io.tidemark.jepsen.os;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/** Runs a command in its own process group, which ends with the command or with this JVM. */
public final class ProcessGroup {
  private static final Duration CLEANUP_MAX = Duration.ofMinutes(1);
  private static final Duration POLL = Duration.ofMillis(200);

  private ProcessGroup() {}

  /**
   * Returns whether the command succeeded in time.
   *
   * @throws InterruptedException if this JVM is shutting down, whatever the command's exit code
   */
  public static boolean run(ProcessBuilder builder, Duration atMost)
      throws IOException, InterruptedException {
    Process leader =
        builder
            .command(Stream.concat(Stream.of("setsid"), builder.command().stream()).toList())
            .start();
    Thread atExit = new Thread(() -> end(leader));
    try {
      Runtime.getRuntime().addShutdownHook(atExit);
      leader.getOutputStream().close();
      boolean exited = leader.waitFor(atMost.toMillis(), TimeUnit.MILLISECONDS);
      Runtime.getRuntime().removeShutdownHook(atExit);
      end(leader);
      return exited && leader.exitValue() == 0;
    } catch (IllegalStateException e) {
      throw new InterruptedException(e.getMessage());
    }
  }

  private static void end(Process leader) {
    long deadline = System.nanoTime() + CLEANUP_MAX.toNanos();
    for (boolean alive = signal(leader, "TERM"); alive; alive = signal(leader, "0")) {
      if (System.nanoTime() > deadline) {
        signal(leader, "KILL");
        return;
      }
      LockSupport.parkNanos(POLL.toNanos());
    }
  }

  /** Returns whether the group still has a process. */
  private static boolean signal(Process leader, String signal) {
    String kill = "kill -%s -- -%d".formatted(signal, leader.pid());
    return Shell.tryRun(List.of("bash", "-c", kill)).exitCode() == 0;
  }
}
