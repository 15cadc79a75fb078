package io.tidemark.core.namespace;

import io.tidemark.period.Period;
import io.tidemark.template.NumberBase;
import io.tidemark.template.Template;
import io.tidemark.template.TemplateContext;
import java.time.LocalDateTime;

/**
 * Turns a rule's maximum length into a maximum value. Dates and node names count at their widest,
 * so that the maximum is the same on every day and node.
 */
final class LengthLimit {

  /** Its month, day and hour have two digits each. */
  private static final LocalDateTime WIDEST_DATE = LocalDateTime.of(2030, 12, 20, 23, 0);

  private record Widest(String series, long epoch) implements TemplateContext {
    @Override
    public String node() {
      return "n".repeat(Template.NODE_LENGTH_MAX);
    }

    @Override
    public int random(int bound) {
      return 0;
    }

    @Override
    public long permuted(long value) {
      return value;
    }

    @Override
    public LocalDateTime date() {
      return WIDEST_DATE;
    }
  }

  private LengthLimit() {}

  /** Returns the largest value whose ID is short enough, or -1 if there is none. */
  static long valueMax(SequenceRule rule, int seriesLength, long epoch) {
    int maxLength = rule.numbering().maxLength();
    if (maxLength == 0) {
      return Long.MAX_VALUE;
    }
    int spare = maxLength - length(rule, 0, seriesLength, epoch);
    if (spare < 0) {
      return -1;
    }
    Template template = rule.compiled();
    return template == null
        ? NumberBase.BASE10.capacity(maxLength) - 1
        : template.base().capacity(template.width() + spare) - 1;
  }

  /** Returns how many characters the ID of a printable value can have. */
  static int length(SequenceRule rule, long value, int seriesLength, long epoch) {
    Template template = rule.compiled();
    if (template == null) {
      return Long.toString(value).length();
    }
    Period period =
        rule.resets()
            ? rule.recurrence().periodOf(WIDEST_DATE.toLocalDate(), WIDEST_DATE.getHour())
            : null;
    String series = "0".repeat(Math.clamp(seriesLength, 1, Template.SERIES_LENGTH_MAX));
    String id = template.print(period, value, new Widest(series, epoch));
    return id.codePointCount(0, id.length());
  }
}
