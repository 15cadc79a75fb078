package io.tidemark.importer.document;

import java.util.Locale;

/** The order of day, month and year in a date such as {@code 01/02/26}. */
enum DayMonthOrder {
  DMY,
  MDY,
  YMD;

  /** Parses an order such as {@code dmy}, or takes it from a pattern such as {@code dd/MM/yyyy}. */
  static DayMonthOrder parse(String text) {
    String letters =
        text.toUpperCase(Locale.ROOT).replaceAll("[^A-Z]", "").replaceAll("(.)\\1+", "$1");
    for (DayMonthOrder order : values()) {
      if (order.name().equals(letters)) {
        return order;
      }
    }
    throw new IllegalArgumentException("must be dmy, mdy or ymd, or a pattern such as dd/MM/yyyy");
  }
}
