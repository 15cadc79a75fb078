package io.tidemark.encoding;

import io.tidemark.core.access.AccessOutcome;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.compensation.CompensationOutcome;
import io.tidemark.core.document.IdempotentOutcome;
import io.tidemark.core.encryption.EncryptionOutcome;
import io.tidemark.core.event.EventOutcome;
import io.tidemark.core.incarnation.IncarnationOutcome;
import io.tidemark.core.issuer.IssuerOutcome;
import io.tidemark.core.lease.LeaseOutcome;
import io.tidemark.core.limit.LimitOutcome;
import io.tidemark.core.line.LineOutcome;
import io.tidemark.core.namespace.NamespaceOutcome;
import io.tidemark.core.registry.RegistryOutcome;
import io.tidemark.core.transaction.TransactionOutcome;
import io.tidemark.core.value.DocumentDetails;
import io.tidemark.core.window.WindowOutcome;

/** Encodes an outcome as an array of its type name and its fields, in fixed order. */
final class OutcomeEncoding {

  private OutcomeEncoding() {}

  static void write(CborWriter out, Outcome outcome) {
    switch (outcome) {
      case IncarnationOutcome.IncarnationRegistered o ->
          out.array(3).text("registered").number(o.number().value()).number(o.epoch());
      case IncarnationOutcome.ClockReported ignored -> out.array(1).text("clock");
      case IncarnationOutcome.UpgradeFinished o ->
          out.array(3).text("upgraded").number(o.from()).number(o.to());
      case LineOutcome.RangeReserved o -> writeReserved(out, o);
      case RegistryOutcome o -> RegistryEncoding.writeOutcome(out, o);
      case WindowOutcome.WindowExtended o ->
          out.array(2).text("extended").item(o.window(), ValueEncoding::writeWindow);
      case WindowOutcome.WorkerClaimed o ->
          out.array(3)
              .text("claimed")
              .item(o.worker(), ValueEncoding::writeWorker)
              .item(o.window(), ValueEncoding::writeWindow);
      case WindowOutcome.WorkerReleased ignored -> out.array(1).text("released");
      case EventOutcome.Recorded ignored -> out.array(1).text("told");
      case NamespaceOutcome.NamespacePut o ->
          out.array(3)
              .text("put")
              .item(o.namespace(), RecordEncoding::writeNamespace)
              .flag(o.created());
      case NamespaceOutcome.NamespaceDeleted o ->
          out.array(2).text("deleted").item(o.tombstone(), RecordEncoding::writeNamespace);
      case LineOutcome.RangeSealed ignored -> out.array(1).text("sealed");
      case LineOutcome.HighWaterMarkRaised o ->
          out.array(3).text("raised").number(o.from()).number(o.to());
      case AccessOutcome o -> AccessEncoding.writeOutcome(out, o);
      case IdempotentOutcome o -> IdempotencyEncoding.writeOutcome(out, o);
      case TransactionOutcome o -> TransactionEncoding.writeOutcome(out, o);
      case LimitOutcome.LimitsSet o -> LimitEncoding.writeOutcome(out, o);
      case EncryptionOutcome o -> EncryptionEncoding.writeOutcome(out, o);
      case IssuerOutcome o -> IssuerEncoding.writeOutcome(out, o);
      case LeaseOutcome o -> LeaseEncoding.writeOutcome(out, o);
      case CompensationOutcome o -> CompensationEncoding.writeOutcome(out, o);
      case Outcome.Rejected o ->
          out.array(4)
              .text("rejected")
              .item(o.reason(), EnumEncoding.REASON::write)
              .text(o.detail())
              .list(o.faults(), ValueEncoding::writeFault);
      default ->
          throw new IllegalArgumentException("no encoding for " + outcome.getClass().getName());
    }
    out.end();
  }

  private static void writeReserved(CborWriter out, LineOutcome.RangeReserved reserved) {
    boolean detailed = !reserved.details().equals(DocumentDetails.NONE);
    out.array(5 + (detailed ? 2 : ValueEncoding.periodItems(reserved.period())))
        .text("reserved")
        .number(reserved.namespaceNumber())
        .text(reserved.label().value())
        .item(reserved.range(), ValueEncoding::writeRange)
        .number(reserved.generation());
    if (detailed) {
      out.item(reserved.period(), ValueEncoding::writeWindow)
          .item(reserved.details(), ValueEncoding::writeDetails);
    } else {
      out.item(reserved.period(), ValueEncoding::writePeriod);
    }
  }

  static Outcome read(CborReader in) {
    in.open();
    String type = in.text();
    Outcome outcome =
        switch (type) {
          case "registered" ->
              new IncarnationOutcome.IncarnationRegistered(
                  ValueEncoding.readIncarnation(in), in.number());
          case "clock" -> new IncarnationOutcome.ClockReported();
          case "upgraded" ->
              new IncarnationOutcome.UpgradeFinished(in.smallNumber(), in.smallNumber());
          case "reserved" ->
              new LineOutcome.RangeReserved(
                  in.number(),
                  CommandEncoding.readLabel(in),
                  ValueEncoding.readRange(in),
                  in.number(),
                  ValueEncoding.readPeriod(in),
                  ValueEncoding.readDetails(in));
          case "imported", "resumed" -> RegistryEncoding.readOutcome(type, in);
          case "extended" -> new WindowOutcome.WindowExtended(ValueEncoding.readWindow(in));
          case "claimed" ->
              new WindowOutcome.WorkerClaimed(
                  ValueEncoding.readWorker(in), ValueEncoding.readWindow(in));
          case "released" -> new WindowOutcome.WorkerReleased();
          case "told" -> new EventOutcome.Recorded();
          case "put" ->
              new NamespaceOutcome.NamespacePut(RecordEncoding.readNamespace(in), in.flag());
          case "deleted" -> new NamespaceOutcome.NamespaceDeleted(RecordEncoding.readNamespace(in));
          case "sealed" -> new LineOutcome.RangeSealed();
          case "raised" -> new LineOutcome.HighWaterMarkRaised(in.number(), in.number());
          case "rejected" ->
              new Outcome.Rejected(
                  EnumEncoding.REASON.read(in), in.text(), in.list(ValueEncoding::readFault));
          case "answered", "ids_kept", "ref_bound" -> IdempotencyEncoding.readOutcome(type, in);
          case "limits_set" -> LimitEncoding.readOutcome(in);
          case "encryption_key" -> EncryptionEncoding.readKeyChanged(in);
          case "padded" -> new EncryptionOutcome.LogPadded();
          case "issuer_leased" -> new IssuerOutcome.Leased(ValueEncoding.readIncarnation(in));
          case "issuer_left" -> new IssuerOutcome.Left();
          case "tx_stands" -> TransactionEncoding.readOutcome(type, in);
          case "leased", "lease_released", "pool_claimed" -> LeaseEncoding.readOutcome(type, in);
          case "saga_stands", "destination_put", "destination_deleted" ->
              CompensationEncoding.readOutcome(type, in);
          default -> AccessEncoding.readOutcome(type, in);
        };
    in.close();
    return outcome;
  }
}
