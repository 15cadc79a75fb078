package io.tidemark.http.generate;

import io.netty.util.AsciiString;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.ChronoField;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Provides the {@code Date} header (RFC 9110 section 6.6.1), formatted once per second.
 * Thread-safe.
 */
final class DateHeader {

  /** Spells out the names, because Netty's formatter makes the JDK load all locales at startup. */
  private static final DateTimeFormatter FORMAT =
      new DateTimeFormatterBuilder()
          .appendText(
              ChronoField.DAY_OF_WEEK,
              numbered(List.of("Mon", "Tue", "Wed", "Thu", "Fri", "Sat", "Sun")))
          .appendPattern(", dd ")
          .appendText(
              ChronoField.MONTH_OF_YEAR,
              numbered(
                  List.of(
                      "Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov",
                      "Dec")))
          .appendPattern(" uuuu HH:mm:ss 'GMT'")
          .toFormatter(Locale.ROOT)
          .withZone(ZoneOffset.UTC);

  private final InstantSource wall;
  private final CachedTimeFormat text = new CachedTimeFormat(FORMAT);

  DateHeader(InstantSource wall) {
    this.wall = wall;
  }

  AsciiString now() {
    return text.of(wall.millis());
  }

  private static Map<Long, String> numbered(List<String> names) {
    Map<Long, String> byNumber = new HashMap<>();
    names.forEach(name -> byNumber.put(byNumber.size() + 1L, name));
    return byNumber;
  }
}
