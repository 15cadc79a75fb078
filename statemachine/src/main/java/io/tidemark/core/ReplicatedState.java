package io.tidemark.core;

import io.tidemark.core.command.Entry;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.Outcome.Rejected;
import io.tidemark.core.command.Reply;
import io.tidemark.core.event.EventRules;
import io.tidemark.core.event.PersonRecord;
import io.tidemark.core.fault.BrokenInvariantException;
import io.tidemark.core.fault.LaterLevelException;
import io.tidemark.core.namespace.NamespaceRules;
import io.tidemark.core.state.ClusterRecord;
import io.tidemark.core.state.Tables;
import io.tidemark.core.state.Transition;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.Membership;
import java.util.ArrayList;
import java.util.List;

/**
 * The pure function at the heart of the cluster: {@code apply(tables, entry) -> replies}. What it
 * decides is the same on every replica and in every replay.
 *
 * <ol>
 *   <li>Deterministic: same tables and entry, same replies and same rows.
 *   <li>Whatever can be computed from tables and entry is a value, {@link Rejected} included. An
 *       exception means that the stored state is broken, and the node must halt.
 *   <li>A command does all of it or nothing: one that is refused leaves no trace but the clock that
 *       its proposer reported.
 *   <li>A high-water mark only rises, and no two ranges of a line overlap.
 *   <li>Windows of one time line never overlap, and start where the last one ended or later.
 *   <li>Incarnation and namespace numbers are never reused.
 *   <li>Replicated time never goes back, and never runs ahead of what a majority of the voters'
 *       clocks has reached.
 * </ol>
 */
public final class ReplicatedState {

  /** What becomes of one command. */
  @FunctionalInterface
  interface Rules {

    /** Whatever it has written when it refuses is taken back. */
    Outcome decide(Transition transition, Envelope envelope);
  }

  private ReplicatedState() {}

  /**
   * Fills empty tables: the cluster's record and the namespace {@code default}.
   *
   * @param clusterId the cluster's random id
   */
  public static void begin(Tables tables, String clusterId) {
    Transition transition = new Transition(ClusterRecord.genesis(clusterId), tables);
    NamespaceRules.createDefault(transition);
    transition.finish(LogPosition.NOTHING);
  }

  /**
   * Applies one entry of the log.
   *
   * @param position where the entry stands; must be after the last applied one
   * @return a reply per command, in order
   * @throws BrokenInvariantException if the stored state contradicts itself
   * @throws LaterLevelException if the cluster is at a level that this version doesn't know, or
   *     rises to one
   */
  public static List<Reply> apply(Tables tables, LogPosition position, Entry entry) {
    return apply(tables, position, entry, Dispatcher::decide);
  }

  /** Applies one entry by other rules than its commands' own: by what tests make of those. */
  static List<Reply> apply(Tables tables, LogPosition position, Entry entry, Rules rules) {
    Transition transition = begin(tables, position);
    transition.carryClocks(entry.clockMillis());
    List<Reply> replies = new ArrayList<>(entry.envelopes().size());
    for (Envelope proposed : entry.envelopes()) {
      Envelope envelope = proposed.by(PersonRecord.nameOf(transition, proposed.principal()));
      int written = transition.written();
      Outcome outcome = rules.decide(transition, envelope);
      if (outcome instanceof Rejected) {
        transition.takeBack();
      } else {
        if (transition.written() > written) {
          CommandEvents.tell(transition, envelope, outcome);
        }
        transition.keep();
      }
      replies.add(
          new Reply(
              envelope.incarnation(),
              envelope.nonce(),
              transition.replicatedTimeMillis(),
              outcome));
    }
    transition.finish(position);
    return List.copyOf(replies);
  }

  /**
   * Takes note of the members, as the log's configuration entry says. The clocks of others than
   * voters are forgotten; the processes of others than members are fenced.
   *
   * @param members of which the position tells the index
   */
  public static void changeMembers(Tables tables, LogPosition position, Membership members) {
    Transition transition = begin(tables, position);
    if (transition.changeMembers(members, position.index())) {
      EventRules.members(transition, members);
    }
    transition.finish(position);
  }

  /** Takes note of a log entry that carries no commands. */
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
    return new Transition(cluster, tables);
  }
}
