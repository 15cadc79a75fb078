package io.tidemark.http.api.namespace;

import static java.util.Objects.requireNonNullElse;

import io.swagger.v3.oas.annotations.media.Schema;
import io.tidemark.core.namespace.SnowflakeRule;
import io.tidemark.http.json.ApiNames;
import io.tidemark.http.json.FieldErrors;
import io.tidemark.layout.SnowflakeLayout;
import io.tidemark.layout.SnowflakeLayout.FieldOrder;
import io.tidemark.layout.SnowflakePreset;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The bit layout of a snowflake ID.
 *
 * @param preset a predefined layout
 * @param epoch the origin of the timestamps
 * @param timeUnitMillis the length of a tick
 * @param timeBits width of the timestamp
 * @param workerBits width of the worker number
 * @param sequenceBits width of the counter within a tick
 * @param order the order of the bit fields
 */
@Schema(name = "SnowflakeLayout")
public record Layout(
    @Schema(oneOf = SnowflakePreset.class) @Nullable String preset,
    @Nullable Instant epoch,
    @Nullable Integer timeUnitMillis,
    @Nullable Integer timeBits,
    @Nullable Integer workerBits,
    @Nullable Integer sequenceBits,
    @Schema(oneOf = FieldOrder.class) @Nullable String order) {

  static Layout of(SnowflakeRule rule) {
    return new Layout(
        Stream.of(SnowflakePreset.values())
            .filter(preset -> preset.isNameOf(rule.layout()))
            .findFirst()
            .map(ApiNames::of)
            .orElse(null),
        Instant.ofEpochMilli(rule.epochMillis()),
        rule.timeUnitMillis(),
        rule.timeBits(),
        rule.workerBits(),
        rule.sequenceBits(),
        ApiNames.of(rule.order()));
  }

  /** Returns the layout. Omitted fields come from the preset or, without one, from the defaults. */
  SnowflakeRule toRule(SnowflakeRule defaults, FieldErrors errors) {
    Optional<SnowflakePreset> named = ApiNames.find(SnowflakePreset.class, preset);
    SnowflakeRule base = named.map(each -> SnowflakeRule.of(each.layout())).orElse(defaults);
    boolean needsEpoch = named.filter(SnowflakePreset::needsEpoch).isPresent();
    if (needsEpoch && epoch == null) {
      errors.addError("layout.epoch", "is required with preset " + lifetime(named.get()));
    }
    SnowflakeRule rule =
        new SnowflakeRule(
            epochMillis(base.epochMillis(), errors),
            requireNonNullElse(timeUnitMillis, base.timeUnitMillis()),
            requireNonNullElse(timeBits, base.timeBits()),
            requireNonNullElse(workerBits, base.workerBits()),
            requireNonNullElse(sequenceBits, base.sequenceBits()),
            ApiNames.find(FieldOrder.class, order).orElse(base.order()),
            null);
    if (named.isPresent() && !rule.equals(base.since(rule.epochMillis()))) {
      errors.addError(
          "layout.preset",
          preset
              + " conflicts with the other layout fields; omit either the preset or those fields");
    }
    return rule;
  }

  private long epochMillis(long defaultValue, FieldErrors errors) {
    if (epoch == null) {
      return defaultValue;
    }
    try {
      long millis = epoch.toEpochMilli();
      if (Instant.ofEpochMilli(millis).equals(epoch)) {
        return millis;
      }
      errors.addError("layout.epoch", "must not be finer than a millisecond");
    } catch (ArithmeticException e) {
      errors.addError("layout.epoch", "is outside the range of a 64-bit millisecond timestamp");
    }
    return defaultValue;
  }

  /** Explains why a preset's original epoch is unusable. */
  private static String lifetime(SnowflakePreset preset) {
    SnowflakeLayout layout = preset.layout();
    return "%s: its %d bits of time last %d days, and from its own epoch, %s, they ended at %s"
        .formatted(
            ApiNames.of(preset),
            layout.timeBits(),
            Duration.ofMillis(layout.millisAt(layout.tickEnd()) - layout.epochMillis()).toDays(),
            Instant.ofEpochMilli(layout.epochMillis()),
            layout.exhaustion());
  }
}
