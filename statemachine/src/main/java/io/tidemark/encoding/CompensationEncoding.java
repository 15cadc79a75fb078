package io.tidemark.encoding;

import io.tidemark.core.command.Command;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.compensation.Compensation;
import io.tidemark.core.compensation.CompensationCommand;
import io.tidemark.core.compensation.CompensationKey;
import io.tidemark.core.compensation.CompensationOutcome;
import io.tidemark.core.compensation.CompensationRecord;
import io.tidemark.core.compensation.CompensationTurn;
import io.tidemark.core.compensation.DestinationRecord;
import io.tidemark.core.compensation.WebhookSecret;
import io.tidemark.core.state.OneRow;
import io.tidemark.core.transaction.CompensationSweep;
import io.tidemark.core.transaction.IssueScope;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.TenantId;

/** Encodes the commands, outcomes and records of compensations and their destinations. */
final class CompensationEncoding {

  private static final int VERSION = 1;

  static final TableEncoding<CompensationKey, CompensationRecord> COMPENSATIONS =
      new TableEncoding<>(
          CompensationRecord.TABLE,
          CompensationEncoding::writeKey,
          CompensationEncoding::readKey,
          CompensationEncoding::writeCompensation,
          CompensationEncoding::readCompensation);

  static final TableEncoding<CompensationTurn, OneRow> TURNS =
      new TableEncoding<>(
          CompensationTurn.TABLE,
          (out, key) -> {
            out.cluster().number(key.dueMillis(), Long.BYTES);
            writeKey(out, key.compensation());
          },
          in -> new CompensationTurn(in.cluster().number(Long.BYTES), readKey(in)),
          CompensationEncoding::writeNothing,
          CompensationEncoding::readNothing);

  static final TableEncoding<CompensationKey, OneRow> DEAD =
      new TableEncoding<>(
          CompensationRecord.DEAD,
          CompensationEncoding::writeKey,
          CompensationEncoding::readKey,
          CompensationEncoding::writeNothing,
          CompensationEncoding::readNothing);

  static final TableEncoding<NamespaceKey, DestinationRecord> DESTINATIONS =
      new TableEncoding<>(
          DestinationRecord.TABLE,
          TableEncoding::writeNameKey,
          TableEncoding::readNameKey,
          CompensationEncoding::writeDestination,
          CompensationEncoding::readDestination);

  static final TableEncoding<OneRow, CompensationKey> SWEEP =
      new TableEncoding<>(
          CompensationSweep.CURSOR,
          (out, key) -> out.cluster(),
          IdempotencyEncoding::readOneRow,
          (out, next) ->
              out.array(4)
                  .number(VERSION)
                  .text(next.tenant().value())
                  .text(next.saga())
                  .number(next.step())
                  .end(),
          in -> {
            in.open().version(VERSION);
            CompensationKey next =
                new CompensationKey(new TenantId(in.text()), in.text(), in.smallNumber());
            in.close();
            return next;
          });

  private CompensationEncoding() {}

  /** Begins the command's array and writes its items. */
  static void writeCommand(CborWriter out, CompensationCommand command) {
    switch (command) {
      case CompensationCommand.Register c -> {
        IssueScope scope = new IssueScope(c.scope());
        out.array(3 + TransactionEncoding.conditionItems(c.attempt(), scope))
            .text("saga_register")
            .text(c.transaction())
            .item(c.call(), CompensationEncoding::writeCall);
        TransactionEncoding.writeConditions(out, c.attempt(), scope);
      }
      case CompensationCommand.BeginCall c ->
          out.array(4).text("saga_begin").text(c.saga()).number(c.step()).number(c.attempt());
      case CompensationCommand.EndCall c when c.retryAfterMillis() != 0 ->
          out.array(7)
              .text("saga_end_retry_after")
              .text(c.saga())
              .number(c.step())
              .number(c.attempt())
              .number(c.status())
              .text(c.detail())
              .number(c.retryAfterMillis());
      case CompensationCommand.EndCall c ->
          out.array(6)
              .text("saga_end")
              .text(c.saga())
              .number(c.step())
              .number(c.attempt())
              .number(c.status())
              .text(c.detail());
      case CompensationCommand.Retry c ->
          out.array(3).text("saga_retry").text(c.saga()).number(c.step());
      case CompensationCommand.Dismiss c ->
          out.array(4).text("saga_dismiss").text(c.saga()).number(c.step()).text(c.reason());
      case CompensationCommand.PutDestination c ->
          out.array(5)
              .text("destination_put")
              .text(c.name().value())
              .text(c.url())
              .text(c.secret().text())
              .flag(c.renews());
      case CompensationCommand.DeleteDestination c ->
          out.array(2).text("destination_delete").text(c.name().value());
    }
  }

