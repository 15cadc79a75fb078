package io.tidemark.importer.document;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.Month;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.TextStyle;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Lists what the text of one date can mean. */
final class DateText {

  private static final int LENGTH_MAX = 64;

  /** Two-digit years from this one on are in the 20th century. */
  private static final int CENTURY_PIVOT = 70;

  /** Day 0 of the serial dates of spreadsheets. */
  private static final LocalDate SERIAL_EPOCH = LocalDate.of(1899, 12, 30);

  private static final String LEAP_YEAR = "2000";

  private static final Pattern DAY_AND_MONTH = Pattern.compile("(\\d\\d?)(\\d\\d)");
  private static final Pattern SERIAL = Pattern.compile("(\\d{5})(?:[.,]\\d+)?");
  private static final Pattern COMPACT = Pattern.compile("(\\d{4})(\\d{2})(\\d{2})");
  private static final Pattern WITH_HOUR = Pattern.compile("(\\d{4}-\\d\\d-\\d\\d)(t\\d\\d)");
  private static final Pattern WITH_TIME =
      Pattern.compile(
          "(.+?)[t ,]+(\\d\\d?):(\\d\\d)(?::(\\d\\d)(?:[.,]\\d+)?)? ?(?:([ap])\\.?m\\.?)?"
              + " ?(?:utc|gmt)??(z|utc|gmt|[+-]\\d\\d(?::?\\d\\d)?)?");
  private static final Pattern PART = Pattern.compile("(\\d+)(?:st|nd|rd|th|er)?|\\p{L}+");
  private static final Pattern FILLER =
      Pattern.compile(
          "(?:mon|tues?|wed(?:nes)?|thu(?:rs)?|fri|sat(?:ur)?|sun)(?:day)?|de|of|[年月日]");

  private DateText() {}

  /**
   * Returns the date in the API's format for each order in which the text is valid. A text whose
   * order is evident has the same meaning in all orders. A date without a year is returned like
   * {@code --01-31}.
   */
  static Map<DayMonthOrder, String> meanings(String cell) {
    Map<DayMonthOrder, String> meanings = new EnumMap<>(DayMonthOrder.class);
    if (cell.length() > LENGTH_MAX) {
      return meanings;
    }
    String text = cell.toLowerCase(Locale.ROOT).replace('\u00a0', ' ').replace('\u202f', ' ');
    Matcher hour = WITH_HOUR.matcher(text);
    Matcher time = WITH_TIME.matcher(text);
    boolean hasHour = hour.matches();
    boolean hasTime = time.matches();
    List<String> parts = parts(hasHour ? hour.group(1) : hasTime ? time.group(1) : text);
    if (parts.size() == 2) {
      return withoutYear(parts);
    }
    LocalDate previous = null;
    String meaning = "";
    for (DayMonthOrder order : DayMonthOrder.values()) {
      try {
        LocalDate day = day(parts, order);
        if (day != null) {
          if (!day.equals(previous)) {
            meaning =
                hasTime
                    ? withTime(day, time)
                    : day + (hasHour ? hour.group(2).toUpperCase(Locale.ROOT) : "");
            previous = day;
          }
          meanings.put(order, meaning);
        }
      } catch (DateTimeException e) {
        // There is no such date in this order.
      }
    }
    return meanings;
  }

  /** Returns the day for each order in which the text is a date with a year. */
  static Map<DayMonthOrder, LocalDate> days(String cell) {
    Map<DayMonthOrder, LocalDate> days = new EnumMap<>(DayMonthOrder.class);
    meanings(cell)
        .forEach((order, meaning) -> {
          if (!lacksYear(meaning)) {
            days.put(order, dayOf(meaning));
          }
        });
    return days;
  }

  /** Returns the day of a meaning that has a year. */
  static LocalDate dayOf(String meaning) {
    return LocalDate.of(
        Integer.parseInt(meaning, 0, 4, 10),
        Integer.parseInt(meaning, 5, 7, 10),
        Integer.parseInt(meaning, 8, 10, 10));
  }

  static boolean isDate(String cell) {
    return !cell.isEmpty() && !meanings(cell).isEmpty();
  }

  static boolean lacksYear(String meaning) {
    return meaning.startsWith("--");
  }

