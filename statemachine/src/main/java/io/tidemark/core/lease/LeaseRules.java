package io.tidemark.core.lease;

import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.Outcome.Rejected;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.fault.BrokenInvariantException;
import io.tidemark.core.state.OneRow;
import io.tidemark.core.state.Transition;
import io.tidemark.core.value.NamespaceKey;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides who holds a lease.
 *
 * <ol>
 *   <li>The fencing tokens of a lease only increase, even across restores: a token is at least
 *       replicated time in microseconds, and at least the restore floor. So an expired lease can be
 *       deleted.
 *   <li>A lease expires in {@linkplain Transition#servedMillis served time}, counted from the later
 *       of replicated time and the proposer's clock. So it may expire slightly late, but never
 *       early because replicated time was behind.
 * </ol>
 */
public final class LeaseRules {

  private static final long MICROS_PER_MILLI = 1_000;

  /** How many expired leases one command may delete, so that deletion outpaces growth. */
  private static final int DELETED_MAX = 3;

  private LeaseRules() {}

  public static Outcome decide(Transition transition, Envelope envelope, LeaseCommand command) {
    return switch (command) {
      case LeaseCommand.Acquire c -> acquire(transition, envelope, c);
      case LeaseCommand.Release c -> release(transition, envelope, c);
      case LeaseCommand.ClaimNumber c -> PoolRules.claim(transition, envelope, c);
    };
  }

  private static Outcome acquire(
      Transition transition, Envelope envelope, LeaseCommand.Acquire command) {
    Rejected refusal = refusal(transition, command.holder(), command.ttlMillis());
    if (refusal != null) {
      return refusal;
    }
    NamespaceKey key = new NamespaceKey(envelope.tenant(), command.lease());
    LeaseRecord stored = transition.view().table(LeaseRecord.TABLE).get(key);
    long now = transition.servedMillis();
    LeaseRecord held = stored != null && stored.isHeld(now) ? stored : null;
    if (held != null && !held.holder().equals(command.holder())) {
      return Rejected.of(
          RejectionReason.LEASE_HELD,
          "lease %s is held by %s, for %d ms more at most"
              .formatted(command.lease(), held.holder(), held.endMillis() - now));
    }
    deleteExpired(transition, key);
    if (stored == null && transition.isNearlyFull(LeaseRecord.TABLE)) {
      return Rejected.of(
          RejectionReason.LIMIT_REACHED, "the cluster has reached its limit of leases");
    }
    long last = stored == null ? 0 : stored.token();
    long behind = transition.lifetimeStartMillis(envelope) - transition.replicatedTimeMillis();
    long end = now + behind + command.ttlMillis();
    LeaseRecord leased =
        new LeaseRecord(
            command.holder(),
            held == null ? nextToken(transition, last) : tokenToKeep(transition, last),
            // A retry or a delayed request never shortens the lease.
            held == null ? end : Math.max(held.endMillis(), end));
    store(transition, key, stored, leased);
    return new LeaseOutcome.Leased(leased, held != null, command.ttlMillis());
  }

  private static Outcome release(
      Transition transition, Envelope envelope, LeaseCommand.Release command) {
    NamespaceKey key = new NamespaceKey(envelope.tenant(), command.lease());
    LeaseRecord stored = transition.view().table(LeaseRecord.TABLE).get(key);
    long now = transition.servedMillis();
    // A newer holder has a different token, so there is nothing to release.
    if (stored == null || stored.token() != command.token() || !stored.isHeld(now)) {
      return new LeaseOutcome.Released(false);
    }
    store(transition, key, stored, new LeaseRecord(stored.holder(), stored.token(), now));
    return new LeaseOutcome.Released(true);
  }

  /** Returns a rejection if the arguments are invalid or replicated time is unknown, or null. */
  static @Nullable Rejected refusal(Transition transition, String holder, long ttlMillis) {
    if (holder.isEmpty()
        || holder.length() > LeaseCommand.HOLDER_LENGTH_MAX
        || ttlMillis < LeaseCommand.TTL_MILLIS_MIN
        || ttlMillis > LeaseCommand.TTL_MILLIS_MAX) {
      return Rejected.of(RejectionReason.BAD_COMMAND, "the holder or the TTL is out of bounds");
    }
    return transition.replicatedTimeMillis() == 0
        ? Rejected.of(
            RejectionReason.CLOCK_OUT_OF_BOUNDS,
            "the clocks of a majority are not known yet; retry in a second")
        : null;
  }

  /** Returns a token above the last one, and above all tokens of the cluster before a restore. */
  static long nextToken(Transition transition, long last) {
    long time =
        Math.max(transition.replicatedTimeMillis(), transition.cluster().floor().timeMillis());
    return Math.max(last + 1, time * MICROS_PER_MILLI);
  }

  /**
   * Returns the holder's token, or a new one if the cluster before a restore may have exceeded it.
   */
  static long tokenToKeep(Transition transition, long own) {
    return own < transition.cluster().floor().timeMillis() * MICROS_PER_MILLI
        ? nextToken(transition, own)
        : own;
  }

  private static void store(
      Transition transition, NamespaceKey key, @Nullable LeaseRecord stored, LeaseRecord next) {
    if (stored != null) {
      transition.delete(LeaseEnd.TABLE, new LeaseEnd(stored.endMillis(), key), OneRow.KEY);
    }
    transition.put(LeaseRecord.TABLE, key, next);
    transition.put(LeaseEnd.TABLE, new LeaseEnd(next.endMillis(), key), OneRow.KEY);
  }

  private static void deleteExpired(Transition transition, NamespaceKey wanted) {
    long now = transition.servedMillis();
    List<LeaseEnd> over = new ArrayList<>();
    transition
        .view()
        .table(LeaseEnd.TABLE)
        .scanAll(
            (end, row) -> end.endMillis() <= now && over.add(end) && over.size() < DELETED_MAX);
    for (LeaseEnd end : over) {
      LeaseRecord lease = transition.view().table(LeaseRecord.TABLE).get(end.lease());
      if (lease == null) {
        throw new BrokenInvariantException("lease %s has an end, but is missing".formatted(end));
      }
      boolean passed = lease.token() < nextToken(transition, 0);
      if (passed && !end.lease().equals(wanted)) {
        transition.delete(LeaseEnd.TABLE, end, OneRow.KEY);
        transition.delete(LeaseRecord.TABLE, end.lease(), lease);
      }
    }
  }
}
