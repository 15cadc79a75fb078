package io.tidemark.node.recovery.backup;

import io.tidemark.clock.Ticker;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Passes a backup from the thread that produces it to the one that sends it, through a bounded
 * buffer. The reader sees the end only after {@link #finish}, so a failure never looks like a
 * complete stream. Thread-safe.
 *
 * <p>The producer writes nothing while it sorts, which can take longer than clients and proxies
 * wait, and a backup has no room for padding. So the pipe holds back the latest bytes, and releases
 * them one at a time while the producer shows by flushing that it is still at work.
 */
final class BackupPipe extends InputStream {

  static final int BUFFER_BYTES = 256 << 10;

  static final int HELD_BYTES_MAX = 4 << 10;

  /** Divided by the number of held bytes, this is the pause before the next one is released. */
  private static final Duration HORIZON = Duration.ofHours(1);

  /** Below the two minutes after which the server and the CLI close a silent connection. */
  static final Duration PAUSE_MAX = Duration.ofSeconds(90);

  private final Duration stallMax;
  private final Ticker ticker;

  /** A ring, whose content is {@link #filled} bytes from {@link #start} on. */
  private final byte[] buffer = new byte[BUFFER_BYTES];

  private int start;
  private int filled;
  private long lastReadNanos;

  /** Whether the reader may take one of the held bytes. */
  private boolean released;

  private boolean finished;
  private @Nullable IOException failure;

  /**
   * @param stallMax how long a write waits for the reader before it fails
   * @param ticker times the release of held bytes
   */
  BackupPipe(Duration stallMax, Ticker ticker) {
    this.stallMax = stallMax;
    this.ticker = ticker;
    this.lastReadNanos = ticker.nanos() - PAUSE_MAX.toNanos();
  }

  /** Returns the writing end. */
  OutputStream output() {
    return new OutputStream() {
      @Override
      public void write(int one) throws IOException {
        put(new byte[] {(byte) one}, 0, 1);
      }

      @Override
      public void write(byte[] bytes, int offset, int length) throws IOException {
        for (int done = 0; done < length; ) {
          done += put(bytes, offset + done, length - done);
        }
      }

      @Override
      public void flush() throws IOException {
        releaseIfDue();
      }
    };
  }

  private synchronized void releaseIfDue() throws IOException {
    requireNoFailure();
    if (filled > 0
        && ticker.nanos() - lastReadNanos
            >= Math.min(HORIZON.toNanos() / filled, PAUSE_MAX.toNanos())) {
      released = true;
      notifyAll();
    }
  }

  @Override
  public synchronized int available() {
    return finished ? filled : Math.max(filled - HELD_BYTES_MAX, released ? 1 : 0);
  }

  private synchronized int put(byte[] bytes, int offset, int length) throws IOException {
    long deadline = System.nanoTime() + stallMax.toNanos();
    while (failure == null && filled == BUFFER_BYTES) {
      long left = deadline - System.nanoTime();
      if (left <= 0) {
        throw new IOException("the client read nothing for %d s".formatted(stallMax.toSeconds()));
      }
      await(left);
    }
    requireNoFailure();
    int end = (start + filled) % BUFFER_BYTES;
    int count = Math.min(length, Math.min(BUFFER_BYTES - filled, BUFFER_BYTES - end));
    System.arraycopy(bytes, offset, buffer, end, count);
    filled += count;
    notifyAll();
    return count;
  }

  /** Marks the backup as complete. */
  synchronized void finish() {
    finished = true;
    notifyAll();
  }

  /** Makes all further reads and writes fail. */
  synchronized void fail(IOException reason) {
    if (failure == null) {
      failure = reason;
    }
    notifyAll();
  }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
  }

  @Override
  public synchronized int read(byte[] bytes, int offset, int length) throws IOException {
    while (length > 0 && failure == null && !finished && available() == 0) {
      await(Long.MAX_VALUE);
    }
    requireNoFailure();
    if (length > 0 && filled == 0) {
      return -1;
    }
    int count = Math.min(length, Math.min(available(), BUFFER_BYTES - start));
    System.arraycopy(buffer, start, bytes, offset, count);
    start = (start + count) % BUFFER_BYTES;
    filled -= count;
    if (count > 0) {
      released = false;
      lastReadNanos = ticker.nanos();
    }
    notifyAll();
    return count;
  }

  private void requireNoFailure() throws IOException {
    if (failure != null) {
      throw new IOException(failure.getMessage(), failure);
    }
  }

  private void await(long nanos) throws InterruptedIOException {
    try {
      TimeUnit.NANOSECONDS.timedWait(this, nanos);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("the backup was interrupted");
    }
  }

  /** Stops the writer. Does not block. */
  @Override
  public void close() {
    fail(new IOException("the client disconnected"));
  }
}
