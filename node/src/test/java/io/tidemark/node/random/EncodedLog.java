package io.tidemark.node.random;

import io.tidemark.core.ReplicatedState;
import io.tidemark.core.command.Entry;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.Reply;
import io.tidemark.core.fault.Fault;
import io.tidemark.core.fault.FaultHandler;
import io.tidemark.core.state.Store;
import io.tidemark.core.state.Tables;
import io.tidemark.core.state.View;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.Membership;
import io.tidemark.core.value.NodeName;
import io.tidemark.encoding.EntryEncoding;
import io.tidemark.encoding.ReplyEncoding;
import io.tidemark.node.log.ReplicatedLog;
import io.tidemark.node.log.StateReader;
import io.tidemark.node.log.Submission;
import io.tidemark.node.namespace.NamespaceMoves;
import io.tidemark.store.HybridStore;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A log that applies each entry at once. Entries and replies pass through their encodings. Like a
 * cluster, it halts for good if the core throws.
 */
final class EncodedLog implements ReplicatedLog, StateReader, FaultHandler {
  static final NodeName VOTER = new NodeName("n1");
  static final NodeName LISTENER = new NodeName("n2");

  private final Store store;
  private final BiConsumer<Envelope, Outcome> applied;
  private final Queue<Thread> submitters = new ConcurrentLinkedQueue<>();
  private final AtomicReference<@Nullable Runnable> beforeNext = new AtomicReference<>();
  private final Map<NodeName, NamespaceMoves> moves = new ConcurrentHashMap<>();
  private volatile @Nullable Throwable halt;
  private LogPosition position = new LogPosition(1, 1);

  /**
   * @param store a new or a restored state
   * @param applied receives every command
   */
  EncodedLog(Store store, BiConsumer<Envelope, Outcome> applied) {
    this.store = store;
    this.applied = applied;
    Membership members = Membership.of(Set.of(VOTER), Set.of(LISTENER), Map.of());
    store.writeOnly(tables -> ReplicatedState.changeMembers(tables, position, members));
  }

  /** Tells the current process of a node of every command. */
  void reportMovesTo(NodeName node, NamespaceMoves collector) {
    moves.put(node, collector);
  }

  Store store() {
    return store;
  }

  /** Runs a task once, when the listener's next entry has been submitted but not yet applied. */
  void beforeNextEntryOfListener(@Nullable Runnable task) {
    beforeNext.set(task);
  }

  /** Waits for the threads that a request has started, and throws what has halted the cluster. */
  void settle() {
    for (Thread thread = submitters.poll(); thread != null; thread = submitters.poll()) {
      try {
        if (!thread.equals(Thread.currentThread())) {
          thread.join();
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new IllegalStateException(e);
      }
    }
    Throwable cause = halt;
    if (cause != null) {
      throw new AssertionError("the cluster has halted", cause);
    }
  }

  @Override
  public CompletableFuture<Submission> submit(Entry entry, long timeoutMillis) {
    try {
      boolean ofListener = entry.envelopes().getFirst().proposer().equals(LISTENER);
      Runnable task = ofListener ? beforeNext.getAndSet(null) : null;
      if (task != null) {
        task.run();
      }
      if (Thread.currentThread().isVirtual()) {
        submitters.add(Thread.currentThread());
      }
      if (halt == null) {
        return CompletableFuture.completedFuture(
            apply(EntryEncoding.decode(EntryEncoding.encode(entry))));
      }
    } catch (RuntimeException | AssertionError e) {
      halt = e;
    }
    return CompletableFuture.completedFuture(new Submission.Refused("the cluster has halted"));
  }

  private Submission apply(Entry entry) {
    LogPosition at;
    List<Reply> replies;
    synchronized (this) {
      at = new LogPosition(1, position.index() + 1);
      replies = write(tables -> ReplicatedState.apply(tables, at, entry));
      position = at;
    }
    for (int i = 0; i < replies.size(); i++) {
      applied.accept(entry.envelopes().get(i), replies.get(i).outcome());
      for (NamespaceMoves each : moves.values()) {
        each.applied(entry.envelopes().get(i), replies.get(i).outcome());
      }
    }
    return new Submission.Committed(at, ReplyEncoding.decode(ReplyEncoding.encode(replies)));
  }

  /** Only a platform thread may write to LMDB. */
  private <R> R write(Function<Tables, R> change) {
    return Thread.currentThread().isVirtual() && store instanceof HybridStore
        ? CompletableFuture.supplyAsync(() -> store.write(change), Thread.ofPlatform()::start)
            .join()
        : store.write(change);
  }

  @Override
  public void halt(Fault fault) {
    halt = new AssertionError("a node has halted: " + fault);
  }

  @Override
  public synchronized CompletableFuture<ReadPoint> readPoint(long timeoutMillis) {
    return CompletableFuture.completedFuture(new ReadPoint.Reached(position));
  }

  @Override
  public @Nullable NodeName leader() {
    return halt == null ? VOTER : null;
  }

  @Override
  public long leaderlessSinceNanos() {
    return halt == null ? Long.MAX_VALUE : -TimeUnit.DAYS.toNanos(1);
  }

  @Override
  public <R> R read(Function<? super View, R> query) {
    return store.read(query);
  }
}
