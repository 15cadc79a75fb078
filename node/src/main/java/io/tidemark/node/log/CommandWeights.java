package io.tidemark.node.log;

import io.tidemark.core.access.TokenCommand;
import io.tidemark.core.command.Command;
import io.tidemark.core.compensation.CompensationCommand;
import io.tidemark.core.document.IdempotentCommand;
import io.tidemark.core.encryption.EncryptionCommand;
import io.tidemark.core.namespace.NamespaceCommand;
import io.tidemark.core.register.RegisterCommand;
import io.tidemark.core.tenant.TenantCommand;
import io.tidemark.core.transaction.TransactionCommand;
import io.tidemark.node.config.Limit;
import io.tidemark.node.config.NodeLimits;
import java.util.List;
import java.util.function.ToIntFunction;

/**
 * Weighs commands by their size and that of their replies, to bound the size of a log entry, and
 * estimates the cost of applying them.
 */
final class CommandWeights {

  /**
   * A command with free text counts as this many plain ones, to bound the byte size of an entry.
   */
  private static final int TEXT_COMMAND_WEIGHT = 50;

  /** The weight of one public key or claim value of a token issuer, which has up to a kilobyte. */
  private static final int JWK_WEIGHT = 3;

  /** This many generated IDs count as one plain command. */
  private static final int IDS_PER_WEIGHT = 4;

  /** This much padding counts as one plain command. */
  private static final int PADDING_BYTES_PER_WEIGHT = 256;

  /**
   * Bounds the size of an entry's replies. However small a command is, its reply carries the whole
   * transaction, of up to 256 KiB, and a follower accepts a response of 64 MiB.
   */
  private static final int ENTRY_TRANSACTIONS_MAX = 200;

  /** This many rows of one command take about as long as a request for one document. */
  private static final int ROWS_PER_COST = 3;

  private CommandWeights() {}

  /** Returns about how long a command takes, in requests for one document. */
  static int costOf(Command command) {
    return switch (command) {
      case RegisterCommand.Import c -> 1 + c.rows().size() / ROWS_PER_COST;
      case RegisterCommand.Resume c -> 1 + c.marks().size() / ROWS_PER_COST;
      case TransactionCommand.Reserve c ->
          1
              + c.compensations().size()
              + weightOf(c.wanted(), wanted -> wanted.place().ids().size());
      case TransactionCommand.Commit c -> 1 + weightOf(c.places(), place -> place.ids().size());
      case TenantCommand.PurgeRows c -> 1 + c.keys().list().size() / ROWS_PER_COST;
      case IdempotentCommand.Execute c -> costOf(c.command());
      default -> 1;
    };
  }

  /** Returns as how many plain commands this one counts. */
  static int of(Command command, NodeLimits limits) {
    int replyWeight =
        command instanceof TransactionCommand
            ? Math.ceilDiv(limits.getInt(Limit.ENTRY_COMMANDS_MAX), ENTRY_TRANSACTIONS_MAX)
            : 1;
    return Math.max(requestWeightOf(command), replyWeight);
  }

  private static int requestWeightOf(Command command) {
    return switch (command) {
      case NamespaceCommand.PutNamespace _ -> TEXT_COMMAND_WEIGHT;
      case CompensationCommand.Register c -> TEXT_COMMAND_WEIGHT + c.scope().size() / 2;
      case TransactionCommand.Reserve c ->
          1
              + TEXT_COMMAND_WEIGHT * c.compensations().size()
              + weightOf(c.wanted(), wanted -> wanted.place().ids().size());
      case TransactionCommand.Commit c ->
          1 + c.scope().patterns().size() / 2 + weightOf(c.places(), place -> place.ids().size());
      case TransactionCommand c -> 1 + c.scope().patterns().size() / 2;
      case TokenCommand.PutTokenIssuer c ->
          TEXT_COMMAND_WEIGHT + JWK_WEIGHT * (c.keys().size() + c.trusted().claims().valueCount());
      case TokenCommand.RenewTokenIssuerKeys c -> 1 + JWK_WEIGHT * c.keys().size();
      case RegisterCommand.Import c -> 1 + c.rows().size() + c.scope().patterns().size() / 2;
      case RegisterCommand.Resume c -> 1 + c.marks().size();
      case TenantCommand.PurgeRows c -> 1 + c.keys().list().size();
      case EncryptionCommand.PadLog c -> 1 + c.bytes() / PADDING_BYTES_PER_WEIGHT;
      case IdempotentCommand.Execute c -> requestWeightOf(c.command());
      case IdempotentCommand.KeepIds c -> 1 + c.ids().size() / IDS_PER_WEIGHT;
      default -> 1;
    };
  }

  /** Returns what the items of a transaction add to the weight of its command. */
  private static <T> int weightOf(List<T> items, ToIntFunction<T> idCount) {
    int ids = 0;
    for (T item : items) {
      ids += idCount.applyAsInt(item);
    }
    return items.size() / 2 + ids / IDS_PER_WEIGHT;
  }
}
