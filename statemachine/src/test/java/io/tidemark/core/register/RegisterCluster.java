package io.tidemark.core.register;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.tidemark.core.ReplicatedState;
import io.tidemark.core.TestCluster;
import io.tidemark.core.TestCommands;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Entry;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.command.Reply;
import io.tidemark.core.document.IdempotentCommand;
import io.tidemark.core.document.IdempotentOutcome;
import io.tidemark.core.event.EventRecord;
import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.incarnation.IncarnationOutcome;
import io.tidemark.core.line.ForeignValue;
import io.tidemark.core.line.GapRecord;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.LineRecord;
import io.tidemark.core.line.Lines;
import io.tidemark.core.namespace.NamespaceOutcome;
import io.tidemark.core.namespace.NamespacePattern;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.RestoreHistory;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.restore.Restoration;
import io.tidemark.core.restore.Restoration.Cutoff;
import io.tidemark.core.restore.Restoration.NamespaceBounds;
import io.tidemark.core.state.AgeRecord;
import io.tidemark.core.state.OneRow;
import io.tidemark.core.state.TableId;
import io.tidemark.core.state.TimeStepRecord;
import io.tidemark.core.state.View;
import io.tidemark.core.time.TimeCommand;
import io.tidemark.core.transaction.IssueScope;
import io.tidemark.core.transaction.TransactionCommand;
import io.tidemark.core.transaction.TransactionOutcome;
import io.tidemark.core.transaction.TransactionRecord;
import io.tidemark.core.value.ClusterSecret;
import io.tidemark.core.value.DocumentDetails;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.Membership;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.RequestHash;
import io.tidemark.core.value.TenantId;
import io.tidemark.core.value.TimeWindow;
import io.tidemark.encoding.EntryEncoding;
import io.tidemark.encoding.ReplyEncoding;
import io.tidemark.period.Reset;
import io.tidemark.snapshot.SnapshotFile;
import io.tidemark.store.MemoryStore;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;

/** A one-node cluster, which can be backed up and restored. */
final class RegisterCluster {

  static final long DAY = 86_400_000L;
  static final SequenceRule GAPLESS = SequenceRule.DEFAULT.withMode(SequenceMode.GAPLESS);

  private static final NodeName NODE = new NodeName("n1");

  private final Path backup;
  private MemoryStore store = new MemoryStore();
  private IncarnationNumber incarnation = IncarnationNumber.NONE;

  /** Starts on 2027-01-15. */
  private long nowMillis = TestCluster.BEGIN_MILLIS;

  private long index;

  /** Where a number is counted. A year of 0 stands for a sequence without reset. */
  record Line(String namespace, String series, int year) {

    static Line of(String namespace) {
      return new Line(namespace, "", 0);
    }

    NamespaceName name() {
      return new NamespaceName(namespace);
    }

    PeriodLabel label() {
      return year == 0 ? PeriodLabel.NONE : new PeriodLabel(Integer.toString(year));
    }

    TimeWindow period() {
      return year == 0 ? TimeWindow.EMPTY : new TimeWindow(startOf(year), startOf(year + 1));
    }

    DocumentDetails details() {
      return new DocumentDetails(series, year == 0 ? "" : year + "-01-15");
    }

    TransactionCommand.Place place() {
      return new TransactionCommand.Place(label(), period(), details(), year != 0, List.of());
    }

    ForeignValue value(long value) {
      return new ForeignValue(label(), period(), value, details());
    }

    ImportRow row(long value, String ref, String transaction) {
      return new ImportRow(value(value), 0, ref, transaction, ImportRow.State.UNSTATED, "");
    }

    Command cancel(long value, String reason) {
      return new RegisterCommand.CancelValue(name(), series, label(), value, reason);
    }

    Command explain(long first, long last, String reason) {
      return new RegisterCommand.ExplainGap(name(), series, label(), first, last, reason, false);
    }

    private static long startOf(int year) {
      return LocalDate.of(year, 1, 1).toEpochDay() * DAY;
    }
  }

  RegisterCluster(Path directory) {
    this(directory, FeatureLevel.LATEST);
  }

  /** Forms a cluster that stays at a level until it is upgraded or restored. */
  RegisterCluster(Path directory, int level) {
    backup = directory.resolve("backup");
    store.writeOnly(tables -> ReplicatedState.begin(tables, TestCluster.ID));
    start(level);
  }

