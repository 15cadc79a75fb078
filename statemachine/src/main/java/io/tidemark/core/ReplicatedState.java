package io.tidemark.core;

import io.tidemark.core.access.TenantRecord;
import io.tidemark.core.archive.ArchiveRules;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Effects;
import io.tidemark.core.command.Entry;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.Outcome.Rejected;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.command.Reply;
import io.tidemark.core.event.EventRules;
import io.tidemark.core.event.PersonRecord;
import io.tidemark.core.fault.BrokenInvariantException;
import io.tidemark.core.fault.LaterLevelException;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.line.LineRecord;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRules;
import io.tidemark.core.state.ClusterRecord;
import io.tidemark.core.state.Tables;
import io.tidemark.core.state.Transition;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.FieldChange;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.Membership;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.PeriodLabel;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * The cluster's state machine, a pure function: {@code apply(tables, entry) -> replies}.
 *
 * <ol>
 *   <li>It is deterministic: the same tables and entry yield the same replies and rows, on every
 *       replica and in every replay.
 *   <li>Every result that follows from the tables and the entry is a value, including {@link
 *       Rejected}. An exception means that the node must halt.
 *   <li>A command is atomic. A rejected one changes nothing except its proposer's reported clock,
 *       and the time or hold that follows from it.
 *   <li>A high-water mark only increases, and the ranges of a line never overlap.
 *   <li>The windows of a time line never overlap: each starts at or after the previous one's end.
 *   <li>Incarnation and namespace numbers are never reused.
 *   <li>Replicated time never decreases, and never exceeds the time that a majority of the voters'
 *       clocks has reached. It takes a step above the limit, or follows clocks that jumped, only if
 *       an operator accepts it.
 * </ol>
 */
public final class ReplicatedState {

  /** Decides one command. */
  @FunctionalInterface
  interface Rules {

    /** Returns the outcome. If it is a rejection, all of the command's writes are rolled back. */
    Outcome decide(Transition transition, Envelope envelope);
  }

  private static final NodeName NOBODY = new NodeName("nobody");

  private ReplicatedState() {}

  /**
   * Initializes empty tables with the cluster record and the namespace {@code default}.
   *
   * @param clusterId the cluster's random id
   */
  public static void begin(Tables tables, String clusterId) {
    Transition transition = new Transition(ClusterRecord.genesis(clusterId), tables);
    NamespaceRules.createDefault(transition);
    transition.finish(LogPosition.NOTHING);
  }

  /**
   * Applies one log entry.
   *
   * @param position the entry's position, which must be after the last applied one
   * @return one reply per command, in order
   * @throws BrokenInvariantException if the stored state is inconsistent
   * @throws LaterLevelException if the cluster is at, or advances to, a level that this version
   *     doesn't support
   */
  public static List<Reply> apply(Tables tables, LogPosition position, Entry entry) {
    return apply(tables, position, entry, Dispatcher::decide);
  }

  /**
   * As {@link #apply}, for an entry that is not in the log.
   *
   * @param scratch tables whose changes are discarded
   */
  public static List<Reply> tryOut(Tables scratch, LogPosition position, Entry entry) {
    return apply(
        scratch,
        position,
        entry,
        (transition, envelope) -> {
          transition.markTrial();
          return Dispatcher.decide(transition, envelope);
        });
  }

  /** Applies one entry with the given rules. Tests use this to substitute their own. */
  static List<Reply> apply(Tables tables, LogPosition position, Entry entry, Rules rules) {
    Transition transition = begin(tables, position);
    transition.carryClocks(entry);
    List<Reply> replies = new ArrayList<>(entry.envelopes().size());
    for (Envelope proposed : entry.envelopes()) {
      Envelope envelope =
          proposed.by(PersonRecord.nameOf(transition, proposed.tenant(), proposed.principal()));
      int written = transition.written();
      ObjectFields before = ObjectFields.of(transition, envelope);
      Outcome outcome = rules.decide(transition, envelope);
      List<FieldChange> changes = List.of();
      if (outcome instanceof Rejected) {
        transition.rollBack();
      } else {
        if (transition.written() > written) {
          changes = before.changesTo(ObjectFields.of(transition, envelope));
          CommandEvents.recordEvents(transition, envelope, outcome, changes);
        }
        transition.commit();
      }
      replies.add(
          new Reply(
              envelope.incarnation(),
              envelope.nonce(),
              transition.replicatedTimeMillis(),
              outcome,
              Effects.of(changes, transition.takeSkips())));
    }
    transition.finish(position);
    return List.copyOf(replies);
  }

  /**
   * Returns whether a line that has started may issue now, which is so if a reservation would be
   * granted, or refused only because no value is left above the mark. So every rule for
   * reservations also holds for the values in the leader's memory.
   *
   * @param scratch tables whose changes are discarded
   */
  public static boolean mayIssue(
      Tables scratch, NamespaceRecord namespace, PeriodLabel label, LineRecord line) {
    Command reservation =
        namespace.rule().kind() == Kind.TIMESTAMP
            ? new LineCommand.ReserveTimestamps(
                namespace.name(),
                namespace.generation(),
                0,
                1,
                LineCommand.ReserveTimestamps.NO_END)
            : new LineCommand.ReserveRange(
                namespace.name(),
                namespace.generation(),
                label,
                1,
                1,
                line.period(),
                LineCommand.Route.ANY);
    Envelope envelope =
        new Envelope(
            NOBODY, IncarnationNumber.NONE, 0, 0, namespace.tenant(), "", "", 1, reservation);
    Outcome outcome =
        Dispatcher.decideAdmitted(new Transition(scratch.cluster(), scratch), envelope);
    // The guard checks for a suspension only after a grant.
    return !(outcome instanceof Rejected rejected)
        || (rejected.reason() == RejectionReason.SEQUENCE_EXHAUSTED
            && !Objects.requireNonNull(TenantRecord.of(scratch, namespace.tenant())).suspended());
  }

  /**
   * Applies a configuration entry. It drops the clocks of non-voters, and fences the processes of
   * non-members.
   *
   * @param members the new configuration, whose index is taken from the position
   */
  public static void changeMembers(Tables tables, LogPosition position, Membership members) {
    Transition transition = begin(tables, position);
    if (transition.changeMembers(members, position.index())) {
      EventRules.members(transition, members);
    }
    transition.finish(position);
  }

  /** Applies a log entry that has no commands. */
  public static void advance(Tables tables, LogPosition position) {
    begin(tables, position).finish(position);
  }

  private static Transition begin(Tables tables, LogPosition position) {
    ClusterRecord cluster = tables.cluster();
    if (position.index() <= cluster.applied().index()
        || position.term() < cluster.applied().term()) {
      throw new BrokenInvariantException(
          "log entry %s is not after the last applied one, %s"
              .formatted(position, cluster.applied()));
    }
    if (cluster.featureLevel() > FeatureLevel.LATEST) {
      throw new LaterLevelException(cluster.featureLevel());
    }
    if (position.term() > cluster.applied().term()) {
      ArchiveRules.endTerm(tables);
    }
    return new Transition(cluster, tables, position);
  }
}
