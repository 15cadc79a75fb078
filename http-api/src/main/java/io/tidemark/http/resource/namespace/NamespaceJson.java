package io.tidemark.http.resource.namespace;

import com.fasterxml.jackson.core.JsonGenerator;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.value.NodeName;
import io.tidemark.http.edge.Requests;
import io.tidemark.http.json.DurationText;
import io.tidemark.node.service.Namespaces.Change;
import io.tidemark.node.service.Namespaces.LineStatus;
import io.tidemark.node.service.Namespaces.Listed;
import io.tidemark.period.Reset;
import java.io.IOException;
import java.time.Instant;
import java.util.Map;

/** Writes namespaces as JSON. Sequence values are strings, as everywhere in the API. */
final class NamespaceJson {

  private NamespaceJson() {}

  /** Writes a namespace and the status of its number line. */
  static void write(JsonGenerator json, Listed listed) throws IOException {
    write(json, listed.namespace());
    if (listed.highWaterMark().isPresent()) {
      writeValue(json, "high_water_mark", listed.highWaterMark().getAsLong());
    } else {
      json.writeNullField("high_water_mark");
    }
    if (listed.line().isPresent()) {
      LineStatus line = listed.line().get();
      json.writeStringField("period", line.period().orElse(null));
      writeValue(json, "values_left", line.left());
      json.writeStringField("exhausted_at", line.exhausted().map(Instant::toString).orElse(null));
    }
  }

  /** Writes a namespace. */
  static void write(JsonGenerator json, NamespaceRecord namespace) throws IOException {
    json.writeStringField("name", namespace.name().value());
    json.writeNumberField("generation", namespace.generation());
    writeRule(json, namespace.rule());
    json.writeBooleanField("frozen", namespace.isFrozen());
    if (namespace.changedMillis() > 0) {
      json.writeStringField(
          "changed_at", Instant.ofEpochMilli(namespace.changedMillis()).toString());
    } else {
      json.writeNullField("changed_at");
    }
  }

  /**
   * Writes every field of a rule. {@code PATCH} merges into this output, so it must be complete.
   */
  static void writeRule(JsonGenerator json, NamespaceRule rule) throws IOException {
    json.writeStringField("kind", Requests.apiName(rule.kind()));
    SequenceRule sequence = rule.sequence();
    if (sequence != null) {
      write(json, sequence);
    }
    FormJson.write(json, rule);
    json.writeStringField("description", rule.description());
    json.writeObjectFieldStart("labels");
    for (Map.Entry<String, String> label : rule.labels().entrySet()) {
      json.writeStringField(label.getKey(), label.getValue());
    }
    json.writeEndObject();
  }

  private static void write(JsonGenerator json, SequenceRule sequence) throws IOException {
    json.writeStringField("mode", Requests.apiName(sequence.mode()));
    writeValue(json, "start", sequence.start());
    writeValue(json, "step", sequence.step());
    if (sequence.max() == SequenceRule.VALUE_MAX) {
      json.writeNullField("max");
    } else {
      writeValue(json, "max", sequence.max());
    }
    writeValue(json, "range_size_min", sequence.rangeSizeMin());
    writeValue(json, "range_size_max", sequence.rangeSizeMax());
    json.writeStringField("template", sequence.template());
    json.writeStringField("reset", Requests.apiName(sequence.reset()));
    json.writeStringField("zone", sequence.reset() == Reset.NONE ? null : sequence.zone());
    if (!sequence.yearStart().isJanuary1()) {
      json.writeStringField("year_starts", sequence.yearStart().toString());
    }
    if (sequence.lateMillis() > 0) {
      json.writeStringField("late", DurationText.of(sequence.lateMillis()));
    }
  }

  /** Writes which nodes have applied a change and which may still use the previous rule. */
  static void writePropagation(JsonGenerator json, Change change) throws IOException {
    json.writeArrayFieldStart("in_force_on");
    for (NodeName node : change.inForceOn()) {
      json.writeString(node.value());
    }
    json.writeEndArray();
    String until = Instant.ofEpochMilli(change.heldUntilMillis()).toString();
    json.writeArrayFieldStart("still_holding");
    for (NodeName node : change.stillHolding()) {
      json.writeStartObject();
      json.writeStringField("node", node.value());
      json.writeStringField("until", until);
      json.writeEndObject();
    }
    json.writeEndArray();
  }

  /** Writes a sequence value as a string. */
  static void writeValue(JsonGenerator json, String field, long value) throws IOException {
    json.writeStringField(field, Long.toString(value));
  }
}
