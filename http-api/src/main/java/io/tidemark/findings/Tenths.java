package io.tidemark.findings;

import java.math.BigDecimal;
import java.math.RoundingMode;

/** Rounds numbers to one decimal place, without an exponent or trailing zeros. */
public final class Tenths {

  private Tenths() {}

  /** Returns the value as text, such as {@code 12.5} or {@code 100}. */
  public static String plain(double value) {
    return rounded(value).toPlainString();
  }

  /** Returns the value as a number for JSON. */
  public static BigDecimal rounded(double value) {
    BigDecimal tenths = BigDecimal.valueOf(value).setScale(1, RoundingMode.HALF_UP);
    return tenths.signum() == 0 ? BigDecimal.ZERO : new BigDecimal(stripped(tenths));
  }

  private static String stripped(BigDecimal tenths) {
    return tenths.stripTrailingZeros().toPlainString();
  }
}
