package io.tidemark.clock;

import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.LockSupport;

/**
 * A monotonic clock, and the timed waits that go with it. Readings may overflow, so compare them
 * only by their difference. The waits take real time, unless a simulation overrides them.
 */
@FunctionalInterface
public interface Ticker {

  /** Returns nanoseconds since an arbitrary origin. */
  long nanos();

  /** Blocks the calling thread for a while. It may return early. */
  default void park(long nanos) {
    LockSupport.parkNanos(nanos);
  }

  /** Returns a condition of the lock for timed waits. */
  default Condition newCondition(Lock lock) {
    return lock.newCondition();
  }
}
