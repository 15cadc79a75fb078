package io.tidemark.encoding;

import io.tidemark.core.access.AccessCommand;
import io.tidemark.core.command.Command;
import io.tidemark.core.compensation.CompensationCommand;
import io.tidemark.core.document.IdempotentCommand;
import io.tidemark.core.encryption.EncryptionCommand;
import io.tidemark.core.event.EventCommand;
import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.issuer.IssuerCommand;
import io.tidemark.core.lease.LeaseCommand;
import io.tidemark.core.limit.LimitCommand;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.namespace.NamespaceCommand;
import io.tidemark.core.registry.RegistryCommand;
import io.tidemark.core.transaction.TransactionCommand;
import io.tidemark.core.value.ClusterSecret;
import io.tidemark.core.value.DocumentDetails;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.window.WindowCommand;

/** Encodes a command as an array of its type name and its fields, in fixed order. */
final class CommandEncoding {

  private CommandEncoding() {}

  static void write(CborWriter out, Command command) {
    switch (command) {
      case IncarnationCommand.RegisterIncarnation c -> {
        ClusterSecret offer = c.offer();
        boolean appended = offer != null || c.knownLevel() > 1;
        out.array(appended ? 4 : 2).text("register").text(c.processNonce());
        if (appended) {
          (offer == null ? out.nullValue() : out.text(offer.hex())).number(c.knownLevel());
        }
      }
      case IncarnationCommand.ReportClock ignored -> out.array(1).text("clock");
      case IncarnationCommand.FinishUpgrade c -> out.array(2).text("upgrade").number(c.level());
      case LineCommand.ReserveRange c ->
          out.array(6 + (hasDetails(c) ? 3 : c.late() ? 2 : ValueEncoding.periodItems(c.period())))
              .text("reserve")
              .text(c.namespace().value())
              .number(c.generation())
              .text(c.label().value())
              .number(c.countMin())
              .number(c.countWanted())
              .item(c, CommandEncoding::writePeriod);
      case WindowCommand.ExtendWindow c ->
          out.array(4 + WorkerRangeEncoding.items(c.workers()))
              .text("extend")
              .item(c.owner(), ValueEncoding::writeOwner)
              .number(c.expectedEndMillis())
              .number(c.newEndMillis())
              .item(c, (to, own) -> WorkerRangeEncoding.append(to, own.workers()));
      case WindowCommand.ClaimWorker c ->
          out.array(3 + WorkerRangeEncoding.items(c.workers()))
              .text("claim")
              .item(c.workerClass(), ValueEncoding::writeWorkerClass)
              .number(c.windowEndMillis())
              .item(c, (to, own) -> WorkerRangeEncoding.append(to, own.workers()));
      case WindowCommand.ReleaseWorker c ->
          out.array(3 + WorkerRangeEncoding.items(c.workers()))
              .text("release")
              .item(c.worker(), ValueEncoding::writeWorker)
              .number(c.usedUntilMillis())
              .item(c, (to, own) -> WorkerRangeEncoding.append(to, own.workers()));
      case NamespaceCommand.PutNamespace c -> {
        out.array(c.neverIssued() ? 5 : 4)
            .text("put")
            .text(c.namespace().value())
            .item(c.rule(), ValueEncoding::writeRule)
            .item(c.precondition(), ValueEncoding::writePrecondition);
        if (c.neverIssued()) {
          out.flag(true);
        }
      }
      case NamespaceCommand.DeleteNamespace c ->
          out.array(3)
              .text("delete")
              .text(c.namespace().value())
              .item(c.precondition(), ValueEncoding::writePrecondition);
      case LineCommand.SealRange c ->
          out.array(5)
              .text("seal")
              .number(c.namespaceNumber())
              .text(c.label().value())
              .number(c.first())
              .number(c.usedEnd());
      case LineCommand.RaiseHighWaterMark c ->
          out.array(4 + ValueEncoding.periodItems(c.period()))
              .text("raise")
              .text(c.namespace().value())
              .text(c.label().value())
              .number(c.to())
              .item(c.period(), ValueEncoding::writePeriod);
      case LineCommand.SkipValues c ->
          out.array(9)
              .text("skip")
              .text(c.namespace().value())
              .number(c.generation())
              .text(c.series())
              .text(c.label().value())
              .item(c.period(), ValueEncoding::writeWindow)
              .number(c.to())
              .item(c.cause(), EnumEncoding.GAP::write)
              .text(c.reason());
      case RegistryCommand c -> RegistryEncoding.writeCommand(out, c);
      case AccessCommand c -> AccessEncoding.writeCommand(out, c);
      case IdempotentCommand c -> IdempotencyEncoding.writeCommand(out, c);
      case TransactionCommand c -> TransactionEncoding.writeCommand(out, c);
      case LeaseCommand c -> LeaseEncoding.writeCommand(out, c);
      case LimitCommand.SetLimits c -> LimitEncoding.writeCommand(out, c);
      case EncryptionCommand c -> EncryptionEncoding.writeCommand(out, c);
      case IssuerCommand c -> IssuerEncoding.writeCommand(out, c);
      case EventCommand c -> EventEncoding.writeCommand(out, c);
      case CompensationCommand c -> CompensationEncoding.writeCommand(out, c);
      case Command.Unrecognized c ->
          throw new IllegalArgumentException(
              "a command of the unknown type '%s' can't be written".formatted(c.type()));
      default ->
          throw new IllegalArgumentException("no encoding for " + command.getClass().getName());
    }
    out.end();
  }

