package io.tidemark.encoding;

import io.tidemark.core.command.Command;
import io.tidemark.core.issuer.IssuerCommand;
import io.tidemark.core.issuer.IssuerOutcome;
import io.tidemark.core.issuer.IssuerRecord;
import io.tidemark.core.issuer.RegistrationPace;
import io.tidemark.core.state.OneRow;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.NodeName;

/** Encodes the leases of issuer nodes, and their commands and outcomes. */
final class IssuerEncoding {
  private static final int VERSION = 1;

  static final TableEncoding<IncarnationNumber, IssuerRecord> ISSUERS =
      new TableEncoding<>(
          IssuerRecord.TABLE,
          TableEncoding::writeIncarnationKey,
          TableEncoding::readIncarnationKey,
          IssuerEncoding::writeIssuer,
          IssuerEncoding::readIssuer);

  static final TableEncoding<OneRow, RegistrationPace> PACE =
      new TableEncoding<>(
          RegistrationPace.TABLE,
          (out, _) -> out.cluster(),
          IdempotencyEncoding::readOneRow,
          (out, pace) -> out.array(2).number(VERSION).number(pace.dueMillis()).end(),
          IssuerEncoding::readPace);

  private IssuerEncoding() {}

  /** Begins the command's array and writes its items. */
  static void writeCommand(CborWriter out, IssuerCommand command) {
    switch (command) {
      case IssuerCommand.Register c ->
          out.array(5)
              .text("issuer_register")
              .text(c.processNonce())
              .text(c.httpAddress())
              .text(c.zone())
              .text(c.version());
      case IssuerCommand.Renew _ -> out.array(1).text("issuer_renew");
      case IssuerCommand.Leave _ -> out.array(1).text("issuer_leave");
    }
  }

  static Command readRegister(CborReader in) {
    return new IssuerCommand.Register(in.text(), in.text(), in.text(), in.text());
  }

  /** Begins the outcome's array and writes its items. */
  static void writeOutcome(CborWriter out, IssuerOutcome outcome) {
    switch (outcome) {
      case IssuerOutcome.Leased o ->
          out.array(2).text("issuer_leased").number(o.incarnation().value());
      case IssuerOutcome.Left _ -> out.array(1).text("issuer_left");
    }
  }

  private static void writeIssuer(CborWriter out, IssuerRecord issuer) {
    out.array(9)
        .number(VERSION)
        .text(issuer.name().value())
        .text(issuer.processNonce())
        .text(issuer.httpAddress())
        .text(issuer.zone())
        .text(issuer.version())
        .number(issuer.epoch())
        .number(issuer.registeredMillis())
        .number(issuer.leaseEndMillis())
        .end();
  }

  private static IssuerRecord readIssuer(CborReader in) {
    in.open().version(VERSION);
    IssuerRecord issuer =
        new IssuerRecord(
            new NodeName(in.text()),
            in.text(),
            in.text(),
            in.text(),
            in.text(),
            in.number(),
            in.number(),
            in.number());
    in.close();
    return issuer;
  }

  private static RegistrationPace readPace(CborReader in) {
    in.open().version(VERSION);
    RegistrationPace pace = new RegistrationPace(in.number());
    in.close();
    return pace;
  }
}
