package io.tidemark.http.resource.namespace;

import io.tidemark.core.namespace.Form;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.SnowflakeRule;
import io.tidemark.http.edge.Requests;
import io.tidemark.http.json.JsonFields;
import io.tidemark.layout.SnowflakeLayout;
import io.tidemark.layout.SnowflakeLayout.FieldOrder;
import io.tidemark.layout.SnowflakePreset;
import io.tidemark.layout.UuidRendering;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Parses the fields of a rule that set the ID format: {@code rendering}, {@code prefix} and {@code
 * layout}.
 */
final class FormParser {

  private final Kind kind;
  private final JsonFields fields;

  private FormParser(Kind kind, JsonFields fields) {
    this.kind = kind;
    this.fields = fields;
  }

  /** Parses the format for a kind, and rejects the fields of other kinds. */
  static Form form(Kind kind, JsonFields fields) {
    return new FormParser(kind, fields).form();
  }

  private Form form() {
    Form defaults = Form.standardOf(kind);
    Form form =
        switch (defaults) {
          case Form.Fixed _ -> defaults;
          case Form.Rendered(UuidRendering rendering) ->
              new Form.Rendered(
                  RuleParser.constant(fields, "rendering", UuidRendering.class, rendering));
          case Form.Prefixed _ -> new Form.Prefixed(prefix());
          case Form.LaidOut(SnowflakeRule layout) ->
              new Form.LaidOut(
                  fields.object("layout").map(given -> layout(given, layout)).orElse(layout));
        };
    String word = Requests.apiName(kind);
    fields.forbid("rendering", "is only for kinds uuid7 and uuid4, not " + word);
    fields.forbid("prefix", "is only for kind typeid, not " + word);
    fields.forbid("layout", "is only for kinds snowflake and snowflake53, not " + word);
    return form;
  }

  /**
   * Parses the prefix. TypeID allows an empty one, but it must be explicit because it is immutable.
   */
  private String prefix() {
    if (!fields.has("prefix")) {
      fields.addError("prefix", "is required, because it can never change; \"\" means no prefix");
    }
    return fields.text("prefix").orElse("");
  }

  /**
   * Parses a layout. Omitted fields come from the preset or, without one, from the kind's default.
   */
  private static SnowflakeRule layout(JsonFields given, SnowflakeRule defaults) {
    Optional<SnowflakePreset> preset = preset(given);
    SnowflakeRule base = preset.map(p -> SnowflakeRule.of(p.layout())).orElse(defaults);
    boolean needsEpoch = preset.filter(SnowflakePreset::needsEpoch).isPresent();
    if (needsEpoch && !given.has("epoch")) {
      given.addError("epoch", "is required with preset " + lifetime(preset.get()));
    }
    SnowflakeRule requested =
        new SnowflakeRule(
            epoch(given, base.epochMillis()),
            number(given, "time_unit_millis", base.timeUnitMillis()),
            number(given, "time_bits", base.timeBits()),
            number(given, "worker_bits", base.workerBits()),
            number(given, "sequence_bits", base.sequenceBits()),
            RuleParser.constant(given, "order", FieldOrder.class, base.order()));
    if (preset.isPresent()
        && !requested.equals(needsEpoch ? base.since(requested.epochMillis()) : base)) {
      given.addError(
          "preset",
          "%s conflicts with the other layout fields; omit either the preset or those fields"
              .formatted(Requests.apiName(preset.get())));
    }
    return requested;
  }

  /** Explains why a preset's original epoch is unusable. */
  private static String lifetime(SnowflakePreset preset) {
    SnowflakeLayout layout = preset.layout();
    return "%s: its %d bits of time last %d days, and from its own epoch, %s, they ended at %s"
        .formatted(
            Requests.apiName(preset),
            layout.timeBits(),
            Duration.ofMillis(layout.millisAt(layout.tickEnd()) - layout.epochMillis()).toDays(),
            Instant.ofEpochMilli(layout.epochMillis()),
            layout.exhaustion());
  }

  private static Optional<SnowflakePreset> preset(JsonFields given) {
    Optional<String> word = given.text("preset");
    Optional<SnowflakePreset> preset =
        word.flatMap(w -> Requests.constant(SnowflakePreset.class, w));
    if (word.isPresent() && preset.isEmpty()) {
      given.addError("preset", "must be one of " + Requests.apiNames(SnowflakePreset.class));
    }
    return preset;
  }

  private static long epoch(JsonFields given, long defaultValue) {
    Optional<Instant> epoch = given.time("epoch");
    if (epoch.isEmpty()) {
      return defaultValue;
    }
    try {
      long millis = epoch.get().toEpochMilli();
      if (Instant.ofEpochMilli(millis).equals(epoch.get())) {
        return millis;
      }
      given.addError("epoch", "must not be finer than a millisecond");
    } catch (ArithmeticException e) {
      given.addError("epoch", "is outside the range of a 64-bit millisecond timestamp");
    }
    return defaultValue;
  }

  private static int number(JsonFields given, String field, int defaultValue) {
    OptionalLong number = given.integer(field, Integer.MIN_VALUE, Integer.MAX_VALUE);
    return number.isPresent() ? (int) number.getAsLong() : defaultValue;
  }
}
