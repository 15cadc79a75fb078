package io.tidemark.core.value;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The snowflake worker numbers that a namespace or an external generator may use.
 *
 * @param first the lowest number
 * @param last the highest number, inclusive
 */
public record WorkerRange(int first, int last) {

  /** Describes the accepted text, for error messages. */
  public static final String FAULT =
      "must be the lowest and the highest worker number, such as 512-1023";

  private static final Pattern TEXT = Pattern.compile("([0-9]{1,10})(?:-([0-9]{1,10}))?");

  public WorkerRange {
    if (first < 0 || last < first) {
      throw new IllegalArgumentException("%d-%d is not a range of workers".formatted(first, last));
    }
  }

  /** Parses {@code 512-1023}, or a single number. Returns empty for any other text. */
  public static Optional<WorkerRange> parse(String text) {
    Matcher matcher = TEXT.matcher(text);
    if (!matcher.matches()) {
      return Optional.empty();
    }
    long first = Long.parseLong(matcher.group(1));
    long last = matcher.group(2) == null ? first : Long.parseLong(matcher.group(2));
    return last < first || last >= Integer.MAX_VALUE
        ? Optional.empty()
        : Optional.of(new WorkerRange((int) first, (int) last));
  }

  /** Returns the range or, if it is null, all numbers of the given width. */
  public static WorkerRange orAll(@Nullable WorkerRange range, int bits) {
    return range == null ? new WorkerRange(0, (1 << bits) - 1) : range;
  }

  /** Returns the feature level that a command or rule needs for an optional range. */
  public static int featureLevel(@Nullable WorkerRange range, int levelWithout) {
    return range == null ? levelWithout : FeatureLevel.WORKER_RANGES;
  }

  public boolean contains(int number) {
    return first <= number && number <= last;
  }

  public int size() {
    return last - first + 1;
  }

  /** Returns why the range doesn't fit a worker field of this width, or empty if it fits. */
  public Optional<FieldFault> fault(int bits) {
    return last < 1 << bits
        ? Optional.empty()
        : Optional.of(
            new FieldFault(
                "workers",
                "%s is not within %s, the numbers that fit in %d bits"
                    .formatted(this, orAll(null, bits), bits)));
  }

  @Override
  public String toString() {
    return first + "-" + last;
  }
}
