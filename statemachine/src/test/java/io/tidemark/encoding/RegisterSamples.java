package io.tidemark.encoding;

import io.tidemark.core.TestCommands;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.ProposalId;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.document.Cancellation;
import io.tidemark.core.document.Corrections;
import io.tidemark.core.document.DocumentLink;
import io.tidemark.core.document.IdKey;
import io.tidemark.core.document.IdempotentCommand;
import io.tidemark.core.document.RefKey;
import io.tidemark.core.document.RefRecord;
import io.tidemark.core.document.RegisterEntry;
import io.tidemark.core.line.ForeignValue;
import io.tidemark.core.line.GapRecord;
import io.tidemark.core.line.LastRange;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.line.LineOutcome;
import io.tidemark.core.line.LineRecord;
import io.tidemark.core.line.PendingSummary;
import io.tidemark.core.line.RangeKey;
import io.tidemark.core.line.ReservedRecord;
import io.tidemark.core.line.SeriesKey;
import io.tidemark.core.line.SeriesRecord;
import io.tidemark.core.line.UseSamples;
import io.tidemark.core.namespace.Closing;
import io.tidemark.core.namespace.FormerRetention;
import io.tidemark.core.namespace.NamespaceCommand;
import io.tidemark.core.namespace.NamespacePattern;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRecord.PastUse;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.Numbering;
import io.tidemark.core.namespace.RefHold;
import io.tidemark.core.namespace.ReservedCapacityRecord;
import io.tidemark.core.namespace.RestoreHistory;
import io.tidemark.core.namespace.ResumeRecord;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.namespace.SeriesCounter;
import io.tidemark.core.register.ImportRow;
import io.tidemark.core.register.Position;
import io.tidemark.core.register.RegisterCommand;
import io.tidemark.core.register.RegisterOutcome;
import io.tidemark.core.register.SweepKey;
import io.tidemark.core.state.EpochFloor;
import io.tidemark.core.state.OneRow;
import io.tidemark.core.transaction.IssueScope;
import io.tidemark.core.transaction.OpenDateKey;
import io.tidemark.core.transaction.TransactionCommand;
import io.tidemark.core.transaction.TransactionItem;
import io.tidemark.core.transaction.TransactionItem.Numbers;
import io.tidemark.core.transaction.TransactionRecord;
import io.tidemark.core.transaction.TransactionRecord.Ending;
import io.tidemark.core.transaction.TransactionRecord.Opening;
import io.tidemark.core.transaction.TransactionState;
import io.tidemark.core.value.DocumentDetails;
import io.tidemark.core.value.DocumentId;
import io.tidemark.core.value.IdRange;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.RequestHash;
import io.tidemark.core.value.TimeWindow;
import io.tidemark.period.Reset;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** One sample of each type and field that concerns the register of documents. */
final class RegisterSamples {

  private static final PeriodLabel LABEL = new PeriodLabel("2027");
  private static final TimeWindow PERIOD = new TimeWindow(1_798_761_600_000L, 1_830_297_600_000L);
  private static final DocumentDetails DETAILS =
      new DocumentDetails("cus_aB3x", "2027-01-15T08", 2);
  private static final RequestHash HASH =
      new RequestHash("0123456789abcdef0123456789abcdef01234567");
  private static final String ID = "01a3185c-5000-7000-8000-000000000001";
  private static final IdRange RANGE = new IdRange(347, 350, 1);
  private static final ForeignValue VALUE = new ForeignValue(LABEL, PERIOD, 347, DETAILS);
  private static final NamespaceKey NAMESPACE = new NamespaceKey(Samples.TENANT, Samples.ORDERS);
  private static final SeriesKey SERIES = new SeriesKey(Samples.TENANT, 11, HASH);
  private static final TransactionCommand.Place PLACE =
      new TransactionCommand.Place(LABEL, PERIOD, DETAILS, true, List.of(ID));

  private static final NamespaceRule RULE =
      NamespaceRule.of(
              SequenceRule.DEFAULT
                  .withMode(SequenceMode.GAPLESS)
                  .withTemplate("{series}/{date:yyyy}/{seq:4+}", Reset.YEARLY, "UTC")
                  .withNumbering(new Numbering(864_000_000, true, SeriesCounter.SEPARATE)))
          .withRetention(315_360_000_000L);

  private static final DocumentId CORRECTED = new DocumentId(Samples.ORDERS, "INV-2026-0031");
  private static final DocumentDetails CORRECTING =
      DETAILS.withStatedDate("2028-01-03").withCorrects(CORRECTED);

