package io.tidemark.node.log;

import io.tidemark.core.access.TokenCommand;
import io.tidemark.core.command.Command;
import io.tidemark.core.compensation.CompensationCommand;
import io.tidemark.core.document.IdempotentCommand;
import io.tidemark.core.encryption.EncryptionCommand;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.namespace.NamespaceCommand;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.register.RegisterCommand;
import io.tidemark.core.series.SeriesCommand;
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

  /** The weight of a rule like a Redis key's, whose only text is its description. */
  private static final int SHORT_RULE_WEIGHT = 4;

  /** The weight of one public key or claim value of a token issuer, which has up to a kilobyte. */
  private static final int JWK_WEIGHT = 3;

  /** This many generated IDs count as one plain command. */
  private static final int IDS_PER_WEIGHT = 4;

  /** This many bytes of padding or of names count as one plain command. */
  private static final int BYTES_PER_WEIGHT = 256;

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
      case LineCommand.CreateCounter _ -> 2;
      case SeriesCommand c -> 1 + seriesIn(c) / ROWS_PER_COST;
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
      case NamespaceCommand.PutNamespace c ->
          isShort(c.rule()) ? SHORT_RULE_WEIGHT : TEXT_COMMAND_WEIGHT;
      case LineCommand.CreateCounter c -> requestWeightOf(c.put());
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
      case EncryptionCommand.PadLog c -> 1 + c.bytes() / BYTES_PER_WEIGHT;
      case IdempotentCommand.Execute c -> requestWeightOf(c.command());
      case SeriesCommand c ->
          1 + Math.max(seriesIn(c) / IDS_PER_WEIGHT, nameBytes(c) / BYTES_PER_WEIGHT);
      case IdempotentCommand.KeepIds c -> 1 + c.ids().size() / IDS_PER_WEIGHT;
      default -> 1;
    };
  }

  private static int seriesIn(SeriesCommand command) {
    return switch (command) {
      case SeriesCommand.Take c -> c.series().size();
      case SeriesCommand.Seed c -> c.series().size();
      case SeriesCommand.Delete c -> c.series().size();
      case SeriesCommand.Raise _ -> 1;
    };
  }

  /** Assumes the three bytes that UTF-8 takes for a character at most. */
  private static int nameBytes(SeriesCommand command) {
    return 3
        * switch (command) {
          case SeriesCommand.Take c -> c.series().stream().mapToInt(String::length).sum();
          case SeriesCommand.Seed c ->
              c.series().stream().mapToInt(last -> last.name().length()).sum();
          case SeriesCommand.Raise c -> c.series().length();
          case SeriesCommand.Delete _ -> 0;
        };
  }

  private static boolean isShort(NamespaceRule rule) {
    SequenceRule sequence = rule.sequence();
    return rule.labels().isEmpty() && sequence != null && sequence.template() == null;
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
