package io.tidemark.http.edge;

import io.micronaut.http.ServerHttpRequest;
import io.micronaut.http.exceptions.ContentLengthExceededException;
import io.tidemark.clock.Ticker;
import io.tidemark.http.problem.HttpProblems;
import io.tidemark.http.problem.ServerLimits;
import io.tidemark.importer.ContainerMemory;
import io.tidemark.node.service.request.JobThread;
import io.tidemark.node.service.request.LoadControl;
import io.tidemark.node.service.request.LoadControl.Place;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Requester.Work;
import jakarta.annotation.PreDestroy;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Receives the files of authorized requests into memory, and processes them on a {@link JobThread}.
 * Thread-safe.
 */
@Singleton
public final class Uploads {

  private static final Duration ARRIVAL_MAX = Duration.ofSeconds(60);

  private final JobThread thread;
  private final Ticker ticker;

  Uploads(LoadControl load) {
    this.thread = load.uploads();
    this.ticker = load.ticker();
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
    Place place = thread.enter(exchange.context().caller());
    try {
      byte[] file = receive(exchange);
      RequestRunner.requireReadable(exchange, file);
      return runOnThread(exchange.context(), file, work, job);
    } finally {
      place.release();
    }
  }

  <T> T runOnThread(RequestContext context, byte[] file, Work work, Job<T> job) {
    long startNanos = ticker.nanos();
    Runnable guard = ContainerMemory.ofProcess().guard();
    Runnable deadline =
        () -> {
          requireTime(context, startNanos);
          requireMemory(guard);
          context.running().requireClient();
        };
    return thread.runEntered(
        context,
        () -> {
          if (work != Work.READ) {
            context.running().beginChange();
          }
          try {
            return job.process(file, deadline);
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        });
  }

  private void requireTime(RequestContext context, long startNanos) {
    if (thread.isClosed()) {
      throw new ProblemException(LoadControl.STOPPING);
    } else if (ticker.nanos() - startNanos > LoadControl.UPLOAD_MAX.toNanos()) {
      throw overloaded(
          context, "the file took more than %d s".formatted(LoadControl.UPLOAD_MAX.toSeconds()));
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

  private byte[] receive(Exchange exchange) {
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
      throw overloaded(
          exchange.context(),
          "the file did not arrive within %d s".formatted(ARRIVAL_MAX.toSeconds()));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ProblemException(LoadControl.STOPPING);
    } finally {
      file.cancel(false);
    }
  }

  private ProblemException overloaded(RequestContext context, String cause) {
    String detail = cause + "; try again later, or use the tidemark command";
    return new ProblemException(
        thread.refuse(context.caller(), Problem.unavailable(Problem.Code.OVERLOADED, detail)));
  }

  @PreDestroy
  void close() {
    thread.close();
  }
}
