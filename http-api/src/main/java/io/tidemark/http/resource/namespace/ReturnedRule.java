package io.tidemark.http.resource.namespace;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.http.api.namespace.Namespace;
import io.tidemark.http.api.namespace.RuleRequest;
import io.tidemark.http.json.ApiJson;
import io.tidemark.http.json.JsonFields;
import io.tidemark.layout.DecimalText;
import io.tidemark.node.namespace.NamespaceService.Change;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * What is left of a response's status when a client sends the response back as a whole rule.
 *
 * @param highWaterMark the mark of the namespace that the rule was read from
 */
record ReturnedRule(OptionalLong highWaterMark) {

  static final ReturnedRule NONE = new ReturnedRule(OptionalLong.empty());

  private static final List<String> RULE_FIELDS = fieldsOf(RuleRequest.class).toList();

  /** Ignoring {@code dry_run} would make a change that the caller only meant to try. */
  private static final List<String> STATUS_FIELDS =
      fieldsOf(Namespace.class)
          .filter(field -> !RULE_FIELDS.contains(field) && !field.equals("dry_run"))
          .toList();

  /** Written by hand, these would mean a precondition and a raise, so they stay errors. */
  private static final List<String> MISTAKABLE_FIELDS = List.of("generation", "high_water_mark");

  /** Consumes the fields that only a response has. */
  static ReturnedRule takeFrom(JsonFields fields) {
    boolean isResponse = fields.has("frozen");
    OptionalLong mark =
        isResponse
            ? fields.text("high_water_mark").map(DecimalText::parse).orElse(OptionalLong.empty())
            : OptionalLong.empty();
    STATUS_FIELDS.stream()
        .filter(field -> isResponse || !MISTAKABLE_FIELDS.contains(field))
        .forEach(fields::ignore);
    return new ReturnedRule(mark);
  }

  /** Adds a warning if the change starts a used sequence again, as it does in another cluster. */
  Change withWarning(Change change) {
    NamespaceRecord stored = change.namespace();
    SequenceRule sequence = stored.rule().sequence();
    if (sequence == null || stored.isFrozen() || highWaterMark.orElse(0) <= sequence.start()) {
      return change;
    }
    return change.withWarning(
        ("high_water_mark is ignored, so %s begins at its start, %d; to continue the sequence that"
                + " this rule was read from, stop that one and raise this one to its mark")
            .formatted(stored.name(), sequence.start()));
  }

  private static Stream<String> fieldsOf(Class<?> type) {
    return Stream.of(type.getRecordComponents())
        .flatMap(component ->
            component.getAccessor().isAnnotationPresent(JsonUnwrapped.class)
                ? fieldsOf(component.getType())
                : Stream.of(ApiJson.fieldName(component.getName())));
  }
}