  /** A key and its record. */
  record Row<K extends Comparable<? super K>, V>(TableEncoding<K, V> table, K key, V value) {}

  /** A record of an older table, with fields or names that were added to it. */
  record Extended<V>(String name, TableEncoding<?, V> table, V value) {}

  static final Closing IN_BERLIN = new Closing("2026-12-31", 1_798_758_000_000L);

  static final Command IMMEDIATE_RETENTION =
      new NamespaceCommand.PutNamespace(Samples.ORDERS, RULE, Precondition.none(), false, true);

  static final Command OVERWRITE =
      new RegisterCommand.Import(
          Samples.ORDERS,
          4,
          List.of(new ImportRow(VALUE, 0, "order-17", "", ImportRow.State.ISSUED, "")),
          true,
          IssueScope.ALL,
          true);

  static final Extended<NamespaceRecord> SHORTENED =
      new Extended<>(
          "with-former-retention",
          TableEncoding.NAMESPACES,
          new NamespaceRecord(
              Samples.TENANT,
              Samples.ORDERS,
              11,
              4,
              RULE,
              PastUse.NONE,
              false,
              ProposalId.NONE,
              1_800_000_000_000L,
              new FormerRetention(630_720_000_000L, 1_800_604_800_000L),
              0));

  private RegisterSamples() {}

  static Command closing(Closing closing) {
    return new NamespaceCommand.PutNamespace(
        Samples.ORDERS, Samples.RULE.withClosing(closing), Precondition.none(), false, false);
  }

  static Map<String, Command> commands() {
    List<ImportRow> rows =
        Stream.of(ImportRow.State.values())
            .map(state -> new ImportRow(VALUE, 5, "order-17", "t-1", state, ""))
            .toList();
    return Map.of(
        "import",
            new RegisterCommand.Import(Samples.ORDERS, 4, rows, false, IssueScope.UNSTATED, false),
        "resume", new RegisterCommand.Resume(Samples.ORDERS, 4, List.of(VALUE)),
        "skip",
            new LineCommand.SkipValues(
                Samples.ORDERS,
                4,
                "cus_aB3x",
                LABEL,
                PERIOD,
                348,
                GapRecord.Cause.EXTERNAL,
                "moved in"),
        "bind-id", new IdempotentCommand.BindId("order-17", Samples.ORDERS, ID, null),
        "cancel-ref", new IdempotentCommand.CancelRef(Samples.ORDERS, HASH, "wrong customer"),
        "reserve",
            new LineCommand.ReserveRange(Samples.ORDERS, 4, LABEL, 1, 3, PERIOD, false, DETAILS),
        "put", TestCommands.putNamespace(Samples.ORDERS, RULE, Precondition.none()),
        "transaction-reserve",
            TestCommands.openTransaction(
                "t-1",
                List.of(new TransactionCommand.Wanted(Samples.ORDERS, 3, false, PLACE)),
                "note",
                60_000),
        "transaction-commit", new TransactionCommand.Commit("t-1", List.of(PLACE)));
  }

  static Map<String, Command> level7Commands() {
    List<ImportRow> rows =
        Stream.of(CORRECTING, DETAILS.withStatedDate(DocumentDetails.UNKNOWN_DATE))
            .map(details -> new ForeignValue(LABEL, PERIOD, 347, details))
            .map(value ->
                new ImportRow(value, 5, "order-17", "", ImportRow.State.CANCELLED, "returned"))
            .toList();
    SequenceRule restricted =
        SequenceRule.DEFAULT
            .withMode(SequenceMode.GAPLESS)
            .withTemplate("{series}/{seq:4+}", Reset.NONE, "Asia/Kolkata")
            .withNumbering(
                new Numbering(0, false, SeriesCounter.SEPARATE, List.of("MH", "KA"), 16));
    return Map.of(
        "import-update",
        new RegisterCommand.Import(Samples.ORDERS, 4, rows, true, IssueScope.ALL, false),
        "cancel-value",
        new RegisterCommand.CancelValue(Samples.ORDERS, "cus_aB3x", LABEL, 347, "returned"),
        "cancel-id",
        new RegisterCommand.CancelId(Samples.ORDERS, ID, "returned"),
        "explain-gap",
        new RegisterCommand.ExplainGap(
            Samples.ORDERS, "cus_aB3x", LABEL, 347, 349, "drafts", false),
        "bind-id-correcting",
        new IdempotentCommand.BindId("refund-17", Samples.ORDERS, ID, CORRECTED),
        "reserve-correcting",
        new LineCommand.ReserveRange(
            Samples.ORDERS, 4, LABEL, 1, 1, PERIOD, false, DETAILS.withCorrects(CORRECTED)),
        "put-restricted",
        TestCommands.putNamespace(
            Samples.ORDERS, NamespaceRule.of(restricted), Precondition.none()));
  }

