package io.tidemark.node.service.request;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Parses and formats durations written as a whole number and one unit, such as {@code 5d}. */
public final class DurationText {

  /** The error message for an invalid duration. */
  public static final String FAULT =
      "must be a positive whole number and a unit (s, m, h or d), such as \"15m\"";

  /** The error message where years are accepted. */
  public static final String FAULT_WITH_YEARS =
      "must be a positive whole number and a unit (s, m, h, d or y), such as \"90d\"";

  private static final Pattern FORM = Pattern.compile("([1-9][0-9]{0,8})([smhd])");
  private static final Pattern YEARS = Pattern.compile("([1-9][0-9]{0,5})y");
  private static final String UNITS = "dhms";
  private static final List<String> UNIT_NAMES = List.of("day", "hour", "minute", "second");
  private static final long[] UNIT_MILLIS = {86_400_000, 3_600_000, 60_000, 1_000};

  private DurationText() {}

  /** Returns the duration in milliseconds, or empty if the text is invalid. */
  public static OptionalLong parse(String text) {
    Matcher matcher = FORM.matcher(text);
    return matcher.matches()
        ? OptionalLong.of(
            Long.parseLong(matcher.group(1)) * UNIT_MILLIS[UNITS.indexOf(matcher.group(2))])
        : OptionalLong.empty();
  }

  /** As {@link #parse}, but also accepts years, with as many leap days as they can have. */
  public static OptionalLong parseWithYears(String text) {
    Matcher matcher = YEARS.matcher(text);
    if (!matcher.matches()) {
      return parse(text);
    }
    long years = Long.parseLong(matcher.group(1));
    return OptionalLong.of(Duration.ofDays(years * 365 + Math.ceilDiv(years, 4)).toMillis());
  }

  /** Returns the duration of an optional field; empty if it is omitted or invalid. */
  public static Optional<Duration> duration(@Nullable String text) {
    OptionalLong millis = text == null ? OptionalLong.empty() : parse(text);
    return millis.isEmpty() ? Optional.empty() : Optional.of(Duration.ofMillis(millis.getAsLong()));
  }

  /** Formats a duration of whole seconds in the largest unit that divides it. */
  public static String of(long millis) {
    int unit = largestUnit(millis);
    return millis / UNIT_MILLIS[unit] + UNITS.substring(unit, unit + 1);
  }

  /** As {@link #of}, but in years if {@link #parseWithYears} reads them as exactly this long. */
  public static String withYears(long millis) {
    String years = Math.round(millis / (365.25 * UNIT_MILLIS[0])) + "y";
    return parseWithYears(years).equals(OptionalLong.of(millis)) ? years : of(millis);
  }

  /** As {@link #of}, but spells out the unit: {@code 2 hours}. */
  public static String inWords(long millis) {
    int unit = largestUnit(millis);
    long count = millis / UNIT_MILLIS[unit];
    return count + " " + UNIT_NAMES.get(unit) + (count == 1 ? "" : "s");
  }

  private static int largestUnit(long millis) {
    int unit = 0;
    while (unit < UNIT_MILLIS.length - 1 && millis % UNIT_MILLIS[unit] != 0) {
      unit++;
    }
    return unit;
  }
}
