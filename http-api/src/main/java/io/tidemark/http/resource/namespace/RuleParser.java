package io.tidemark.http.resource.namespace;

import io.tidemark.core.namespace.Form;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.value.FieldFault;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.http.edge.Requests;
import io.tidemark.http.json.DurationText;
import io.tidemark.http.json.JsonFields;
import io.tidemark.http.problem.ApiError;
import io.tidemark.http.problem.ApiErrorException;
import io.tidemark.node.service.request.Problem;
import io.tidemark.period.Reset;
import io.tidemark.period.YearStart;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Parses a namespace's rule. */
public final class RuleParser {

  private static final List<String> SEQUENCE_FIELDS =
      List.of(
          "mode",
          "start",
          "step",
          "max",
          "range_size_min",
          "range_size_max",
          "template",
          "reset",
          "year_starts",
          "late",
          "zone");

  private static final List<String> FORM_FIELDS = List.of("rendering", "prefix", "layout");

  /** Response fields that a request can't set. */
  private static final List<String> READ_ONLY_FIELDS =
      List.of(
          "generation",
          "frozen",
          "high_water_mark",
          "period",
          "values_left",
          "exhausted_at",
          "changed_at");

  private RuleParser() {}

  /**
   * Parses a rule and fills in its defaults.
   *
   * @throws ApiErrorException if the rule is invalid
   */
  static NamespaceRule rule(NamespaceName name, JsonFields fields) throws ApiErrorException {
    fields
        .text("name")
        .filter(given -> !given.equals(name.value()))
        .ifPresent(given -> fields.addError("name", "differs from the name in the path"));
    READ_ONLY_FIELDS.forEach(field -> fields.forbid(field, "can't be set; leave it out"));
    fields.forbid(
        "cycle",
        "is not supported, because a repeated value is a duplicate; use reset with a date"
            + " in the template, or raise max");
    Kind kind = constant(fields, "kind", Kind.class, Kind.UUID7);
    SequenceRule sequence = kind == Kind.SEQUENCE ? sequence(fields) : null;
    if (kind != Kind.SEQUENCE) {
      SEQUENCE_FIELDS.forEach(
          field ->
              fields.forbid(field, "is only for kind sequence, not " + Requests.apiName(kind)));
    }
    Form form = FormParser.form(kind, fields);
    String description = fields.text("description").orElse("");
    NamespaceRule rule =
        new NamespaceRule(kind, sequence, description, fields.texts("labels"), form);
    check(name, withoutGuesses(fields.errors()));
    check(name, rule.faults());
    return rule;
  }

  /** Drops the errors of kind-specific fields if the kind itself is invalid. */
  private static List<FieldFault> withoutGuesses(List<FieldFault> faults) {
    if (faults.stream().noneMatch(fault -> fault.field().equals("kind"))) {
      return faults;
    }
    return faults.stream()
        .filter(fault -> !SEQUENCE_FIELDS.contains(fault.field()))
        .filter(fault -> !FORM_FIELDS.contains(fault.field()))
        .toList();
  }

  private static void check(NamespaceName name, List<FieldFault> faults) throws ApiErrorException {
    if (!faults.isEmpty()) {
      String detail = "the rule of namespace %s is not valid: ".formatted(name);
      throw ApiError.of(
              Problem.refused(
                  Problem.Code.RULE_INVALID, detail + ApiError.describe(faults), faults))
          .asException();
    }
  }

  private static SequenceRule sequence(JsonFields fields) {
    SequenceRule defaults = SequenceRule.DEFAULT;
    boolean sizeMinGiven = fields.has("range_size_min");
    boolean sizeMaxGiven = fields.has("range_size_max");
    long sizeMin = fields.wideInteger("range_size_min", defaults.rangeSizeMin());
    long sizeMax = fields.wideInteger("range_size_max", defaults.rangeSizeMax());
    return new SequenceRule(
        constant(fields, "mode", SequenceMode.class, defaults.mode()),
        fields.wideInteger("start", defaults.start()),
        fields.wideInteger("step", defaults.step()),
        fields.wideInteger("max", defaults.max()),
        // A default is adjusted to fit the other bound, if that was given.
        sizeMinGiven ? sizeMin : Math.min(sizeMin, sizeMax),
        sizeMaxGiven ? sizeMax : Math.max(sizeMin, sizeMax),
        fields.text("template").orElse(null),
        constant(fields, "reset", Reset.class, defaults.reset()),
        fields.text("zone").orElse(SequenceRule.ZONE_DEFAULT),
        yearStart(fields),
        lateMillis(fields));
  }

  private static long lateMillis(JsonFields fields) {
    Optional<String> given = fields.document("late");
    if (given.isEmpty()) {
      return 0;
    }
    OptionalLong millis = DurationText.parse(given.get());
    if (millis.isEmpty()) {
      fields.addError("late", DurationText.FAULT + "; null closes each period when it ends");
    }
    return millis.orElse(0);
  }

  private static YearStart yearStart(JsonFields fields) {
    Optional<String> given = fields.text("year_starts");
    Optional<YearStart> read = given.flatMap(YearStart::parse);
    if (given.isPresent() && read.isEmpty()) {
      fields.addError(
          "year_starts",
          "must be month and day, such as 04-01, with a day up to %d, which every month has"
              .formatted(YearStart.DAY_MAX));
    }
    return read.orElse(YearStart.JANUARY_1);
  }

  /** Parses an enum field, and records a field error if the value is unknown. */
  public static <E extends Enum<E>> E constant(
      JsonFields fields, String field, Class<E> type, E defaultValue) {
    Optional<String> word = fields.text(field);
    if (word.isEmpty()) {
      return defaultValue;
    }
    return Requests.constant(type, word.get())
        .orElseGet(
            () -> {
              fields.addError(field, "must be one of " + Requests.apiNames(type));
              return defaultValue;
            });
  }
}
