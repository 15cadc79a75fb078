package io.tidemark.node.operate.search;

import io.tidemark.node.namespace.decode.Reading;
import io.tidemark.node.namespace.decode.Reading.Origin;
import io.tidemark.node.namespace.decode.Reading.Owner;
import io.tidemark.node.namespace.decode.Reading.Printed;
import io.tidemark.period.Period;
import io.tidemark.template.PrintedId;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A {@link Reading} without its wrappers.
 *
 * @param id the canonical spelling
 * @param number null unless the ID is from a sequence
 */
record ReadingParts(String id, @Nullable Owner owner, Reading.@Nullable Value number) {

  static ReadingParts of(String text, Reading reading) {
    return switch (reading) {
      case Reading.Respelled(String id, Reading meant) -> of(id, meant);
      case Reading.Owned(Owner owner, Reading meant) ->
          new ReadingParts(text, owner, of(text, meant).number());
      case Reading.Value value -> new ReadingParts(text, null, value);
      case Reading.Stamped _, Reading.Snowflake _, Reading.Timestamp _, Reading.Random _ ->
          new ReadingParts(text, null, null);
    };
  }

  Optional<Origin> origin() {
    return Optional.ofNullable(number).flatMap(Reading.Value::origin);
  }

  boolean hasWrongCheckDigits() {
    return printed().filter(id -> id.check() == PrintedId.Check.INVALID).isPresent();
  }

  String series() {
    return printed().flatMap(PrintedId::series).orElse("");
  }

  String period() {
    return printed().flatMap(PrintedId::period).map(Period::label).orElse("");
  }

  private Optional<PrintedId> printed() {
    return Optional.ofNullable(number).flatMap(Reading.Value::printed).map(Printed::id);
  }
}
