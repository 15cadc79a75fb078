package io.tidemark.simulation;

import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.ProposalId;
import io.tidemark.core.document.IdempotentCommand;
import io.tidemark.core.document.IdempotentOutcome;
import io.tidemark.core.line.SeriesKey;
import io.tidemark.core.series.SeriesCommand;
import io.tidemark.core.series.SeriesOutcome;
import io.tidemark.core.value.RequestHash;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Counts the unprinted series by itself, and checks that the core grants exactly those values. */
final class SeriesLedger {

  private final Coverage coverage;

  /** The next values, by the hashes of the names. */
  private final Map<RequestHash, Long> marks = new HashMap<>();

  private final Set<RequestHash> present = new HashSet<>();
  private final Map<ProposalId, SeriesOutcome.Taken> granted = new HashMap<>();
  private long first = 1;

  SeriesLedger(Coverage coverage) {
    this.coverage = coverage;
  }

  void restoredFrom(LostCluster old) {
    first += old.seriesBound();
    for (String name : old.backedUpSeries()) {
      RequestHash series = SeriesKey.hashOf(name);
      advance(series, markOf(series) + 1);
    }
  }

  void decided(Envelope envelope, Outcome outcome) {
    if (outcome instanceof IdempotentOutcome.Executed executed) {
      if (!executed.replayed()
          && envelope.command()
              instanceof IdempotentCommand.Execute(_, _, SeriesCommand.Take take)) {
        taken(take, (SeriesOutcome.Taken) executed.stored().outcome());
      }
    } else if (envelope.command() instanceof SeriesCommand command
        && !(outcome instanceof Outcome.Rejected)) {
      switch (command) {
        case SeriesCommand.Take take -> {
          SeriesOutcome.Taken taken = (SeriesOutcome.Taken) outcome;
          if (taken.equals(granted.put(ProposalId.of(envelope), taken))) {
            coverage.saw(Happening.SERIES_RETRY_RECOGNIZED);
          } else {
            taken(take, taken);
          }
        }
        case SeriesCommand.Seed seed -> {
          for (SeriesCommand.Last last : seed.series()) {
            RequestHash series = SeriesKey.hashOf(last.name());
            if (seed.ifPresent() != SeriesCommand.IfPresent.KEEP || !present.contains(series)) {
              advance(series, last.value() + 1);
            }
          }
        }
        case SeriesCommand.Raise raise -> {
          RequestHash series = SeriesKey.hashOf(raise.series());
          if (raise.to() > markOf(series)) {
            advance(series, raise.to());
          }
        }
        case SeriesCommand.Delete delete -> delete.series().forEach(present::remove);
      }
    }
  }

  private void taken(SeriesCommand.Take command, SeriesOutcome.Taken outcome) {
    for (int i = 0; i < command.series().size(); i++) {
      RequestHash series = SeriesKey.hashOf(command.series().get(i));
      long mark = markOf(series);
      if (outcome.firsts().get(i) != mark || outcome.count() != command.count()) {
        throw new InvariantViolation(
            Invariant.SERIES_DENSE,
            "%s got %s, but series %d continues at %d".formatted(command, outcome, i + 1, mark));
      }
      if (marks.containsKey(series) && !present.contains(series)) {
        coverage.saw(Happening.DELETED_SERIES_CONTINUED);
      }
      if (first > 1) {
        coverage.saw(Happening.RESTORED_SERIES_CONTINUED);
      }
      advance(series, mark + command.count());
    }
  }

  private long markOf(RequestHash series) {
    return marks.getOrDefault(series, first);
  }

  private void advance(RequestHash series, long to) {
    marks.put(series, Math.max(markOf(series), to));
    present.add(series);
  }
}
