package io.tidemark.node.operate;

import io.tidemark.core.document.RefRecord;
import io.tidemark.core.limit.LimitCommand;
import io.tidemark.core.limit.LimitOutcome;
import io.tidemark.core.limit.TableLimits;
import io.tidemark.core.state.HistoryLimits;
import io.tidemark.core.state.IdempotencyBatch;
import io.tidemark.core.state.SecondSpellings;
import io.tidemark.core.state.TableId;
import io.tidemark.core.state.View;
import io.tidemark.core.transaction.TransactionRecord;
import io.tidemark.encoding.Schema;
import io.tidemark.encoding.TableEncoding;
import io.tidemark.node.log.ClientCommands;
import io.tidemark.node.log.ClusterState;
import io.tidemark.node.service.request.RequestContext;
import java.util.List;
import java.util.Set;

/** Reads and changes the limits of the history, through the replicated log. */
public final class LimitService {

  private static final Set<TableId<?, ?>> ADJUSTABLE =
      Set.of(RefRecord.TABLE, TransactionRecord.TABLE, IdempotencyBatch.TABLE);

  private final ClientCommands commands;
  private final ClusterState state;

  public LimitService(ClientCommands commands, ClusterState state) {
    this.commands = commands;
    this.state = state;
  }

  /** Returns the limits and their use. */
  public Status get() {
    return state.read(view -> status(view, HistoryLimits.of(view)));
  }

  /** Changes limits for the whole cluster. */
  public Status set(RequestContext context, LimitCommand.SetLimits change) {
    var set = commands.untilProposed(context, change, LimitOutcome.LimitsSet.class).outcome();
    return state.readLocal(view -> status(view, set.limits(), change.secondSpellings()));
  }

  static Status status(View view, HistoryLimits limits) {
    return status(view, limits, false);
  }

  /** A change may not be applied on this node yet, so its effects are passed in. */
  private static Status status(View view, HistoryLimits limits, boolean spellingsAllowed) {
    return new Status(
        limits,
        TableLimits.used(view, RefRecord.TABLE),
        TableLimits.used(view, TransactionRecord.TABLE),
        TableLimits.used(view, IdempotencyBatch.TABLE),
        Schema.CURRENT.tables().stream()
            .<TableId<?, ?>>map(TableEncoding::id)
            .filter(table -> TableLimits.isCapped(table) && !ADJUSTABLE.contains(table))
            .map(table ->
                new TableUse(
                    table.name(), TableLimits.used(view, table), TableLimits.limit(view, table)))
            .toList(),
        spellingsAllowed || SecondSpellings.areAllowed(view));
  }

  /**
   * The limits in effect, and how many records of each kind are stored.
   *
   * @param tables the other capped tables
   * @param secondSpellings whether a second spelling of a Redis key may become a counter
   */
  public record Status(
      HistoryLimits limits,
      long documents,
      long transactions,
      long idempotencyRecords,
      List<TableUse> tables,
      boolean secondSpellings) {}

  /** The rows of a table, and the number at which it stops growing. */
  public record TableUse(String name, long used, long limit) {}
}