  private void start(int level) {
    store.writeOnly(tables ->
        ReplicatedState.changeMembers(
            tables, new LogPosition(1, ++index), Membership.ofVoters(Set.of(NODE))));
    incarnation = IncarnationNumber.NONE;
    Command register =
        new IncarnationCommand.RegisterIncarnation(
            "p" + index, ClusterSecret.of(new byte[ClusterSecret.BYTES]), level);
    incarnation = granted(IncarnationOutcome.IncarnationRegistered.class, register).number();
  }

  /** Applies a command. It and its reply must survive their encoding. */
  Outcome propose(Command command) {
    index++;
    Entry entry =
        new Entry(
            List.of(
                new Envelope(
                    NODE,
                    incarnation,
                    nowMillis,
                    index,
                    TenantId.DEFAULT,
                    "",
                    "",
                    command.featureLevel(),
                    command)));
    assertEquals(entry, EntryEncoding.decode(EntryEncoding.encode(entry)));
    List<Reply> replies =
        store.write(tables -> ReplicatedState.apply(tables, new LogPosition(1, index), entry));
    assertEquals(replies, ReplyEncoding.decode(ReplyEncoding.encode(replies)));
    return replies.getFirst().outcome();
  }

  <O extends Outcome> O granted(Class<O> type, Command command) {
    Outcome outcome = propose(command);
    return assertInstanceOf(type, outcome, () -> command + " -> " + outcome);
  }

  void refused(RejectionReason reason, Command command) {
    TestCluster.assertRejected(reason, propose(command));
  }

  <R> R read(Function<View, R> query) {
    return store.read(query);
  }

  /** Advances the clock. Served time advances by at most a minute. */
  void pass(long millis) {
    nowMillis += millis;
    if (millis > TimeStepRecord.DEFAULT.limitMillis()) {
      propose(new TimeCommand.AcceptStep(nowMillis));
    }
    granted(IncarnationOutcome.ClockReported.class, new IncarnationCommand.ReportClock());
  }

  /** Advances served time, as if the node had reported its clock all along. */
  void serve(long millis) {
    pass(millis);
    store.writeOnly(tables -> tables.table(AgeRecord.TABLE).put(OneRow.KEY, new AgeRecord(0)));
    pass(0);
  }

  void backUp() {
    store.read(view -> SnapshotFile.write(view, backup));
  }

  /** Replaces the cluster with one that is restored from the last backup. */
  void restore(long valuesMax, List<RestoreHistory.Bound> bounds, String... holds) {
    restore(valuesMax, SequenceRule.LATE_MILLIS_MAX, bounds, holds);
  }

  void restore(
      long valuesMax, long earlyMillisMax, List<RestoreHistory.Bound> bounds, String... holds) {
    List<NamespacePattern> held = Stream.of(holds).map(RegisterCluster::pattern).toList();
    restore(
        valuesMax,
        new NamespaceBounds(bounds, held, List.of(NamespacePattern.ALL), earlyMillisMax),
        FeatureLevel.LATEST);
  }

  /** Restores as the command does by default. The node stays at the restored level. */
  void restoreHoldingAllBut(long valuesMax, String... noHolds) {
    List<NamespacePattern> exempt = Stream.of(noHolds).map(RegisterCluster::pattern).toList();
    restore(valuesMax, new NamespaceBounds(List.of(), List.of(), exempt, 0), FeatureLevel.GENESIS);
  }

  void restore(long valuesMax, NamespaceBounds namespaces, int level) {
    store = new MemoryStore();
    SnapshotFile.load(backup, store);
    Restoration restoration =
        new Restoration(
            new UUID(0, index).toString(),
            valuesMax,
            10,
            new Cutoff(nowMillis, 0),
            null,
            namespaces);
    store.writeOnly(restoration::applyTo);
    start(level);
  }

  static NamespacePattern pattern(String text) {
    return NamespacePattern.parse(text).orElseThrow();
  }

  static Command put(String name, NamespaceRule rule) {
    return TestCommands.putNamespace(new NamespaceName(name), rule, Precondition.none());
  }

  void create(String name, NamespaceRule rule) {
    granted(NamespaceOutcome.NamespacePut.class, put(name, rule));
  }

  static NamespaceRule gapless(String template) {
    return NamespaceRule.of(GAPLESS.withTemplate(template, Reset.NONE, "UTC"));
  }

  NamespaceRecord namespace(String name) {
    NamespaceKey key = new NamespaceKey(TenantId.DEFAULT, new NamespaceName(name));
    return read(view -> Objects.requireNonNull(view.table(NamespaceRecord.TABLE).get(key)));
  }

