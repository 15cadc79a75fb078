package io.tidemark.node.issue.simulation;

import io.tidemark.core.command.Entry;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.command.Reply;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.line.LineOutcome;
import io.tidemark.core.namespace.NamespaceOutcome;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.value.IdRange;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.PeriodLabel;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Checks every ID against the earlier ones, and against what the log has committed. */
final class Ledger {

  /** Starts an ID with its hour as {@link Instant#toString} does, so that its line can be found. */
  static final String HOURLY_TEMPLATE = "{date:yyyy-MM-dd'T'HH}/{seq}";

  private final World world;
  private final Map<LineName, Line> lines = new HashMap<>();
  private final List<Reservation> reservations = new ArrayList<>();

  /**
   * @param prefix the text before the value
   */
  private record LineName(NamespaceName namespace, String prefix) {}

  private static final class Line {
    final Set<Long> issued = new HashSet<>();
    final TreeMap<Long, Reservation> byFirst = new TreeMap<>();
  }

  private static final class Reservation {
    final NamespaceName namespace;
    final IncarnationNumber owner;
    final LineOutcome.RangeReserved reserved;
    long highestIssued = -1;
    long usedEnd = Long.MAX_VALUE;

    /** The index of the first later change that makes the range unusable. */
    int outdatedAt = Integer.MAX_VALUE;

    Reservation(
        NamespaceName namespace, IncarnationNumber owner, LineOutcome.RangeReserved reserved) {
      this.namespace = namespace;
      this.owner = owner;
      this.reserved = reserved;
    }

    boolean contains(long value) {
      IdRange range = reserved.range();
      return value < range.end() && (value - range.first()) % range.step() == 0;
    }
  }

  Ledger(World world) {
    this.world = world;
  }

  void committed(int index, Entry entry, List<Reply> replies) {
    if (replies.size() > 1) {
      world.happened(Happening.BATCH_COMMITTED, index);
    }
    for (int i = 0; i < replies.size(); i++) {
      Envelope envelope = entry.envelopes().get(i);
      world.trace(envelope, replies.get(i).outcome());
      committed(index, envelope, replies.get(i).outcome());
    }
  }

  private void committed(int index, Envelope envelope, Outcome outcome) {
    switch (outcome) {
      case LineOutcome.RangeReserved reserved
          when envelope.command() instanceof LineCommand.ReserveRange command ->
          reserved(new Reservation(command.namespace(), envelope.incarnation(), reserved));
      case LineOutcome.RangeSealed _
          when envelope.command() instanceof LineCommand.SealRange seal ->
          sealed(seal);
      case LineOutcome.HighWaterMarkRaised _
          when envelope.command() instanceof LineCommand.RaiseHighWaterMark raise ->
          outdate(index, Happening.MARK_RAISED, r -> r.namespace.equals(raise.namespace()));
      case NamespaceOutcome.NamespacePut put ->
          outdate(index, Happening.RULE_CHANGED, olderThan(put.namespace()));
      case NamespaceOutcome.NamespaceDeleted deleted ->
          outdate(index, Happening.NAMESPACE_DELETED, olderThan(deleted.tombstone()));
      case Outcome.Rejected rejected when rejected.reason() == RejectionReason.STALE_GENERATION ->
          world.happened(Happening.STALE_RULE_REJECTED, index);
      default -> {}
    }
  }

  private void reserved(Reservation reservation) {
    LineOutcome.RangeReserved reserved = reservation.reserved;
    String prefix =
        reserved.label().equals(PeriodLabel.NONE)
            ? ""
            : Instant.ofEpochMilli(reserved.period().startMillis())
                .toString()
                .replace(":00:00Z", "/");
    line(reservation.namespace, prefix).byFirst.put(reserved.range().first(), reservation);
    reservations.add(reservation);
  }

  private void sealed(LineCommand.SealRange seal) {
    world.happened(Happening.RANGE_SEALED, seal.first());
    for (Reservation each : reservations) {
      if (each.reserved.range().first() == seal.first()
          && each.reserved.namespaceNumber() == seal.namespaceNumber()
          && each.reserved.label().equals(seal.label())) {
        each.usedEnd = seal.usedEnd();
        checkSeal(each);
      }
    }
  }

  private static Predicate<Reservation> olderThan(NamespaceRecord rule) {
    return r -> r.namespace.equals(rule.name()) && r.reserved.generation() < rule.generation();
  }

  private void outdate(int index, Happening change, Predicate<Reservation> affected) {
    for (Reservation each : reservations) {
      if (each.outdatedAt > index && affected.test(each)) {
        each.outdatedAt = index;
        world.happenings.add(change);
      }
    }
  }

  /**
   * Checks an ID of a response.
   *
   * @param applied what the node had applied when the request arrived
   */
  void issued(NamespaceName namespace, String id, IncarnationNumber by, int applied) {
    int valueStart = id.indexOf('/') + 1;
    long value = Long.parseLong(id.substring(valueStart));
    Line line = line(namespace, id.substring(0, valueStart));
    if (!line.issued.add(value)) {
      world.violated(Invariant.UNIQUE, namespace + " issued " + id + " twice");
    }
    Map.Entry<Long, Reservation> below = line.byFirst.floorEntry(value);
    if (below == null || !below.getValue().contains(value) || !below.getValue().owner.equals(by)) {
      world.violated(Invariant.COMMITTED, id + " of " + namespace + " is not reserved for " + by);
      return;
    }
    Reservation reservation = below.getValue();
    if (reservation.outdatedAt <= applied) {
      world.violated(
          Invariant.CURRENT,
          id + " of " + namespace + " is outdated since entry " + reservation.outdatedAt);
    }
    if (reservation.reserved.period().startMillis() == World.HOUR_END_MILLIS) {
      world.happenings.add(Happening.NEW_PERIOD);
    }
    reservation.highestIssued = Math.max(reservation.highestIssued, value);
    checkSeal(reservation);
  }

  private void checkSeal(Reservation reservation) {
    if (reservation.highestIssued >= reservation.usedEnd) {
      world.violated(
          Invariant.SEALED,
          "%s issued %d from a range that is sealed at %d"
              .formatted(reservation.namespace, reservation.highestIssued, reservation.usedEnd));
    }
  }

  private Line line(NamespaceName namespace, String prefix) {
    return lines.computeIfAbsent(new LineName(namespace, prefix), _ -> new Line());
  }
}
