package io.tidemark.core.lease;

import io.tidemark.core.access.AccessRules;
import io.tidemark.core.access.TenantRecord;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.Outcome.Rejected;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.event.EventChain;
import io.tidemark.core.event.EventRules;
import io.tidemark.core.event.EventText;
import io.tidemark.core.state.EpochFloor;
import io.tidemark.core.state.Transition;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.FieldFault;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.TenantId;
import io.tidemark.core.value.TimeWindow;
import io.tidemark.core.value.WorkerRange;
import io.tidemark.core.window.WindowCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Assigns worker numbers and time windows to generators outside the cluster.
 *
 * <ol>
 *   <li>Two holders of a number never get the same timestamp, whatever their clocks say. A window
 *       starts at or after the end of the previous one, and on a full second, so that they don't
 *       share a tick either.
 *   <li>A window ends at most a minute after replicated time or the {@link EpochFloor}, whichever
 *       is later, and never starts before that floor.
 * </ol>
 */
final class PoolRules {

  private PoolRules() {}

  /** A number and its last holder. */
  private record Found(PoolNumberKey key, @Nullable PoolNumberRecord last) {}

  static Outcome claim(Transition transition, Envelope envelope, LeaseCommand.ClaimNumber command) {
    Rejected refusal = LeaseRules.refusal(transition, command.holder(), command.ttlMillis());
    if (refusal != null) {
      return refusal;
    }
    if (command.bits() < 1 || command.bits() > PoolRecord.BITS_MAX) {
      return invalid("%d is not within 1..%d".formatted(command.bits(), PoolRecord.BITS_MAX));
    }
    NamespaceKey key = new NamespaceKey(envelope.tenant(), command.pool());
    PoolRecord pool = transition.view().table(PoolRecord.TABLE).get(key);
    WorkerRange workers = PoolRecord.rangeOf(pool, command.workers());
    WorkerRange range = WorkerRange.orAll(workers, command.bits());
    Optional<FieldFault> fault = range.fault(command.bits());
    if (fault.isPresent()) {
      return command.workers() != null
          ? invalid(fault.get())
          : invalid(
              "pool %s keeps the workers %s, which don't fit in %d bits; send more bits, other workers, or null as workers"
                  .formatted(command.pool(), range, command.bits()));
    }
    if (pool != null && pool.bits() != command.bits()) {
      if (!deleteNumbers(transition, key)) {
        return invalid(
            "the numbers of pool %s have %d, as long as one is in use"
                .formatted(command.pool(), pool.bits()));
      }
      pool = null;
    }
    if (pool == null && transition.isNearlyFull(PoolRecord.TABLE)) {
      return Rejected.of(
          RejectionReason.LIMIT_REACHED, "the cluster has reached its limit of pools");
    }
    boolean keepsRange =
        transition.featureLevel() >= FeatureLevel.KEPT_FIELDS && range.size() < 1 << command.bits();
    PoolRecord known =
        new PoolRecord(command.bits(), pool == null ? 0 : pool.used(), keepsRange ? range : null);
    Found found = find(transition, key, range, command.holder());
    // A generator that accepts any number goes on with its own when another narrows the pool.
    if (found != null && command.workers() != null && !range.contains(found.key().number())) {
      return invalid(
          new FieldFault(
              "workers",
              "%s does not contain number %d, which this holder already has; restart the generator with a new holder"
                  .formatted(range, found.key().number())));
    }
    if (found != null && found.last() == null && transition.isNearlyFull(PoolNumberRecord.TABLE)) {
      return Rejected.of(
          RejectionReason.LIMIT_REACHED, "the cluster has reached its limit of worker numbers");
    }
    if (found == null) {
      return Rejected.of(
          RejectionReason.NO_WORKER_FREE,
          "all %d numbers of pool %s%s are in use; each is free a minute after its generator has stopped"
              .formatted(range.size(), command.pool(), workers == null ? "" : " in " + range));
    }
    PoolNumberRecord last = found.last();
    boolean renews =
        last != null
            && last.holder().equals(command.holder())
            && last.window().endMillis() > transition.replicatedTimeMillis();
    return renews || !isSuspended(transition, key.tenant())
        ? grant(transition, envelope, command, known, found)
        : AccessRules.suspendedTenant(key.tenant());
  }

  private static boolean isSuspended(Transition transition, TenantId name) {
    TenantRecord tenant = TenantRecord.of(transition.view(), name);
    return tenant != null && tenant.suspended();
  }

