package io.tidemark.node.support.outbound;

import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads the {@code Retry-After} header (RFC 9110, section 10.2.3). */
public final class RetryAfter {

  /** Only keeps the number small; callers apply their own, lower bound. */
  static final Duration MAX = Duration.ofDays(1);

  private static final Pattern SECONDS = Pattern.compile("[0-9]+");

  /** The two obsolete formats of an HTTP date, which recipients must still accept. */
  private static final List<DateTimeFormatter> OBSOLETE =
      List.of(
          DateTimeFormatter.ofPattern("EEEE, dd-MMM-uu HH:mm:ss 'GMT'", Locale.US),
          DateTimeFormatter.ofPattern("EEE MMM ppd HH:mm:ss uuuu", Locale.US));

  private RetryAfter() {}

  /**
   * Returns how long to wait; 0 if the header is empty, malformed or in the past.
   *
   * @param date the response's {@code Date} header. If it is valid it replaces {@code now}, so that
   *     the receiver's clock may differ from this one
   */
  public static long millis(String retryAfter, String date, Instant now) {
    if (SECONDS.matcher(retryAfter).matches()) {
      return new BigInteger(retryAfter).min(BigInteger.valueOf(MAX.toSeconds())).longValue()
          * 1_000;
    }
    return instant(retryAfter)
        .map(until -> Duration.between(instant(date).orElse(now), until))
        .filter(Duration::isPositive)
        .map(wait -> (wait.compareTo(MAX) < 0 ? wait : MAX).toMillis())
        .orElse(0L);
  }

  private static Optional<Instant> instant(String text) {
    try {
      return Optional.of(DateTimeFormatter.RFC_1123_DATE_TIME.parse(text, Instant::from));
    } catch (DateTimeParseException _) {
      return OBSOLETE.stream().flatMap(format -> instant(text, format).stream()).findFirst();
    }
  }

  private static Optional<Instant> instant(String text, DateTimeFormatter format) {
    try {
      return Optional.of(LocalDateTime.parse(text, format).toInstant(ZoneOffset.UTC));
    } catch (DateTimeParseException _) {
      return Optional.empty();
    }
  }
}
