package io.tidemark.http.api.namespace;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_EMPTY;
import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.swagger.v3.oas.annotations.media.Schema;
import io.tidemark.core.namespace.Form;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.Numbering;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.namespace.SeriesCounter;
import io.tidemark.core.value.NodeName;
import io.tidemark.http.api.HoldingNode;
import io.tidemark.http.api.definition.ChangePlan;
import io.tidemark.http.json.ApiJson;
import io.tidemark.http.json.ApiNames;
import io.tidemark.http.json.LongAsString;
import io.tidemark.http.json.MergePatch;
import io.tidemark.layout.UuidRendering;
import io.tidemark.node.namespace.NamespaceReadService.LineStatus;
import io.tidemark.node.namespace.NamespaceReadService.Listed;
import io.tidemark.node.namespace.NamespaceService.Change;
import io.tidemark.node.namespace.PendingRetention;
import io.tidemark.node.service.request.DurationText;
import io.tidemark.period.Reset;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * The rule and status of a namespace.
 *
 * @param name the namespace
 * @param generation increases with every change; also sent as the {@code ETag}
 * @param kind the kind of ID
 * @param sequence present for a sequence
 * @param rendering the text format of {@code uuid7} and {@code uuid4}
 * @param prefix the prefix of a {@code typeid}
 * @param layout the bit layout of {@code snowflake} and {@code snowflake53}
 * @param workers the worker numbers that snowflakes may use, if they are restricted
 * @param exhaustedAt when the namespace runs out of IDs; null for a sequence without a forecast
 * @param retention how long documents are kept, if not for ever
 * @param formerRetention present while a shorter retention waits to take effect
 * @param closedThrough the date up to which the books are closed, if any
 * @param description free-form text
 * @param labels free-form key-value labels
 * @param frozen whether the settings that could cause duplicates have become immutable
 * @param changedAt when the rule last changed, or when the namespace was deleted
 * @param mark present in the response to a read
 * @param usage present in the response to a read of a sequence
 * @param nearestEnd present in the response to a read, if the namespace can run out of IDs
 * @param inForceOn members and issuers that have applied the change
 * @param stillHolding members and issuers that may still use the previous state
 * @param warnings risks of the stored rule, each with a remedy; only in the response to a change
 * @param previous the former values of the fields that a change has replaced. Send it as a PATCH to
 *     take the change back
 * @param kept the fields that a PUT omitted, and whose stored values stayed
 * @param dryRun present if the change was only checked
 * @param plan present in the response to a dry run
 */
