package io.tidemark.node.service.request;

import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;

/**
 * A lock for short sections that event loops share with request threads. A platform thread never
 * queues for it: behind a virtual thread that waits for a carrier, it could be parked for seconds
 * while the lock is free. The holder must not block.
 */
@SuppressWarnings("serial") // It is never serialized.
public final class BargingLock extends ReentrantLock {

  private static final int SPINS_MAX = 100;
  private static final long PAUSE_NANOS = 20_000;

  /** Releases the lock at the end of a {@code try} block. */
  public interface Hold extends AutoCloseable {
    @Override
    void close();
  }

  private final Hold hold = this::unlock;

  @Override
  public void lock() {
    if (Thread.currentThread().isVirtual()) {
      super.lock();
      return;
    }
    for (int tries = 0; !tryLock(); tries++) {
      if (tries < SPINS_MAX) {
        Thread.onSpinWait();
      } else {
        LockSupport.parkNanos(PAUSE_NANOS); // The holder has probably been preempted.
      }
    }
  }

  /** Takes the lock. */
  public Hold hold() {
    lock();
    return hold;
  }
}
