package io.tidemark.encoding;

import static io.tidemark.encoding.Codec.array;
import static io.tidemark.encoding.ValueEncoding.DETAILS;
import static io.tidemark.encoding.ValueEncoding.ID_RANGE;
import static io.tidemark.encoding.ValueEncoding.INCARNATION;
import static io.tidemark.encoding.ValueEncoding.LABEL;
import static io.tidemark.encoding.ValueEncoding.WINDOW;
import static io.tidemark.encoding.ValueEncoding.WORKER;

import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.Outcome.Rejected;
import io.tidemark.core.incarnation.IncarnationOutcome.ClockReported;
import io.tidemark.core.incarnation.IncarnationOutcome.IncarnationRegistered;
import io.tidemark.core.incarnation.IncarnationOutcome.UpgradeFinished;
import io.tidemark.core.line.LineOutcome.HighWaterMarkRaised;
import io.tidemark.core.line.LineOutcome.RangeReserved;
import io.tidemark.core.line.LineOutcome.RangeSealed;
import io.tidemark.core.namespace.NamespaceOutcome.NamespaceDeleted;
import io.tidemark.core.namespace.NamespaceOutcome.NamespacePut;
import io.tidemark.core.value.DocumentDetails;
import io.tidemark.core.value.FieldFault;
import io.tidemark.core.value.TimeWindow;
import io.tidemark.core.window.WindowOutcome.WindowExtended;
import io.tidemark.core.window.WindowOutcome.WorkerClaimed;
import io.tidemark.core.window.WindowOutcome.WorkerReleased;

/** Encodes an outcome as an array of its type name and its fields, in fixed order. */
final class OutcomeEncoding {

  private static final Codec<FieldFault> FAULT =
      array(f -> new FieldFault(f.text(FieldFault::field), f.text(FieldFault::detail)));

  static final Codec<Outcome> OUTCOME = outcomes().items().inArray();

  private OutcomeEncoding() {}

  static Union<Outcome> outcomes() {
    Union<Outcome> union = new Union<>("outcome");
    addBasicOutcomes(union);
    AccessEncoding.addOutcomes(union);
    ArchiveEncoding.addOutcomes(union);
    CompensationEncoding.addOutcomes(union);
    EncryptionEncoding.addOutcomes(union);
    EventEncoding.addOutcomes(union);
    IdempotencyEncoding.addOutcomes(union);
    IssuerEncoding.addOutcomes(union);
    LeaseEncoding.addOutcomes(union);
    LimitEncoding.addOutcomes(union);
    TenantEncoding.addOutcomes(union);
    TimeEncoding.addOutcomes(union);
    RegisterEncoding.addOutcomes(union);
    SeriesEncoding.addOutcomes(union);
    TokenEncoding.addOutcomes(union);
    TransactionEncoding.addOutcomes(union);
    return union;
  }

  private static void addBasicOutcomes(Union<Outcome> union) {
    union.add(
        "rejected",
        Rejected.class,
        f ->
            new Rejected(
                f.field(EnumEncoding.REASON, Rejected::reason),
                f.text(Rejected::detail),
                f.list(FAULT, Rejected::faults)));
    union.add(
        "registered",
        IncarnationRegistered.class,
        f ->
            new IncarnationRegistered(
                f.field(INCARNATION, IncarnationRegistered::number),
                f.number(IncarnationRegistered::epoch)));
    union.add("clock", ClockReported.class, _ -> new ClockReported());
    union.add(
        "upgraded",
        UpgradeFinished.class,
        f -> new UpgradeFinished(f.integer(UpgradeFinished::from), f.integer(UpgradeFinished::to)));
    union.add(
        "reserved",
        RangeReserved.class,
        f ->
            new RangeReserved(
                f.number(RangeReserved::namespaceNumber),
                f.field(LABEL, RangeReserved::label),
                f.field(ID_RANGE, RangeReserved::range),
                f.number(RangeReserved::generation),
                f.optional(WINDOW, RangeReserved::period, TimeWindow.EMPTY),
                f.optional(DETAILS, RangeReserved::details, DocumentDetails.NONE)));
    union.add("sealed", RangeSealed.class, _ -> new RangeSealed());
    union.add(
        "raised",
        HighWaterMarkRaised.class,
        f ->
            new HighWaterMarkRaised(
                f.number(HighWaterMarkRaised::from), f.number(HighWaterMarkRaised::to)));
    union.add(
        "extended",
        WindowExtended.class,
        f -> new WindowExtended(f.field(WINDOW, WindowExtended::window)));
    union.add(
        "claimed",
        WorkerClaimed.class,
        f ->
            new WorkerClaimed(
                f.field(WORKER, WorkerClaimed::worker), f.field(WINDOW, WorkerClaimed::window)));
    union.add("released", WorkerReleased.class, _ -> new WorkerReleased());
    union.add(
        "put",
        NamespacePut.class,
        f ->
            new NamespacePut(
                f.field(RecordEncoding.NAMESPACE_RECORD, NamespacePut::namespace),
                f.flag(NamespacePut::created)));
    union.add(
        "deleted",
        NamespaceDeleted.class,
        f ->
            new NamespaceDeleted(
                f.field(RecordEncoding.NAMESPACE_RECORD, NamespaceDeleted::tombstone)));
  }
}