  LineCommand.ReserveRange reserve(Line line, int count) {
    return new LineCommand.ReserveRange(
        line.name(),
        generation(line),
        line.label(),
        count,
        count,
        line.period(),
        line.year() != 0,
        line.details());
  }

  Command bind(Line line, String ref) {
    return new IdempotentCommand.BindRef(ref, reserve(line, 1));
  }

  long number(Line line, String ref) {
    return granted(IdempotentOutcome.RefBound.class, bind(line, ref)).ref().value();
  }

  static Command open(Line line, String id, boolean early) {
    return TestCommands.openTransaction(
        id,
        List.of(new TransactionCommand.Wanted(line.name(), 1, early, line.place())),
        "",
        50_000);
  }

  static Command commit(Line line, String id) {
    return new TransactionCommand.Commit(id, List.of(line.place()));
  }

  TransactionRecord transaction(Command command) {
    return granted(TransactionOutcome.TransactionStored.class, command).transaction();
  }

  Command importing(String namespace, List<ImportRow> rows) {
    return new RegisterCommand.Import(
        new NamespaceName(namespace),
        namespace(namespace).generation(),
        rows,
        false,
        IssueScope.UNSTATED,
        false);
  }

  RegisterOutcome.Imported imported(String namespace, ImportRow... rows) {
    return granted(RegisterOutcome.Imported.class, importing(namespace, List.of(rows)));
  }

  Command continuing(Line line, long next) {
    return new LineCommand.SkipValues(
        line.name(),
        generation(line),
        line.series(),
        line.label(),
        line.period(),
        next,
        GapRecord.Cause.EXTERNAL,
        "");
  }

  boolean resume(String namespace, List<ForeignValue> marks) {
    Command resume =
        new RegisterCommand.Resume(
            new NamespaceName(namespace), namespace(namespace).generation(), marks);
    return granted(RegisterOutcome.Resumed.class, resume).wasHeld();
  }

  /** Returns the line's mark, or where it would start. */
  long mark(Line line) {
    NamespaceRecord namespace = namespace(line.namespace());
    return read(view -> {
      LineKey key = Lines.key(view, namespace, line.series(), line.label());
      LineRecord stored = key == null ? null : view.table(LineRecord.TABLE).get(key);
      return stored == null
          ? Lines.firstValue(view, namespace, line.label(), line.period())
          : stored.highWaterMark();
    });
  }

  List<Document> documents(String name) {
    NamespaceRecord namespace = namespace(name);
    return read(view -> {
      List<Document> documents = new ArrayList<>();
      Register.scan(
          view,
          namespace,
          null,
          null,
          Position.START,
          (_, document) -> document == null || documents.add(document));
      return documents;
    });
  }

  /** Lists the documents backward, in pages of this many rows. */
  List<Document> newestFirst(String name, int pageRows) {
    NamespaceRecord namespace = namespace(name);
    return read(view -> {
      List<Document> documents = new ArrayList<>();
      List<Position> page = new ArrayList<>(List.of(Position.END));
      do {
        Position from = page.getLast();
        page.clear();
        Register.scanBackward(
            view,
            namespace,
            null,
            null,
            from,
            (position, document) ->
                page.add(position)
                    && page.size() <= pageRows
                    && (document == null || documents.add(document)));
      } while (page.size() > pageRows);
      return documents;
    });
  }

  Command byKey(Line line, String key, int count) {
    RequestHash hash = RequestHash.of(List.of(key));
    return new IdempotentCommand.Execute(hash, hash, reserve(line, count));
  }

  Command updating(String namespace, ImportRow... rows) {
    return new RegisterCommand.Import(
        new NamespaceName(namespace),
        namespace(namespace).generation(),
        List.of(rows),
        true,
        IssueScope.UNSTATED,
        false);
  }

  /** Returns all records of a table. */
  <K extends Comparable<? super K>, V> List<V> records(TableId<K, V> table) {
    return read(view -> {
      List<V> records = new ArrayList<>();
      view.table(table).scanAll((_, record) -> records.add(record));
      return records;
    });
  }

  List<String> events(String action) {
    return records(EventRecord.TABLE).stream()
        .map(EventRecord::line)
        .filter(line -> line.contains('"' + action + '"'))
        .toList();
  }

  private long generation(Line line) {
    return namespace(line.namespace()).generation();
  }
}
