package io.tidemark.node.operate.offline;

import io.tidemark.core.command.Command;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.document.IdempotentCommand;
import io.tidemark.core.document.IdempotentOutcome;
import io.tidemark.core.document.RefRecord;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.line.LineOutcome;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.state.IdempotencyRecord;
import io.tidemark.core.state.View;
import io.tidemark.core.transaction.TransactionCommand;
import io.tidemark.core.transaction.TransactionItem;
import io.tidemark.core.transaction.TransactionOutcome;
import io.tidemark.core.transaction.TransactionRecord;
import io.tidemark.core.value.DocumentDetails;
import io.tidemark.core.value.IdRange;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.issue.support.RandomBits;
import io.tidemark.node.issue.support.SecureRandomBits;
import io.tidemark.node.issue.support.SequencePrinting;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/** Collects the documents that log entries would number if they were committed. Not thread-safe. */
public final class UnconfirmedDocuments {
  /** The newest are kept, because they have the highest numbers. */
  private static final int LISTED_MAX = 10_000;

  private final Deque<Item> listed = new ArrayDeque<>();
  private final RandomBits random = new SecureRandomBits();
  private long count;

  /**
   * An ID and its owner. An ID for an idempotency key has neither a ref nor a transaction.
   *
   * @param ref may be empty
   * @param transaction may be empty
   */
  public record Item(NamespaceKey namespace, String id, String ref, String transaction) {}

  UnconfirmedDocuments() {}

  /** Returns the newest documents, in log order. */
  public List<Item> listed() {
    return List.copyOf(listed);
  }

  /** Returns how many there are, listed or not. */
  public long count() {
    return count;
  }

  void add(Item item) {
    count++;
    listed.addLast(item);
    if (listed.size() > LISTED_MAX) {
      listed.removeFirst();
    }
  }

  /** Returns what a command has numbered, given the state after it. */
  List<Item> of(View view, Envelope envelope, Outcome outcome) {
    SequencePrinting printing =
        new SequencePrinting(
            envelope.proposer(),
            view.cluster()::epoch,
            random,
            () -> Optional.ofNullable(view.cluster().secret()));
    Printer printer = new Printer(view, envelope.tenant(), printing);
    Command command = envelope.command();
    return switch (outcome) {
      case IdempotentOutcome.RefBound bound when !bound.replayed() ->
          printer.ofRef(command, bound.ref());
      case IdempotentOutcome.Executed executed when !executed.replayed() ->
          printer.ofKey(command, executed.stored());
      case TransactionOutcome.TransactionStored stored when !stored.replayed() ->
          printer.ofTransaction(command, stored.transaction());
      default -> List.of();
    };
  }

  private record Printer(View view, TenantId tenant, SequencePrinting printing) {
    List<Item> ofRef(Command command, RefRecord ref) {
      return switch (command) {
        case IdempotentCommand.BindId bind ->
            items(bind.namespace(), List.of(bind.id()), bind.ref(), "");
        case IdempotentCommand.BindRef bind -> {
          NamespaceName name = bind.reservation().namespace();
          IdRange value = new IdRange(ref.value(), ref.value() + 1, 1);
          yield items(
              name, ids(name, ref.label(), value, ref.epoch(), ref.details()), bind.ref(), "");
        }
        default -> List.of();
      };
    }

    List<Item> ofKey(Command command, IdempotencyRecord stored) {
      if (command instanceof IdempotentCommand.Execute(_, _, LineCommand.ReserveRange reserve)
          && stored.outcome() instanceof LineOutcome.RangeReserved reserved) {
        NamespaceName name = reserve.namespace();
        return items(
            name,
            ids(name, reserved.label(), reserved.range(), stored.epoch(), reserved.details()),
            "",
            "");
      }
      return List.of();
    }

    /**
     * Early numbers appear at the opening, and again at the commit: either may be the only
     * unconfirmed step.
     */
    List<Item> ofTransaction(Command command, TransactionRecord transaction) {
      if (!(command instanceof TransactionCommand.Reserve
          || command instanceof TransactionCommand.Commit)) {
        return List.of();
      }
      List<Item> items = new ArrayList<>();
      for (TransactionItem item : transaction.items()) {
        TransactionItem.Numbers numbers = item.numbers();
        List<String> ids =
            item.isNumbered()
                ? ids(
                    item.namespace(),
                    numbers.label(),
                    numbers.range(),
                    numbers.epoch(),
                    numbers.details())
                : item.ids();
        items.addAll(items(item.namespace(), ids, "", transaction.id()));
      }
      return List.copyOf(items);
    }

    private List<String> ids(
        NamespaceName name, PeriodLabel label, IdRange range, long epoch, DocumentDetails details) {
      NamespaceRecord namespace =
          view.table(NamespaceRecord.TABLE).get(new NamespaceKey(tenant, name));
      return namespace == null ? List.of() : printing.ids(namespace, label, range, epoch, details);
    }

    private List<Item> items(NamespaceName name, List<String> ids, String ref, String transaction) {
      NamespaceKey key = new NamespaceKey(tenant, name);
      return ids.stream().map(id -> new Item(key, id, ref, transaction)).toList();
    }
  }
}