  private static Outcome grant(
      Transition transition,
      Envelope envelope,
      LeaseCommand.ClaimNumber command,
      PoolRecord pool,
      Found found) {
    long floor =
        Math.max(transition.replicatedTimeMillis(), transition.cluster().floor().timeMillis());
    long latest = floor + WindowCommand.WINDOW_AHEAD_MILLIS_MAX;
    PoolNumberRecord last = found.last();
    PoolNumberRecord own = last != null && last.holder().equals(command.holder()) ? last : null;
    long lastToken = last == null ? 0 : last.token();
    long lastEnd = last == null ? 0 : last.window().endMillis();
    long start =
        own == null
            ? fullSecond(Math.max(lastEnd, floor))
            // The cluster before a restore may have leased the number to others.
            : Math.max(
                own.window().startMillis(), fullSecond(transition.cluster().floor().timeMillis()));
    long end =
        Math.min(
            Math.max(transition.lifetimeStartMillis(envelope), start) + command.ttlMillis(),
            latest);
    PoolNumberRecord next =
        new PoolNumberRecord(
            command.holder(),
            new TimeWindow(start, Math.max(end, lastEnd)),
            own == null
                ? LeaseRules.nextToken(transition, lastToken)
                : LeaseRules.tokenToKeep(transition, lastToken));
    transition.put(PoolNumberRecord.TABLE, found.key(), next);
    if (own == null) {
      recordLease(transition, envelope, found.key(), next);
    }
    int used = last == null ? pool.used() + 1 : pool.used();
    transition.put(
        PoolRecord.TABLE, found.key().pool(), new PoolRecord(pool.bits(), used, pool.workers()));
    return new LeaseOutcome.NumberClaimed(
        found.key().number(),
        next.window(),
        next.token(),
        command.workers() == null && pool.workers() != null);
  }

  private static long fullSecond(long millis) {
    return Math.ceilDiv(millis, TimeWindow.UNIT_MILLIS_MAX) * TimeWindow.UNIT_MILLIS_MAX;
  }

  /** Deletes the pool's numbers unless one may still be in use. Returns whether it did. */
  private static boolean deleteNumbers(Transition transition, NamespaceKey pool) {
    long now = transition.replicatedTimeMillis();
    List<PoolNumberKey> numbers = new ArrayList<>();
    boolean[] used = new boolean[1];
    transition
        .view()
        .table(PoolNumberRecord.TABLE)
        .scanNumbers(
            new PoolNumberKey(pool, 0),
            number -> number.pool().equals(pool),
            (number, record) -> {
              used[0] = record.window().endMillis() > now;
              return numbers.add(number) && !used[0];
            });
    if (!used[0]) {
      numbers.forEach(number -> transition.delete(PoolNumberRecord.TABLE, number));
    }
    return !used[0];
  }

  /**
   * Returns the holder's own number, or else the lowest unused one in the range, or else the one in
   * the range that expired first.
   */
  private static @Nullable Found find(
      Transition transition, NamespaceKey key, WorkerRange range, String holder) {
    long now = transition.replicatedTimeMillis();
    Found[] own = new Found[1];
    Found[] free = new Found[1];
    long[] freeSince = {Long.MAX_VALUE};
    int[] unused = {range.first()};
    transition
        .view()
        .table(PoolNumberRecord.TABLE)
        .scanNumbers(
            new PoolNumberKey(key, 0),
            number -> number.pool().equals(key),
            (number, record) -> {
              if (record.holder().equals(holder)) {
                own[0] = new Found(number, record);
                return false;
              }
              if (number.number() == unused[0]) {
                unused[0]++;
              }
              if (!range.contains(number.number())) {
                return true;
              }
              long end = record.window().endMillis();
              if (end <= now && end < freeSince[0]) {
                freeSince[0] = end;
                free[0] = new Found(number, record);
              }
              return true;
            });
    if (own[0] != null) {
      return own[0];
    }
    return range.contains(unused[0]) ? new Found(new PoolNumberKey(key, unused[0]), null) : free[0];
  }

  private static Rejected invalid(String detail) {
    return invalid(new FieldFault("bits", detail));
  }

  private static Rejected invalid(FieldFault fault) {
    return new Rejected(
        RejectionReason.RULE_INVALID, fault.field() + ": " + fault.detail(), List.of(fault));
  }

  /** Records the event for a worker number that was leased to a new holder. */
  private static void recordLease(
      Transition transition, Envelope envelope, PoolNumberKey number, PoolNumberRecord leased) {
    EventText facts =
        new EventText()
            .put("worker", number.number())
            .put("token", leased.token())
            .put("not_before", leased.window().startMillis());
    EventChain.add(
        transition,
        EventRules.actor(transition, envelope),
        "worker_number.leased",
        number.pool().name().value(),
        facts);
  }
}
