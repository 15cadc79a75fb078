package io.tidemark.simulation;

import io.tidemark.core.TestCommands;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.document.IdempotentCommand;
import io.tidemark.core.event.EventCommand;
import io.tidemark.core.lease.LeaseCommand;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.namespace.SequenceRule.RangeSize;
import io.tidemark.core.transaction.IssueScope;
import io.tidemark.core.transaction.TransactionAttempts;
import io.tidemark.core.transaction.TransactionCommand;
import io.tidemark.core.transaction.TransactionCommand.Place;
import io.tidemark.core.transaction.TransactionCommand.Wanted;
import io.tidemark.core.transaction.TransactionOutcome;
import io.tidemark.core.transaction.TransactionRecord;
import io.tidemark.core.transaction.TransactionState;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.RequestHash;
import io.tidemark.core.value.TimeWindow;
import io.tidemark.period.Reset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Generates idempotent requests, transactions and leases. It uses few keys, refs and transaction
 * ids, so that many of them repeat, through any node and in any order.
 */
final class DocumentWorkload {

  /** The gapless line. */
  static final NamespaceName RECEIPTS = new NamespaceName("receipts");

  private static final NamespaceName TILL = new NamespaceName("till");
  private static final NamespaceName DICE = new NamespaceName("dice");
  private static final Place PLACE = new Place(PeriodLabel.NONE, TimeWindow.EMPTY);
  private static final int VALUES = 400;

  private final Chance chance;
  private final CompensationWorkload compensationWorkload;

  /** The attempts returned to clients for each transaction id, oldest first. */
  private final Map<String, List<Long>> attempts = new HashMap<>();

  DocumentWorkload(Chance chance, CompensationWorkload compensationWorkload) {
    this.chance = chance;
    this.compensationWorkload = compensationWorkload;
  }

  void operate(IssuingProcess process) {
    NamespaceRecord receipts = process.namespace(RECEIPTS);
    if (receipts == null) {
      propose(process, put(RECEIPTS, rule(VALUES)));
      propose(
          process,
          put(DICE, SequenceRule.DEFAULT.withTemplate("{seq:6}-{rand:4}", Reset.NONE, "UTC")));
      return;
    }
    if (chance.percent(30)) {
      propose(process, LateCommits.command(process, chance));
    }
    int commands = chance.between(1, 4);
    for (int i = 0; i < commands; i++) {
      Command command = command(receipts);
      propose(process, command);
      if (i == 1 && command instanceof TransactionCommand.Reserve) {
        propose(process, command); // A queue delivers some orders twice.
      } else if (i == 0 && command instanceof TransactionCommand.Commit commit) {
        propose(process, TestCommands.cancelTransaction(commit.id(), "a mistake"));
      }
    }
  }

  private Command command(NamespaceRecord receipts) {
    if (chance.percent(15)) {
      return lease();
    }
    String transaction = "t" + chance.between(1, 12);
    int count = chance.between(1, 3);
    return switch (chance.between(0, 20)) {
      case 0, 1, 2 ->
          new IdempotentCommand.Execute(
              hash("key", chance.between(1, 30)),
              hash("asked", count),
              TestCommands.reserveRange(
                  RECEIPTS, receipts.generation(), PeriodLabel.NONE, count, count));
      case 3, 4 ->
          new IdempotentCommand.BindRef(
              "document " + chance.between(1, 30),
              TestCommands.reserveRange(RECEIPTS, receipts.generation(), PeriodLabel.NONE, 1, 1));
      case 5, 6, 7, 8, 9 ->
          new TransactionCommand.Reserve(
              transaction,
              wanted(count),
              "",
              chance.between(200L, 8_000L),
              compensationWorkload.compensations());
      case 10, 11, 12, 13 ->
          new TransactionCommand.Commit(
              transaction,
              chance.percent(60) ? List.of(PLACE) : List.of(PLACE, PLACE),
              attempt(transaction, count));
      case 14 ->
          new TransactionCommand.VoidTransaction(
              transaction, "the body failed", attempt(transaction, count), IssueScope.ALL, true);
      case 15 ->
          new TransactionCommand.VoidTransaction(
              transaction,
              "of no use",
              attempt(transaction, count),
              count == 1 ? IssueScope.UNSTATED : IssueScope.ALL,
              false);
      case 16, 20 -> TestCommands.cancelTransaction(transaction, "sent back");
      case 17 ->
          TestCommands.reserveRange(RECEIPTS, receipts.generation(), PeriodLabel.NONE, 1, count);
      case 18 ->
          new IdempotentCommand.BindRef(
              "throw", TestCommands.reserveRange(DICE, 1, PeriodLabel.NONE, 1, 1));
      default -> put(RECEIPTS, rule(chance.between(1, VALUES)));
    };
  }

  /** No attempt (1), the latest known one (2), or that of a worker that stalled (3). */
  private long attempt(String transaction, int choice) {
    List<Long> known = attempts.getOrDefault(transaction, List.of());
    return choice == 1 || known.isEmpty()
        ? TransactionAttempts.NONE
        : known.get(Math.max(0, known.size() - choice + 1));
  }

  private void remember(Outcome outcome) {
    if (outcome
            instanceof TransactionOutcome.TransactionStored(TransactionRecord row, boolean again)
        && !again
        && row.state() == TransactionState.OPEN) {
      attempts.computeIfAbsent(row.id(), absent -> new ArrayList<>()).add(row.attempt());
    }
  }

  private Command lease() {
    String holder = "h" + chance.between(1, 5);
    return switch (chance.between(0, 3)) {
      case 0 -> new LeaseCommand.ClaimNumber(TILL, holder, 1, chance.between(1_000L, 4_000L), null);
      case 1 -> new EventCommand.ErasePerson("person:nobody");
      default -> new LeaseCommand.Acquire(TILL, holder, chance.between(1_000L, 4_000L));
    };
  }

  /** Takes one or two items from the same line. */
  private List<Wanted> wanted(int count) {
    List<Wanted> wanted = new ArrayList<>();
    int items = chance.percent(60) ? 1 : 2;
    for (int i = 0; i < items; i++) {
      wanted.add(new Wanted(RECEIPTS, count, chance.percent(40), PLACE));
    }
    return wanted;
  }

  private static RequestHash hash(String what, int which) {
    return RequestHash.of(List.of(what, Integer.toString(which)));
  }

  private static SequenceRule rule(int valueMax) {
    return SequenceRule.plain(SequenceMode.GAPLESS, 1, 1, valueMax, new RangeSize(1, 100));
  }

  private static Command put(NamespaceName name, SequenceRule rule) {
    return TestCommands.putNamespace(name, NamespaceRule.of(rule), Precondition.none());
  }

  private void propose(IssuingProcess process, Command command) {
    process.proposer().propose(command, OutcomeCallback.of(this::remember));
  }
}