  /** Reads the fields of a command of the given type. */
  static Command readCommand(String type, CborReader in) {
    return switch (type) {
      case "saga_register" ->
          new CompensationCommand.Register(
              in.text(),
              readCall(in),
              TransactionEncoding.readAttempt(in),
              TransactionEncoding.readOptionalScope(in).patterns());
      case "saga_begin" ->
          new CompensationCommand.BeginCall(in.text(), in.smallNumber(), in.smallNumber());
      case "saga_end" ->
          new CompensationCommand.EndCall(
              in.text(), in.smallNumber(), in.smallNumber(), in.smallNumber(), in.text());
      case "saga_end_retry_after" ->
          new CompensationCommand.EndCall(
              in.text(),
              in.smallNumber(),
              in.smallNumber(),
              in.smallNumber(),
              in.text(),
              in.number());
      case "saga_retry" -> new CompensationCommand.Retry(in.text(), in.smallNumber());
      case "saga_dismiss" ->
          new CompensationCommand.Dismiss(in.text(), in.smallNumber(), in.text());
      case "destination_put" ->
          new CompensationCommand.PutDestination(
              new NamespaceName(in.text()), in.text(), new WebhookSecret(in.text()), in.flag());
      case "destination_delete" ->
          new CompensationCommand.DeleteDestination(new NamespaceName(in.text()));
      default -> new Command.Unrecognized(type);
    };
  }

  /** Begins the outcome's array and writes its items. */
  static void writeOutcome(CborWriter out, CompensationOutcome outcome) {
    switch (outcome) {
      case CompensationOutcome.CompensationStored o ->
          out.array(6)
              .text("saga_stands")
              .text(o.key().tenant().value())
              .text(o.key().saga())
              .number(o.key().step())
              .item(o.compensation(), CompensationEncoding::writeCompensation)
              .flag(o.replayed());
      case CompensationOutcome.DestinationPut o ->
          out.array(4)
              .text("destination_put")
              .text(o.name().value())
              .item(o.destination(), CompensationEncoding::writeDestination)
              .flag(o.created());
      case CompensationOutcome.DestinationDeleted o ->
          out.array(2).text("destination_deleted").text(o.name().value());
    }
  }

  /** Reads the fields of an outcome of the given type. */
  static Outcome readOutcome(String type, CborReader in) {
    return switch (type) {
      case "saga_stands" ->
          new CompensationOutcome.CompensationStored(
              new CompensationKey(new TenantId(in.text()), in.text(), in.smallNumber()),
              readCompensation(in),
              in.flag());
      case "destination_put" ->
          new CompensationOutcome.DestinationPut(
              new NamespaceName(in.text()), readDestination(in), in.flag());
      case "destination_deleted" ->
          new CompensationOutcome.DestinationDeleted(new NamespaceName(in.text()));
      default -> throw UnsupportedVersionException.ofWord("outcome", type);
    };
  }

  static void writeCall(CborWriter out, Compensation call) {
    out.array(2).text(call.url()).text(call.body()).end();
  }

  static Compensation readCall(CborReader in) {
    in.open();
    Compensation call = new Compensation(in.text(), in.text());
    in.close();
    return call;
  }

  private static void writeCompensation(CborWriter out, CompensationRecord compensation) {
    out.array(12)
        .number(VERSION)
        .text(compensation.transaction())
        .item(compensation.call(), CompensationEncoding::writeCall)
        .item(compensation.state(), EnumEncoding.COMPENSATION::write)
        .number(compensation.attempts())
        .number(compensation.forgiven())
        .flag(compensation.underway())
        .number(compensation.dueMillis())
        .number(compensation.status())
        .text(compensation.detail())
        .number(compensation.changedMillis())
        .text(compensation.by())
        .end();
  }

  private static CompensationRecord readCompensation(CborReader in) {
    in.open().version(VERSION);
    CompensationRecord compensation =
        new CompensationRecord(
            in.text(),
            readCall(in),
            EnumEncoding.COMPENSATION.read(in),
            in.smallNumber(),
            in.smallNumber(),
            in.flag(),
            in.number(),
            in.smallNumber(),
            in.text(),
            in.number(),
            in.text());
    in.close();
    return compensation;
  }

  private static void writeDestination(CborWriter out, DestinationRecord destination) {
    WebhookSecret former = destination.former();
    out.array(6).number(VERSION).text(destination.url()).text(destination.secret().text());
    (former == null ? out.nullValue() : out.text(former.text()))
        .number(destination.formerEndMillis())
        .number(destination.changedMillis())
        .end();
  }

  private static DestinationRecord readDestination(CborReader in) {
    in.open().version(VERSION);
    DestinationRecord destination =
        new DestinationRecord(
            in.text(),
            new WebhookSecret(in.text()),
            in.optional(secret -> new WebhookSecret(secret.text())),
            in.number(),
            in.number());
    in.close();
    return destination;
  }

  private static void writeNothing(CborWriter out, OneRow row) {
    out.array(1).number(VERSION).end();
  }

  private static OneRow readNothing(CborReader in) {
    in.open().version(VERSION);
    in.close();
    return OneRow.KEY;
  }

  private static void writeKey(KeyWriter out, CompensationKey key) {
    out.text(key.tenant().value()).text(key.saga()).number(key.step(), Byte.BYTES);
  }

  private static CompensationKey readKey(KeyReader in) {
    return new CompensationKey(new TenantId(in.text()), in.text(), (int) in.number(Byte.BYTES));
  }
}
