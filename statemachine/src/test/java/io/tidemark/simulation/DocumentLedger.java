package io.tidemark.simulation;

import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.Reply;
import io.tidemark.core.document.IdempotentCommand;
import io.tidemark.core.document.IdempotentOutcome;
import io.tidemark.core.document.RefRecord;
import io.tidemark.core.line.GapRecord;
import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.LineOutcome;
import io.tidemark.core.line.LineRecord;
import io.tidemark.core.line.RangeKey;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.transaction.TransactionCommand;
import io.tidemark.core.transaction.TransactionItem;
import io.tidemark.core.transaction.TransactionOutcome;
import io.tidemark.core.transaction.TransactionRecord;
import io.tidemark.core.transaction.TransactionState;
import io.tidemark.core.value.IdRange;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.RequestHash;
import io.tidemark.core.value.TenantId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/** Checks the numbers that belong to idempotent requests, documents and transactions. */
final class DocumentLedger {

  private record Document(long namespaceNumber, String ref) {}

  /**
   * A transaction as observed in the log.
   *
   * @param expiresMillis the earliest replicated time at which it may expire
   */
  private record ObservedTransaction(TransactionRecord record, long expiresMillis) {}

  private final Coverage coverage;
  private final LineLedger lines;
  private final Map<RequestHash, Outcome> results = new HashMap<>();
  private final Map<Document, RefRecord> documents = new HashMap<>();
  private final Map<String, ObservedTransaction> transactions = new HashMap<>();

  /** The values assigned to documents, by line. */
  private final Map<LineKey, TreeSet<Long>> assigned = new HashMap<>();

  DocumentLedger(Coverage coverage, LineLedger lines) {
    this.coverage = coverage;
    this.lines = lines;
  }

  void decided(Envelope envelope, IdempotentOutcome outcome) {
    switch (outcome) {
      case IdempotentOutcome.Executed executed
          when envelope.command() instanceof IdempotentCommand.Execute execute -> {
        Outcome result = executed.stored().outcome();
        Outcome before = results.putIfAbsent(execute.request(), result);
        if (executed.replayed() != (before != null) || (before != null && !before.equals(result))) {
          throw new InvariantViolation(
              Invariant.REQUEST_ANSWERED_ALIKE,
              "%s returned %s, but previously %s".formatted(execute, executed, before));
        }
        if (before == null && result instanceof LineOutcome.RangeReserved reserved) {
          LineKey line =
              new LineKey(envelope.tenant(), reserved.namespaceNumber(), reserved.label());
          assign(envelope, line, reserved.range());
        }
        coverage.saw(before == null ? Happening.REQUEST_DONE : Happening.REQUEST_REPEATED);
      }
      case IdempotentOutcome.RefBound(long number, RefRecord ref, boolean again) -> {
        RefRecord before = documents.putIfAbsent(new Document(number, ref.ref()), ref);
        if (again != (before != null) || (before != null && !before.equals(ref))) {
          throw new InvariantViolation(
              Invariant.DOCUMENT_HAS_ONE_NUMBER,
              "a document was assigned %s, but previously %s".formatted(ref, before));
        }
        if (before == null) {
          LineKey line = new LineKey(envelope.tenant(), number, ref.label());
          assign(envelope, line, new IdRange(ref.value(), ref.value() + 1, 1));
        }
      }
      default -> {}
    }
  }

  void decided(Envelope envelope, Reply reply, TransactionOutcome.TransactionStored stored) {
    TransactionRecord now = stored.transaction();
    ObservedTransaction before = transactions.get(now.id());
    if (before != null && now.state() == TransactionState.OPEN && !stored.replayed()) {
      if (reply.replicatedTimeMillis() < before.expiresMillis()) {
        throw new InvariantViolation(
            Invariant.TRANSACTION_EXPIRES_IN_TIME, "%s was reopened as %s".formatted(before, now));
      }
      coverage.saw(Happening.TRANSACTION_EXPIRED);
      before = null; // It had expired, so its numbers belong to no document.
    }
    long expires =
        before != null
            ? before.expiresMillis()
            : envelope.command() instanceof TransactionCommand.Reserve reserve
                ? reply.replicatedTimeMillis() + reserve.ttlMillis()
                : Long.MAX_VALUE;
    if (before != null && !mayFollow(before.record(), now)) {
      throw new InvariantViolation(
          Invariant.TRANSACTION_ENDS_ONCE, "%s follows %s".formatted(now, before.record()));
    }
    checkExpiry(now, expires, reply.replicatedTimeMillis());
    List<TransactionItem> known = before == null ? List.of() : before.record().items();
    for (int i = 0; i < now.items().size(); i++) {
      TransactionItem item = now.items().get(i);
      LineKey line = new LineKey(envelope.tenant(), item.namespaceNumber(), item.numbers().label());
      if (item.isNumbered() && (known.isEmpty() || !known.get(i).isNumbered())) {
        lines.reserved(line, item.numbers().range(), envelope.incarnation());
      }
      if (before == null || before.record().state() != now.state()) {
        write(line, item, now.state());
      }
    }
    transactions.put(now.id(), new ObservedTransaction(now, expires));
    coverage.saw(
        switch (now.state()) {
          case OPEN -> Happening.TRANSACTION_OPENED;
          case COMMITTED -> Happening.TRANSACTION_COMMITTED;
          case VOIDED -> Happening.TRANSACTION_VOIDED;
          case CANCELLED -> Happening.TRANSACTION_CANCELLED;
          case EXPIRED, UNKNOWN -> Happening.TRANSACTION_EXPIRED;
        });
  }