  private static Map<DayMonthOrder, String> withoutYear(List<String> parts) {
    Map<DayMonthOrder, String> meanings = new EnumMap<>(DayMonthOrder.class);
    for (DayMonthOrder order : DayMonthOrder.values()) {
      try {
        LocalDate day =
            day(
                List.of(parts.get(0), parts.get(1), LEAP_YEAR),
                order == DayMonthOrder.YMD ? DayMonthOrder.MDY : order);
        if (day != null) {
          meanings.put(order, MonthDay.from(day).toString());
        }
      } catch (DateTimeException e) {
        // There is no such date in this order.
      }
    }
    return meanings;
  }

  /** Keeps the time only if it has an offset, because the namespace's zone then decides the day. */
  private static String withTime(LocalDate day, Matcher time) {
    int hour = Integer.parseInt(time.group(2));
    LocalTime clock =
        LocalTime.of(
            time.group(5) == null ? hour : hour % 12 + (time.group(5).equals("p") ? 12 : 0),
            Integer.parseInt(time.group(3)),
            time.group(4) == null ? 0 : Integer.parseInt(time.group(4)));
    String zone = time.group(6);
    // Exports write a plain date as midnight.
    if (zone == null || clock.equals(LocalTime.MIDNIGHT)) {
      return day.toString();
    }
    ZoneOffset offset = Character.isLetter(zone.charAt(0)) ? ZoneOffset.UTC : ZoneOffset.of(zone);
    return DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(OffsetDateTime.of(day, clock, offset));
  }

  /** Splits a date into its numbers and words. */
  private static List<String> parts(String text) {
    Matcher serial = SERIAL.matcher(text);
    Matcher compact = COMPACT.matcher(text);
    Matcher dayAndMonth = DAY_AND_MONTH.matcher(text);
    if (dayAndMonth.matches()) {
      return List.of(dayAndMonth.group(1), dayAndMonth.group(2));
    } else if (serial.matches()) {
      return parts(SERIAL_EPOCH.plusDays(Integer.parseInt(serial.group(1))).toString());
    } else if (compact.matches()) {
      // In 05012026, the century is where the month would be.
      return (compact.group(2).equals("19") || compact.group(2).equals("20"))
          ? List.of(text.substring(0, 2), text.substring(2, 4), text.substring(4))
          : List.of(compact.group(1), compact.group(2), compact.group(3));
    }
    List<String> parts = new ArrayList<>();
    for (Matcher part = PART.matcher(text); part.find(); ) {
      if (part.group(1) != null) {
        parts.add(part.group(1));
      } else if (!FILLER.matcher(part.group()).matches()) {
        parts.add(part.group());
      }
    }
    return List.copyOf(parts);
  }

  private static @Nullable LocalDate day(List<String> parts, DayMonthOrder order) {
    if (parts.size() != 3) {
      return null;
    }
    String first = parts.get(0);
    String second = parts.get(1);
    String third = parts.get(2);
    if (!isNumber(first)) {
      return day(third, first, second);
    } else if (first.length() == 4) {
      return day(first, second, third);
    } else if (!isNumber(second)) {
      return day(third, second, first);
    }
    return switch (order) {
      case DMY -> day(third, second, first);
      case MDY -> day(third, first, second);
      case YMD -> day(first, second, third);
    };
  }

  private static @Nullable LocalDate day(String year, String month, String day) {
    if (!isNumber(year) || year.length() % 2 != 0 || !isNumber(day) || day.length() > 2) {
      return null;
    }
    int number = Integer.parseInt(year);
    return LocalDate.of(
        year.length() == 4 ? number : number + (number < CENTURY_PIVOT ? 2000 : 1900),
        isNumber(month) ? Integer.parseInt(month) : MonthNames.ALL.getOrDefault(month, 0),
        Integer.parseInt(day));
  }

  private static boolean isNumber(String part) {
    return part.length() <= 4 && part.charAt(0) <= '9';
  }

  /** Loaded only for a file that has month names. */
  private static final class MonthNames {

    static final Map<String, Integer> ALL = load();

    private static Map<String, Integer> load() {
      Map<String, Integer> names = new HashMap<>(Map.of("sept", 9, "mrz", 3, "mär", 3));
      for (String language : List.of("en", "de", "fr", "es", "it", "nl", "pt")) {
        for (Month month : Month.values()) {
          for (TextStyle style : List.of(TextStyle.FULL, TextStyle.SHORT)) {
            String name = month.getDisplayName(style, Locale.of(language));
            names.putIfAbsent(name.toLowerCase(Locale.ROOT).replace(".", ""), month.getValue());
          }
        }
      }
      return Map.copyOf(names);
    }
  }
}
