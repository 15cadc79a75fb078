package io.tidemark.simulation;

import io.tidemark.core.TestCommands;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.command.Reply;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.transaction.TransactionCommand;
import io.tidemark.core.transaction.TransactionCommand.Place;
import io.tidemark.core.transaction.TransactionCommand.Wanted;
import io.tidemark.core.transaction.TransactionOutcome;
import io.tidemark.core.value.DocumentDetails;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.Precondition;
import io.tidemark.period.Reset;
import java.util.List;

/** Dated transactions of an hourly, gapless sequence, which often outlast their period. */
final class LateCommits {

  private static final NamespaceName SHIFTS = new NamespaceName("shifts");
  private static final String PREFIX = "shift-";
  private static final SequenceRule RULE =
      SequenceRule.DEFAULT
          .withMode(SequenceMode.GAPLESS)
          .withTemplate("{date:yyyyMMddHH}-{seq:6}", Reset.HOURLY, "UTC");

  private LateCommits() {}

  static Command command(IssuingProcess process, Chance chance) {
    if (process.namespace(SHIFTS) == null) {
      return TestCommands.putNamespace(SHIFTS, NamespaceRule.of(RULE), Precondition.none());
    }
    SimulatedCalendar.Span hour =
        new SimulatedCalendar(0).at(process.member().clock().wallMillis());
    Place place =
        new Place(
            hour.label(),
            hour.window(),
            new DocumentDetails("", hour.label().value()),
            true,
            List.of());
    String id = PREFIX + chance.between(1, 4);
    return chance.percent(50)
        ? new TransactionCommand.Commit(id, List.of(place))
        : TestCommands.openTransaction(
            id,
            List.of(new Wanted(SHIFTS, 1, false, place)),
            "",
            3 * SimulatedCalendar.HOUR_MILLIS);
  }

  /** Checks that the period refuses no commit. {@link DocumentLedger} checks their numbers. */
  static void check(Command command, Reply reply, int level, Coverage coverage) {
    if (!(command instanceof TransactionCommand.Commit commit) || !commit.id().startsWith(PREFIX)) {
      return;
    }
    if (reply.outcome() instanceof Outcome.Rejected rejected
        && rejected.reason() == RejectionReason.CLOCK_OUT_OF_BOUNDS
        && level >= FeatureLevel.LATE_COMMITS) {
      throw new InvariantViolation(
          Invariant.PERIOD_KEPT, "%s was stranded: %s".formatted(commit, rejected));
    }
    if (reply.outcome() instanceof TransactionOutcome.TransactionStored stored
        && !stored.replayed()
        && stored.transaction().items().getFirst().numbers().period().endMillis()
            <= reply.replicatedTimeMillis()) {
      coverage.saw(Happening.COMMITTED_LATE);
    }
  }
}