  static final Command GUARDED_EXPLANATION =
      new RegisterCommand.ExplainGap(Samples.ORDERS, "cus_aB3x", LABEL, 347, 349, "drafts", true);

  static Command reservationWithDateEnd() {
    return new LineCommand.ReserveRange(
        Samples.ORDERS, 4, LABEL, 1, 1, PERIOD, false, DETAILS, PERIOD.endMillis());
  }

  static Command commitWithDateEnd() {
    var place =
        new TransactionCommand.Place(LABEL, PERIOD, DETAILS, false, List.of(), PERIOD.endMillis());
    return new TransactionCommand.Commit("t-1", List.of(place), 1, IssueScope.ALL);
  }

  static List<Outcome> level7Outcomes() {
    return List.of(
        new RegisterOutcome.Imported(490, 3, 7, 2),
        new RegisterOutcome.Amended(true),
        Outcome.Rejected.of(RejectionReason.DOCUMENT_NOT_FOUND, "no"),
        Outcome.Rejected.of(RejectionReason.PART_OF_TRANSACTION, "no"),
        Outcome.Rejected.of(RejectionReason.NOT_A_GAP, "no"));
  }

  static List<Outcome> outcomes() {
    return List.of(
        new RegisterOutcome.Imported(497, 3, 0, 0),
        new RegisterOutcome.Resumed(true),
        new LineOutcome.RangeReserved(11, LABEL, RANGE, 4, PERIOD, DETAILS));
  }

  static List<Outcome> rejections() {
    return Stream.of(
            RejectionReason.NAMESPACE_HELD,
            RejectionReason.SERIES_INVALID,
            RejectionReason.DATE_OUT_OF_ORDER,
            RejectionReason.REF_NOT_FOUND,
            RejectionReason.REF_CONFLICT,
            RejectionReason.IMPORT_CONFLICT)
        .<Outcome>map(reason -> Outcome.Rejected.of(reason, "no"))
        .toList();
  }

  static List<Row<?, ?>> rows() {
    NamespacePattern invoices = NamespacePattern.parse("acme/inv*").orElseThrow();
    RestoreHistory.Restore restore =
        new RestoreHistory.Restore(
            3,
            1_000_000,
            1_800_000_060_000L,
            12,
            864_000_000,
            List.of(new RestoreHistory.Bound(invoices, 500)),
            List.of(NamespacePattern.parse("credits").orElseThrow()),
            List.of(NamespacePattern.ALL));
    return List.of(
        new Row<>(RegisterEncoding.SERIES, SERIES, new SeriesRecord("cus_aB3x", 12)),
        new Row<>(RegisterEncoding.SERIES_RESERVED_CAPACITY, SERIES, new ReservedCapacityRecord(7)),
        new Row<>(
            RestoreEncoding.RESTORES,
            OneRow.KEY,
            new RestoreHistory(
                new EpochFloor(900, 1_700_000_000_000L, true),
                List.of(restore),
                RefHold.NONE,
                List.of())),
        new Row<>(RegisterEncoding.RESUMES, NAMESPACE, new ResumeRecord(List.of(3L, 5L))),
        new Row<>(
            RegisterEncoding.IN_ORDER,
            new RangeKey(Samples.LINE, 41),
            new DocumentLink(Samples.ORDERS, HASH, "", 0)),
        new Row<>(
            RegisterEncoding.BY_ID,
            new IdKey(Samples.TENANT, HASH, 11),
            DocumentLink.toTransaction(Samples.ORDERS, "t-1", 2)),
        new Row<>(
            RegisterEncoding.CORRECTIONS,
            new RefKey(Samples.TENANT, 11, HASH),
            new Corrections(
                List.of(
                    new Corrections.Item(
                        DocumentLink.toTransaction(Samples.ORDERS, "t-1", 2), 3)))),
        new Row<>(RegisterEncoding.OPEN_DATES, new OpenDateKey(NAMESPACE, true, 20_833), 2L),
        new Row<>(RegisterEncoding.UNUSED, NAMESPACE, 3L),
        new Row<>(RegisterEncoding.SERIALS, NAMESPACE, 41L),
        new Row<>(
            RegisterEncoding.SWEEPS,
            new SweepKey(1_800_003_600_000L, NAMESPACE),
            new Position(LABEL, 347)),
        new Row<>(RegisterEncoding.SWEPT, NAMESPACE, OneRow.KEY));
  }

