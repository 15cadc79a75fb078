package io.tidemark.node;

import io.tidemark.core.command.Entry;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.command.Reply;
import io.tidemark.core.incarnation.IncarnationOutcome;
import io.tidemark.core.state.ClusterRecord;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.LogPosition;
import io.tidemark.node.access.Authorizer;
import io.tidemark.node.cluster.process.ClockReports;
import io.tidemark.node.cluster.process.OwnIncarnation;
import io.tidemark.node.issue.IdGenerators;
import io.tidemark.node.issuer.feed.StateChange;
import io.tidemark.node.namespace.NamespaceMoves;
import io.tidemark.replica.apply.AppliedListener;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reacts to the entries that this node applies. It drops ranges that were reserved under an
 * outdated rule, triggers a clock report when a command is rejected because replicated time lags,
 * and halts this process when another process registers under the same node name.
 */
final class AppliedWatch implements AppliedListener {

  private final ChangeLog changes = new ChangeLog();
  private volatile @Nullable Watching watching;
  private volatile @Nullable Authorizer activeAuthorizer;
  private volatile NamespaceMoves moves = new NamespaceMoves();

  /** The components that react to applied entries. */
  private record Watching(
      IdGenerators generators, ClockReports clock, OwnIncarnation own, SkipWatch skips) {}

  /** Refreshes the given authorizer now, and after every later change of access control. */
  void setAuthorizer(Authorizer next) {
    activeAuthorizer = next;
    next.renew(); // Picks up the changes that were applied earlier.
  }

  /** Reports later commands to this collector, which must not have been read yet. */
  void setMoves(NamespaceMoves next) {
    moves = next;
  }

  /** Starts notifying these components. The generators must reflect everything applied so far. */
  void startNotifying(
      IdGenerators generators, ClockReports clock, OwnIncarnation own, SkipWatch skips) {
    watching = new Watching(generators, clock, own, skips);
  }

  @Override
  public void applied(LogPosition position, Entry entry, List<Reply> replies) {
    Watching now = watching;
    for (int i = 0; i < replies.size(); i++) {
      Envelope envelope = entry.envelopes().get(i);
      Outcome outcome = replies.get(i).outcome();
      moves.applied(envelope, outcome);
      StateChange change = StateChange.of(envelope, outcome);
      if (change != null) {
        invalidate(change, now);
      }
      if (now != null) {
        notify(now, envelope, replies.get(i));
      }
    }
  }

  private void invalidate(StateChange change, @Nullable Watching now) {
    Authorizer authorizer = activeAuthorizer;
    switch (change) {
      case StateChange.Access _ when authorizer != null -> authorizer.renew();
      case StateChange.Rule rule when now != null ->
          now.generators().ruleChanged(rule.namespace(), rule.generation());
      case StateChange.Mark mark when now != null -> now.generators().dropHeld(mark.namespace());
      default -> {} // Nothing is cached yet.
    }
  }

  private void notify(Watching now, Envelope envelope, Reply reply) {
    changes.applied(envelope, reply.outcome(), reply.effects().changes());
    now.skips().applied(envelope, reply);
    switch (reply.outcome()) {
      case Outcome.Rejected(RejectionReason reason, _, _) -> now.clock().refused(reason);
      case IncarnationOutcome.IncarnationRegistered(IncarnationNumber number, _) ->
          now.own().registered(envelope.proposer(), number);
      default -> {}
    }
  }

  @Override
  public void stateReplaced(ClusterRecord cluster) {
    moves.allChanged();
    Authorizer authorizer = activeAuthorizer;
    if (authorizer != null) {
      authorizer.renew();
    }
    Watching now = watching;
    if (now != null) {
      now.generators().allChanged();
      now.own().compareWith(cluster);
    }
  }

  @Override
  public void membersChanged(ClusterRecord cluster) {
    changes.members(cluster.members(), watching == null);
  }

  @Override
  public void advanced(LogPosition position) {}
}
