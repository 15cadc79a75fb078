package io.tidemark.node.support.objectstore.s3;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.tidemark.node.support.failure.Causes;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.core.exception.AbortedException;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.identity.spi.AwsCredentialsIdentity;
import software.amazon.awssdk.utils.SdkAutoCloseable;

/**
 * Keeps the renewal of credentials off the threads that make requests. The SDK's providers renew on
 * the thread that asks, some minutes before the credentials expire. Thread-safe.
 *
 * <ol>
 *   <li>Only one thread asks the source. While there are credentials it does so regularly, so that
 *       an idle follower has valid credentials when it becomes the leader.
 *   <li>A request waits for the source only if there are no credentials, or if they have expired or
 *       were rejected. It then uses whatever the source returns, because AWS may still accept an
 *       instance's expired credentials.
 *   <li>A renewal that fails or hangs is logged, and so is its recovery.
 * </ol>
 */
final class RenewedCredentials implements AwsCredentialsProvider, SdkAutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(RenewedCredentials.class);

  private static final int PAUSES_AFTER_FAILURE = 10;
  private static final long HUNG_SECONDS = 10;

  private final AwsCredentialsProvider source;
  private final InstantSource clock;
  private final Duration pause;
  private final ScheduledThreadPoolExecutor thread =
      new ScheduledThreadPoolExecutor(1, RenewedCredentials::newThread);

  // Guarded by this, which is never held while the source is asked.
  private @Nullable AwsCredentials last;
  private @Nullable Future<AwsCredentials> renewal;
  private @Nullable Future<?> nextRenewal;
  private boolean warned;

  /**
   * @param source has its own cache, so that asking it is usually cheap. The caller closes it
   * @param pause between two renewals
   */
  RenewedCredentials(AwsCredentialsProvider source, InstantSource clock, Duration pause) {
    this.source = source;
    this.clock = clock;
    this.pause = pause;
    thread.setRemoveOnCancelPolicy(true);
  }

  private static Thread newThread(Runnable work) {
    Thread created =
        Thread.ofPlatform().daemon().name("tidemark-archive-credentials").unstarted(work);
    created.setContextClassLoader(RenewedCredentials.class.getClassLoader());
    return created;
  }

  @Override
  public AwsCredentials resolveCredentials() {
    Future<AwsCredentials> awaited;
    synchronized (this) {
      if (last != null && last.expirationTime().map(clock.instant()::isBefore).orElse(true)) {
        return last;
      }
      awaited = startOrJoin();
    }
    try {
      return awaited.get();
    } catch (ExecutionException e) {
      throw SdkClientException.create(Causes.message(e));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw AbortedException.create("interrupted while waiting for credentials", e);
    }
  }

  /** The SDK calls this if the store has rejected the credentials as expired or invalid. */
  @Override
  public CompletableFuture<Void> invalidate(AwsCredentialsIdentity rejected) {
    CompletableFuture<Void> invalidated = source.invalidate(rejected);
    synchronized (this) {
      if (last != null && last.accessKeyId().equals(rejected.accessKeyId())) {
        last = null;
      }
    }
    return invalidated;
  }

  /** Interrupts a renewal, and releases the requests that wait for it. */
  @Override
  public synchronized void close() {
    if (renewal != null) {
      renewal.cancel(true);
    }
    thread.shutdownNow();
  }

  private synchronized Future<AwsCredentials> startOrJoin() {
    if (renewal == null || renewal.isDone()) {
      renewal = thread.submit(this::renew);
    }
    return renewal;
  }

  private AwsCredentials renew() {
    CompletableFuture<Boolean> hung =
        new CompletableFuture<Boolean>().completeOnTimeout(true, HUNG_SECONDS, SECONDS);
    var _ = hung.thenAccept(this::warnIfHung);
    Duration untilNext = pause.multipliedBy(PAUSES_AFTER_FAILURE);
    try {
      AwsCredentials renewed = source.resolveCredentials();
      hung.complete(false);
      accept(renewed);
      untilNext = pause;
      return renewed;
    } catch (RuntimeException e) {
      warn(Causes.message(e));
      throw e;
    } finally {
      hung.complete(false);
      scheduleNext(untilNext);
    }
  }

  private synchronized void accept(AwsCredentials renewed) {
    last = renewed;
    if (warned) {
      LOG.info("the renewal of the archive's credentials has ended");
    }
    warned = false;
  }

  private synchronized void scheduleNext(Duration delay) {
    if (nextRenewal != null) {
      nextRenewal.cancel(false);
    }
    if (last != null && !thread.isShutdown()) {
      nextRenewal =
          thread.schedule(
              () -> {
                var _ = startOrJoin();
              },
              delay.toMillis(),
              MILLISECONDS);
    }
  }

  private void warnIfHung(boolean hung) {
    if (hung) {
      warn("no response for %d s".formatted(HUNG_SECONDS));
    }
  }

  /** Without credentials, the requests report the failure themselves. */
  private synchronized void warn(String reason) {
    if (last != null && !warned && !thread.isShutdown()) {
      warned = true;
      LOG.warn(
          "the archive's credentials can't be renewed, so the last ones serve until {}: {}",
          last.expirationTime().map(String::valueOf).orElse("they expire"),
          reason);
    }
  }
}
