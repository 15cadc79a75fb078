package io.tidemark.node.service;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Pattern;

/**
 * The date of a document that needs a number, in the time zone of its namespace.
 *
 * @param hour 0 to 23; empty if only the day is given
 */
public record DocumentDate(LocalDate day, OptionalInt hour) {

  private static final int DAY_LENGTH = 10;

  private static final Pattern FORMAT =
      Pattern.compile("[0-9]{4}-[0-9]{2}-[0-9]{2}(T([01][0-9]|2[0-3]))?");

  /** With these bounds, the rule's year that contains the date lies within 1970 to 9999. */
  private static final int YEAR_MIN = 1971;

  public static final int YEAR_MAX = 9998;

  /** Parses {@code 2026-11-30} or {@code 2026-11-30T15}; returns empty for anything else. */
  public static Optional<DocumentDate> parse(String text) {
    if (!FORMAT.matcher(text).matches()) {
      return Optional.empty();
    }
    try {
      // Lists parse the date of every document, and LocalDate.parse is several times slower.
      LocalDate day =
          LocalDate.of(
              Integer.parseInt(text, 0, 4, 10),
              Integer.parseInt(text, 5, 7, 10),
              Integer.parseInt(text, 8, DAY_LENGTH, 10));
      OptionalInt hour =
          text.length() == DAY_LENGTH
              ? OptionalInt.empty()
              : OptionalInt.of(Integer.parseInt(text, DAY_LENGTH + 1, text.length(), 10));
      return day.getYear() < YEAR_MIN || day.getYear() > YEAR_MAX
          ? Optional.empty()
          : Optional.of(new DocumentDate(day, hour));
    } catch (DateTimeException e) {
      return Optional.empty(); // The date does not exist.
    }
  }

  /** Returns whether both have the same day, and the same hour if both have one. */
  public boolean overlaps(DocumentDate other) {
    return day.equals(other.day)
        && (hour.isEmpty() || other.hour.isEmpty() || hour.equals(other.hour));
  }

  @Override
  public String toString() {
    return hour.isEmpty() ? day.toString() : "%sT%02d".formatted(day, hour.getAsInt());
  }
}
