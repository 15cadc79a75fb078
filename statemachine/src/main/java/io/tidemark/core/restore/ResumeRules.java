package io.tidemark.core.restore;

import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.Outcome.Rejected;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.event.EventChain;
import io.tidemark.core.event.EventChain.Actor;
import io.tidemark.core.event.EventRules;
import io.tidemark.core.event.EventText;
import io.tidemark.core.line.BoundSkip;
import io.tidemark.core.namespace.NamespacePattern;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.RestoreHistory;
import io.tidemark.core.register.RegisterOutcome;
import io.tidemark.core.state.Transition;
import io.tidemark.core.state.View;
import io.tidemark.core.value.TenantId;
import java.util.ArrayList;
import java.util.List;

/** Ends the holds of a restore by pattern. */
public final class ResumeRules {

  private ResumeRules() {}

  public static Outcome resume(
      Transition transition, Envelope envelope, RestoreCommand.ResumeMatching command) {
    View view = transition.view();
    NamespacePattern pattern = command.pattern();
    RestoreHistory before = RestoreHistory.of(view);
    RestoreHistory after = before.withRefsResumed(pattern);
    List<NamespaceRecord> held = List.of();
    if (command.skipBound() && !before.restores().isEmpty()) {
      held = heldSequences(view, pattern);
      after = after.with(new RestoreHistory.Skip(transition.cluster().epoch(), pattern));
    }
    if (after.equals(before)) {
      return new RegisterOutcome.Resumed(false);
    }
    for (NamespaceRecord sequence : held) {
      BoundSkip skip = BoundSkip.between(view, sequence, before, after);
      if (!sequence.deleted() && skip.usesUp(view, transition.replicatedTimeMillis())) {
        return usedUp(skip);
      }
      skip.apply(transition, envelope);
    }
    Rejected full = after.store(transition, pattern);
    if (full != null) {
      return full;
    }
    Actor actor = EventRules.actor(transition, envelope);
    EventChain.add(
        transition,
        new Actor(TenantId.DEFAULT, actor.principal(), actor.requestId(), actor.clockMillis()),
        "cluster.resumed",
        pattern.tenant() + "/" + pattern.name(),
        new EventText().put("raised", held.size()));
    return new RegisterOutcome.Resumed(true);
  }

  /** Returns the matching gapless sequences that are held, including deleted ones. */
  public static List<NamespaceRecord> heldSequences(View view, NamespacePattern pattern) {
    List<NamespaceRecord> gapless = new ArrayList<>();
    view.table(NamespaceRecord.TABLE)
        .scanAll((key, row) -> !row.isGapless() || !pattern.matches(key) || gapless.add(row));
    return gapless.stream().filter(row -> RestoreHistory.isHeld(view, row)).toList();
  }

  private static Rejected usedUp(BoundSkip skip) {
    return Rejected.of(
        RejectionReason.SEQUENCE_EXHAUSTED,
        "skipping %d values would use up %s, so nothing was resumed; first resume that sequence by its name, with its last IDs"
            .formatted(skip.values(), NamespacePattern.of(skip.sequence().key())));
  }
}
