package io.tidemark.core.line;

import io.tidemark.core.command.Envelope;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.RestoreHistory;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.state.Transition;
import io.tidemark.core.state.View;
import io.tidemark.core.value.DocumentDetails;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.TimeWindow;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * What a sequence skips for the bounds of restores when their history changes: by another restore,
 * or by a hold that ends without the last IDs.
 *
 * @param values how many values each line skips
 */
public record BoundSkip(
    NamespaceRecord sequence, long values, RestoreHistory before, RestoreHistory after) {

  /**
   * A stored line.
   *
   * @param series empty unless each series has its own counter
   */
  private record Line(String series, LineKey key, LineRecord record) {}

  /** Computes the skip. The restores of {@code after} begin with those of {@code before}. */
  public static BoundSkip between(
      View view, NamespaceRecord sequence, RestoreHistory before, RestoreHistory after) {
    long values = 0;
    for (RestoreHistory.Restore restore : after.restores()) {
      if (!before.restores().contains(restore) || before.skippedBy(restore, view, sequence) == 0) {
        values += Math.min(after.skippedBy(restore, view, sequence), Long.MAX_VALUE - values);
      }
    }
    return new BoundSkip(sequence, values, before, after);
  }

  /** Returns whether it takes the last values of a line that can still issue, or of a new one. */
  public boolean usesUp(View view, long nowMillis) {
    SequenceRule rule = rule();
    List<Line> lines = lines(view);
    long epoch = view.cluster().epoch();
    for (Line line : lines) {
      boolean open =
          !rule.resets()
              || line.record().period().endMillis() + rule.periods().lateMillis() > nowMillis;
      if (open && takesAll(rule.bounded(line.series(), epoch), line.record().highWaterMark())) {
        return true;
      }
    }
    if (rule.resets()) {
      return takesAll(rule.bounded(), rule.start());
    }
    return (lines.isEmpty() || rule.hasSeriesLines())
        && takesAll(
            rule.bounded(), before.firstValue(view, sequence, PeriodLabel.NONE, TimeWindow.EMPTY));
  }

  private boolean takesAll(SequenceRule bounded, long mark) {
    long left = bounded.remainingFrom(mark);
    return left > 0 && left <= values;
  }

  /** Raises the stored lines, and records their gaps. */
  public void apply(Transition transition, Envelope envelope) {
    for (Line line : lines(transition.view())) {
      LineRecord from = line.record();
      // The lost cluster may have started the line higher, because of an earlier restore.
      long to =
          Math.max(
              rule().skip(from.highWaterMark(), values),
              after.firstValue(transition.view(), sequence, line.key().label(), from.period()));
      if (to > from.highWaterMark()) {
        LineRules.passOver(
            transition,
            line.key(),
            from.highWaterMark(),
            new GapRecord(
                to,
                GapRecord.Cause.RESTORED,
                "",
                transition.replicatedTimeMillis(),
                envelope.principal(),
                "",
                new DocumentDetails(line.series(), "", sequence.templateVersion())));
        LineRules.raiseMark(transition, line.key(), from, from.withMark(to), sequence);
      }
    }
  }

  private List<Line> lines(View view) {
    List<String> allSeries = new ArrayList<>();
    if (Lines.areBySeries(sequence)) {
      SeriesRecord.scan(view, sequence, null, (_, series) -> allSeries.add(series.name()));
    } else {
      allSeries.add("");
    }
    List<Line> lines = new ArrayList<>();
    for (String series : allSeries) {
      for (PeriodLabel label : Lines.periods(view, sequence, series)) {
        LineKey key = Objects.requireNonNull(Lines.key(view, sequence, series, label));
        lines.add(
            new Line(series, key, Objects.requireNonNull(view.table(LineRecord.TABLE).get(key))));
      }
    }
    return lines;
  }

  private SequenceRule rule() {
    return sequence.sequenceAt(sequence.templateVersion());
  }
}
