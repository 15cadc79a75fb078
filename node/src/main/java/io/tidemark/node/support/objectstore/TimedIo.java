package io.tidemark.node.support.objectstore;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.MINUTES;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.channels.Channels;
import java.nio.file.AccessDeniedException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeoutException;

/**
 * Gives file operations a timeout, by running them on platform threads of their own. An operation
 * on a hard NFS mount blocks for as long as the server is away, and ignores interrupts.
 */
final class TimedIo implements AutoCloseable {
  private static final int THREADS_MAX = 128;
  private static final int BUFFER_BYTES = 64 << 10;

  @FunctionalInterface
  interface Action {
    void run() throws IOException;
  }

  private final String subject;
  private final Duration timeout;
  private final ExecutorService threads =
      new ThreadPoolExecutor(
          0,
          THREADS_MAX,
          1,
          MINUTES,
          new SynchronousQueue<>(),
          Thread.ofPlatform().daemon().name("archive-io-", 0).factory());

  /** Errors name the {@code subject}. */
  TimedIo(String subject, Duration timeout) {
    this.subject = subject;
    this.timeout = timeout;
  }

  void run(Action action) throws IOException {
    call(() -> {
      action.run();
      return true;
    });
  }

  <T> T call(Callable<T> operation) throws IOException {
    return call(timeout, operation);
  }

  <T> T call(Duration limit, Callable<T> operation) throws IOException {
    Future<T> result = submit(operation);
    try {
      return result.get(limit.toMillis(), MILLISECONDS);
    } catch (ExecutionException e) {
      throw switch (e.getCause()) {
        case AccessDeniedException denied ->
            new IOException(denied.getFile() + ": permission denied", denied);
        case IOException failure -> failure;
        case null, default -> new IOException(subject + ": " + e.getCause(), e);
      };
    } catch (TimeoutException e) {
      throw new IOException(
          "%s did not respond within %d ms".formatted(subject, limit.toMillis()), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while waiting for " + subject);
    } finally {
      result.cancel(true);
    }
  }

  private <T> Future<T> submit(Callable<T> operation) throws IOException {
    try {
      return threads.submit(operation);
    } catch (RejectedExecutionException e) {
      throw new IOException(
          subject + (threads.isShutdown() ? " is closed" : " does not respond"), e);
    }
  }

  InputStream reading(ByteChannel file) {
    return new BufferedInputStream(Channels.newInputStream(new TimedChannel(file)), BUFFER_BYTES);
  }

  OutputStream writing(ByteChannel file) {
    return new BufferedOutputStream(Channels.newOutputStream(new TimedChannel(file)), BUFFER_BYTES);
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }

  private final class TimedChannel implements ByteChannel {
    private final ByteChannel file;

    TimedChannel(ByteChannel file) {
      this.file = file;
    }

    @Override
    public int read(ByteBuffer target) throws IOException {
      return call(() -> file.read(target));
    }

    @Override
    public int write(ByteBuffer source) throws IOException {
      return call(() -> file.write(source));
    }

    @Override
    public boolean isOpen() {
      return file.isOpen();
    }

    @Override
    public void close() throws IOException {
      run(file::close);
    }
  }
}