@SuppressWarnings("NullableOptional") // In JSON, exhausted_at can be absent or null.
public record Namespace(
    String name,
    Long generation,
    @Schema(oneOf = Kind.class) String kind,
    @JsonUnwrapped @Nullable SequenceSettings sequence,
    @JsonInclude(NON_NULL) @Schema(oneOf = UuidRendering.class) @Nullable String rendering,
    @JsonInclude(NON_NULL) @Nullable String prefix,
    @JsonInclude(NON_NULL) @Nullable Layout layout,
    @JsonInclude(NON_NULL) @Nullable String workers,
    @JsonInclude(NON_NULL) @Nullable Optional<Instant> exhaustedAt,
    @JsonInclude(NON_NULL) @Nullable String retention,
    @JsonInclude(NON_NULL) @Nullable FormerRetention formerRetention,
    @JsonInclude(NON_NULL) @Nullable String closedThrough,
    String description,
    Map<String, String> labels,
    Boolean frozen,
    @Nullable Instant changedAt,
    @JsonUnwrapped @Nullable CurrentMark mark,
    @JsonUnwrapped @Nullable SequenceUsage usage,
    @JsonInclude(NON_NULL) @Nullable NearestEnd nearestEnd,
    @JsonInclude(NON_NULL) @Nullable List<String> inForceOn,
    @JsonInclude(NON_NULL) @Nullable List<HoldingNode> stillHolding,
    @JsonInclude(NON_NULL) @Nullable List<String> warnings,
    @JsonInclude(NON_NULL) @Nullable Map<String, Object> previous,
    @JsonInclude(NON_EMPTY) @Nullable List<String> kept,
    @JsonInclude(NON_NULL) @Nullable Boolean dryRun,
    @JsonInclude(NON_NULL) @Nullable ChangePlan plan) {

  /** The fields that change with a rule, but are not part of it. */
  private static final List<String> STATUS_FIELDS =
      List.of("generation", "frozen", "changed_at", "exhausted_at");

  /**
   * The retention that is still in force. Setting {@code retention} to it cancels the change.
   *
   * @param retention null for ever
   * @param until when the shorter retention takes effect; an outage postpones it
   */
  public record FormerRetention(@Nullable String retention, Instant until) {

    private static FormerRetention of(PendingRetention pending) {
      return new FormerRetention(duration(pending.formerMillis()), pending.until());
    }
  }

  /**
   * The settings that only a sequence has.
   *
   * @param mode how a sequence is issued
   * @param start the first value
   * @param step the increment between values
   * @param max the last value; null for the largest, 2^63 - 1 - 10^9
   * @param rangeSizeMin the smallest range that a busy node reserves
   * @param rangeSizeMax the largest range that a busy node reserves
   * @param template the format of the IDs; null for plain decimal numbers
   * @param reset how often the sequence resets
   * @param zone the time zone of the periods and of documents' dates
   * @param yearStarts the first day of the year, such as 04-01
   * @param late how long a period stays open after its end, such as 5d
   * @param early how long before its start a period opens, such as 10d
   * @param chronological present if a date before that of the last document is refused
   * @param seriesCounter whether each series has its own counter; present if there are series
   * @param allowedSeries the only series that get new numbers, if they are restricted
   * @param maxLength the most characters that a new ID may have, if that is limited
   */
  public record SequenceSettings(
      @Schema(oneOf = SequenceMode.class) @Nullable String mode,
      @LongAsString @Nullable Long start,
      @LongAsString @Nullable Long step,
      @LongAsString @Nullable Long max,
      @LongAsString @Nullable Long rangeSizeMin,
      @LongAsString @Nullable Long rangeSizeMax,
      @Nullable String template,
      @Schema(oneOf = Reset.class) @Nullable String reset,
      @Nullable String zone,
      @JsonInclude(NON_NULL) @Nullable String yearStarts,
      @JsonInclude(NON_NULL) @Nullable String late,
      @JsonInclude(NON_NULL) @Nullable String early,
      @JsonInclude(NON_NULL) @Nullable Boolean chronological,
      @JsonInclude(NON_NULL) @Schema(oneOf = SeriesCounter.class) @Nullable String seriesCounter,
      @JsonInclude(NON_NULL) @Nullable List<String> allowedSeries,
      @JsonInclude(NON_NULL) @Nullable Integer maxLength) {

    private static SequenceSettings of(SequenceRule rule) {
      Numbering numbering = rule.numbering();

      return new SequenceSettings(
          ApiNames.of(rule.mode()),
          rule.start(),
          rule.step(),
          rule.max() == SequenceRule.VALUE_MAX ? null : rule.max(),
          rule.rangeSize().min(),
          rule.rangeSize().max(),
          rule.template(),
          ApiNames.of(rule.periods().reset()),
          !rule.resets() && !rule.printsDocumentDate() && !rule.namesZone()
              ? null
              : rule.periods().zone(),
          rule.periods().yearStart().isJanuary1() ? null : rule.periods().yearStart().toString(),
          duration(rule.periods().lateMillis()),
          duration(numbering.earlyMillis()),
          numbering.chronological() ? true : null,
          rule.hasSeries() || rule.hasUnprintedSeries()
              ? ApiNames.of(numbering.seriesCounter())
              : null,
          numbering.allowedSeries().isEmpty() ? null : numbering.allowedSeries(),
          numbering.maxLength() == 0 ? null : numbering.maxLength());
    }
  }

  /**
   * How far a namespace has advanced.
   *
   * @param highWaterMark the first value that was never reserved; null without a single counter
   * @param held present while a restore keeps the namespace on hold
   */
  public record CurrentMark(
      @LongAsString @Nullable Long highWaterMark, @JsonInclude(NON_NULL) @Nullable Boolean held) {}

  /**
   * How much of a sequence is left.
   *
   * @param period the current period
   * @param valuesLeft values left in the current period
   * @param perSecond an estimate of the values taken per second, averaged over up to five minutes
   */
  public record SequenceUsage(
      @Nullable String period,
      @LongAsString @Nullable Long valuesLeft,
      @Nullable Double perSecond) {

    private static SequenceUsage of(LineStatus line) {
      return new SequenceUsage(
          line.period().orElse(null), line.left(), Math.round(line.perSecond() * 1e3) / 1e3);
    }
  }

  /**
   * Converts a stored namespace. PATCH merges into the result, so it has every field of the rule.
   */
  public static Namespace of(NamespaceRecord stored) {
    return create(stored, null, null, null, Optional.empty(), null, null);
  }

  /** Converts the result of a read. */
  public static Namespace of(Listed listed) {
    OptionalLong mark = listed.highWaterMark();
    return create(
        listed.namespace(),
        new CurrentMark(mark.isPresent() ? mark.getAsLong() : null, listed.held() ? true : null),
        listed.line().orElse(null),
        listed.nearestEnd().map(NearestEnd::of).orElse(null),
        listed.pendingRetention(),
        null,
        null);
  }

  /**
   * Converts the result of a change.
   *
   * @param plan null unless it is a dry run
   */
  public static Namespace of(Change change, @Nullable ChangePlan plan) {
    return create(
        change.namespace(), null, null, null, change.effects().pendingRetention(), change, plan);
  }

  private static List<HoldingNode> holdingNodes(Change change) {
    Instant until = Instant.ofEpochMilli(change.heldUntilMillis());
    return change.stillHolding().stream()
        .map(node -> new HoldingNode(node.value(), until))
        .toList();
  }

  private static @Nullable Map<String, Object> previousValues(Change change) {
    return change
        .effects()
        .before()
        .map(before -> MergePatch.between(ruleOf(change.namespace()), ruleOf(before)))
        .filter(patch -> !patch.isEmpty())
        .orElse(null);
  }

  /** Returns the body of the PUT that stores this rule. */
  public static Map<String, Object> ruleFields(NamespaceRecord stored) {
    return MergePatch.between(ApiJson.MAPPER.createObjectNode(), ruleOf(stored));
  }

  /** Returns the name and every field of the rule, in the order of a response. */
  public static ObjectNode ruleOf(NamespaceRecord stored) {
    ObjectNode fields = ApiJson.MAPPER.valueToTree(of(stored));
    return fields.remove(STATUS_FIELDS);
  }

  private static @Nullable String duration(long millis) {
    return millis > 0 ? DurationText.of(millis) : null;
  }

  private static @Nullable Optional<Instant> exhaustionOf(
      NamespaceRule rule, @Nullable LineStatus line) {
    OptionalLong fixed = rule.exhaustionMillis();
    if (fixed.isPresent()) {
      return Optional.of(Instant.ofEpochMilli(fixed.getAsLong()));
    }
    return line == null ? null : line.exhausted();
  }

  private static Namespace create(
      NamespaceRecord stored,
      @Nullable CurrentMark mark,
      @Nullable LineStatus line,
      @Nullable NearestEnd nearestEnd,
      Optional<PendingRetention> pending,
      @Nullable Change change,
      @Nullable ChangePlan plan) {
    NamespaceRule rule = stored.rule();
    SequenceRule sequence = rule.sequence();
    return new Namespace(
        stored.name().value(),
        stored.generation(),
        ApiNames.of(rule.kind()),
        sequence == null ? null : SequenceSettings.of(sequence),
        rule.form() instanceof Form.Rendered(var rendering) ? ApiNames.of(rendering) : null,
        rule.form() instanceof Form.Prefixed(var prefix) ? prefix : null,
        rule.form() instanceof Form.LaidOut(var layout) ? Layout.of(layout) : null,
        rule.form() instanceof Form.LaidOut(var layout)
            ? Objects.toString(layout.workers(), null)
            : null,
        exhaustionOf(rule, line),
        duration(rule.retentionMillis()),
        pending.map(FormerRetention::of).orElse(null),
        rule.closing().hasDate() ? rule.closing().through() : null,
        rule.description(),
        rule.labels(),
        stored.isFrozen(),
        stored.changedMillis() > 0 ? Instant.ofEpochMilli(stored.changedMillis()) : null,
        mark,
        line == null ? null : SequenceUsage.of(line),
        nearestEnd,
        change == null ? null : change.inForceOn().stream().map(NodeName::value).toList(),
        change == null ? null : holdingNodes(change),
        change == null || change.warnings().isEmpty() ? null : change.warnings(),
        change == null ? null : previousValues(change),
        change == null ? null : change.effects().kept(),
        plan == null ? null : true,
        plan);
  }
}
