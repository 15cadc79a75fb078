package io.tidemark.node.issue.simulation;

import io.tidemark.clock.Ticker;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import org.jspecify.annotations.Nullable;

/**
 * The timers, threads and monotonic clock of a process, in virtual time.
 *
 * <p>Code that blocks runs on a real thread, but only while the scheduler waits for it. It hands
 * control back when it ends or calls {@link #await}, and a scheduled event resumes it. So only one
 * thread runs at a time, and the seed decides which.
 */
final class SimulatedProcess implements Ticker, Executor {

  private static final long NANOS_PER_MILLI = 1_000_000;

  private final World world;
  private final long originNanos;
  private final List<SimulatedThread> threads = new ArrayList<>();

  /** Null while the scheduler runs. */
  private @Nullable SimulatedThread current;

  private long pausedUntilMillis;
  private boolean dead;

  SimulatedProcess(World world) {
    this.world = world;
    // The clock overflows within a minute, because a monotonic clock may have any origin.
    long overflowMillis = world.nowMillis() + world.chance.between(0, 60_000);
    this.originNanos = Long.MIN_VALUE - overflowMillis * NANOS_PER_MILLI;
  }

  boolean isRunning() {
    return !dead && world.nowMillis() >= pausedUntilMillis;
  }

  int blockedThreads() {
    return threads.size();
  }

  /** Runs a task that doesn't block. Those that a pause has delayed run in random order. */
  void after(long millis, Runnable task) {
    world.scheduler.after(
        millis,
        () -> {
          if (isRunning()) {
            task.run();
          } else if (!dead) {
            after(pausedUntilMillis - world.nowMillis() + world.chance.between(0, 5), task);
          }
        });
  }

  void every(long millis, Runnable task) {
    after(
        millis,
        () -> {
          task.run();
          every(millis, task);
        });
  }

  void pause(long millis) {
    pausedUntilMillis = Math.max(pausedUntilMillis, world.nowMillis() + millis);
  }

  /** Runs nothing more, and ends the blocked threads. Returns false if it was dead already. */
  boolean kill() {
    if (dead) {
      return false;
    }
    dead = true;
    List.copyOf(threads).forEach(SimulatedThread::resume);
    return true;
  }

  /** Runs a task that may block. */
  @Override
  public void execute(Runnable task) {
    after(world.chance.between(0, 1), () -> new SimulatedThread().start(task));
  }

  /** Blocks the current thread until the future is done. */
  void await(CompletableFuture<?> future) {
    SimulatedThread thread = current;
    if (thread == null) {
      throw new IllegalStateException("a timer, a callback or the path from memory has blocked");
    }
    var _ = future.thenRun(() -> after(world.chance.between(0, 1), thread::resume));
    thread.suspend();
  }

  /** Sometimes lets others run first. The caller must hold no lock. */
  void mayPreempt() {
    if (current != null && world.chance.percent(20)) {
      park(world.chance.between(0, 5) * NANOS_PER_MILLI);
    }
  }

  @Override
  public long nanos() {
    return originNanos + world.nowMillis() * NANOS_PER_MILLI;
  }

  @Override
  public void park(long nanos) {
    await(timeout(nanos));
  }

  @Override
  public Condition newCondition(Lock lock) {
    return new SimulatedCondition(lock);
  }

  /** Returns a future that becomes false after a while. */
  private CompletableFuture<Boolean> timeout(long nanos) {
    CompletableFuture<Boolean> future = new CompletableFuture<>();
    after(Math.ceilDiv(nanos, NANOS_PER_MILLI), () -> future.complete(false));
    return future;
  }

  /** Unwinds a thread of a dead process. */
  private static final class Killed extends Error {
    private static final long serialVersionUID = 1;

    Killed() {
      super(null, null, false, false);
    }
  }

  private final class SimulatedThread {
    private final Semaphore resumed = new Semaphore(0);
    private final Semaphore suspended = new Semaphore(0);

    void start(Runnable task) {
      threads.add(this);
      current = this;
      Thread.startVirtualThread(() -> run(task));
      suspended.acquireUninterruptibly();
    }

    void resume() {
      current = this;
      resumed.release();
      suspended.acquireUninterruptibly();
    }

    void suspend() {
      handBack();
      resumed.acquireUninterruptibly();
      if (dead) {
        throw new Killed();
      }
    }

    private void run(Runnable task) {
      try {
        task.run();
      } catch (RuntimeException | Error e) {
        if (!(e instanceof Killed)) {
          world.threw(e);
        }
      } finally {
        threads.remove(this);
        handBack();
      }
    }

    private void handBack() {
      current = null;
      suspended.release();
    }
  }

  /** Supports the two methods that the issuing code calls. */
  private final class SimulatedCondition implements Condition {
    private final Lock lock;
    private final List<CompletableFuture<Boolean>> waiters = new ArrayList<>();

    SimulatedCondition(Lock lock) {
      this.lock = lock;
    }

    @Override
    public boolean await(long time, TimeUnit unit) {
      CompletableFuture<Boolean> signalled = timeout(unit.toNanos(time));
      waiters.add(signalled);
      lock.unlock();
      try {
        SimulatedProcess.this.await(signalled);
        return signalled.join();
      } finally {
        lock.lock();
      }
    }

    @Override
    public void await() {
      throw new UnsupportedOperationException();
    }

    @Override
    public void signalAll() {
      waiters.forEach(waiter -> waiter.complete(true));
      waiters.clear();
    }

    @Override
    public void signal() {
      throw new UnsupportedOperationException();
    }

    @Override
    public void awaitUninterruptibly() {
      throw new UnsupportedOperationException();
    }

    @Override
    public long awaitNanos(long nanos) {
      throw new UnsupportedOperationException();
    }

    @Override
    public boolean awaitUntil(Date deadline) {
      throw new UnsupportedOperationException();
    }
  }
}
