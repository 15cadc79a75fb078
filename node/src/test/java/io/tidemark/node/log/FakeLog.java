package io.tidemark.node.log;

import io.tidemark.clock.Ticker;
import io.tidemark.core.ReplicatedState;
import io.tidemark.core.archive.ArchiveMode;
import io.tidemark.core.archive.ArchiveRecord;
import io.tidemark.core.archive.ArchiveRules;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Entry;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Reply;
import io.tidemark.core.restore.Restoration;
import io.tidemark.core.state.Store;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.Membership;
import io.tidemark.core.value.NodeName;
import io.tidemark.store.MemoryStore;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * An in-memory replicated log over the real replicated state. A {@link Fate} decides the outcome of
 * each entry; the default is {@link Fate#COMMIT}. Several nodes may share one cluster: see {@link
 * #sharing}. Thread-safe.
 */
public final class FakeLog implements ReplicatedLog {

  /** The id of every fake cluster. */
  public static final String CLUSTER_ID = "7c9e6679-7425-40de-944b-e07fc1f90ae7";

  /** The outcome of a submitted entry. */
  public enum Fate {
    /** Committed and acknowledged synchronously. */
    COMMIT,
    /** Held until {@link #release}, then committed and acknowledged. */
    HOLD,
    /** Committed synchronously, but the response is lost. */
    LOSE_REPLY,
    /** The outcome is unknown to the submitter. Committed by {@link #commitLate}, or never. */
    LOSE_ENTRY,
    /** Never reaches a log. */
    REFUSE
  }

  private record Waiting(Entry entry, CompletableFuture<Submission> result) {}

  /** What the nodes share: the state, and the listeners for applied entries. */
  private static final class Cluster {
    final Store store;
    final List<BiConsumer<Entry, List<Reply>>> hearers = new CopyOnWriteArrayList<>();
    private long term = 1;
    private long index;

    /** Members that don't vote are listeners. */
    Cluster(Store store, long firstIndex, Set<NodeName> members, Set<NodeName> voters) {
      this.store = store;
      this.index = firstIndex;
      changeMembers(members, voters);
    }

    synchronized void changeMembers(Set<NodeName> members, Set<NodeName> voters) {
      Set<NodeName> listeners = new TreeSet<>(members);
      listeners.removeAll(voters);

      store.writeOnly(tables ->
          ReplicatedState.changeMembers(
              tables, new LogPosition(term, index++), Membership.of(voters, listeners, Map.of())));
    }

    synchronized void enterTerm(long later) {
      term = later;
      LogPosition position = new LogPosition(term, index++);
      store.writeOnly(
          tables -> ReplicatedState.changeMembers(tables, position, tables.cluster().members()));
    }

    synchronized Submission.Committed commit(Entry entry) {
      LogPosition position = new LogPosition(term, index++);
      List<Reply> replies = store.write(tables -> ReplicatedState.apply(tables, position, entry));
      hearers.forEach(hearer -> hearer.accept(entry, replies));
      return new Submission.Committed(position, replies);
    }

    synchronized LogPosition applied() {
      return new LogPosition(term, index - 1);
    }
  }

  private final Cluster cluster;
  private final Ticker ticker;
  private final ArrayDeque<Fate> next = new ArrayDeque<>();
  private final List<Waiting> held = new ArrayList<>();
  private final List<Entry> late = new ArrayList<>();
  private final List<Entry> submitted = new ArrayList<>();
  private final AtomicInteger reads = new AtomicInteger();
  private volatile Supplier<Fate> fates = () -> Fate.COMMIT;
  private volatile boolean reachable = true;
  private volatile boolean archiveLost;
  private volatile long leaderlessSinceNanos = Long.MAX_VALUE;
  private volatile Supplier<ReadPoint> read;

  /** Creates a cluster with these voters and returns the first node's log. */
  public FakeLog(Ticker ticker, String... voters) {
    this(new Cluster(newState(), 0, names("n1", "n2", "n3"), names(voters)), ticker);
  }

  private FakeLog(Cluster cluster, Ticker ticker) {
    this.cluster = cluster;
    this.ticker = ticker;
    this.read = () -> new ReadPoint.Reached(cluster.applied());
  }

  /** Returns the state of a cluster that has just been formed. */
  public static Store newState() {
    Store store = new MemoryStore();
    store.writeOnly(tables -> ReplicatedState.begin(tables, CLUSTER_ID));
    return store;
  }

  /** Creates a cluster whose only member is n1, on a new or a restored state. */
  public static FakeLog alone(Store state, Ticker ticker) {
    return new FakeLog(
        new Cluster(state, Restoration.BEGIN.index() + 1, names("n1"), names("n1")), ticker);
  }

  /** Returns another node's log for the same cluster, with its own fault settings. */
  public FakeLog sharing() {
    return new FakeLog(cluster, ticker);
  }

  /** Commits a configuration with only these members. */
  public void changeVoters(String... voters) {
    cluster.changeMembers(names(voters), names(voters));
  }

  /** Commits the first entry of a new leader, which repeats the configuration. */
  public void enterTerm(long term) {
    cluster.enterTerm(term);
  }

  /** The state that all nodes of the cluster share. */
  public Store store() {
    return cluster.store;
  }

  /** The index of the latest committed entry. */
  public long appliedIndex() {
    return cluster.applied().index();
  }

  /** Called with everything that is applied, inside the commit. */
  public void onApplied(BiConsumer<Entry, List<Reply>> listener) {
    cluster.hearers.add(listener);
  }

  /** Sets the fates of the next entries, one each. After them, {@link #always} applies again. */
  public synchronized void next(Fate... coming) {
    next.addAll(List.of(coming));
  }

  /** Sets the fate of all future entries. */
  public void always(Fate fate) {
    fates = () -> fate;
    reachable = fate == Fate.COMMIT;
  }

  /** Whether the fate set by {@link #always(Fate)} commits entries immediately. */
  public boolean isReachable() {
    return reachable;
  }

  /** Sets the fate of all future entries. */
  public void always(Supplier<Fate> fate) {
    fates = fate;
  }

  /** How many entries are held. */
  public synchronized int held() {
    return held.size();
  }

  /**
   * Commits and acknowledges one held entry.
   *
   * @param place its position; 0 is the oldest
   */
  public void release(int place) {
    Waiting waiting;
    synchronized (this) {
      waiting = held.remove(place);
    }
    waiting.result().complete(cluster.commit(waiting.entry()));
  }

  /** Commits and acknowledges held entries in order until none is left. */
  public void releaseAll() {
    while (held() > 0) {
      release(0);
    }
  }

  /** How many lost entries may still be committed. */
  public synchronized int late() {
    return late.size();
  }

  /** Commits the lost entries without notifying their submitters. */
  public void commitLate() {
    List<Entry> entries;
    synchronized (this) {
      entries = List.copyOf(late);
      late.clear();
    }
    entries.forEach(cluster::commit);
  }

  /** Every entry that was submitted through this node, in order. */
  public synchronized List<Entry> submitted() {
    return List.copyOf(submitted);
  }

  /** Every command of one kind that was submitted through this node, in order. */
  public <C extends Command> List<C> submitted(Class<C> kind) {
    return submitted().stream()
        .flatMap(entry -> entry.envelopes().stream())
        .map(Envelope::command)
        .filter(kind::isInstance)
        .map(kind::cast)
        .toList();
  }

  /** Makes this node lose contact with the leader. */
  public void loseLeader() {
    leaderlessSinceNanos = ticker.nanos();
  }

  /** Refuses entries like a leader in sync mode whose store is down. */
  public void loseArchive() {
    archiveLost = true;
  }

  /** Restores contact with the leader. */
  public void findLeader() {
    leaderlessSinceNanos = Long.MAX_VALUE;
  }

  /** Sets the outcome of future linearizable reads. */
  public void reads(Supplier<ReadPoint> outcome) {
    read = outcome;
  }

  /** Whether a linearizable read would succeed now. Does not count as a read. */
  public boolean isReadable() {
    return reachable && leader() != null && read.get() instanceof ReadPoint.Reached;
  }

  /** How many linearizable reads were made. */
  public int readCount() {
    return reads.get();
  }

  @Override
  public CompletableFuture<Submission> submit(Entry entry, long timeoutMillis) {
    if (archiveLost
        && store().read(ArchiveRecord::modeOf) == ArchiveMode.SYNC
        && !entry.envelopes().stream().map(Envelope::command).allMatch(ArchiveRules::isExempt)) {
      return CompletableFuture.completedFuture(
          new Submission.Refused(ArchiveOutage.detail("the store is down")));
    }
    CompletableFuture<Submission> result = new CompletableFuture<>();
    Fate fate;
    synchronized (this) {
      submitted.add(entry);
      fate = next.isEmpty() ? fates.get() : next.remove();
      switch (fate) {
        case HOLD -> held.add(new Waiting(entry, result));
        case LOSE_ENTRY -> late.add(entry);
        case COMMIT, LOSE_REPLY, REFUSE -> {}
      }
    }
    switch (fate) {
      case COMMIT -> result.complete(cluster.commit(entry));
      case HOLD -> {}
      case LOSE_REPLY -> {
        cluster.commit(entry);
        result.complete(new Submission.Unknown("the reply was lost"));
      }
      case LOSE_ENTRY -> result.complete(new Submission.Unknown("the entry was lost"));
      case REFUSE -> result.complete(new Submission.Refused("the log refuses"));
    }
    return result;
  }

  @Override
  public CompletableFuture<ReadPoint> readPoint(long timeoutMillis) {
    reads.incrementAndGet();
    return CompletableFuture.completedFuture(read.get());
  }

  @Override
  public @Nullable NodeName leader() {
    return leaderlessSinceNanos == Long.MAX_VALUE ? new NodeName("n1") : null;
  }

  @Override
  public long leaderlessSinceNanos() {
    return leaderlessSinceNanos;
  }

  private static Set<NodeName> names(String... voters) {
    Set<NodeName> names = new HashSet<>();
    for (String voter : voters) {
      names.add(new NodeName(voter));
    }
    return names;
  }
}
