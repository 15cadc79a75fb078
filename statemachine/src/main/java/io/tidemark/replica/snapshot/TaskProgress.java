package io.tidemark.replica.snapshot;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Tells a long task from one that hangs, by the CPU time of its thread. That covers every call that
 * can wait for a disk, also inside RocksDB. One thread runs the tasks, and any may read.
 */
final class TaskProgress {

  /** Using this much CPU time counts as progress. */
  private static final Duration STEP = Duration.ofMillis(250);

  private record Task(long number, long threadId, long startCpuNanos) {}

  private volatile @Nullable Task current;
  private long started;

  /** Runs a task on this thread. */
  void run(Runnable task) {
    long threadId = Thread.currentThread().threadId();
    current = new Task(started++, threadId, cpuNanos(threadId));
    try {
      task.run();
    } finally {
      current = null;
    }
  }

  /** Returns a value that changes while tasks advance; -1 if none is running. */
  long value() {
    Task task = current;
    return task == null
        ? -1
        : (task.number() << Integer.SIZE)
            + (cpuNanos(task.threadId()) - task.startCpuNanos()) / STEP.toNanos();
  }

  private static long cpuNanos(long threadId) {
    return ManagementFactory.getThreadMXBean().getThreadCpuTime(threadId);
  }
}
