package io.tidemark.encoding;

import static io.tidemark.encoding.Codec.FLAG;
import static io.tidemark.encoding.Codec.NUMBER;
import static io.tidemark.encoding.ValueEncoding.CLUSTER_SECRET;
import static io.tidemark.encoding.ValueEncoding.DETAILS;
import static io.tidemark.encoding.ValueEncoding.INCARNATION;
import static io.tidemark.encoding.ValueEncoding.LABEL;
import static io.tidemark.encoding.ValueEncoding.NAME;
import static io.tidemark.encoding.ValueEncoding.WINDOW;
import static io.tidemark.encoding.ValueEncoding.WORKER;
import static io.tidemark.encoding.ValueEncoding.WORKER_CLASS;
import static io.tidemark.encoding.ValueEncoding.WORKER_RANGE;

import io.tidemark.core.command.Command;
import io.tidemark.core.incarnation.IncarnationCommand.FinishUpgrade;
import io.tidemark.core.incarnation.IncarnationCommand.RegisterIncarnation;
import io.tidemark.core.incarnation.IncarnationCommand.ReportClock;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.line.LineCommand.CreateCounter;
import io.tidemark.core.line.LineCommand.LeaderSkip;
import io.tidemark.core.line.LineCommand.RaiseHighWaterMark;
import io.tidemark.core.line.LineCommand.ReserveRange;
import io.tidemark.core.line.LineCommand.ReserveTimestamps;
import io.tidemark.core.line.LineCommand.SealRange;
import io.tidemark.core.line.LineCommand.SkipValues;
import io.tidemark.core.namespace.NamespaceCommand.DeleteNamespace;
import io.tidemark.core.namespace.NamespaceCommand.PutNamespace;
import io.tidemark.core.value.DocumentDetails;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.Precondition.Absent;
import io.tidemark.core.value.Precondition.AbsentSince;
import io.tidemark.core.value.Precondition.AtGeneration;
import io.tidemark.core.value.Precondition.None;
import io.tidemark.core.value.Precondition.Present;
import io.tidemark.core.value.TimeWindow;
import io.tidemark.core.window.WindowCommand.ClaimWorker;
import io.tidemark.core.window.WindowCommand.ExtendWindow;
import io.tidemark.core.window.WindowCommand.ReleaseWorker;
import io.tidemark.core.window.WindowOwner;
import io.tidemark.core.window.WindowOwner.TimeLine;
import io.tidemark.core.window.WindowOwner.Worker;
import java.util.function.Predicate;

/** Encodes a command as an array of its type name and its fields, in fixed order. */
final class CommandEncoding {

  private static final Codec<WindowOwner> OWNER = owners().items().inTuple();
  static final Codec<Precondition> PRECONDITION = preconditions().items().inTuple();

  private static final Codec<PutNamespace> PUT = Codec.array(CommandEncoding::put);
  private static final Codec<LeaderSkip> LEADER_SKIP =
      Codec.array(f -> new LeaderSkip(f.number(LeaderSkip::from), f.number(LeaderSkip::term)));
  static final Codec<Command> COMMAND = commands().items().inArray();

  private CommandEncoding() {}

  static Union<Command> commands() {
    Union<Command> union = new Union<>(Command.Unrecognized::new);
    addIncarnationCommands(union);
    addLineCommands(union);
    addWindowCommands(union);
    addNamespaceCommands(union);
    AccessEncoding.addCommands(union);
    ArchiveEncoding.addCommands(union);
    CompensationEncoding.addCommands(union);
    EncryptionEncoding.addCommands(union);
    EventEncoding.addCommands(union);
    IdempotencyEncoding.addCommands(union);
    IssuerEncoding.addCommands(union);
    LeaseEncoding.addCommands(union);
    LimitEncoding.addCommands(union);
    TenantEncoding.addCommands(union);
    TimeEncoding.addCommands(union);
    RestoreEncoding.addCommands(union);
    RegisterEncoding.addCommands(union);
    SeriesEncoding.addCommands(union);
    TokenEncoding.addCommands(union);
    TransactionEncoding.addCommands(union);
    return union;
  }

  private static void addIncarnationCommands(Union<Command> union) {
    Predicate<RegisterIncarnation> extended = c -> c.offer() != null || c.knownLevel() > 1;
    union.add(
        "register",
        RegisterIncarnation.class,
        f ->
            new RegisterIncarnation(
                f.text(RegisterIncarnation::processNonce),
                f.has(extended) ? f.nullable(CLUSTER_SECRET, RegisterIncarnation::offer) : null,
                f.has(extended) ? f.integer(RegisterIncarnation::knownLevel) : 1));
    union.add("clock", ReportClock.class, _ -> new ReportClock());
    union.add(
        "upgrade", FinishUpgrade.class, f -> new FinishUpgrade(f.integer(FinishUpgrade::level)));
  }

