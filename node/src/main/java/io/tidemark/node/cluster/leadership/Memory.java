package io.tidemark.node.cluster.leadership;

import io.tidemark.core.value.NodeName;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What the {@link LeadershipPolicy} remembers. Only the pauses outlast a term. Immutable: each
 * change is made to a copy.
 */
final class Memory {

  static final Memory EMPTY = new Memory(-1, Map.of());

  /** Probes cost requests to the store, but a voter that has recovered should be found soon. */
  private static final long PROBE_PAUSE_MILLIS_MAX = 16_000;

  /** A leader that has decided to resign, and when it is to try next. */
  record Resignation(Reason reason, long dueMillis) {}

  private record Pause(long millis, long endMillis) {

    /** It starts over at its minimum if no move was needed for its maximum after it. */
    static Pause after(@Nullable Pause last, Reason.Pauses limits, long nowMillis) {
      boolean repeated = last != null && nowMillis - last.endMillis < limits.millisMax();
      long millis =
          last != null && repeated
              ? Math.min(2 * last.millis, limits.millisMax())
              : limits.millisMin();
      return new Pause(millis, nowMillis + millis);
    }
  }

  private final long term;
  private final Map<Reason, Pause> pauses = new EnumMap<>(Reason.class);
  private final Map<Reason, Long> retryMillis = new EnumMap<>(Reason.class);
  private final Map<Reason, Integer> moves = new EnumMap<>(Reason.class);
  private final Map<Reason, Integer> fruitlessProbes = new EnumMap<>(Reason.class);
  private final Set<NodeName> asked = new HashSet<>();
  private long transferEndMillis = Long.MIN_VALUE;
  private @Nullable Resignation resignation;

  private Memory(long term, Map<Reason, Pause> pauses) {
    this.term = term;
    this.pauses.putAll(pauses);
  }

  private Memory copy() {
    Memory copy = new Memory(term, pauses);
    copy.retryMillis.putAll(retryMillis);
    copy.moves.putAll(moves);
    copy.fruitlessProbes.putAll(fruitlessProbes);
    copy.asked.addAll(asked);
    copy.transferEndMillis = transferEndMillis;
    copy.resignation = resignation;
    return copy;
  }

  Memory inTerm(long current) {
    return current == term ? this : new Memory(current, pauses);
  }

  boolean isPaused(Reason reason, long nowMillis) {
    Pause pause = pauses.get(reason);
    // A term's first move is retried early, and that retry doesn't lengthen the pause.
    boolean isFirstRetry = moves.getOrDefault(reason, 0) == 1;
    return nowMillis < retryMillis.getOrDefault(reason, Long.MIN_VALUE)
        || (pause != null && nowMillis < pause.endMillis() && !isFirstRetry);
  }

  Memory withoutPause(Reason reason) {
    if (!pauses.containsKey(reason) && !fruitlessProbes.containsKey(reason)) {
      return this;
    }
    Memory next = copy();
    next.pauses.remove(reason);
    next.retryMillis.remove(reason);
    next.fruitlessProbes.remove(reason);
    return next;
  }

  Memory afterFruitlessProbe(Reason reason, long nowMillis) {
    Reason.Pauses limits = reason.pauses;
    long millisMax = Math.clamp(PROBE_PAUSE_MILLIS_MAX, limits.retryMillis(), limits.millisMax());
    int doublings = Math.min(fruitlessProbes.getOrDefault(reason, 0), 10);
    Memory next =
        retryingAt(reason, nowMillis + Math.min(limits.retryMillis() << doublings, millisMax));
    next.fruitlessProbes.merge(reason, 1, Integer::sum);
    return next;
  }

  Memory retryingAt(Reason reason, long millis) {
    Memory next = copy();
    next.retryMillis.put(reason, millis);
    return next;
  }

  /** Records a transfer or resignation, and begins its pause. */
  Memory afterMove(Reason reason, long nowMillis) {
    Memory next = retryingAt(reason, nowMillis + reason.pauses.retryMillis());
    next.moves.merge(reason, 1, Integer::sum);
    Pause last = pauses.get(reason);
    if (last == null || nowMillis >= last.endMillis()) {
      next.pauses.put(reason, Pause.after(last, reason.pauses, nowMillis));
    }
    return next;
  }

  Memory transferringTo(NodeName successor, long untilMillis) {
    Memory next = copy();
    next.asked.add(successor);
    next.transferEndMillis = untilMillis;
    return next;
  }

  boolean isTransferring(long nowMillis) {
    return nowMillis < transferEndMillis;
  }

  /** Returns whether a transfer to this voter has been tried in this term. */
  boolean hasAsked(NodeName voter) {
    return asked.contains(voter);
  }

  Memory resigningAt(Reason reason, long millis) {
    Memory next = copy();
    next.resignation = new Resignation(reason, millis);
    return next;
  }

  @Nullable Resignation resignation() {
    return resignation;
  }
}
