package io.tidemark.store;

import java.nio.ByteBuffer;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import org.lmdbjava.Env;
import org.lmdbjava.Txn;

/**
 * A pool of read-only transactions. They are reused because beginning one costs far more than a
 * typical read. An idle transaction does not pin any pages.
 */
final class LmdbReaders {

  /** Limits the number of concurrent readers. */
  private final Semaphore permits;

  private final Env<ByteBuffer> env;
  private final Queue<Txn<ByteBuffer>> idle = new ConcurrentLinkedQueue<>();

  LmdbReaders(Env<ByteBuffer> env, int countMax) {
    this.env = env;
    this.permits = new Semaphore(countMax);
  }

  /** Reads the latest committed state. Blocks while the maximum number of readers is active. */
  <R> R read(Function<Txn<ByteBuffer>, R> reading) {
    permits.acquireUninterruptibly();
    try {
      Txn<ByteBuffer> txn = begin();
      try {
        return reading.apply(txn);
      } finally {
        txn.reset();
        idle.add(txn);
      }
    } finally {
      permits.release();
    }
  }

  /** Closes all pooled transactions. No reads may follow. */
  void close() {
    for (Txn<ByteBuffer> txn = idle.poll(); txn != null; txn = idle.poll()) {
      txn.close();
    }
  }

  private Txn<ByteBuffer> begin() {
    Txn<ByteBuffer> txn = idle.poll();
    if (txn == null) {
      return env.txnRead();
    }
    txn.renew();
    return txn;
  }
}
