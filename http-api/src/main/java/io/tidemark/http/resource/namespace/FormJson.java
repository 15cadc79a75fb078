package io.tidemark.http.resource.namespace;

import com.fasterxml.jackson.core.JsonGenerator;
import io.tidemark.core.namespace.Form;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SnowflakeRule;
import io.tidemark.http.edge.Requests;
import io.tidemark.layout.SnowflakePreset;
import java.io.IOException;
import java.time.Instant;
import java.util.Arrays;
import java.util.OptionalLong;

/** Writes a rule's ID format, and the time when it runs out of IDs, as JSON. */
final class FormJson {

  private FormJson() {}

  static void write(JsonGenerator json, NamespaceRule rule) throws IOException {
    switch (rule.form()) {
      case Form.Fixed _ -> {}
      case Form.Rendered(var rendering) ->
          json.writeStringField("rendering", Requests.apiName(rendering));
      case Form.Prefixed(String prefix) -> json.writeStringField("prefix", prefix);
      case Form.LaidOut(SnowflakeRule layout) -> write(json, layout);
    }
    OptionalLong exhaustion = rule.exhaustionMillis();
    if (exhaustion.isPresent()) {
      json.writeStringField(
          "exhausted_at", Instant.ofEpochMilli(exhaustion.getAsLong()).toString());
    }
  }

  private static void write(JsonGenerator json, SnowflakeRule layout) throws IOException {
    json.writeObjectFieldStart("layout");
    json.writeStringField(
        "preset",
        Arrays.stream(SnowflakePreset.values())
            .filter(preset -> preset.isNameOf(layout.layout()))
            .findFirst()
            .map(Requests::apiName)
            .orElse(null));
    json.writeStringField("epoch", Instant.ofEpochMilli(layout.epochMillis()).toString());
    json.writeNumberField("time_unit_millis", layout.timeUnitMillis());
    json.writeNumberField("time_bits", layout.timeBits());
    json.writeNumberField("worker_bits", layout.workerBits());
    json.writeNumberField("sequence_bits", layout.sequenceBits());
    json.writeStringField("order", Requests.apiName(layout.order()));
    json.writeEndObject();
  }
}
