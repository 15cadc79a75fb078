package io.tidemark.node.config;

import io.tidemark.core.value.NodeName;
import java.math.BigDecimal;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Suggests a valid spelling for an invalid value: {@code 6h} for {@code 6 hours}. The suggestion is
 * a guess, so it is only shown in the error message and never applied.
 */
final class ValueSuggestions {

  private static final Pattern AMOUNT = Pattern.compile("(\\d{1,9}(?:[.,]\\d{1,3})?)\\s*([a-z]*)");
  private static final Pattern GROUPED = Pattern.compile("\\d{1,3}(?:[ .,'\u00A0]\\d{3})+");
  private static final Pattern PORT = Pattern.compile("\\d{1,5}");
  private static final String EVERY_ADDRESS = "0.0.0.0";

  private static final String NAME = "n1";
  private static final String PEER = "10.0.0.1:7400";

  private static final long SECOND = 1_000;
  private static final long MINUTE = 60 * SECOND;
  private static final long HOUR = 60 * MINUTE;
  private static final long DAY = 24 * HOUR;

  private ValueSuggestions() {}

  /**
   * Suggests a value for a setting.
   *
   * @param otherwise returned if there is no plausible guess
   */
  static String of(Setting<?> setting, String typed, String otherwise) {
    if (setting.equals(Settings.NAME)) {
      return name(typed);
    }
    if (setting.equals(Settings.HTTP) || setting.equals(Settings.RAFT)) {
      return address(typed, otherwise);
    }
    if (setting.equals(Settings.BACKUP_INTERVAL)) {
      return interval(typed, otherwise);
    }
    if (setting.equals(Settings.BACKUP_RETAIN)) {
      return count(typed)
          .filter(count -> count >= 1 && count <= BackupSchedule.RETAIN_MAX)
          .map(String::valueOf)
          .orElse(otherwise);
    }
    return otherwise;
  }

  /** Suggests a peer for an entry that lacks the name or the address, or has ':' instead of '='. */
  static String peer(String typed) {
    if (NodeName.isValid(typed) && !typed.contains(".")) {
      return typed + "=" + PEER;
    }
    int colon = typed.indexOf(':');
    return typed.indexOf(':', colon + 1) > colon
        ? name(typed.substring(0, colon)) + "=" + address(typed.substring(colon + 1).strip(), PEER)
        : NAME + "=" + address(typed, PEER);
  }

  /**
   * Suggests a duration for {@link BackupSchedule#interval}.
   *
   * @param otherwise returned if there is no plausible guess
   */
  private static String interval(String typed, String otherwise) {
    long millis = millis(typed).orElse(0L);
    if (millis < SECOND) {
      return otherwise;
    }
    long atLeast = Math.max(millis, BackupSchedule.INTERVAL_MILLIS_MIN);
    if (atLeast % DAY == 0) {
      return atLeast / DAY + "d";
    }
    if (atLeast % HOUR == 0) {
      return atLeast / HOUR + "h";
    }
    return atLeast % MINUTE == 0 ? atLeast / MINUTE + "m" : atLeast / SECOND + "s";
  }

  /**
   * Suggests a number in the unit of a limit.
   *
   * @return empty if there is no plausible guess within the limit's bounds
   */
  static Optional<Long> number(Limit limit, String typed) {
    Optional<Long> number =
        GROUPED.matcher(typed).matches()
            ? Optional.of(Long.parseLong(typed.replaceAll("\\D", "")))
            : limit.key().contains("_millis")
                ? millis(typed)
                : limit.key().endsWith("_bytes") ? bytes(typed) : count(typed);
    return number.filter(value -> value >= limit.min() && value <= limit.max());
  }

  /** Parses a count and ignores its unit: 28 for {@code 28 files}. */
  private static Optional<Long> count(String typed) {
    Matcher amount = AMOUNT.matcher(typed.toLowerCase(Locale.ROOT));
    return amount.matches() && amount.group(1).matches("\\d+")
        ? Optional.of(Long.parseLong(amount.group(1)))
        : Optional.empty();
  }

  /**
   * Suggests an address with host and port.
   *
   * @param otherwise supplies a missing host or port
   */
  private static String address(String typed, String otherwise) {
    HostPort usual = HostPort.parse(otherwise);
    String bare = typed.replaceFirst("^[a-z]+://", "").replaceFirst("/.*$", "");
    String host = bare;
    int port = usual.port();
    int colon = bare.lastIndexOf(':');
    String behind = bare.substring(colon + 1);
    if (PORT.matcher(behind).matches()) {
      host = colon < 0 ? usual.host() : bare.substring(0, colon);
      int typedPort = Integer.parseInt(behind);
      port = typedPort >= 1 && typedPort <= 65_535 ? typedPort : port;
    } else if (colon >= 0) {
      host = bare.substring(0, colon);
    }
    if (host.isEmpty() || host.equals("*")) {
      host = EVERY_ADDRESS;
    }
    return host.matches("[A-Za-z0-9._-]+") ? new HostPort(host, port).toString() : otherwise;
  }

  /** Suggests a node name. */
  private static String name(String typed) {
    String name =
        typed.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9._-]+", "-").replaceAll("^[._-]+", "");
    return name.isEmpty() || name.length() > 63 ? NAME : name;
  }

  /** Parses one or more amounts with units: {@code 6 hours}, {@code 1h 30min}, {@code PT6H}. */
  private static Optional<Long> millis(String typed) {
    String text = typed.toLowerCase(Locale.ROOT).replaceFirst("^pt?(?=\\d)", "").strip();
    Matcher amount = AMOUNT.matcher(text);
    BigDecimal sum = BigDecimal.ZERO;
    int end = 0;
    while (end < text.length()) {
      if (!amount.find(end) || !text.substring(end, amount.start()).isBlank()) {
        return Optional.empty();
      }
      long unit =
          switch (amount.group(2)) {
            case "ms", "milli", "millis", "millisecond", "milliseconds" -> 1;
            case "s", "sec", "secs", "second", "seconds" -> SECOND;
            case "m", "min", "mins", "minute", "minutes" -> MINUTE;
            case "h", "hr", "hrs", "hour", "hours" -> HOUR;
            case "d", "day", "days" -> DAY;
            case "w", "week", "weeks" -> 7 * DAY;
            default -> 0;
          };
      if (unit == 0) {
        return Optional.empty();
      }
      sum = sum.add(decimal(amount).multiply(BigDecimal.valueOf(unit)));
      end = amount.end();
    }
    return Optional.of(sum.longValue());
  }

  private static Optional<Long> bytes(String typed) {
    Matcher amount = AMOUNT.matcher(typed.toLowerCase(Locale.ROOT).strip());
    if (!amount.matches()) {
      return Optional.empty();
    }
    int shift =
        switch (amount.group(2)) {
          case "", "b", "byte", "bytes" -> 0;
          case "k", "kb", "kib" -> 10;
          case "m", "mb", "mib" -> 20;
          case "g", "gb", "gib" -> 30;
          default -> -1;
        };
    return shift < 0
        ? Optional.empty()
        : Optional.of(decimal(amount).multiply(BigDecimal.valueOf(1L << shift)).longValue());
  }

  private static BigDecimal decimal(Matcher amount) {
    return new BigDecimal(amount.group(1).replace(',', '.'));
  }
}
