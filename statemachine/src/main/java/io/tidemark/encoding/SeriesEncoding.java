package io.tidemark.encoding;

import static io.tidemark.encoding.ValueEncoding.NAME;

import io.tidemark.core.command.Command;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.line.SeriesKey;
import io.tidemark.core.series.SeriesCommand.Delete;
import io.tidemark.core.series.SeriesCommand.Last;
import io.tidemark.core.series.SeriesCommand.Raise;
import io.tidemark.core.series.SeriesCommand.Seed;
import io.tidemark.core.series.SeriesCommand.Take;
import io.tidemark.core.series.SeriesOutcome.Deleted;
import io.tidemark.core.series.SeriesOutcome.Seeded;
import io.tidemark.core.series.SeriesOutcome.Taken;
import io.tidemark.core.series.UnprintedSeries;

/** Encodes the commands, outcomes and records of unprinted series. */
final class SeriesEncoding {

  static final TableEncoding<SeriesKey, UnprintedSeries> UNPRINTED =
      new TableEncoding<>(
          UnprintedSeries.TABLE,
          RowKeys.SERIES,
          Codec.versioned(f ->
              new UnprintedSeries(
                  f.text(UnprintedSeries::name),
                  f.number(UnprintedSeries::storedMark),
                  f.number(UnprintedSeries::storedFirst),
                  f.flag(UnprintedSeries::raised),
                  f.field(ValueEncoding.PROPOSAL, UnprintedSeries::lastChange))));

  private static final Codec<Last> LAST =
      Codec.tuple(f -> new Last(f.text(Last::name), f.number(Last::value)));

  private SeriesEncoding() {}

  static void addCommands(Union<Command> union) {
    union.add(
        "series_take",
        Take.class,
        f ->
            new Take(
                f.field(NAME, Take::namespace),
                f.list(Codec.TEXT, Take::series),
                f.integer(Take::count)));
    union.add(
        "series_seed",
        Seed.class,
        f ->
            new Seed(
                f.field(NAME, Seed::namespace),
                f.list(LAST, Seed::series),
                f.field(EnumEncoding.IF_PRESENT, Seed::ifPresent)));
    union.add(
        "series_raise",
        Raise.class,
        f ->
            new Raise(f.field(NAME, Raise::namespace), f.text(Raise::series), f.number(Raise::to)));
    union.add(
        "series_delete",
        Delete.class,
        f ->
            new Delete(
                f.field(NAME, Delete::namespace), f.list(ValueEncoding.HASH, Delete::series)));
  }

  static void addOutcomes(Union<Outcome> union) {
    union.add(
        "series_taken",
        Taken.class,
        f ->
            new Taken(
                f.number(Taken::namespaceNumber),
                f.list(Codec.NUMBER, Taken::firsts),
                f.integer(Taken::count),
                f.number(Taken::step)));
    union.add(
        "series_seeded",
        Seeded.class,
        f -> new Seeded(f.integer(Seeded::created), f.integer(Seeded::raised)));
    union.add("series_deleted", Deleted.class, f -> new Deleted(f.integer(Deleted::count)));
  }
}