  static List<Extended<?>> extendedRecords() {
    TransactionItem item =
        new TransactionItem(
            Samples.ORDERS,
            12,
            3,
            true,
            new Numbers(LABEL, PERIOD, RANGE, 5, DETAILS),
            List.of(ID),
            41);
    return List.of(
        new Extended<>(
            "with-former-templates",
            TableEncoding.NAMESPACES,
            new NamespaceRecord(
                Samples.TENANT,
                Samples.ORDERS,
                11,
                4,
                RULE,
                new PastUse(true, 0, false, List.of("{series}/{date:yyyy}/{seq:4}")),
                false,
                new ProposalId(8, Samples.INCARNATION),
                9)),
        new Extended<>(
            "with-last-day",
            TableEncoding.LINES,
            new LineRecord(
                350,
                3,
                1,
                8,
                Samples.INCARNATION,
                PERIOD,
                "2027-01-15",
                UseSamples.NONE,
                LastRange.NONE,
                PendingSummary.NONE)),
        new Extended<>(
            "with-samples",
            TableEncoding.LINES,
            new LineRecord(
                350,
                340,
                1,
                8,
                Samples.INCARNATION,
                TimeWindow.EMPTY,
                "",
                new UseSamples(
                    new UseSamples.Sample(1_800_000_000_001L, 12),
                    new UseSamples.Sample(1_800_000_300_002L, 200),
                    1_800_000_400_003L),
                LastRange.NONE,
                PendingSummary.NONE)),
        new Extended<>(
            "cancelled",
            IdempotencyEncoding.REFS,
            new RefRecord(
                "order-17",
                LABEL,
                PERIOD,
                347,
                9,
                5,
                DETAILS,
                new RegisterEntry(3, ID, "t-1", "key:k1", 41, "wrong customer", null))),
        new Extended<>(
            "correcting",
            IdempotencyEncoding.REFS,
            new RefRecord(
                "refund-17",
                LABEL,
                PERIOD,
                347,
                9,
                5,
                CORRECTING,
                new RegisterEntry(
                    1, "", "", "key:k1", 41, "returned", new Cancellation(10, "key:k2")))),
        new Extended<>(
            "confirmed",
            IdempotencyEncoding.REFS,
            new RefRecord(
                "order-17",
                LABEL,
                PERIOD,
                347,
                9,
                5,
                DocumentDetails.NONE,
                new RegisterEntry(
                    1, "", "t-1", "key:k1", 41, "returned", new Cancellation(9, "key:k1", true)))),
        new Extended<>(
            "confirmed",
            TransactionEncoding.TRANSACTIONS,
            new TransactionRecord(
                "t-1",
                TransactionState.CANCELLED,
                List.of(item),
                new Opening("", 6, TransactionRecord.Origin.IMPORTED),
                7,
                new Ending(
                    6, "returned", "key:k1", new TransactionRecord.Commit(6, "key:k1"), true),
                "",
                List.of())),
        new Extended<>(
            "with-details",
            TransactionEncoding.GAPS,
            new GapRecord(
                350, GapRecord.Cause.CANCELLED, "wrong customer", 9, "key:k1", "t-1", DETAILS)),
        new Extended<>(
            "with-series",
            EventEncoding.RESERVED,
            new ReservedRecord(Samples.ORDERS, 347, 350, 3, "cus_aB3x")),
        new Extended<>(
            "imported",
            TransactionEncoding.TRANSACTIONS,
            new TransactionRecord(
                "t-1",
                TransactionState.CANCELLED,
                List.of(item),
                new Opening("note", 6, TransactionRecord.Origin.IMPORTED),
                7,
                new Ending(9, "returned", "key:k1", new TransactionRecord.Commit(8, "key:k2")),
                "",
                List.of())),
        new Extended<>(
            "without-items",
            TransactionEncoding.TRANSACTIONS,
            new TransactionRecord(
                ID,
                TransactionState.OPEN,
                List.of(),
                new Opening("", 6, TransactionRecord.Origin.OPENED),
                7,
                Ending.pending("key:k1"),
                "",
                List.of())));
  }
}
