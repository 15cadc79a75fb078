package io.tidemark.encoding;

import static io.tidemark.encoding.Codec.NUMBER;
import static io.tidemark.encoding.Codec.TEXT;
import static io.tidemark.encoding.Codec.array;
import static io.tidemark.encoding.Codec.inline;
import static io.tidemark.encoding.Codec.sortedMap;
import static io.tidemark.encoding.ValueEncoding.WORKER_RANGE;

import io.tidemark.core.namespace.Closing;
import io.tidemark.core.namespace.Form;
import io.tidemark.core.namespace.Form.Fixed;
import io.tidemark.core.namespace.Form.Prefixed;
import io.tidemark.core.namespace.Form.Rendered;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.Numbering;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.namespace.SequenceRule.RangeSize;
import io.tidemark.core.namespace.SeriesCounter;
import io.tidemark.core.namespace.SnowflakeRule;
import io.tidemark.period.Reset;
import io.tidemark.period.YearStart;
import java.util.List;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/** Encodes the rule of a namespace. */
final class RuleEncoding {

  /** The fields of a sequence that are stored together or not at all. */
  private record Printing(@Nullable String template, Reset reset, String zone) {
    static final Printing PLAIN = new Printing(null, Reset.NONE, SequenceRule.ZONE_DEFAULT);

    static Printing of(SequenceRule rule) {
      return new Printing(rule.template(), rule.periods().reset(), rule.periods().zone());
    }
  }

  private static final Codec<Printing> PRINTING =
      inline(f ->
          new Printing(
              f.nullable(TEXT, Printing::template),
              f.field(EnumEncoding.RESET, Printing::reset),
              f.text(Printing::zone)));

  private static final Codec<Numbering> NUMBERING = inline(RuleEncoding::numbering);

  private static final Codec<YearStart> YEAR_START =
      TEXT.map(RuleEncoding::parseYearStart, YearStart::toString);
  private static final Codec<SequenceRule> SEQUENCE = array(RuleEncoding::sequence);
  private static final Codec<SortedMap<String, String>> LABELS = sortedMap(TEXT, TEXT);
  private static final Codec<Form> FORM = forms().items().inTuple();

  private static final Codec<Closing> CLOSING =
      inline(f -> new Closing(f.text(Closing::through), f.number(Closing::endMillis)));

  static final Codec<NamespaceRule> RULE = array(RuleEncoding::rule);

  private RuleEncoding() {}

  private static NamespaceRule rule(Fields<NamespaceRule> f) {
    Kind kind = f.field(EnumEncoding.KIND, NamespaceRule::kind);
    return new NamespaceRule(
        kind,
        f.nullable(SEQUENCE, NamespaceRule::sequence),
        f.text(NamespaceRule::description),
        f.field(LABELS, NamespaceRule::labels),
        f.optional(FORM, NamespaceRule::form, Form.standardOf(kind)),
        f.optional(NUMBER, NamespaceRule::retentionMillis, 0L),
        f.optional(CLOSING, NamespaceRule::closing, Closing.NONE));
  }

  private static SequenceRule sequence(Fields<SequenceRule> f) {
    SequenceRule plain =
        SequenceRule.plain(
            f.field(EnumEncoding.MODE, SequenceRule::mode),
            f.number(SequenceRule::start),
            f.number(SequenceRule::step),
            f.number(SequenceRule::max),
            new RangeSize(
                f.number(rule -> rule.rangeSize().min()),
                f.number(rule -> rule.rangeSize().max())));
    Printing printing = f.optional(PRINTING, Printing::of, Printing.PLAIN);
    return plain
        .withTemplate(printing.template(), printing.reset(), printing.zone())
        .withYearStart(
            f.optional(YEAR_START, rule -> rule.periods().yearStart(), YearStart.JANUARY_1))
        .withLate(f.optional(NUMBER, rule -> rule.periods().lateMillis(), 0L))
        .withNumbering(f.optional(NUMBERING, SequenceRule::numbering, Numbering.DEFAULT));
  }

  private static Numbering numbering(Fields<Numbering> f) {
    long earlyMillis = f.number(Numbering::earlyMillis);
    boolean chronological = f.flag(Numbering::chronological);
    SeriesCounter printed =
        f.flag(Numbering::sharedCounter) ? SeriesCounter.SHARED : SeriesCounter.SEPARATE;
    List<String> allowedSeries =
        f.optional(ValueEncoding.TEXTS, Numbering::allowedSeries, List.of());
    int maxLength = f.optional(Codec.INTEGER, Numbering::maxLength, 0);
    boolean unprinted =
        f.optional(
            Codec.FLAG, numbering -> numbering.seriesCounter() == SeriesCounter.UNPRINTED, false);
    return new Numbering(
        earlyMillis,
        chronological,
        unprinted ? SeriesCounter.UNPRINTED : printed,
        allowedSeries,
        maxLength);
  }

  static Union<Form> forms() {
    Union<Form> union = new Union<>("form");
    union.add("fixed", Fixed.class, _ -> new Fixed());
    union.add(
        "rendering",
        Rendered.class,
        f -> new Rendered(f.field(EnumEncoding.RENDERING, Rendered::rendering)));
    union.add("prefix", Prefixed.class, f -> new Prefixed(f.text(Prefixed::prefix)));
    union.addIf(
        "layout", Form.LaidOut.class, form -> form.layout().workers() == null, laidOut(false));
    union.add("layout_workers", Form.LaidOut.class, laidOut(true));
    return union;
  }

  private static Fields.Declaration<Form.LaidOut> laidOut(boolean withWorkers) {
    Codec<SnowflakeRule> layout =
        inline(f ->
            new SnowflakeRule(
                f.number(SnowflakeRule::epochMillis),
                f.integer(SnowflakeRule::timeUnitMillis),
                f.integer(SnowflakeRule::timeBits),
                f.integer(SnowflakeRule::workerBits),
                f.integer(SnowflakeRule::sequenceBits),
                f.field(EnumEncoding.ORDER, SnowflakeRule::order),
                withWorkers ? f.ifPresent(WORKER_RANGE, SnowflakeRule::workers) : null));
    return f -> new Form.LaidOut(f.field(layout, Form.LaidOut::layout));
  }

  private static YearStart parseYearStart(String text) {
    return YearStart.parse(text)
        .orElseThrow(
            () -> new MalformedEncodingException("no year can begin on '%s'".formatted(text)));
  }
}
