package io.tidemark.http.resource.namespace;

import io.tidemark.core.namespace.Closing;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.Numbering;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.http.api.namespace.Namespace;
import io.tidemark.http.edge.Requests;
import io.tidemark.http.json.ApiJson;
import io.tidemark.http.json.ApiNames;
import io.tidemark.http.json.JsonFields;
import io.tidemark.http.json.MalformedJsonException;
import io.tidemark.http.json.MergePatch;
import io.tidemark.node.namespace.Safeguard;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * The request body that defines a namespace.
 *
 * @param neverIssued whether the caller confirms that no cluster ever issued IDs under the name
 */
record NamespaceBody(NamespaceRule rule, boolean neverIssued) {

  /**
   * Parses a complete rule that has no kind. That is valid only for a new namespace or one of the
   * default kind, so that it never changes an existing namespace's kind.
   */
  static NamespaceBody withoutKind(
      NamespaceName name, Optional<NamespaceRecord> stored, JsonFields fields) {
    Kind kind = stored.map(namespace -> namespace.rule().kind()).orElse(Kind.UUID7);
    if (kind != Kind.UUID7) {
      throw RuleParser.invalid(
          name,
          "kind",
          "is missing, and %s is of kind %s; PUT replaces the whole rule, so give all of it, or change single fields with PATCH (tidemark namespace set)"
              .formatted(name, ApiNames.of(kind)));
    }
    return RuleParser.parse(name, fields);
  }

  /**
   * Returns whether this is a sequence that chooses only its start, its description and a mode
   * other than gapless, and that keeps the limits of a deleted one.
   */
  boolean isPlainCounter(Set<Safeguard> omitted) {
    SequenceRule sequence = rule.sequence();
    if (sequence == null || sequence.mode() == SequenceMode.GAPLESS || neverIssued) {
      return false;
    }
    NamespaceRule plain =
        NamespaceRule.of(
            SequenceRule.DEFAULT
                .withMode(sequence.mode())
                .withStart(sequence.start())
                .withNumbering(new Numbering(0, false, sequence.numbering().seriesCounter())));
    return omitted.containsAll(EnumSet.complementOf(EnumSet.of(Safeguard.START)))
        && rule.equals(plain.withDescription(rule.description()));
  }

  /** Applies a JSON merge patch to the stored rule. */
  static NamespaceBody patched(
      NamespaceName name, Optional<NamespaceRecord> current, byte[] patch) {
    if (current.isEmpty()) {
      String detail = "namespace %s does not exist; PUT creates it".formatted(name);
      throw ProblemException.refused(Problem.Code.NAMESPACE_NOT_FOUND, detail);
    }
    NamespaceRecord stored = current.get();
    String kind = ApiNames.of(stored.rule().kind());
    JsonFields requested = Requests.fields(patch);
    JsonFields merged = merged(stored, requested, patch);
    if (!merged.has("kind")
        || requested.text("kind").filter(word -> !word.equals(kind)).isPresent()) {
      throw RuleParser.invalid(
          name,
          "kind",
          "is %s and can't be changed by itself, because each kind has its own fields; PUT the whole rule"
              .formatted(kind));
    }
    NamespaceBody body = RuleParser.parse(name, merged);
    boolean reopens = stored.rule().closing().hasDate() && !body.rule().closing().hasDate();
    return reopens
        ? new NamespaceBody(body.rule().withClosing(Closing.REOPEN), body.neverIssued())
        : body;
  }

  private static JsonFields merged(NamespaceRecord stored, JsonFields requested, byte[] patch) {
    byte[] before = ApiJson.write(Namespace.of(stored));
    try {
      return MergePatch.merged(before, droppedFields(stored.rule(), requested), patch);
    } catch (MalformedJsonException e) {
      throw ProblemException.refused(Problem.Code.REQUEST_MALFORMED, e.reason());
    }
  }

  /**
   * Returns the stored fields to drop before merging: computed ones, and a range size still at its
   * default, which could conflict with the other range size in the patch.
   */
  private static Set<String> droppedFields(NamespaceRule rule, JsonFields requested) {
    Set<String> without = new HashSet<>(RuleParser.READ_ONLY_FIELDS);
    SequenceRule sequence = rule.sequence();
    if (sequence != null
        && requested.has("range_size_max")
        && sequence.rangeSize().min() == SequenceRule.DEFAULT.rangeSize().min()) {
      without.add("range_size_min");
    }
    if (sequence != null
        && requested.has("range_size_min")
        && sequence.rangeSize().max() == SequenceRule.DEFAULT.rangeSize().max()) {
      without.add("range_size_max");
    }
    return without;
  }
}
