package io.tidemark.core.encryption;

import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.event.EventChain;
import io.tidemark.core.event.EventRules;
import io.tidemark.core.event.EventText;
import io.tidemark.core.state.OneRow;
import io.tidemark.core.state.Tables;
import io.tidemark.core.state.Transition;
import io.tidemark.core.value.TenantId;

/** Decides which key the cluster uses. Each member then rewrites its own files. */
public final class EncryptionRules {
  private EncryptionRules() {}

  /**
   * Records the key of an encrypted entry, unless the cluster has one. This is how a new or
   * restored cluster is encrypted from its first entry. It ignores the feature level, because no
   * version that lacks the table can read such an entry.
   */
  public static void adopt(Tables tables, WrappedKey key) {
    if (EncryptionRecord.of(tables) == null) {
      tables.table(EncryptionRecord.TABLE).put(OneRow.KEY, new EncryptionRecord(1, key));
    }
  }

  /** Removes the key from the state of a backup, because a restored cluster gets its own. */
  public static void clear(Tables tables) {
    if (EncryptionRecord.of(tables) != null) {
      tables.table(EncryptionRecord.TABLE).delete(OneRow.KEY);
    }
  }

  public static Outcome decide(
      Transition transition, Envelope envelope, EncryptionCommand command) {
    return switch (command) {
      case EncryptionCommand.ChangeKey c -> change(transition, envelope, c);
      case EncryptionCommand.PadLog _ -> new EncryptionOutcome.LogPadded();
    };
  }

  private static Outcome change(
      Transition transition, Envelope envelope, EncryptionCommand.ChangeKey command) {
    EncryptionRecord before = EncryptionRecord.of(transition.view());
    long generation = before == null ? 0 : before.generation();
    if (before != null
        && generation == command.replacedGeneration() + 1
        && before.key().equals(command.key())) {
      return new EncryptionOutcome.EncryptionKeyChanged(before);
    }
    if (generation != command.replacedGeneration()) {
      return Outcome.Rejected.of(
          RejectionReason.PRECONDITION_FAILED,
          "another request has changed the encryption key meanwhile; check the status");
    }
    EncryptionRecord next = new EncryptionRecord(generation + 1, command.key());
    transition.put(EncryptionRecord.TABLE, OneRow.KEY, next);
    EventChain.Actor actor = EventRules.actor(transition, envelope);
    EventChain.add(
        transition,
        new EventChain.Actor(
            TenantId.DEFAULT, actor.principal(), actor.requestId(), actor.clockMillis()),
        before == null ? "encryption.enabled" : "encryption.rotated",
        transition.cluster().clusterId(),
        new EventText()
            .put("master_key_id", next.key().masterKeyId())
            .put("data_key_id", next.key().dataKeyId()));
    return new EncryptionOutcome.EncryptionKeyChanged(next);
  }
}
