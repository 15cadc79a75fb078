package io.tidemark.node.namespace;

import io.tidemark.core.command.Command;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.document.IdempotentCommand;
import io.tidemark.core.document.IdempotentOutcome;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.line.LineOutcome;
import io.tidemark.core.namespace.NamespaceOutcome;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.register.RegisterCommand;
import io.tidemark.core.restore.RestoreCommand;
import io.tidemark.core.transaction.TransactionOutcome;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.TenantId;
import java.util.BitSet;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Collects the namespaces whose marks or rules may have changed. It reads no state, so the apply
 * thread can call it. Thread-safe.
 */
public final class NamespaceMoves {

  /** More moves are forgotten, and count as a change of everything. */
  private static final int MOVES_MAX = 200_000;

  /** Limits the set of endless counters to 4 MiB. */
  private static final int ENDLESS_NUMBERS_MAX = 1 << 25;

  /** By their numbers, the counters that are {@linkplain LineForecast#isEndless endless}. */
  private final BitSet endless = new BitSet();

  /** Null if anything may have changed. */
  private @Nullable Set<Move> moves;

  /**
   * @param series null if all of the namespace's series are affected
   */
  record Move(NamespaceKey namespace, @Nullable String series) {}

  /** Notes a command that was applied. */
  public void applied(Envelope envelope, Outcome outcome) {
    TenantId tenant = envelope.tenant();
    switch (outcome) {
      case LineOutcome.RangeReserved reserved when isEndless(reserved) -> {}
      case NamespaceOutcome.NamespacePut put -> {
        setEndless(put.namespace(), false);
        add(new Move(put.namespace().key(), null));
      }
      case NamespaceOutcome.NamespaceDeleted deleted ->
          add(new Move(deleted.tombstone().key(), null));
      case TransactionOutcome.TransactionStored stored ->
          stored
              .transaction()
              .items()
              .forEach(item -> add(tenant, item.namespace(), item.numbers().details().series()));
      case IdempotentOutcome.Executed executed -> applied(envelope, executed.stored().outcome());
      case Outcome.Rejected _ -> {}
      default -> applied(tenant, envelope.command());
    }
  }

  private void applied(TenantId tenant, Command command) {
    switch (command) {
      case IdempotentCommand.Execute execute -> applied(tenant, execute.command());
      case IdempotentCommand.BindRef bind -> applied(tenant, bind.reservation());
      case LineCommand.ReserveRange reserve ->
          add(tenant, reserve.namespace(), reserve.details().series());
      case LineCommand.CreateCounter create ->
          add(new Move(new NamespaceKey(tenant, create.put().namespace()), null));
      case LineCommand.SkipValues skip -> add(tenant, skip.namespace(), skip.series());
      case LineCommand.RaiseHighWaterMark raise -> add(tenant, raise.namespace(), "");
      case RegisterCommand.Import imported ->
          imported
              .rows()
              .forEach(row -> add(tenant, imported.namespace(), row.number().details().series()));
      case RegisterCommand.Resume resume ->
          add(new Move(new NamespaceKey(tenant, resume.namespace()), null));
      case RestoreCommand _ -> allChanged();
      default -> {}
    }
  }

  private void add(TenantId tenant, NamespaceName name, String series) {
    add(new Move(new NamespaceKey(tenant, name), series));
  }

  private synchronized void add(Move move) {
    if (moves != null && moves.add(move) && moves.size() > MOVES_MAX) {
      moves = null;
    }
  }

  /** Sets whether a namespace's reservations are ignored, until its rule changes. */
  synchronized void setEndless(NamespaceRecord namespace, boolean is) {
    if (namespace.number() < ENDLESS_NUMBERS_MAX) {
      endless.set((int) namespace.number(), is);
    }
  }

  private synchronized boolean isEndless(LineOutcome.RangeReserved reserved) {
    return reserved.namespaceNumber() < ENDLESS_NUMBERS_MAX
        && reserved.range().end() < LineForecast.ENDLESS_VALUES
        && endless.get((int) reserved.namespaceNumber());
  }

  /** Notes that the state was replaced. */
  public synchronized void allChanged() {
    endless.clear();
    moves = null;
  }

  /** Returns whether the moves should be taken before a long scan continues. */
  synchronized boolean isHalfFull() {
    return moves != null && moves.size() > MOVES_MAX / 2;
  }

  /** Returns the moves since the last call, or nothing if anything may have changed. */
  synchronized Optional<Set<Move>> take() {
    Optional<Set<Move>> taken = Optional.ofNullable(moves);
    moves = new HashSet<>();
    return taken;
  }
}
