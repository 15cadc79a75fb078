package io.tidemark.encoding;

import io.tidemark.core.TestCommands;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.ProposalId;
import io.tidemark.core.line.GapRecord;
import io.tidemark.core.line.LastRange;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.line.LineRecord;
import io.tidemark.core.line.PendingSummary;
import io.tidemark.core.line.UseSamples;
import io.tidemark.core.namespace.FormerRetention;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespaceCommand;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.TimeWindow;
import java.util.Map;

/** One sample of each type that concerns direct increments. */
final class CounterSamples {

  private static final NamespaceRule RULE =
      NamespaceRule.of(SequenceRule.DEFAULT.withMode(SequenceMode.MONOTONIC));

  static final Map<String, Command> COMMANDS =
      Map.of(
          "direct",
          TestCommands.increment(Samples.ORDERS, 4, 3, LineCommand.Route.DIRECT),
          "leader",
          TestCommands.increment(Samples.ORDERS, 4, 300, LineCommand.Route.LEADER),
          "create",
          new LineCommand.CreateCounter(
              new NamespaceCommand.PutNamespace(
                  Samples.ORDERS, RULE, new Precondition.AbsentSince(0), false, false, "Orders"),
              3),
          "timestamps",
          new LineCommand.ReserveTimestamps(
              Samples.ORDERS, 4, 471_859_200_000_001_234L, 3, 1_800_000_001_000L),
          "put-timestamp",
          TestCommands.putNamespace(
              Samples.ORDERS, NamespaceRule.of(Kind.TIMESTAMP), Precondition.none()),
          "recorded-skip",
          new LineCommand.SkipValues(
              Samples.ORDERS,
              4,
              "",
              PeriodLabel.NONE,
              TimeWindow.EMPTY,
              250,
              GapRecord.Cause.RAISED,
              "moved",
              new LineCommand.LeaderSkip(120, 9)));

  static final LineRecord LINE =
      new LineRecord(
          350,
          340,
          0,
          8,
          Samples.INCARNATION,
          TimeWindow.EMPTY,
          "",
          UseSamples.NONE,
          new LastRange(300, 349, new IncarnationNumber(21), 1_800_000_400_003L, 9, -5),
          new PendingSummary(30_000_006, 348, 60));

  static final NamespaceRecord DESCRIBED =
      new NamespaceRecord(
          Samples.TENANT,
          Samples.ORDERS,
          11,
          4,
          RULE,
          NamespaceRecord.PastUse.NONE,
          false,
          ProposalId.NONE,
          1_800_000_000_000L,
          FormerRetention.NONE,
          2);

  private CounterSamples() {}
}
