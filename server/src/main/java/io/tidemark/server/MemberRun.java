package io.tidemark.server;

import io.tidemark.core.value.NodeName;
import io.tidemark.node.config.identity.StartRefusedException;
import io.tidemark.node.support.certificate.ReloadRequests;
import io.tidemark.server.command.ExitCode;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs one member from startup to process exit.
 *
 * <p>SIGTERM or SIGINT starts the JVM's shutdown, which would exit with code 143. The shutdown hook
 * therefore waits for the main thread to drain the member, and then halts with our own code. A
 * signal during startup halts the process immediately, which is safe because a member tolerates a
 * crash at any point. SIGHUP only reloads the certificates.
 */
final class MemberRun {
  private static final Logger LOG = LoggerFactory.getLogger(MemberRun.class);
  private static final long DRAIN_SLACK_MILLIS_MAX = 500;

  /** Starts a voter or an issuer. */
  @FunctionalInterface
  interface Launch {
    Member start() throws StartRefusedException, InterruptedException;
  }

  private enum Phase {
    STARTING,
    RUNNING,
    REFUSED
  }

  private final IntConsumer halt;
  private final AtomicReference<Phase> phase = new AtomicReference<>(Phase.STARTING);
  private final CountDownLatch stopRequested = new CountDownLatch(1);
  private final CountDownLatch drained = new CountDownLatch(1);
  private volatile ExitCode result = ExitCode.FAILED;

  /**
   * @param halt halts the process with the given code
   */
  MemberRun(IntConsumer halt) {
    this.halt = halt;
  }

  /**
   * Starts a member, waits for a signal, then drains it.
   *
   * @throws StartRefusedException if the member must not run
   */
  ExitCode run(NodeName name, long drainMillisMax, Launch start)
      throws StartRefusedException, InterruptedException {
    HangupSignal.install();
    ReloadRequests.PROCESS.addListener(() -> LOG.info("SIGHUP: reloading any certificates"));
    Runtime.getRuntime()
        .addShutdownHook(new Thread(() -> onShutdown(drainMillisMax), "tidemark-stop"));
    Member member;
    try {
      member = start.start();
    } catch (StartRefusedException e) {
      phase.set(Phase.REFUSED);
      throw e;
    }
    phase.set(Phase.RUNNING);
    stopRequested.await();
    LOG.info("stopping {}: draining for at most {} ms", name, drainMillisMax);
    boolean inTime = member.drain();
    if (inTime) {
      LOG.info("stopped {}", name);
    } else {
      LOG.warn("{} could not drain in time; its unused IDs are burned", name);
    }
    result = inTime ? ExitCode.OK : ExitCode.FAILED;
    drained.countDown();
    return result;
  }

  private void onShutdown(long drainMillisMax) {
    stopRequested.countDown();
    switch (phase.get()) {
      case REFUSED -> {
        // The process is already exiting with the refusal's code.
      }
      case STARTING -> halt.accept(ExitCode.OK.code());
      case RUNNING -> {
        awaitDrained(drainMillisMax + DRAIN_SLACK_MILLIS_MAX);
        halt.accept(result.code());
      }
    }
  }

  private void awaitDrained(long millisMax) {
    try {
      if (!drained.await(millisMax, TimeUnit.MILLISECONDS)) {
        LOG.warn("gave up draining after {} ms", millisMax);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