  private static void addLineCommands(Union<Command> union) {
    union.add(
        "reserve",
        ReserveRange.class,
        f ->
            new ReserveRange(
                f.field(NAME, ReserveRange::namespace),
                f.number(ReserveRange::generation),
                f.field(LABEL, ReserveRange::label),
                f.number(ReserveRange::countMin),
                f.number(ReserveRange::countWanted),
                f.optional(WINDOW, ReserveRange::period, TimeWindow.EMPTY),
                f.optional(FLAG, ReserveRange::late, false),
                f.optional(DETAILS, ReserveRange::details, DocumentDetails.NONE),
                f.optional(NUMBER, ReserveRange::dateEndMillis, LineCommand.NO_DATE_END),
                f.optional(EnumEncoding.ROUTE, ReserveRange::route, LineCommand.Route.ANY)));
    union.add(
        "create_counter",
        CreateCounter.class,
        f -> new CreateCounter(f.field(PUT, CreateCounter::put), f.number(CreateCounter::count)));
    union.add(
        "reserve_timestamps",
        ReserveTimestamps.class,
        f ->
            new ReserveTimestamps(
                f.field(NAME, ReserveTimestamps::namespace),
                f.number(ReserveTimestamps::generation),
                f.number(ReserveTimestamps::stamp),
                f.number(ReserveTimestamps::count),
                f.number(ReserveTimestamps::endMillis)));
    union.add(
        "seal",
        SealRange.class,
        f ->
            new SealRange(
                f.number(SealRange::namespaceNumber),
                f.field(LABEL, SealRange::label),
                f.number(SealRange::first),
                f.number(SealRange::usedEnd)));
    union.add(
        "raise",
        RaiseHighWaterMark.class,
        f ->
            new RaiseHighWaterMark(
                f.field(NAME, RaiseHighWaterMark::namespace),
                f.field(LABEL, RaiseHighWaterMark::label),
                f.number(RaiseHighWaterMark::to),
                f.optional(WINDOW, RaiseHighWaterMark::period, TimeWindow.EMPTY)));
    union.add(
        "skip",
        SkipValues.class,
        f ->
            new SkipValues(
                f.field(NAME, SkipValues::namespace),
                f.number(SkipValues::generation),
                f.text(SkipValues::series),
                f.field(LABEL, SkipValues::label),
                f.field(WINDOW, SkipValues::period),
                f.number(SkipValues::to),
                f.field(EnumEncoding.GAP, SkipValues::cause),
                f.text(SkipValues::reason),
                f.ifPresent(LEADER_SKIP, SkipValues::byLeader)));
  }

  private static void addWindowCommands(Union<Command> union) {
    union.add(
        "extend",
        ExtendWindow.class,
        f ->
            new ExtendWindow(
                f.field(OWNER, ExtendWindow::owner),
                f.number(ExtendWindow::expectedEndMillis),
                f.number(ExtendWindow::newEndMillis),
                f.ifPresent(WORKER_RANGE, ExtendWindow::workers)));
    union.add(
        "claim",
        ClaimWorker.class,
        f ->
            new ClaimWorker(
                f.field(WORKER_CLASS, ClaimWorker::workerClass),
                f.number(ClaimWorker::windowEndMillis),
                f.ifPresent(WORKER_RANGE, ClaimWorker::workers)));
    union.add(
        "release",
        ReleaseWorker.class,
        f ->
            new ReleaseWorker(
                f.field(WORKER, ReleaseWorker::worker),
                f.number(ReleaseWorker::usedUntilMillis),
                f.ifPresent(WORKER_RANGE, ReleaseWorker::workers)));
  }

  private static void addNamespaceCommands(Union<Command> union) {
    union.add("put", PutNamespace.class, CommandEncoding::put);
    union.add(
        "delete",
        DeleteNamespace.class,
        f ->
            new DeleteNamespace(
                f.field(NAME, DeleteNamespace::namespace),
                f.field(PRECONDITION, DeleteNamespace::precondition)));
  }

  private static PutNamespace put(Fields<PutNamespace> f) {
    return new PutNamespace(
        f.field(NAME, PutNamespace::namespace),
        f.field(RuleEncoding.RULE, PutNamespace::rule),
        f.field(PRECONDITION, PutNamespace::precondition),
        f.optional(FLAG, PutNamespace::neverIssued, false),
        f.optional(FLAG, PutNamespace::immediateRetention, false),
        f.optional(Codec.TEXT, PutNamespace::spelling, ""));
  }

  static Union<WindowOwner> owners() {
    Union<WindowOwner> union = new Union<>("window owner");
    union.add(
        "incarnation",
        TimeLine.class,
        f -> new TimeLine(f.field(INCARNATION, TimeLine::incarnation)));
    union.add("worker", Worker.class, f -> new Worker(f.field(WORKER, Worker::key)));
    return union;
  }

  static Union<Precondition> preconditions() {
    Union<Precondition> union = new Union<>("precondition");
    union.add("none", None.class, _ -> new None());
    union.add("absent", Absent.class, _ -> new Absent());
    union.add(
        "absent_since", AbsentSince.class, f -> new AbsentSince(f.number(AbsentSince::generation)));
    union.add("present", Present.class, _ -> new Present());
    union.add(
        "generation",
        AtGeneration.class,
        f -> new AtGeneration(f.number(AtGeneration::generation)));
    return union;
  }
}
