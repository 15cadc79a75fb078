package io.tidemark.http.edge;

import io.micronaut.http.ServerHttpRequest;
import io.micronaut.http.exceptions.ContentLengthExceededException;
import io.tidemark.core.value.TenantId;
import io.tidemark.http.problem.HttpProblems;
import io.tidemark.http.problem.ServerLimits;
import io.tidemark.importer.ContainerMemory;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.service.request.Requester.Work;
import io.tidemark.node.service.request.RunningRequest;
import io.tidemark.node.support.Ticker;
import jakarta.annotation.PreDestroy;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/**
 * Receives the files of authorized requests into memory, and processes them one at a time on a
 * platform thread. Virtual threads aren't preempted, so parsing would occupy the carriers that
 * issuing needs. Thread-safe.
 */
@Singleton
public final class Uploads {

  /** These two count the files that are arriving, waiting and being processed. */
  private static final int UPLOADS_MAX = 3;

  private static final int PER_TENANT_MAX = 2;

  private static final Duration ARRIVAL_MAX = Duration.ofSeconds(60);

  /** Shorter than a connection may be idle. */
  private static final Duration WORK_MAX = Duration.ofSeconds(100);

  private static final Problem STOPPING =
      Problem.unavailable(Problem.Code.DRAINING, "this node is stopping");

  private final ExecutorService thread =
      Executors.newSingleThreadExecutor(
          Thread.ofPlatform().daemon().name("tidemark-upload").factory());
  private final List<TenantId> admitted = new ArrayList<>();
  private final Ticker ticker;

  Uploads(Ticker ticker) {
    this.ticker = ticker;
  }

  /** The work on one file. */
  public interface Job<T> {
    /**
     * Processes the file.
     *
     * @param deadline to be called regularly; throws once the job must end
     */
    T process(byte[] file, Runnable deadline) throws IOException;
  }

  /**
   * Reads the request's body, and waits for the job's result. The job doesn't start if the client
   * has left.
   *
   * @param work a job that only reads also ends early if the client leaves
   */
  public <T> T process(Exchange exchange, Work work, Job<T> job) {
    TenantId tenant = exchange.context().tenant();
    admit(tenant);
    try {
      byte[] file = receive(exchange);
      RequestRunner.requireReadable(exchange, file);
      return runOnThread(exchange.context().running(), file, work, job);
    } finally {
      leave(tenant);
    }
  }

  <T> T runOnThread(RunningRequest request, byte[] file, Work work, Job<T> job) {
    long startNanos = ticker.nanos();
    Runnable guard = ContainerMemory.ofProcess().guard();
    Runnable deadline =
        () -> {
          requireTime(startNanos);
          requireMemory(guard);
          request.requireClient();
        };
    Supplier<T> task =
        () -> {
          request.requireClient();
          if (work != Work.READ) {
            request.beginChange();
          }
          try {
            return job.process(file, deadline);
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        };
    try {
      // Not interruptible: only the job knows whether it has written anything.
      return CompletableFuture.supplyAsync(task, thread).join();
    } catch (RejectedExecutionException e) {
      throw new ProblemException(STOPPING);
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
  }

  private void requireTime(long startNanos) {
    if (thread.isShutdown()) {
      throw new ProblemException(STOPPING);
    } else if (ticker.nanos() - startNanos > WORK_MAX.toNanos()) {
      throw overloaded("the file took more than %d s".formatted(WORK_MAX.toSeconds()));
    }
  }

  private static void requireMemory(Runnable guard) {
    try {
      guard.run();
    } catch (ContainerMemory.FullException e) {
      throw ProblemException.refused(
          Problem.Code.BODY_TOO_LARGE,
          e.getMessage()
              + "; give the node more memory, split the file, or use the tidemark command outside"
              + " the node's container");
    }
  }

  private static byte[] receive(Exchange exchange) {
    CompletableFuture<LimitedBody> file =
        LimitedBody.read(
            ((ServerHttpRequest<?>) exchange.request()).byteBody(), ServerLimits.UPLOAD_BYTES_MAX);
    try {
      return file.get(ARRIVAL_MAX.toSeconds(), TimeUnit.SECONDS).take();
    } catch (ExecutionException e) {
      throw e.getCause() instanceof ContentLengthExceededException
          ? ProblemException.refused(
              Problem.Code.BODY_TOO_LARGE,
              "the file is larger than %d MiB; use the tidemark command, which reads larger files"
                  .formatted(ServerLimits.UPLOAD_BYTES_MAX >> 20))
          : new ProblemException(HttpProblems.malformedBody());
    } catch (TimeoutException e) {
      throw overloaded("the file did not arrive within %d s".formatted(ARRIVAL_MAX.toSeconds()));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ProblemException(STOPPING);
    } finally {
      file.cancel(false);
    }
  }

  private synchronized void admit(TenantId tenant) {
    if (admitted.size() >= UPLOADS_MAX
        || Collections.frequency(admitted, tenant) >= PER_TENANT_MAX) {
      throw overloaded("this node is busy with other files");
    }
    admitted.add(tenant);
  }

  private synchronized void leave(TenantId tenant) {
    admitted.remove(tenant);
  }

  private static ProblemException overloaded(String cause) {
    return ProblemException.unavailable(
        Problem.Code.OVERLOADED, cause + "; try again later, or use the tidemark command");
  }

  @PreDestroy
  void close() {
    thread.shutdown();
  }
}
