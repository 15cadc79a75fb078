package io.tidemark.http.resource.namespace;

import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.value.FieldFault;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.http.edge.Requests;
import io.tidemark.http.json.JsonFields;
import io.tidemark.http.json.JsonWriting;
import io.tidemark.http.json.MalformedJsonException;
import io.tidemark.http.json.MergePatch;
import io.tidemark.http.problem.ApiError;
import io.tidemark.http.problem.ApiErrorException;
import io.tidemark.http.problem.HttpProblem;
import io.tidemark.node.service.request.Problem;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The request body that defines a namespace.
 *
 * @param neverIssued whether the caller confirms that no cluster ever issued IDs under the name
 */
record NamespaceBody(NamespaceRule rule, boolean neverIssued) {

  private static final int LENGTH_GUESS = 512;

  /** Parses a complete rule. Omitted fields take their defaults. */
  static NamespaceBody whole(NamespaceName name, JsonFields fields) throws ApiErrorException {
    boolean neverIssued = fields.flag("never_issued");
    NamespaceRule rule = RuleParser.rule(name, fields);
    if (neverIssued && rule.kind() != Kind.SEQUENCE) {
      throw invalid(
          name, "never_issued", "is only for kind sequence, not " + Requests.apiName(rule.kind()));
    }
    return new NamespaceBody(rule, neverIssued);
  }

  /**
   * Parses a complete rule that has no kind. That is valid only for a new namespace or one of the
   * default kind, so that it never changes an existing namespace's kind.
   */
  static NamespaceBody withoutKind(
      NamespaceName name, Optional<NamespaceRecord> stored, JsonFields fields)
      throws ApiErrorException {
    Kind kind = stored.map(namespace -> namespace.rule().kind()).orElse(Kind.UUID7);
    if (kind != Kind.UUID7) {
      throw invalid(
          name,
          "kind",
          "is missing, and %s is of kind %s; PUT replaces the whole rule, so give all of it, or change single fields with PATCH (tidemark namespace set)"
              .formatted(name, Requests.apiName(kind)));
    }
    return whole(name, fields);
  }

  /** Applies a JSON merge patch to the stored rule. */
  static NamespaceBody patched(NamespaceRecord stored, byte[] patch) throws ApiErrorException {
    NamespaceName name = stored.name();
    String kind = Requests.apiName(stored.rule().kind());
    JsonFields requested = Requests.fields(patch);
    JsonFields merged = merged(stored.rule(), requested, patch);
    if (!merged.has("kind")
        || requested.text("kind").filter(word -> !word.equals(kind)).isPresent()) {
      throw invalid(
          name,
          "kind",
          "is %s and can't be changed by itself, because each kind has its own fields; PUT the whole rule"
              .formatted(kind));
    }
    return whole(name, merged);
  }

  private static JsonFields merged(NamespaceRule rule, JsonFields requested, byte[] patch)
      throws ApiErrorException {
    byte[] before = JsonWriting.object(LENGTH_GUESS, json -> NamespaceJson.writeRule(json, rule));
    try {
      return MergePatch.merged(before, droppedFields(rule, requested), patch);
    } catch (MalformedJsonException e) {
      throw ApiError.of(HttpProblem.REQUEST_MALFORMED, e.reason()).asException();
    }
  }

  /**
   * Returns the stored fields to drop before merging: computed ones, and a range size still at its
   * default, which could conflict with the other range size in the patch.
   */
  private static Set<String> droppedFields(NamespaceRule rule, JsonFields requested) {
    Set<String> without = new HashSet<>(Set.of("exhausted_at"));
    SequenceRule sequence = rule.sequence();
    if (sequence != null
        && requested.has("range_size_max")
        && sequence.rangeSizeMin() == SequenceRule.DEFAULT.rangeSizeMin()) {
      without.add("range_size_min");
    }
    if (sequence != null
        && requested.has("range_size_min")
        && sequence.rangeSizeMax() == SequenceRule.DEFAULT.rangeSizeMax()) {
      without.add("range_size_max");
    }
    return without;
  }

  private static ApiErrorException invalid(NamespaceName name, String field, String detail) {
    List<FieldFault> faults = List.of(new FieldFault(field, detail));
    return ApiError.of(
            Problem.refused(
                Problem.Code.RULE_INVALID,
                "the rule of namespace %s is not valid: %s"
                    .formatted(name, ApiError.describe(faults)),
                faults))
        .asException();
  }
}
