package io.tidemark.store;

import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Supplier;

/**
 * Coordinates the transactions of a store.
 *
 * <ol>
 *   <li>Any number of readers may run concurrently with one writer.
 *   <li>No transaction starts after {@link #close}, which waits for running ones.
 *   <li>Write transactions can't be nested, because that would deadlock.
 * </ol>
 */
final class StoreLock {

  /** Every transaction holds the read lock; closing takes the write lock. */
  private final ReentrantReadWriteLock open = new ReentrantReadWriteLock();

  private final ReentrantLock writing = new ReentrantLock();

  /** Guarded by {@link #open}. */
  private boolean closed;

  <R> R reading(Supplier<R> transaction) {
    open.readLock().lock();
    try {
      if (closed) {
        throw new IllegalStateException("the store is closed");
      }
      return transaction.get();
    } finally {
      open.readLock().unlock();
    }
  }

  <R> R writing(Supplier<R> transaction) {
    if (writing.isHeldByCurrentThread()) {
      throw new IllegalStateException("a write transaction can't run inside another");
    }
    return reading(() -> {
      writing.lock();
      try {
        return transaction.get();
      } finally {
        writing.unlock();
      }
    });
  }

  /** Waits for running transactions. Only the first call runs {@code release}. */
  void close(Runnable release) {
    if (open.getReadHoldCount() > 0) {
      throw new IllegalStateException("a store can't be closed by its own transaction");
    }
    open.writeLock().lock();
    try {
      if (!closed) {
        closed = true;
        release.run();
      }
    } finally {
      open.writeLock().unlock();
    }
  }
}
