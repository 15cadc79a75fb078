package io.tidemark.simulation;

import io.tidemark.core.TestCommands;
import io.tidemark.core.command.Command;
import io.tidemark.core.document.IdempotentCommand;
import io.tidemark.core.line.ForeignValue;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.Numbering;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.namespace.SeriesCounter;
import io.tidemark.core.value.DocumentDetails;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.TimeWindow;
import io.tidemark.period.Reset;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The namespaces that only {@link RegisterWorkload} uses. */
enum RegisterNamespace {
  /** Gapless, yearly and chronological, with a line per series. A restore holds it. */
  BILLS,
  /** Gapless and yearly, with one counter for all series. A restore raises it. */
  CREDITS,
  /** A monotonic sequence that gets a retention. */
  VISITS,
  /** UUIDs that get a retention. */
  PAYMENTS;

  static final List<String> SERIES = List.of("north", "south");

  /** The year in which every run takes place. */
  private static final TimeWindow YEAR =
      new TimeWindow(
          Instant.parse("2027-01-01T00:00:00Z").toEpochMilli(),
          Instant.parse("2028-01-01T00:00:00Z").toEpochMilli());

  static @Nullable RegisterNamespace of(NamespaceName name) {
    for (RegisterNamespace namespace : values()) {
      if (namespace.name().equalsIgnoreCase(name.value())) {
        return namespace;
      }
    }
    return null;
  }

  NamespaceName id() {
    return new NamespaceName(name().toLowerCase(Locale.ROOT));
  }

  boolean isGapless() {
    return this == BILLS || this == CREDITS;
  }

  /** Names the line that counts the documents of a series. */
  String lineOf(String series) {
    return this == BILLS ? series : "";
  }

  NamespaceRule rule() {
    SequenceRule gapless = SequenceRule.DEFAULT.withMode(SequenceMode.GAPLESS);
    return switch (this) {
      case BILLS ->
          NamespaceRule.of(
              gapless
                  .withTemplate("{series}/{date:yyyy}/{seq:6}", Reset.YEARLY, "UTC")
                  .withNumbering(new Numbering(0, true, SeriesCounter.SEPARATE)));
      case CREDITS ->
          NamespaceRule.of(
              gapless
                  .withTemplate("C/{series}/{date:yyyy}/{seq:6}", Reset.YEARLY, "UTC")
                  .withNumbering(new Numbering(0, false, SeriesCounter.SHARED)));
      case VISITS -> NamespaceRule.of(SequenceRule.DEFAULT.withMode(SequenceMode.MONOTONIC));
      case PAYMENTS -> NamespaceRule.of(Kind.UUID7);
    };
  }

  Command create() {
    return TestCommands.putNamespace(id(), rule(), new Precondition.Absent());
  }

  /** Returns the details of a document that is dated on a day in January. */
  static DocumentDetails details(String series, int day) {
    return new DocumentDetails(series, "2027-01-" + (day < 10 ? "0" : "") + day);
  }

  Command bind(long generation, String ref, DocumentDetails details) {
    return bind(generation, ref, details, LineCommand.NO_DATE_END);
  }

  Command bind(long generation, String ref, DocumentDetails details, long dateEndMillis) {
    return new IdempotentCommand.BindRef(
        ref,
        new LineCommand.ReserveRange(
            id(), generation, label(), 1, 1, period(), false, details, dateEndMillis));
  }

  ForeignValue value(long value, DocumentDetails details) {
    return new ForeignValue(label(), period(), value, details);
  }

  PeriodLabel label() {
    return isGapless() ? new PeriodLabel("2027") : PeriodLabel.NONE;
  }

  TimeWindow period() {
    return isGapless() ? YEAR : TimeWindow.EMPTY;
  }
}
