package io.tidemark.node.issue.support;

import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.value.DocumentDetails;
import io.tidemark.layout.DecimalText;
import io.tidemark.node.issue.opaque.Permutation;
import io.tidemark.node.issue.opaque.SequenceKey;
import io.tidemark.node.issue.period.PeriodCalendar;
import io.tidemark.node.service.IdText;
import io.tidemark.period.Period;
import io.tidemark.template.PrintedId;
import io.tidemark.template.Template;
import io.tidemark.template.TemplateContext;
import java.time.LocalDateTime;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Formats the values of a namespace's lines according to its rule. Thread-safe. */
public final class SequencePrinter {

  /** Encrypting this many IDs takes about 10 ms. */
  public static final int QUICK_OPAQUE_MAX = 500;

  private final @Nullable Template template;
  private final @Nullable SequenceKey key;
  private final String node;
  private final long epoch;
  private final RandomBits random;
  private final Function<@Nullable Period, DocumentDetails> details;

  SequencePrinter(
      @Nullable Template template,
      @Nullable SequenceKey key,
      String node,
      long epoch,
      RandomBits random,
      Function<@Nullable Period, DocumentDetails> details) {
    this.template = template;
    this.key = key;
    this.node = node;
    this.epoch = epoch;
    this.random = random;
    this.details = details;
  }

  /** Returns a printer for the IDs of one series and date. */
  public SequencePrinter with(DocumentDetails fixed) {
    return new SequencePrinter(template, key, node, epoch, random, _ -> fixed);
  }

  /**
   * Returns a printer that dates IDs by a clock, if the rule prints more of a date than its period.
   */
  public SequencePrinter datedBy(LongSupplier millis, PeriodCalendar calendar, SequenceRule rule) {
    return rule.printsDocumentDate()
        ? new SequencePrinter(
            template,
            key,
            node,
            epoch,
            random,
            period -> new DocumentDetails("", calendar.dateAt(millis.getAsLong(), period, rule)))
        : this;
  }

  /** Returns the ID of a value, with {@code *} for a series or a date that this printer lacks. */
  String printMasked(@Nullable Period period, long value) {
    return template == null
        ? DecimalText.format(value)
        : template.printMasked(
            period, value, new Around(permutation(template, period), details.apply(period)));
  }

  /** Returns the ID of a value. */
  public String print(@Nullable Period period, long value) {
    return printing(period).apply(value);
  }

  /** Returns whether printing this many IDs takes too long for an event loop. */
  public boolean isSlow(int count) {
    return key != null && count > QUICK_OPAQUE_MAX;
  }

  /** Writes the IDs of the given blocks of values. */
  public void print(@Nullable Period period, List<RangePool.Block> blocks, IdText text) {
    if (template == null) {
      for (RangePool.Block block : blocks) {
        printDecimal(block, text);
      }
    } else {
      LongFunction<String> printing = printing(period);
      for (RangePool.Block block : blocks) {
        for (long i = block.offset(); i < block.offset() + block.count(); i++) {
          text.add(printing.apply(block.range().valueAt(i)));
        }
      }
    }
    if (key == null && areConsecutive(blocks)) {
      text.markRun();
    }
  }

  private static void printDecimal(RangePool.Block block, IdText text) {
    for (long i = block.offset(); i < block.offset() + block.count(); i++) {
      int at = text.open(DecimalText.LENGTH_MAX);
      text.close(DecimalText.write(block.range().valueAt(i), text.array(), at));
    }
  }

  private static boolean areConsecutive(List<RangePool.Block> blocks) {
    for (int i = 1; i < blocks.size(); i++) {
      RangePool.Block before = blocks.get(i - 1);
      long next = before.range().valueAt(before.offset() + before.count());
      if (blocks.get(i).range().valueAt(blocks.get(i).offset()) != next) {
        return false;
      }
    }
    return true;
  }

  private LongFunction<String> printing(@Nullable Period period) {
    Template compiled = template;
    if (compiled == null) {
      return DecimalText::format;
    }
    TemplateContext around = new Around(permutation(compiled, period), details.apply(period));
    return value -> compiled.print(period, value, around);
  }

  /** Returns the value that a printed ID represents. */
  public long valueOf(PrintedId printed) {
    Template compiled = template;
    Permutation permutation =
        compiled == null ? null : permutation(compiled, printed.period().orElse(null));
    return permutation == null ? printed.number() : permutation.invert(printed.number());
  }

  /** Returns a permutation for use by one thread, or null if values are printed unpermuted. */
  private @Nullable Permutation permutation(Template compiled, @Nullable Period period) {
    return key == null
        ? null
        : key.permutation(
            period == null ? "" : period.label(), compiled.base().radix(), compiled.width());
  }

  private final class Around implements TemplateContext {

    private final @Nullable Permutation permutation;

    private final DocumentDetails document;

    Around(@Nullable Permutation permutation, DocumentDetails document) {
      this.permutation = permutation;
      this.document = document;
    }

    @Override
    public @Nullable String series() {
      return document.series().isEmpty() ? null : document.series();
    }

    @Override
    public @Nullable LocalDateTime date() {
      return document.dateTime();
    }

    @Override
    public String node() {
      return node;
    }

    @Override
    public long epoch() {
      return epoch;
    }

    @Override
    public int random(int bound) {
      return Math.floorMod(random.next(), bound);
    }

    @Override
    public long permuted(long value) {
      if (permutation == null) {
        throw new IllegalStateException("unreachable: an opaque rule has a key");
      }
      return permutation.apply(value);
    }
  }
}
