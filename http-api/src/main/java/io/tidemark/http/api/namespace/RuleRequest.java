package io.tidemark.http.api.namespace;

import static java.util.Objects.requireNonNullElse;

import io.swagger.v3.oas.annotations.media.Schema;
import io.tidemark.core.namespace.Closing;
import io.tidemark.core.namespace.Form;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.Numbering;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.namespace.SequenceRule.PeriodRule;
import io.tidemark.core.namespace.SequenceRule.RangeSize;
import io.tidemark.core.namespace.SeriesCounter;
import io.tidemark.core.namespace.SnowflakeRule;
import io.tidemark.core.value.WorkerRange;
import io.tidemark.http.json.ApiNames;
import io.tidemark.http.json.FieldErrors;
import io.tidemark.http.json.LongAsString;
import io.tidemark.layout.UuidRendering;
import io.tidemark.node.service.request.DurationText;
import io.tidemark.period.Reset;
import io.tidemark.period.YearStart;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The rule of a namespace.
 *
 * @param neverIssued confirms that no IDs were issued under this name before a restore
 * @param name must match the name in the path
 * @param kind the kind of ID, by default {@code uuid7}
 * @param rangeSizeMin the smallest range that a busy node reserves
 * @param rangeSizeMax the largest range that a busy node reserves
 * @param mode how a sequence is issued, by default {@code range}
 * @param start the first value, by default 1
 * @param step the increment between values, by default 1
 * @param max the last value; null for the largest, 2^63 - 1 - 10^9
 * @param template the format of the IDs; null for plain decimal numbers
 * @param reset how often the sequence resets
 * @param zone the time zone of the periods and of documents' dates
 * @param yearStarts the first day of the year, such as 04-01
 * @param late how long a period stays open after its end, such as 5d
 * @param early how long before its start a period opens, such as 10d
 * @param chronological whether a date before that of the last document is refused
 * @param seriesCounter whether each series has its own counter, by default {@code separate}. With
 *     {@code unprinted}, each has one without a template, and the ID is the bare number
 * @param allowedSeries the only series that get new numbers; null or empty allows any
 * @param maxLength the most characters that a new ID may have; null for no limit
 * @param retention how long documents are kept, such as 10y or 90d; null keeps them for ever. If
 *     there are documents, a shorter one takes effect after seven days
 * @param closedThrough a past date, such as 2026-12-31, up to which documents can't be added or
 *     changed. PUT keeps the stored date if this is omitted or null. To reopen, send an earlier
 *     date, or PATCH it to null. Before closing, get the unexplained numbers from the gap report
 *     with {@code to}, and send this field to {@code preview}, alone or in a rule: like the change
 *     itself, it fails with {@code transactions_open} and names the transactions that must end
 *     first
 * @param rendering the text format of {@code uuid7} and {@code uuid4}
 * @param prefix the prefix; required for {@code typeid}
 * @param layout the bit layout of {@code snowflake} and {@code snowflake53}
 * @param workers the worker numbers that snowflakes may use, such as 512-1023
 * @param description free-form text
 * @param labels free-form key-value labels
 */
