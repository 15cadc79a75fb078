package io.tidemark.node;

import io.tidemark.core.access.AccessOutcome;
import io.tidemark.core.command.Entry;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.command.Reply;
import io.tidemark.core.document.IdempotentOutcome;
import io.tidemark.core.incarnation.IncarnationOutcome;
import io.tidemark.core.line.LineOutcome;
import io.tidemark.core.namespace.NamespaceOutcome;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.state.ClusterRecord;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.node.access.Authorizer;
import io.tidemark.node.issue.Issuers;
import io.tidemark.node.mark.MovedMark;
import io.tidemark.node.process.ClockReports;
import io.tidemark.node.process.OwnIncarnation;
import io.tidemark.replica.AppliedListener;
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

  /** The components that react to applied entries. */
  private record Watching(Issuers issuers, ClockReports clock, OwnIncarnation own) {}

  /** Refreshes the given authorizer now, and after every later change of access control. */
  void setAuthorizer(Authorizer next) {
    activeAuthorizer = next;
    next.renew(); // // Picks up the changes that were applied earlier.
  }

  /** Starts notifying these components. The issuers must reflect everything applied so far. */
  void startNotifying(Issuers issuers, ClockReports clock, OwnIncarnation own) {
    watching = new Watching(issuers, clock, own);
  }

  @Override
  public void applied(LogPosition position, Entry entry, List<Reply> replies) {
    Authorizer authorizer = activeAuthorizer;
    if (authorizer != null && replies.stream().anyMatch(AppliedWatch::changesAccess)) {
      authorizer.renew();
    }
    Watching now = watching;
    if (now == null) {
      return;
    }
    Issuers watched = now.issuers();
    for (int i = 0; i < replies.size(); i++) {
      changes.applied(entry.envelopes().get(i), replies.get(i).outcome());
      switch (replies.get(i).outcome()) {
        case NamespaceOutcome.NamespacePut(NamespaceRecord namespace, boolean _) ->
            watched.ruleChanged(namespace.key(), namespace.generation());
        case NamespaceOutcome.NamespaceDeleted(NamespaceRecord tombstone) ->
            watched.ruleChanged(tombstone.key(), tombstone.generation());
        case LineOutcome.HighWaterMarkRaised _ -> raised(watched, entry.envelopes().get(i));
        case IdempotentOutcome.Executed executed
            when !executed.replayed()
                && executed.stored().outcome() instanceof LineOutcome.HighWaterMarkRaised ->
            raised(watched, entry.envelopes().get(i));
        case Outcome.Rejected(RejectionReason reason, _, _) -> now.clock().refused(reason);
        case IncarnationOutcome.IncarnationRegistered(IncarnationNumber number, _) ->
            now.own().registered(entry.envelopes().get(i).proposer(), number);
        default -> {}
      }
    }
  }

  private static boolean changesAccess(Reply reply) {
    return reply.outcome() instanceof AccessOutcome changed && changed.affectsAuthorization();
  }

  /**
   * Drops the cached ranges, because IDs issued after a raise are expected to lie above the mark.
   */
  private static void raised(Issuers watched, Envelope envelope) {
    MovedMark moved = MovedMark.of(envelope.command());
    if (moved != null) {
      watched.dropHeld(new NamespaceKey(envelope.tenant(), moved.namespace()));
    }
  }

  @Override
  public void stateReplaced(ClusterRecord cluster) {
    Authorizer authorizer = activeAuthorizer;
    if (authorizer != null) {
      authorizer.renew();
    }
    Watching now = watching;
    if (now != null) {
      now.issuers().allChanged();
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
