package io.tidemark.encoding;

import static io.tidemark.encoding.Codec.versioned;
import static io.tidemark.encoding.ValueEncoding.INCARNATION;
import static io.tidemark.encoding.ValueEncoding.NODE;

import io.tidemark.core.command.Command;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.issuer.IssuerCommand.Leave;
import io.tidemark.core.issuer.IssuerCommand.Register;
import io.tidemark.core.issuer.IssuerCommand.Renew;
import io.tidemark.core.issuer.IssuerOutcome.Leased;
import io.tidemark.core.issuer.IssuerOutcome.Left;
import io.tidemark.core.issuer.IssuerRecord;
import io.tidemark.core.issuer.RegistrationPace;
import io.tidemark.core.state.OneRow;
import io.tidemark.core.value.IncarnationNumber;

/** Encodes the leases of issuer nodes, and their commands and outcomes. */
final class IssuerEncoding {

  static final TableEncoding<IncarnationNumber, IssuerRecord> ISSUERS =
      new TableEncoding<>(
          IssuerRecord.TABLE,
          RowKeys.INCARNATION,
          versioned(f ->
              new IssuerRecord(
                  f.field(NODE, IssuerRecord::name),
                  f.text(IssuerRecord::processNonce),
                  f.text(IssuerRecord::httpAddress),
                  f.text(IssuerRecord::zone),
                  f.text(IssuerRecord::version),
                  f.number(IssuerRecord::epoch),
                  f.number(IssuerRecord::registeredMillis),
                  f.number(IssuerRecord::leaseEndMillis))));

  static final TableEncoding<OneRow, RegistrationPace> PACE =
      new TableEncoding<>(
          RegistrationPace.TABLE,
          RowKeys.ONE_ROW,
          versioned(f -> new RegistrationPace(f.number(RegistrationPace::dueMillis))));

  private IssuerEncoding() {}

  static void addCommands(Union<Command> union) {
    union.add(
        "issuer_register",
        Register.class,
        f ->
            new Register(
                f.text(Register::processNonce),
                f.text(Register::httpAddress),
                f.text(Register::zone),
                f.text(Register::version)));
    union.add("issuer_renew", Renew.class, _ -> new Renew());
    union.add("issuer_leave", Leave.class, _ -> new Leave());
  }

  static void addOutcomes(Union<Outcome> union) {
    union.add(
        "issuer_leased", Leased.class, f -> new Leased(f.field(INCARNATION, Leased::incarnation)));
    union.add("issuer_left", Left.class, _ -> new Left());
  }
}
