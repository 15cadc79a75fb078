package io.tidemark.node.namespace.decode;

import io.tidemark.core.namespace.Form;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.layout.TypeIdText;
import io.tidemark.layout.UuidRendering;
import io.tidemark.node.issue.period.PeriodCalendar;
import io.tidemark.period.Period;
import io.tidemark.template.Template;
import io.tidemark.template.TemplateContext;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import org.jspecify.annotations.Nullable;

/** Describes the IDs of a namespace for error messages, with an example that was never issued. */
final class ExpectedForm {

  /** The version 7 UUID from the examples in RFC 9562. */
  private static final long MOST = 0x017F22E279B07CC3L;

  private static final long LEAST = 0x98C4DC0C0C07398FL;

  private static final long VALUE = 42;

  private ExpectedForm() {}

  /** Returns a phrase such as {@code "24 hexadecimal digits, such as 68bc38698a1f0d3b2c41e907"}. */
  static String of(NamespaceRule rule, long nowMillis) {
    SequenceRule sequence = rule.sequence();
    Template template = sequence == null ? null : sequence.compiled();
    if (sequence == null || template == null) {
      return of(rule.kind(), rule.form());
    }
    return PeriodCalendar.of(sequence)
        .map(calendar -> example(template, calendar.at(nowMillis).period(), nowMillis))
        .map(example -> "%s, such as %s".formatted(template, example))
        .orElseGet(template::text);
  }

  private static String of(Kind kind, Form form) {
    return switch (kind) {
      case UUID7, UUID4 -> {
        UuidRendering rendering =
            form instanceof Form.Rendered(UuidRendering own) ? own : UuidRendering.CANONICAL;
        long most = kind == Kind.UUID7 ? MOST : (MOST & ~0xF000L) | 0x4000L;
        yield "a UUID of version %d, such as %s"
            .formatted(kind == Kind.UUID7 ? 7 : 4, rendering.format(most, LEAST));
      }
      case ULID -> "26 letters and digits, such as 01K4FKRPM0C23WB8XSMPWA19VR";
      case TYPEID -> {
        String prefix = form instanceof Form.Prefixed(String own) ? own : "";
        yield "%s26 letters and digits, such as %s"
            .formatted(
                prefix.isEmpty() ? "" : "'%s_' and ".formatted(prefix),
                TypeIdText.format(prefix, MOST, LEAST));
      }
      case KSUID ->
          "27 letters and digits in the case as issued, such as 32KOCwN341rFBCkX072kQdquLcH";
      case NANOID ->
          "21 letters, digits, '-' and '_' in the case as issued, such as V1StGXR8_Z5jdHi6B-myT";
      case OBJECTID -> "24 hexadecimal digits, such as 68bc38698a1f0d3b2c41e907";
      case TIMESTAMP -> "a whole number in digits only, such as 463267587686465536";
      case SNOWFLAKE, SNOWFLAKE53, SEQUENCE -> "a whole number in digits only, such as 1042";
    };
  }

  /** Prints an example. An opaque number is not permuted, so that no real ID is revealed. */
  private static String example(Template template, @Nullable Period period, long nowMillis) {
    LocalDateTime date =
        period == null
            ? LocalDateTime.ofInstant(Instant.ofEpochMilli(nowMillis), ZoneOffset.UTC)
            : period.firstDay().atTime(period.hour(), 0);
    return template.print(period, Math.min(VALUE, template.valueMax()), new Sample(date));
  }

  /** Fixed values for the other parts of an example. */
  private record Sample(LocalDateTime date) implements TemplateContext {

    @Override
    public String series() {
      return "A";
    }

    @Override
    public String node() {
      return "n1";
    }

    @Override
    public long epoch() {
      return 1;
    }

    @Override
    public int random(int bound) {
      return 0;
    }

    @Override
    public long permuted(long value) {
      return value;
    }
  }
}
