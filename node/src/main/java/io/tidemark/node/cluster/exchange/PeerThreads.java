package io.tidemark.node.cluster.exchange;

import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Runs the requests of peers, and the callbacks of their responses. gRPC's own pool has no limit,
 * so a burst of client requests that involve peers could use up the threads of a process.
 */
final class PeerThreads {

  /** Far more than Ratis' calls occupy while the disk hangs. */
  private static final int THREADS_MAX = 128;

  static final Executor SHARED = create(THREADS_MAX);

  private PeerThreads() {}

  /** Further tasks get virtual threads, because in a queue they could wait for a hung disk. */
  static Executor create(int threadsMax) {
    return new ThreadPoolExecutor(
        0,
        threadsMax,
        1,
        TimeUnit.MINUTES,
        new SynchronousQueue<>(),
        Thread.ofPlatform().daemon().name("tidemark-peer-", 0).factory(),
        (task, _) -> Thread.startVirtualThread(task));
  }
}