  /** Appends only the items that a reservation needs, so that older ones keep their encoding. */
  private static void writePeriod(CborWriter out, LineCommand.ReserveRange command) {
    if (command.late() || hasDetails(command)) {
      ValueEncoding.writeWindow(out, command.period());
      out.flag(command.late());
    } else {
      ValueEncoding.writePeriod(out, command.period());
    }
    if (hasDetails(command)) {
      ValueEncoding.writeDetails(out, command.details());
    }
  }

  private static boolean hasDetails(LineCommand.ReserveRange command) {
    return !command.details().equals(DocumentDetails.NONE);
  }

  static Command read(CborReader in) {
    in.open();
    String type = in.text();
    Command command =
        switch (type) {
          case "register" ->
              new IncarnationCommand.RegisterIncarnation(
                  in.text(),
                  in.hasMore() ? in.optional(s -> new ClusterSecret(s.text())) : null,
                  in.hasMore() ? in.smallNumber() : 1);
          case "clock" -> new IncarnationCommand.ReportClock();
          case "upgrade" -> new IncarnationCommand.FinishUpgrade(in.smallNumber());
          case "reserve" ->
              new LineCommand.ReserveRange(
                  readNamespace(in),
                  in.number(),
                  readLabel(in),
                  in.number(),
                  in.number(),
                  ValueEncoding.readPeriod(in),
                  in.hasMore() && in.flag(),
                  ValueEncoding.readDetails(in));
          case "extend" ->
              new WindowCommand.ExtendWindow(
                  ValueEncoding.readOwner(in),
                  in.number(),
                  in.number(),
                  WorkerRangeEncoding.read(in));
          case "claim" ->
              new WindowCommand.ClaimWorker(
                  ValueEncoding.readWorkerClass(in), in.number(), WorkerRangeEncoding.read(in));
          case "release" ->
              new WindowCommand.ReleaseWorker(
                  ValueEncoding.readWorker(in), in.number(), WorkerRangeEncoding.read(in));
          case "put" ->
              new NamespaceCommand.PutNamespace(
                  readNamespace(in),
                  ValueEncoding.readRule(in),
                  ValueEncoding.readPrecondition(in),
                  in.hasMore() && in.flag());
          case "delete" ->
              new NamespaceCommand.DeleteNamespace(
                  readNamespace(in), ValueEncoding.readPrecondition(in));
          case "seal" ->
              new LineCommand.SealRange(in.number(), readLabel(in), in.number(), in.number());
          case "raise" ->
              new LineCommand.RaiseHighWaterMark(
                  readNamespace(in), readLabel(in), in.number(), ValueEncoding.readPeriod(in));
          case "skip" ->
              new LineCommand.SkipValues(
                  readNamespace(in),
                  in.number(),
                  in.text(),
                  readLabel(in),
                  ValueEncoding.readWindow(in),
                  in.number(),
                  EnumEncoding.GAP.read(in),
                  in.text());
          case "import", "resume" -> RegistryEncoding.readCommand(type, in);
          case "once", "keep_ids", "bind_ref", "bind_id", "cancel_ref", "erase_ref" ->
              IdempotencyEncoding.readCommand(type, in);
          case "tx_reserve", "tx_commit", "tx_void", "tx_cancel" ->
              TransactionEncoding.readCommand(type, in);
          case "lease", "lease_release", "pool_claim" -> LeaseEncoding.readCommand(type, in);
          case "limits_set" -> LimitEncoding.readCommand(in);
          case "encryption_key" -> EncryptionEncoding.readChangeKey(in);
          case "pad" -> EncryptionEncoding.readPadLog(in);
          case "issuer_register" -> IssuerEncoding.readRegister(in);
          case "issuer_renew" -> new IssuerCommand.Renew();
          case "issuer_leave" -> new IssuerCommand.Leave();
          case "tell_backup", "plaintext_backup", "tell_refusals", "erase_person" ->
              EventEncoding.readCommand(type, in);
          case "saga_register",
              "saga_begin",
              "saga_end",
              "saga_end_retry_after",
              "saga_retry",
              "saga_dismiss",
              "destination_put",
              "destination_delete" ->
              CompensationEncoding.readCommand(type, in);
          default -> AccessEncoding.readCommand(type, in);
        };
    in.close();
    return command;
  }

  private static NamespaceName readNamespace(CborReader in) {
    return new NamespaceName(in.text());
  }

  static PeriodLabel readLabel(CborReader in) {
    return new PeriodLabel(in.text());
  }
}
