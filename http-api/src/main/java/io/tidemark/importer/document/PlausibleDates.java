package io.tidemark.importer.document;

import java.time.LocalDate;

/**
 * The days on which a document can have been issued or cancelled.
 *
 * @param today in UTC; other time zones are up to a day ahead
 */
record PlausibleDates(LocalDate today) {

  /** This day and the earlier ones are placeholders or typing errors. */
  private static final LocalDate DOS_EPOCH = LocalDate.of(1980, 1, 1);

  boolean includes(LocalDate day) {
    return day.isAfter(DOS_EPOCH) && !isFuture(day);
  }

  boolean isFuture(LocalDate day) {
    return day.isAfter(today.plusDays(1));
  }
}
