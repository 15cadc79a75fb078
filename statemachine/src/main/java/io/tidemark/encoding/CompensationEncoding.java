package io.tidemark.encoding;

import static io.tidemark.encoding.Codec.NUMBER;
import static io.tidemark.encoding.Codec.TEXT;
import static io.tidemark.encoding.Codec.inline;
import static io.tidemark.encoding.Codec.versioned;
import static io.tidemark.encoding.ValueEncoding.CALL;
import static io.tidemark.encoding.ValueEncoding.NAME;
import static io.tidemark.encoding.ValueEncoding.NO_FIELDS;
import static io.tidemark.encoding.ValueEncoding.PATTERN;
import static io.tidemark.encoding.ValueEncoding.TENANT;

import io.tidemark.core.command.Command;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.compensation.CompensationCommand.BeginCall;
import io.tidemark.core.compensation.CompensationCommand.DeleteDestination;
import io.tidemark.core.compensation.CompensationCommand.Dismiss;
import io.tidemark.core.compensation.CompensationCommand.EndCall;
import io.tidemark.core.compensation.CompensationCommand.PutDestination;
import io.tidemark.core.compensation.CompensationCommand.Register;
import io.tidemark.core.compensation.CompensationCommand.Retry;
import io.tidemark.core.compensation.CompensationKey;
import io.tidemark.core.compensation.CompensationOutcome.CompensationStored;
import io.tidemark.core.compensation.CompensationOutcome.DestinationDeleted;
import io.tidemark.core.compensation.CompensationOutcome.DestinationPut;
import io.tidemark.core.compensation.CompensationRecord;
import io.tidemark.core.compensation.CompensationRecord.CallResult;
import io.tidemark.core.compensation.CompensationRecord.CallSchedule;
import io.tidemark.core.compensation.CompensationTurn;
import io.tidemark.core.compensation.DestinationRecord;
import io.tidemark.core.compensation.WebhookSecret;
import io.tidemark.core.state.OneRow;
import io.tidemark.core.transaction.CompensationSweep;
import io.tidemark.core.transaction.TransactionAttempts;
import io.tidemark.core.value.NamespaceKey;
import java.util.List;

/** Encodes the commands, outcomes and records of compensations and their destinations. */
final class CompensationEncoding {

  private static final Codec<WebhookSecret> SECRET =
      TEXT.map(WebhookSecret::new, WebhookSecret::text);

  private static final Codec<CompensationKey> STEP =
      inline(f ->
          new CompensationKey(
              f.field(TENANT, CompensationKey::tenant),
              f.text(CompensationKey::saga),
              f.integer(CompensationKey::step)));

  private static final Codec<CallSchedule> SCHEDULE =
      inline(f ->
          new CallSchedule(
              f.integer(CallSchedule::attempts),
              f.integer(CallSchedule::attemptsBeforeRetry),
              f.flag(CallSchedule::underway),
              f.number(CallSchedule::dueMillis)));

  private static final Codec<CallResult> RESULT =
      inline(f -> new CallResult(f.integer(CallResult::status), f.text(CallResult::detail)));

  private static final Codec<CompensationRecord> COMPENSATION =
      versioned(f ->
          new CompensationRecord(
              f.text(CompensationRecord::transaction),
              f.field(CALL, CompensationRecord::call),
              f.field(EnumEncoding.COMPENSATION, CompensationRecord::state),
              f.field(SCHEDULE, CompensationRecord::schedule),
              f.field(RESULT, CompensationRecord::result),
              f.number(CompensationRecord::changedMillis),
              f.text(CompensationRecord::by)));

  private static final Codec<DestinationRecord> DESTINATION =
      versioned(f ->
          new DestinationRecord(
              f.text(DestinationRecord::url),
              f.field(SECRET, DestinationRecord::secret),
              f.nullable(SECRET, DestinationRecord::former),
              f.number(DestinationRecord::formerEndMillis),
              f.number(DestinationRecord::changedMillis)));

  static final TableEncoding<CompensationKey, CompensationRecord> COMPENSATIONS =
      new TableEncoding<>(CompensationRecord.TABLE, RowKeys.COMPENSATION, COMPENSATION);

  static final TableEncoding<CompensationTurn, OneRow> TURNS =
      new TableEncoding<>(CompensationTurn.TABLE, RowKeys.TURN, NO_FIELDS);

  static final TableEncoding<CompensationKey, OneRow> DEAD =
      new TableEncoding<>(CompensationRecord.DEAD, RowKeys.COMPENSATION, NO_FIELDS);

  static final TableEncoding<NamespaceKey, DestinationRecord> DESTINATIONS =
      new TableEncoding<>(DestinationRecord.TABLE, RowKeys.NAMESPACE, DESTINATION);

  static final TableEncoding<OneRow, CompensationKey> SWEEP =
      new TableEncoding<>(
          CompensationSweep.CURSOR, RowKeys.ONE_ROW, versioned(f -> f.field(STEP, next -> next)));

  private CompensationEncoding() {}

  static void addCommands(Union<Command> union) {
    union.add(
        "saga_register",
        Register.class,
        f ->
            new Register(
                f.text(Register::transaction),
                f.field(CALL, Register::call),
                f.optional(NUMBER, Register::attempt, TransactionAttempts.NONE),
                f.optional(PATTERN.list(), Register::scope, List.of())));
    union.add(
        "saga_begin",
        BeginCall.class,
        f ->
            new BeginCall(
                f.text(BeginCall::saga),
                f.integer(BeginCall::step),
                f.integer(BeginCall::attempt)));
    union.addIf("saga_end", EndCall.class, c -> c.retryAfterMillis() == 0, endCall(false));
    union.add("saga_end_retry_after", EndCall.class, endCall(true));
    union.add(
        "saga_retry", Retry.class, f -> new Retry(f.text(Retry::saga), f.integer(Retry::step)));
    union.add(
        "saga_dismiss",
        Dismiss.class,
        f -> new Dismiss(f.text(Dismiss::saga), f.integer(Dismiss::step), f.text(Dismiss::reason)));
    union.add(
        "destination_put",
        PutDestination.class,
        f ->
            new PutDestination(
                f.field(NAME, PutDestination::name),
                f.text(PutDestination::url),
                f.field(SECRET, PutDestination::secret),
                f.flag(PutDestination::renews)));
    union.add(
        "destination_delete",
        DeleteDestination.class,
        f -> new DeleteDestination(f.field(NAME, DeleteDestination::name)));
  }

  static void addOutcomes(Union<Outcome> union) {
    union.add(
        "saga_stands",
        CompensationStored.class,
        f ->
            new CompensationStored(
                f.field(STEP, CompensationStored::key),
                f.field(COMPENSATION, CompensationStored::compensation),
                f.flag(CompensationStored::replayed)));
    union.add(
        "destination_put",
        DestinationPut.class,
        f ->
            new DestinationPut(
                f.field(NAME, DestinationPut::name),
                f.field(DESTINATION, DestinationPut::destination),
                f.flag(DestinationPut::created)));
    union.add(
        "destination_deleted",
        DestinationDeleted.class,
        f -> new DestinationDeleted(f.field(NAME, DestinationDeleted::name)));
  }

  private static Fields.Declaration<EndCall> endCall(boolean withRetryAfter) {
    return f ->
        new EndCall(
            f.text(EndCall::saga),
            f.integer(EndCall::step),
            f.integer(EndCall::attempt),
            f.integer(EndCall::status),
            f.text(EndCall::detail),
            withRetryAfter ? f.number(EndCall::retryAfterMillis) : 0);
  }
}
