package io.tidemark.encoding;

import io.tidemark.core.TestCommands;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.ProposalId;
import io.tidemark.core.document.IdempotentCommand;
import io.tidemark.core.line.SeriesKey;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.Numbering;
import io.tidemark.core.namespace.SeriesCounter;
import io.tidemark.core.series.SeriesCommand;
import io.tidemark.core.series.SeriesOutcome;
import io.tidemark.core.series.UnprintedSeries;
import io.tidemark.core.value.Precondition;
import java.util.List;
import java.util.Map;

/** One sample of each type that concerns unprinted series. */
final class SeriesSamples {

  private static final NamespaceRule RULE =
      NamespaceRule.of(
          Samples.SEQUENCE.withNumbering(new Numbering(0, false, SeriesCounter.UNPRINTED)));

  private static final Command TAKE =
      new SeriesCommand.Take(Samples.ORDERS, List.of("köln", "u2", "köln"), 4);

  static final Map<String, Command> COMMANDS =
      Map.of(
          "put",
          TestCommands.putNamespace(Samples.ORDERS, RULE, new Precondition.None()),
          "take",
          TAKE,
          "take-by-key",
          new IdempotentCommand.Execute(
              SeriesKey.hashOf("key"), SeriesKey.hashOf("parameters"), TAKE),
          "seed-keep",
          seed(SeriesCommand.IfPresent.KEEP),
          "seed-refuse",
          seed(SeriesCommand.IfPresent.REFUSE),
          "seed-raise",
          seed(SeriesCommand.IfPresent.RAISE),
          "raise",
          new SeriesCommand.Raise(Samples.ORDERS, "u2", 50_000),
          "delete",
          new SeriesCommand.Delete(
              Samples.ORDERS, List.of(SeriesKey.hashOf("köln"), SeriesKey.hashOf("u2"))));

  static final List<Outcome> OUTCOMES =
      List.of(
          new SeriesOutcome.Taken(12, List.of(1_000L, 2_005L, 1_020L), 4, 5),
          new SeriesOutcome.Seeded(2, 3),
          new SeriesOutcome.Deleted(7));

  static final SeriesKey KEY = SeriesKey.of(Samples.TENANT, 12, "köln");

  static final UnprintedSeries RECORD =
      new UnprintedSeries("köln", 1_040, 1_000, true, new ProposalId(-55, Samples.INCARNATION));

  static final UnprintedSeries DELETED =
      new UnprintedSeries("", 1_040, 1_000, false, ProposalId.NONE);

  private SeriesSamples() {}

  private static Command seed(SeriesCommand.IfPresent ifPresent) {
    return new SeriesCommand.Seed(
        Samples.ORDERS,
        List.of(new SeriesCommand.Last("köln", 1_200), new SeriesCommand.Last("u2", 3_000)),
        ifPresent);
  }
}
