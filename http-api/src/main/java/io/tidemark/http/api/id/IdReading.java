package io.tidemark.http.api.id;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.swagger.v3.oas.annotations.media.Schema;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.transaction.TransactionState;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.NodeName;
import io.tidemark.http.json.ApiNames;
import io.tidemark.http.json.LongAsString;
import io.tidemark.node.namespace.decode.Reading;
import io.tidemark.node.namespace.decode.Reading.Origin;
import io.tidemark.node.namespace.decode.Reading.Owner;
import io.tidemark.node.namespace.decode.Reading.Printed;
import io.tidemark.node.register.document.DocumentService;
import io.tidemark.template.PrintedId;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One interpretation of an ID, with the fields that the ID or the registry provides.
 *
 * @param kind the kind of ID
 * @param readAs the normalized ID, if it differs from the input
 * @param prefix the TypeID prefix
 * @param uuid the 128 bits of a ULID or TypeID, written as a UUID
 * @param time the timestamp in the ID
 * @param value the sequence value
 * @param range the reserved range that contains the value
 * @param reservedAt when the range was reserved
 * @param incarnation the incarnation of the node that issued it
 * @param worker the worker number
 * @param counter the counter within the time unit
 * @param node the node that issued it
 * @param namespace the namespace whose template or layout matches, or that has the document
 * @param period the period in the ID
 * @param check whether the check digits are correct: valid, invalid
 * @param printedNode the node in the formatted ID
 * @param epoch the epoch in the formatted ID
 * @param ref the document that it is assigned to
 * @param transaction the transaction that assigned it, or that it identifies
 * @param state issued or cancelled for a document; otherwise the state of its transaction
 * @param series the series of the ID
 * @param date the document's date
 * @param printedDate the earliest date that prints as in the formatted ID
 * @param issuedAt when the document was issued, or the transaction opened
 * @param by the principal that is recorded with the document or transaction
 * @param stale true if no quorum confirmed that the owner and state are current
 */
@JsonInclude(NON_NULL)
public record IdReading(
    @Schema(oneOf = Kind.class) @Nullable String kind,
    @Nullable String readAs,
    @Nullable String prefix,
    @Nullable String uuid,
    @Nullable Instant time,
    @LongAsString @Nullable Long value,
    @Nullable ReservedRange range,
    @Nullable Instant reservedAt,
    @Nullable Long incarnation,
    @Nullable Integer worker,
    @Nullable Long counter,
    @Nullable String node,
    @Nullable String namespace,
    @Nullable String period,
    @Nullable String check,
    @Nullable String printedNode,
    @Nullable Long epoch,
    @Nullable String ref,
    @Nullable TransactionOfId transaction,
    @Schema(oneOf = {DocumentService.State.class, TransactionState.class}) @Nullable String state,
    @Nullable String series,
    @Nullable String date,
    @Nullable String printedDate,
    @Nullable Instant issuedAt,
    @Nullable String by,
    @Nullable Boolean stale) {

  /**
   * A range that a node reserved.
   *
   * @param first the first value
   * @param end the end of the range, exclusive
   * @param step the increment between values
   */
  public record ReservedRange(
      @LongAsString long first, @LongAsString long end, @LongAsString long step) {}

  /**
   * The transaction that assigned a number.
   *
   * @param id the transaction id
   * @param state the transaction's state
   */
  public record TransactionOfId(String id, @Schema(oneOf = TransactionState.class) String state) {}

  public static IdReading of(Reading reading) {
    return reading instanceof Reading.Respelled(String id, Reading meant)
        ? of(meant, id)
        : of(reading, null);
  }

  private static IdReading of(Reading whole, @Nullable String readAs) {
    Optional<Reading.Owned> owned = as(Reading.Owned.class, whole);
    Optional<Owner> owner = owned.map(Reading.Owned::owner);
    Reading reading = owned.map(Reading.Owned::reading).orElse(whole);
    Optional<Reading.Stamped> stamped = as(Reading.Stamped.class, reading);
    Optional<Reading.Snowflake> snowflake = as(Reading.Snowflake.class, reading);
    Optional<Reading.Timestamp> timestamp = as(Reading.Timestamp.class, reading);
    Optional<Reading.Value> value = as(Reading.Value.class, reading);
    Optional<Origin> origin = value.flatMap(Reading.Value::origin);
    Optional<Printed> printed = value.flatMap(Reading.Value::printed);
    Optional<PrintedId> id = printed.map(Printed::id);
    return new IdReading(
        ApiNames.of(reading.kind()),
        readAs,
        stamped.flatMap(Reading.Stamped::prefix).orElse(null),
        stamped.flatMap(Reading.Stamped::uuid).orElse(null),
        stamped
            .map(Reading.Stamped::time)
            .or(() -> snowflake.map(Reading.Snowflake::time))
            .or(() -> timestamp.map(Reading.Timestamp::time))
            .orElse(null),
        value.map(Reading.Value::value).orElse(null),
        origin
            .map(Origin::range)
            .map(range -> new ReservedRange(range.first(), range.end(), range.step()))
            .orElse(null),
        origin.map(Origin::reserved).orElse(null),
        stamped
            .map(Reading.Stamped::incarnation)
            .or(() -> origin.map(Origin::incarnation))
            .map(IncarnationNumber::value)
            .orElse(null),
        snowflake.map(Reading.Snowflake::worker).orElse(null),
        stamped
            .map(Reading.Stamped::counter)
            .or(() -> snowflake.map(Reading.Snowflake::counter))
            .or(() -> timestamp.map(Reading.Timestamp::counter))
            .orElse(null),
        stamped
            .flatMap(Reading.Stamped::node)
            .or(() -> snowflake.flatMap(Reading.Snowflake::node))
            .or(() -> origin.flatMap(Origin::node))
            .map(NodeName::value)
            .orElse(null),
        printed
            .map(Printed::namespace)
            .or(() -> owner.flatMap(Owner::namespace))
            .or(() -> snowflake.flatMap(Reading.Snowflake::namespace))
            .or(() -> timestamp.flatMap(Reading.Timestamp::namespace))
            .map(NamespaceName::value)
            .orElse(null),
        id.flatMap(PrintedId::period).map(period -> period.label()).orElse(null),
        id.map(PrintedId::check)
            .filter(check -> check != PrintedId.Check.ABSENT)
            .map(ApiNames::of)
            .orElse(null),
        id.flatMap(PrintedId::node).orElse(null),
        id.map(PrintedId::epoch)
            .filter(OptionalLong::isPresent)
            .map(OptionalLong::getAsLong)
            .orElse(null),
        text(owner, Owner::ref),
        owner
            .flatMap(Owner::transaction)
            .map(each -> new TransactionOfId(each.id(), ApiNames.of(each.state())))
            .orElse(null),
        text(owner, Owner::state),
        id.flatMap(PrintedId::series).orElse(text(owner, Owner::series)),
        text(owner, Owner::date),
        id.flatMap(PrintedId::date)
            .map(date ->
                date.getHour() == 0
                    ? date.toLocalDate().toString()
                    : date.toString().replace(":00", ""))
            .orElse(null),
        owner.map(Owner::issued).orElse(null),
        text(owner, Owner::by),
        owner.map(Owner::stale).filter(stale -> stale).orElse(null));
  }

  private static @Nullable String text(Optional<Owner> owner, Function<Owner, String> field) {
    return owner.map(field).filter(text -> !text.isEmpty()).orElse(null);
  }

  private static <T> Optional<T> as(Class<T> type, Reading reading) {
    return Optional.of(reading).filter(type::isInstance).map(type::cast);
  }
}