  private static boolean mayFollow(TransactionRecord before, TransactionRecord now) {
    boolean sameNumbers = true;
    for (int i = 0; i < before.items().size(); i++) {
      TransactionItem item = before.items().get(i);
      sameNumbers &=
          !item.isNumbered() || item.numbers().range().equals(now.items().get(i).numbers().range());
    }
    return sameNumbers
        && (before.state() == now.state()
            || before.state() == TransactionState.OPEN
            || (before.state() == TransactionState.EXPIRED
                && now.state() == TransactionState.VOIDED)
            || (before.state() == TransactionState.COMMITTED
                && now.state() == TransactionState.CANCELLED));
  }

  private static void checkExpiry(TransactionRecord now, long expiresMillis, long timeMillis) {
    if (now.state() == TransactionState.EXPIRED && timeMillis < expiresMillis) {
      throw new InvariantViolation(
          Invariant.TRANSACTION_EXPIRES_IN_TIME,
          "%s expired at %d, but its deadline was %d".formatted(now, timeMillis, expiresMillis));
    }
  }

  private void write(LineKey line, TransactionItem item, TransactionState state) {
    TreeSet<Long> values = assigned.computeIfAbsent(line, absent -> new TreeSet<>());
    for (long i = 0; item.isNumbered() && i < item.count(); i++) {
      if (state == TransactionState.COMMITTED) {
        values.add(item.numbers().range().valueAt(i));
      } else {
        values.remove(item.numbers().range().valueAt(i));
      }
    }
  }

  private void assign(Envelope envelope, LineKey line, IdRange range) {
    lines.reserved(line, range, envelope.incarnation());
    TreeSet<Long> values = assigned.computeIfAbsent(line, absent -> new TreeSet<>());
    for (long i = 0; i < range.count(); i++) {
      values.add(range.valueAt(i));
    }
  }

  /**
   * Checks that each value below the mark of the gapless line belongs to a document or to a
   * recorded gap.
   */
  void checkRows(SimulatedStore after, long timeMillis) {
    after
        .table(TransactionRecord.TABLE)
        .scanAll((key, row) -> {
          ObservedTransaction observed = transactions.get(row.id());
          checkExpiry(
              row, observed == null ? Long.MAX_VALUE : observed.expiresMillis(), timeMillis);
          return true;
        });
    NamespaceRecord receipts =
        after
            .table(NamespaceRecord.TABLE)
            .get(new NamespaceKey(TenantId.DEFAULT, DocumentWorkload.RECEIPTS));
    if (receipts == null) {
      return;
    }
    LineKey line = new LineKey(TenantId.DEFAULT, receipts.number(), PeriodLabel.NONE);
    LineRecord stored = after.table(LineRecord.TABLE).get(line);
    if (stored == null) {
      return; // The line was never used, or a disk fault lost it.
    }
    TreeSet<Long> values = assigned.getOrDefault(line, new TreeSet<>());
    long[] accounted = {values.size()};
    after
        .table(GapRecord.TABLE)
        .scanGroup(
            new RangeKey(line, 0),
            key -> key.line().equals(line),
            (key, gap) -> {
              accounted[0] += gap.end() - key.first();
              if (!values.subSet(key.first(), gap.end()).isEmpty()) {
                throw unaccounted("%s from %d belongs to a document".formatted(gap, key.first()));
              }
              return true;
            });
    if (accounted[0] != stored.highWaterMark() - 1) {
      throw unaccounted("%s, and %d values are known".formatted(stored, accounted[0]));
    }
  }

  private static InvariantViolation unaccounted(String what) {
    return new InvariantViolation(Invariant.EVERY_VALUE_ACCOUNTED_FOR, what);
  }
}
