package io.tidemark.replica.ratis;

import java.util.function.LongConsumer;
import org.apache.ratis.metrics.Timekeeper;

/**
 * Times the fsyncs of the Raft log. There is one listener per process, because Ratis has one
 * metrics implementation per process.
 */
public final class LogSyncTimer {

  private static volatile LongConsumer listener = _ -> {};

  private LogSyncTimer() {}

  /** Sets what receives each duration in nanoseconds, on the log's thread. It must not block. */
  public static void reportTo(LongConsumer durations) {
    listener = durations;
  }

  static Timekeeper.Context start() {
    long begun = System.nanoTime();
    return () -> {
      long nanos = System.nanoTime() - begun;
      listener.accept(nanos);
      return nanos;
    };
  }
}