@Schema(name = "NamespaceRule")
public record RuleRequest(
    @Nullable Boolean neverIssued,
    @Nullable String name,
    @Schema(oneOf = Kind.class) @Nullable String kind,
    @LongAsString @Nullable Long rangeSizeMin,
    @LongAsString @Nullable Long rangeSizeMax,
    @Schema(oneOf = SequenceMode.class) @Nullable String mode,
    @LongAsString @Nullable Long start,
    @LongAsString @Nullable Long step,
    @LongAsString @Nullable Long max,
    @Nullable String template,
    @Schema(oneOf = Reset.class) @Nullable String reset,
    @Nullable String zone,
    @Nullable String yearStarts,
    @Schema(type = "string") @Nullable Object late,
    @Schema(type = "string") @Nullable Object early,
    @Nullable Boolean chronological,
    @Schema(oneOf = SeriesCounter.class) @Nullable String seriesCounter,
    @Nullable List<String> allowedSeries,
    @Schema(type = "integer") @Nullable Object maxLength,
    @Schema(type = "string") @Nullable Object retention,
    @Nullable String closedThrough,
    @Schema(oneOf = UuidRendering.class) @Nullable String rendering,
    @Nullable String prefix,
    @Nullable Layout layout,
    @Nullable String workers,
    @Schema(maxLength = NamespaceRule.TEXT_LENGTH_MAX) @Nullable String description,
    @Nullable Map<String, String> labels) {

  /** Returns the rule for a kind, with defaults filled in. It is only valid without errors. */
  public NamespaceRule toRule(Kind ofKind, FieldErrors errors) {
    return new NamespaceRule(
        ofKind,
        ofKind == Kind.SEQUENCE ? sequence(errors) : null,
        requireNonNullElse(description, ""),
        labels == null ? new TreeMap<>() : new TreeMap<>(labels),
        form(Form.standardOf(ofKind), errors),
        retentionMillis(errors),
        closing(errors));
  }

  private long retentionMillis(FieldErrors errors) {
    OptionalLong millis =
        retention == null ? OptionalLong.of(0) : DurationText.parseWithYears(retention.toString());
    if (millis.isEmpty()) {
      errors.addError(
          "retention",
          "must be a positive whole number and a unit (y, d, h, m for minutes, or s), such as"
              + " \"10y\"; null keeps documents for ever");
    }
    return millis.orElse(0);
  }

  private Closing closing(FieldErrors errors) {
    Optional<Closing> parsed = Optional.ofNullable(closedThrough).flatMap(Closing::parse);
    if (closedThrough != null && parsed.isEmpty()) {
      errors.addError("closed_through", "must be a past date from 1971 on, such as 2025-12-31");
    }
    return parsed.orElse(Closing.NONE);
  }

  private Form form(Form defaults, FieldErrors errors) {
    return switch (defaults) {
      case Form.Fixed _ -> defaults;
      case Form.Rendered(UuidRendering standard) ->
          new Form.Rendered(ApiNames.find(UuidRendering.class, rendering).orElse(standard));
      case Form.Prefixed _ -> {
        if (prefix == null) {
          errors.addError(
              "prefix", "is required, because it can never change; \"\" means no prefix");
        }
        yield new Form.Prefixed(requireNonNullElse(prefix, ""));
      }
      case Form.LaidOut(SnowflakeRule standard) ->
          new Form.LaidOut(
              (layout == null ? standard : layout.toRule(standard, errors))
                  .withWorkers(workerRange(errors)));
    };
  }

  private @Nullable WorkerRange workerRange(FieldErrors errors) {
    Optional<WorkerRange> parsed = Optional.ofNullable(workers).flatMap(WorkerRange::parse);
    if (workers != null && parsed.isEmpty()) {
      errors.addError("workers", WorkerRange.FAULT);
    }
    return parsed.orElse(null);
  }

  private SequenceRule sequence(FieldErrors errors) {
    SequenceRule defaults = SequenceRule.DEFAULT;
    long sizeMin = requireNonNullElse(rangeSizeMin, defaults.rangeSize().min());
    long sizeMax = requireNonNullElse(rangeSizeMax, defaults.rangeSize().max());
    return new SequenceRule(
        ApiNames.find(SequenceMode.class, mode)
            .orElse(
                counter() == SeriesCounter.UNPRINTED ? SequenceMode.MONOTONIC : defaults.mode()),
        requireNonNullElse(start, defaults.start()),
        requireNonNullElse(step, defaults.step()),
        requireNonNullElse(max, defaults.max()),
        // A default is adjusted to fit the other bound, if that was given.
        new RangeSize(
            requireNonNullElse(rangeSizeMin, Math.min(sizeMin, sizeMax)),
            requireNonNullElse(rangeSizeMax, Math.max(sizeMin, sizeMax))),
        template,
        new PeriodRule(
            ApiNames.find(Reset.class, reset).orElse(defaults.periods().reset()),
            requireNonNullElse(zone, SequenceRule.ZONE_DEFAULT),
            yearStart(errors),
            millis("late", late, "closes each period when it ends", errors)),
        numbering(errors));
  }

  private Numbering numbering(FieldErrors errors) {
    return new Numbering(
        millis("early", early, "opens each period when it starts", errors),
        Boolean.TRUE.equals(chronological),
        counter(),
        allowedSeries == null ? List.of() : allowedSeries.stream().distinct().toList(),
        lengthLimit(errors));
  }

  /**
   * Returns the maximum length, or 0 if it is omitted. Like the other numbers, it may be a string.
   */
  private SeriesCounter counter() {
    return ApiNames.find(SeriesCounter.class, seriesCounter).orElse(SeriesCounter.SEPARATE);
  }

  private int lengthLimit(FieldErrors errors) {
    if (maxLength == null) {
      return 0;
    }
    if (!maxLength.toString().matches("[1-9][0-9]{0,8}")) {
      errors.addError(
          "max_length", "must be a number of characters, such as 16; null means no limit");
      return 0;
    }
    return Integer.parseInt(maxLength.toString());
  }

  private YearStart yearStart(FieldErrors errors) {
    Optional<YearStart> parsed = Optional.ofNullable(yearStarts).flatMap(YearStart::parse);
    if (yearStarts != null && parsed.isEmpty()) {
      errors.addError(
          "year_starts",
          "must be month and day, such as 04-01, with a day up to %d, which every month has"
              .formatted(YearStart.DAY_MAX));
    }
    return parsed.orElse(YearStart.JANUARY_1);
  }

  /** Returns an optional duration in milliseconds, or 0 if it is omitted. */
  private static long millis(
      String field, @Nullable Object value, String meaningOfNull, FieldErrors errors) {
    OptionalLong millis = value == null ? OptionalLong.of(0) : DurationText.parse(value.toString());
    if (millis.isEmpty()) {
      errors.addError(field, DurationText.FAULT + "; null " + meaningOfNull);
    }
    return millis.orElse(0);
  }
}
