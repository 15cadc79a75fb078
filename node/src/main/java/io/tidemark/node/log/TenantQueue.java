package io.tidemark.node.log;

import io.tidemark.core.access.TokenCommand;
import io.tidemark.core.archive.ArchiveRules;
import io.tidemark.core.command.Command;
import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.issuer.IssuerCommand;
import io.tidemark.core.value.TenantId;
import io.tidemark.core.window.WindowCommand;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A queue in which tenants take turns (self-clocked fair queueing). Not thread-safe.
 *
 * <ol>
 *   <li>Urgent items come first, in order, and are never held back.
 *   <li>Waiting tenants get equal shares by cost. Each tenant's items stay in order.
 *   <li>An item is <em>held back</em> while its tenant's load has reached the limit, and is
 *       <em>ready</em> otherwise. The load is the cost of the items that are ready, or removed but
 *       not finished.
 * </ol>
 */
public final class TenantQueue<T extends TenantQueue.Item> {

  /** Has only the tenants with a load, and the urgent items under null. */
  private final Map<@Nullable TenantId, Lane<T>> lanes = new HashMap<>();

  private final PriorityQueue<Ready<T>> ready = new PriorityQueue<>();
  private long loadMax = Long.MAX_VALUE;
  private long currentTurn;
  private long arrivals;
  private int size;
  private long readyWeight;

  /** Something that waits for the log. */
  public interface Item {
    /** Returns whose turn it takes; null if it is urgent. */
    @Nullable TenantId tenant();

    /** Returns a positive cost. */
    int cost();

    /** Returns how much of an entry it fills. */
    int weight();
  }

  private static final class Lane<T> {
    final ArrayDeque<T> heldBack = new ArrayDeque<>(0);
    int size;
    long load;
    long lastTurn;
  }

  private record Ready<T>(T item, long turn, long arrival) implements Comparable<Ready<T>> {
    @Override
    public int compareTo(Ready<T> other) {
      return turn == other.turn
          ? Long.compare(arrival, other.arrival)
          : Long.compare(turn, other.turn);
    }
  }

  /** Returns whether a command keeps a node serving all tenants, or ends an archive's outage. */
  public static boolean isUrgent(Command command) {
    return command instanceof WindowCommand
        || command instanceof IncarnationCommand
        || command instanceof IssuerCommand
        || command instanceof TokenCommand.RenewTokenIssuerKeys
        || ArchiveRules.isExempt(command);
  }

  /** Sets the limit, which applies to a tenant from its next added or finished item on. */
  void limitLoad(long max) {
    loadMax = max;
  }

  public void add(T item) {
    Lane<T> lane = lanes.computeIfAbsent(item.tenant(), _ -> new Lane<>());
    lane.heldBack.add(item);
    lane.size++;
    size++;
    release(lane, item.tenant() == null);
  }

  private void release(Lane<T> lane, boolean urgent) {
    while (!lane.heldBack.isEmpty() && (urgent || lane.load < loadMax)) {
      T item = lane.heldBack.remove();
      lane.load += item.cost();
      lane.lastTurn = urgent ? 0 : Math.max(lane.lastTurn, currentTurn) + item.cost();
      readyWeight += item.weight();
      ready.add(new Ready<>(item, lane.lastTurn, arrivals++));
    }
  }

  /** Returns the next ready item, or null. */
  public @Nullable T peek() {
    Ready<T> next = ready.peek();
    return next == null ? null : next.item();
  }

  /** Removes the next ready item, which the caller must {@link #finish} later. */
  public T remove() {
    Ready<T> next = ready.remove();
    currentTurn = Math.max(currentTurn, next.turn());
    laneOf(next.item()).size--;
    size--;
    readyWeight -= next.item().weight();
    return next.item();
  }

  /** Takes a removed item off its tenant's load. */
  public void finish(T item) {
    Lane<T> lane = laneOf(item);
    lane.load -= item.cost();
    release(lane, item.tenant() == null);
    if (lane.load == 0) {
      lanes.remove(item.tenant());
    }
  }

  /**
   * Removes and returns the items that are held back behind an unfinished one, up to the first that
   * is not overdue.
   */
  List<T> dropHeldBehind(T item, Predicate<T> overdue) {
    Lane<T> lane = laneOf(item);
    List<T> dropped = new ArrayList<>();
    while (!lane.heldBack.isEmpty() && overdue.test(lane.heldBack.getFirst())) {
      dropped.add(lane.heldBack.remove());
    }
    lane.size -= dropped.size();
    size -= dropped.size();
    return dropped;
  }

  /** Removes and returns all items. They need no finishing. */
  List<T> dropAll() {
    List<T> dropped = new ArrayList<>();
    for (Lane<T> lane : lanes.values()) {
      if (!lane.heldBack.isEmpty()) {
        dropped.addAll(dropHeldBehind(lane.heldBack.getFirst(), _ -> true));
      }
    }
    while (!ready.isEmpty()) {
      dropped.add(remove());
      finish(dropped.getLast());
    }
    return dropped;
  }

  /** Returns the number of items that are ready or held back. */
  int size() {
    return size;
  }

  /** Returns how many of them are a tenant's, or for null, urgent. */
  public int sizeOf(@Nullable TenantId tenant) {
    Lane<T> lane = lanes.get(tenant);
    return lane == null ? 0 : lane.size;
  }

  int readyCount() {
    return ready.size();
  }

  public long readyWeight() {
    return readyWeight;
  }

  boolean holdsBack() {
    return size > ready.size();
  }

  /** Returns the load of an unfinished item's tenant. */
  long loadOf(T item) {
    return laneOf(item).load;
  }

  /** Returns whether the tenant of an unfinished item has no other. */
  boolean isOnlyLoad(T item) {
    Lane<T> lane = laneOf(item);
    return lane.load == item.cost() && lane.heldBack.isEmpty();
  }

  private Lane<T> laneOf(T item) {
    return Objects.requireNonNull(lanes.get(item.tenant()));
  }
}
