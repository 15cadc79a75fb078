package io.tidemark.http.resource.namespace;

import io.tidemark.core.namespace.Form;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.value.FieldFault;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.http.api.namespace.RuleRequest;
import io.tidemark.http.json.ApiNames;
import io.tidemark.http.json.JsonFields;
import io.tidemark.http.json.RecordBinder;
import io.tidemark.http.problem.HttpProblems;
import io.tidemark.node.namespace.Safeguard;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Binds a namespace's rule, whose kind decides which other fields are allowed. */
final class RuleParser {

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
          "early",
          "chronological",
          "series_counter",
          "allowed_series",
          "max_length",
          "zone");

  private static final List<String> FORM_FIELDS =
      List.of("rendering", "prefix", "layout", "workers");

  /** Response fields that a request can't set. */
  static final List<String> READ_ONLY_FIELDS =
      List.of(
          "generation",
          "frozen",
          "high_water_mark",
          "held",
          "period",
          "values_left",
          "exhausted_at",
          "changed_at");

  private RuleParser() {}

  /**
   * Parses a rule and fills in its defaults.
   *
   * @throws ProblemException if the rule is invalid
   */
  static NamespaceBody parse(NamespaceName name, JsonFields fields) {
    fields
        .text("name")
        .filter(given -> !given.equals(name.value()))
        .ifPresent(given -> fields.addError("name", "differs from the name in the path"));
    READ_ONLY_FIELDS.forEach(field -> fields.forbid(field, "can't be set; leave it out"));
    // Programs that send back a response remove only the fields that they know.
    fields.ignore("former_retention");
    fields.ignore("previous");
    fields.ignore("kept");
    fields.ignore("nearest_end");
    fields.forbid(
        "cycle",
        "is not supported, because a repeated value is a duplicate; use reset with a date"
            + " in the template, or raise max");
    Kind kind = kind(fields);
    forbidFieldsOfOtherKinds(kind, fields);
    RuleRequest request = RecordBinder.bind(fields, RuleRequest.class);
    NamespaceRule rule = request.toRule(kind, fields);
    check(name, withoutGuesses(fields.errors()));
    check(name, rule.faults());
    boolean neverIssued = Boolean.TRUE.equals(request.neverIssued());
    if (neverIssued && kind != Kind.SEQUENCE) {
      throw invalid(name, "never_issued", onlyFor("kind sequence", kind));
    }
    return new NamespaceBody(rule, neverIssued);
  }

  /**
   * Returns the safeguards that a rule leaves out. Null clears one, except that it never reopens
   * closed books. Call it before {@link #parse}.
   *
   * @param replace whether an omitted field counts as null
   */
  static Set<Safeguard> omitted(JsonFields fields, boolean replace) {
    return Stream.of(Safeguard.values())
        .filter(each ->
            each == Safeguard.CLOSED_THROUGH
                ? !fields.has(each.field())
                : !replace && fields.omits(each.field()))
        .collect(Collectors.toUnmodifiableSet());
  }

  private static Kind kind(JsonFields fields) {
    Optional<String> given = fields.text("kind");
    Optional<Kind> kind = given.flatMap(name -> ApiNames.find(Kind.class, name));
    if (given.isPresent() && kind.isEmpty()) {
      fields.addError("kind", "must be one of " + ApiNames.list(Kind.class));
    }
    return kind.orElse(Kind.UUID7);
  }

  private static void forbidFieldsOfOtherKinds(Kind kind, JsonFields fields) {
    if (kind != Kind.SEQUENCE) {
      SEQUENCE_FIELDS.forEach(field -> fields.forbid(field, onlyFor("kind sequence", kind)));
    }
    Form form = Form.standardOf(kind);
    if (!(form instanceof Form.Rendered)) {
      fields.forbid("rendering", onlyFor("kinds uuid7 and uuid4", kind));
    }
    if (!(form instanceof Form.Prefixed)) {
      fields.forbid("prefix", onlyFor("kind typeid", kind));
    }
    if (!(form instanceof Form.LaidOut)) {
      fields.forbid("layout", onlyFor("kinds snowflake and snowflake53", kind));
      fields.forbid("workers", onlyFor("kinds snowflake and snowflake53", kind));
    }
  }

  private static String onlyFor(String kinds, Kind actual) {
    return "is only for %s, not %s".formatted(kinds, ApiNames.of(actual));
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

  private static void check(NamespaceName name, List<FieldFault> faults) {
    if (!faults.isEmpty()) {
      throw invalid(name, faults);
    }
  }

  /** Returns the error for one field of a rule. */
  static ProblemException invalid(NamespaceName name, String field, String detail) {
    return invalid(name, List.of(new FieldFault(field, detail)));
  }

  private static ProblemException invalid(NamespaceName name, List<FieldFault> faults) {
    String detail =
        "the rule of namespace %s is not valid: %s".formatted(name, HttpProblems.describe(faults));
    return ProblemException.refused(Problem.Code.RULE_INVALID, detail, faults);
  }
}
