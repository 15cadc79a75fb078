package io.tidemark.node.random;

import io.tidemark.period.Reset;
import java.util.Arrays;
import java.util.List;

/**
 * A template, and a reset that it is valid with.
 *
 * @param template empty for plain numbers
 */
record Format(String template, Reset reset) {
  /** Within a family, most templates may follow each other, or nearly print the same text. */
  static final List<List<Format>> FAMILIES =
      List.of(
          family(Reset.NONE, "", "{seq}", "{seq:2}", "1{seq:1}"),
          family(Reset.NONE, "I-{seq:1}", "I-{seq:2}", "I-{seq:1+}", "I-1{seq:1}", "R-{seq}"),
          family(Reset.NONE, "I-{seq:2}", "I-{seq:2:base16}", "I-{seq:2}{check:luhn}", "i-{seq:2}"),
          family(Reset.NONE, "{series}/{seq:1}", "{series}/{seq:2+}", "{series}{seq:2}"),
          family(Reset.NONE, "{date:yyyy}-{seq:2}", "{date:yyyy}-{seq:3}", "D{date:MMddHH}/{seq}"),
          family(Reset.NONE, "V{opaque:2}", "V{seq:2}", "{seq}@{epoch}", "{node}.{seq}{rand:1}"),
          family(Reset.YEARLY, "{date:yyyy}-{seq:1}", "{date:yyyy}-{seq:2}", "Y{date:yyyyMM}{seq}"),
          family(Reset.YEARLY, "F{date:FFFF}-{seq:2}", "F{date:FFFF}-{seq}", "{date:FF}{opaque:2}"),
          family(Reset.YEARLY, "{series}/{date:yyyy}/{seq:1}", "{series}/{date:yyyy}/{seq:2}"),
          family(Reset.QUARTERLY, "{date:FFFF'Q'Q}-{seq:2}", "{date:FFFF'Q'Q}-{seq:3}"),
          family(
              Reset.MONTHLY, "{date:yyyyMM}-{seq:2}", "{date:yyMMdd}-{seq:2}", "{seq}/{date:M/yy}"),
          family(Reset.WEEKLY, "{date:YYYY'W'ww}-{seq:1}", "{date:YYYY'W'ww}-{seq:2}"),
          family(Reset.DAILY, "{date:yyMMdd}-{seq:2}", "{date:yyMMdd}-{seq}", "{date:yyDDD}.{seq}"),
          family(Reset.DAILY, "{series}:{date:yyMMdd}:{seq:1}", "{series}:{date:yyMMddHH}:{seq}"),
          family(Reset.HOURLY, "{date:yyMMddHH}-{seq:1}", "{date:yyMMddHH}-{seq:2}"));

  private static List<Format> family(Reset reset, String... templates) {
    return Arrays.stream(templates).map(template -> new Format(template, reset)).toList();
  }
}
