package io.tidemark.node.issuer.feed;

import io.tidemark.core.access.AccessOutcome;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.document.IdempotentOutcome;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.line.LineOutcome;
import io.tidemark.core.namespace.NamespaceOutcome;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.node.namespace.mark.MovedMark;
import org.jspecify.annotations.Nullable;

/** A change of the replicated state that invalidates something which nodes keep in memory. */
public sealed interface StateChange {
  /** A namespace was stored or deleted, so the holdings of its older generations are invalid. */
  record Rule(NamespaceKey namespace, long generation) implements StateChange {}

  /** A mark was raised, and IDs that are issued afterwards are expected to lie above it. */
  record Mark(NamespaceKey namespace) implements StateChange {}

  /** Callers must be authenticated again. */
  record Access() implements StateChange {}

  /** Returns the change that a command has made, or null if it made none of these. */
  static @Nullable StateChange of(Envelope envelope, Outcome outcome) {
    return switch (outcome) {
      case NamespaceOutcome.NamespacePut(NamespaceRecord namespace, boolean _) ->
          namespace.cosmeticChanges() > 0
              ? null
              : new Rule(namespace.key(), namespace.generation());
      case LineOutcome.RangeReserved first
          when envelope.command() instanceof LineCommand.CreateCounter c ->
          new Rule(new NamespaceKey(envelope.tenant(), c.put().namespace()), first.generation());
      case NamespaceOutcome.NamespaceDeleted(NamespaceRecord tombstone) ->
          new Rule(tombstone.key(), tombstone.generation());
      case LineOutcome.HighWaterMarkRaised _ -> raised(envelope);
      case IdempotentOutcome.Executed executed
          when !executed.replayed()
              && executed.stored().outcome() instanceof LineOutcome.HighWaterMarkRaised ->
          raised(envelope);
      case IdempotentOutcome.Executed executed
          when !executed.replayed() && executed.stored().outcome() instanceof AccessOutcome ->
          new Access();
      case AccessOutcome changed when changed.affectsAuthorization() -> new Access();
      default -> null;
    };
  }

  private static @Nullable StateChange raised(Envelope envelope) {
    MovedMark moved = MovedMark.of(envelope.command());
    return moved == null ? null : new Mark(new NamespaceKey(envelope.tenant(), moved.namespace()));
  }
}
