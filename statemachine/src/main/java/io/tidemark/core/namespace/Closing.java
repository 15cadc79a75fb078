package io.tidemark.core.namespace;

import io.tidemark.period.Period;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.Optional;

/**
 * The date up to which a namespace's books are closed. {@link ClosedBooks} enforces it.
 *
 * @param through the last closed day, such as {@code 2026-12-31}
 * @param endMillis when that day ended in the rule's zone, according to the proposer's time zone
 *     data
 */
public record Closing(String through, long endMillis) {
  /** Nothing is closed. Putting a rule with this value keeps the stored one. */
  public static final Closing NONE = new Closing("", 0);

  /** Putting a rule with this value reopens all dates. It is logged, but never stored. */
  public static final Closing REOPEN = new Closing("reopen", 0);

  private static final long DAY_MILLIS = 86_400_000;

  /** Returns the closing of a day in UTC. */
  public static Closing of(LocalDate day) {
    return new Closing(day.toString(), (day.toEpochDay() + 1) * DAY_MILLIS);
  }

  /** Parses a day in UTC; empty unless documents can have that date. */
  public static Optional<Closing> parse(String text) {
    try {
      return Optional.of(LocalDate.parse(text))
          .filter(day -> day.getYear() > Period.YEAR_MIN && day.getYear() < Period.YEAR_MAX)
          .map(Closing::of);
    } catch (DateTimeException e) {
      return Optional.empty();
    }
  }

  public boolean hasDate() {
    return !equals(NONE) && !equals(REOPEN);
  }

  /** Returns whether a day is closed. */
  public boolean covers(LocalDate day) {
    return covers(day.toString());
  }

  /** Days compare like their texts. */
  boolean covers(String day) {
    return hasDate() && day.compareTo(through) <= 0;
  }

  /** Returns whether this closes a day that the other leaves open. */
  public boolean exceeds(Closing other) {
    return hasDate() && !other.covers(through);
  }

  boolean isValid() {
    return !hasDate()
        || parse(through)
            .filter(utc ->
                endMillis >= utc.endMillis - Period.OFFSET_MILLIS_MAX
                    && endMillis <= utc.endMillis + Period.OFFSET_MILLIS_MAX)
            .isPresent();
  }

  /** Returns what is stored after this value is put. */
  Closing replacing(Closing stored) {
    if (equals(REOPEN)) {
      return NONE;
    }
    return equals(NONE) || through.equals(stored.through) ? stored : this;
  }
}
