package io.tidemark.template;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.period.Period;
import io.tidemark.period.Recurrence;
import io.tidemark.period.Reset;
import io.tidemark.period.YearStart;
import java.time.LocalDate;
import java.util.Optional;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TemplateTest {

  private static final LocalDate DAY = LocalDate.of(2026, 11, 22);

  @ParameterizedTest
  @CsvSource({
    "ORD-{date:yyyyMMdd}-{seq:8}-{check:luhn}, DAILY, 42, ORD-20261122-00000042-6",
    "{seq}, NONE, 42, 42",
    "{seq:8}, NONE, 42, 00000042",
    "{seq:2+}, NONE, 1042, 1042",
    "{seq:base36}, NONE, 123456, 2N9C",
    "{seq:8:base32}, NONE, 1234567, 00015NM7",
    "{seq:base62}, NONE, 61, z",
    "{seq:base58}, NONE, 58, 21",
    "{seq:4:base16}, NONE, 255, 00FF",
    "INV/{date:yyyy}/{seq:5}, YEARLY, 7, INV/2026/00007",
    "{date:YYYY-'W'ww}-{seq}, WEEKLY, 7, 2026-W47-7",
    "{date:yyyyDDD}.{seq}, DAILY, 7, 2026326.7",
    "{date:yyyy'Q'Q-MM}-{seq}, MONTHLY, 7, 2026Q4-11-7",
    "{date:yyyyMMddHH}-{seq:3}, HOURLY, 7, 2026112215-007",
    "{node}-{seq}, NONE, 7, n1-7",
    "{seq}@{epoch}, NONE, 7, 7@3",
    "{opaque:3}, NONE, 7, 992"
  })
  void printsAsWritten(String text, Reset reset, long value, String id)
      throws MalformedTemplateException {
    Template template = Template.compile(text, reset);
    Period period = reset == Reset.NONE ? null : reset.periodOf(DAY, 15);
    assertEquals(id, print(template, period, value));
    PrintedId read = template.read(id).orElseThrow();
    assertEquals(Optional.ofNullable(period), read.period());
    assertEquals(template.isOpaque() ? template.valueMax() - value : value, read.number());
  }

  @ParameterizedTest
  @CsvSource({
    "INV/{date:FF-ff}/{seq:4}, YEARLY, 04-01, INV/26-27/0007",
    "{date:FFFF-ff}/{seq:4}, YEARLY, 04-06, 2026-27/0007",
    "FY{date:ffff}-{seq}, YEARLY, 10-01, FY2027-7",
    "{date:ff}-{seq}, YEARLY, 04-01, 27-7",
    "{date:yyyy-ffff}-{seq}, YEARLY, 01-01, 2026-2026-7",
    "{date:yyyy'Q'Q}-{seq}, QUARTERLY, 01-01, 2026Q4-7",
    "{date:FF-ff'Q'Q}-{seq}, QUARTERLY, 04-01, 26-27Q3-7",
    "{date:ffff'/'Q}-{seq}, QUARTERLY, 04-06, 2027/3-7",
    "{date:FF-ff/MM}/{seq}, MONTHLY, 04-01, 26-27/11/7",
    "{date:yyMM}-{seq}, MONTHLY, 01-01, 2611-7",
    "{date:yyMMdd}-{seq}, DAILY, 01-01, 261122-7",
    "{date:uuDDD}-{seq}, DAILY, 01-01, 26326-7",
    "{date:ff-MMdd}-{seq}, DAILY, 04-06, 27-1122-7",
    "{date:YYww}-{seq}, WEEKLY, 01-01, 2647-7",
    "{date:FFMMddHH}-{seq}, HOURLY, 04-06, 26112215-7"
  })
  void fiscalAndCalendarYearsArePrintedAndParsed(
      String text, Reset reset, String yearStarts, String id) throws MalformedTemplateException {
    Recurrence recurrence = new Recurrence(reset, YearStart.parse(yearStarts).orElseThrow());
    Template template = Template.compile(text, recurrence);
    Period period = recurrence.periodOf(DAY, 15);
    assertEquals(id, print(template, period, 7));
    PrintedId read = template.read(id).orElseThrow();
    assertEquals(Optional.of(period), read.period());
    assertEquals(7, read.number());
    assertTrue(template.usesExtendedSyntax() || text.contains("yyyy'Q'Q"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "{date:yyyy}-{seq}      | YEARLY    | 04-01 | write {date:FFFF-ff}",
        "{date:yyyy'Q'Q}-{seq}  | QUARTERLY | 04-01 | 'yyyy' is not the same throughout",
        "{date:FFFF-ff}-{seq}   | QUARTERLY | 04-01 | write {date:FFFF-ff'Q'Q}",
        "{date:Q}-{seq}         | QUARTERLY | 01-01 | prints the same for two periods",
        "{date:FF-ff/MM}-{seq}  | MONTHLY   | 04-06 | 'FF' is not the same throughout",
        "{date:MM}-{seq}        | MONTHLY   | 04-01 | prints the same for two periods",
        "{date:yyMM}-{seq}      | YEARLY    | 04-06 | 'yy' is not the same throughout"
      })
  void aTemplateThatDoesNotIdentifyThePeriodInTheRulesYearIsRefused(
      String text, Reset reset, String yearStarts, String reason) {
    Recurrence recurrence = new Recurrence(reset, YearStart.parse(yearStarts).orElseThrow());
    MalformedTemplateException refused =
        assertThrows(MalformedTemplateException.class, () -> Template.compile(text, recurrence));
    assertTrue(String.valueOf(refused.getMessage()).contains(reason), refused::getMessage);
  }

  @Test
  void twoDigitYearsCoverOneCentury() throws MalformedTemplateException {
    Template template = Template.compile("{date:yy}-{seq}", Reset.YEARLY);
    Period last = Reset.YEARLY.periodOf(LocalDate.of(2099, 6, 1), 0);
    assertEquals("99-7", print(template, last, 7));
    assertTrue(template.prints(last));
    assertFalse(template.prints(last.next()));
    assertThrows(IllegalArgumentException.class, () -> print(template, last.next(), 7));
    assertTrue(Template.compile("{date:yyyy}-{seq}", Reset.YEARLY).prints(last.next()));
  }

  @ParameterizedTest
  @CsvSource({
    "RF{check:rf}{seq:12}, NONE, 539007547034, RF18539007547034",
    "RF{check:rf}{seq}, NONE, 539007547034, RF18539007547034",
    "RF{check:rf}{date:yyyy}{seq:6}, YEARLY, 42, RF022026000042",
    "RF{check:rf}INV{seq:4:base36}, NONE, 46655, RF85INV0ZZZ",
    "400638{seq:6}{check:gs1}, NONE, 133393, 4006381333931",
    "{seq:7}{check:gs1}, NONE, 9638507, 96385074",
    "3{seq:16}{check:gs1}, NONE, 7610425002123456, 376104250021234569"
  })
  void referencesAndArticleNumbersHaveStandardCheckDigits(
      String text, Reset reset, long value, String id) throws MalformedTemplateException {
    Template template = Template.compile(text, reset);
    Period period = reset == Reset.NONE ? null : reset.periodOf(DAY, 15);
    assertEquals(id, print(template, period, value));
    PrintedId read = template.read(id).orElseThrow();
    assertEquals(value, read.number());
    assertEquals(PrintedId.Check.VALID, read.check());
    char last = id.charAt(id.length() - 1);
    String mistyped = id.substring(0, id.length() - 1) + (last == '0' ? '1' : '0');
    assertEquals(
        Optional.of(PrintedId.Check.INVALID), template.read(mistyped).map(PrintedId::check));
    assertTrue(template.usesExtendedSyntax());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "ORD                           | NONE   | prints no value",
        "{seq}-{seq}                   | NONE   | prints the value twice",
        "{seq                          | NONE   | at character 1: '{' is not closed",
        "a}{seq}                       | NONE   | at character 2: '}' closes nothing",
        "{sequence}                    | NONE   | at character 1: {sequence} is unknown",
        "a  b{seq}                     | NONE   | leading, trailing or double space",
        "{seq}{date:' '}               | NONE   | leading, trailing or double space",
        "a\u00a0b{seq}                 | NONE   | at character 2: U+00A0 is invisible",
        "a\u200bb{seq}                 | NONE   | U+200B is invisible",
        "a\u202eb{seq}                 | NONE   | U+202E is invisible",
        "a\u3164b{seq}                 | NONE   | U+3164 is invisible",
        "a\ud800b{seq}                 | NONE   | U+D800 is invisible",
        "u\u0308{seq}                  | NONE   | normalization form C",
        "{series}\u0308{seq}           | NONE   | follows no letter",
        "{series}{seq}                 | NONE   | vary in width",
        "{series}/{series}/{seq}       | NONE   | prints the series twice",
        "{series:3}/{seq}              | NONE   | takes no options",
        "Τ{seq:7}{check:gs1}           | NONE   | no GTIN, EAN, GLN or SSCC",
        "{seq:20}                      | NONE   | no value has more than 19 symbols",
        "{seq:base64}                  | NONE   | 'base64' is neither a width",
        "{seq:0}                       | NONE   | '0' is neither a width",
        "{opaque}                      | NONE   | needs a fixed width",
        "{opaque:8+}                   | NONE   | needs a fixed width",
        "{opaque:19}                   | NONE   | at most 18 symbols of base10",
        "{seq}{rand}                   | NONE   | needs a fixed width from 1 to 32",
        "{seq}{check:crc}              | NONE   | names no check",
        "{node:3}{seq}                 | NONE   | takes no options",
        "{seq}                         | DAILY  | prints the same for two periods of reset daily",
        "{date:yyyyMM}-{seq}           | DAILY  | write {date:yyyyMMdd}",
        "{date:yyyyMMdd}-{seq}         | HOURLY | write {date:yyyyMMddHH}",
        "{date:YYYYww}-{seq}           | YEARLY | 'YYYY' is not the same throughout a period",
        "{date:yyyyww}-{seq}           | WEEKLY | 'yyyy' is not the same throughout a period",
        "{date:yyyMMdd}-{seq}          | DAILY  | at character 7: 'yyy' is neither four digits nor"
            + " two",
        "{date:FFF}-{seq}              | YEARLY | 'FFF' is neither four digits nor two",
        "RF{seq}{check:rf}             | NONE   | no RF creditor reference",
        "{check:rf}{seq}               | NONE   | no RF creditor reference",
        "RF{check:rf}-{seq}            | NONE   | no RF creditor reference",
        "RF{check:rf}{seq:base62}      | NONE   | no RF creditor reference",
        "RF{check:rf}{node}            | NONE   | prints no value",
        "RF{check:rf}INVOICE{seq}      | NONE   | may print 30 characters",
        "RF{check:rf}{seq:4}{check:damm}| NONE  | two checks",
        "400638{seq}{check:gs1}        | NONE   | no GTIN, EAN, GLN or SSCC",
        "400638{seq:8}{check:gs1}      | NONE   | no GTIN, EAN, GLN or SSCC",
        "EAN-400638{seq:6}{check:gs1}  | NONE   | no GTIN, EAN, GLN or SSCC",
        "400638{check:gs1}{seq:6}      | NONE   | no GTIN, EAN, GLN or SSCC",
        "{date:yyyyMMddhh}-{seq}       | HOURLY | 'hh' is a 12-hour clock",
        "{date:yyyyMMMdd}-{seq}        | DAILY  | 'MMM' is text",
        "{date:yyyyMd}-{seq}           | DAILY  | M and d vary in width",
        "{date:yyyyMMddE}-{seq}        | DAILY  | depends on a language",
        "{date:yyyyMMddHHmm}-{seq}     | HOURLY | finer than any period",
        "{date:yyyy-mm}-{seq}          | MONTHLY | write MM for the month",
        "{date:yyyyMMddHHXX}-{seq}     | HOURLY | a zone or an offset",
        "{date:yyyy[MM]}-{seq}         | MONTHLY| '[' can't be part",
        "{date:yyyy'MM}-{seq}          | MONTHLY| a quote is not closed",
        "{date}{seq}                   | DAILY  | needs a pattern",
        "{seq}{epoch}                  | NONE   | vary in width",
        "{node}{seq}                   | NONE   | vary in width",
        "{seq}7{epoch}                 | NONE   | vary in width",
        "{seq}{check:luhn}{rand:3}     | NONE   | move the check to the end",
        "{seq:base36}{check:luhn}      | NONE   | reads only digits",
        "{seq:base62}{check:mod97}     | NONE   | upper and lower case for the same",
        "{seq}{check:luhn}{check:damm} | NONE   | two checks"
      })
  void anInvalidOrAmbiguousTemplateIsRefusedWithTheReason(String text, Reset reset, String reason) {
    MalformedTemplateException refused =
        assertThrows(MalformedTemplateException.class, () -> Template.compile(text, reset));
    assertTrue(String.valueOf(refused.getMessage()).contains(reason), refused::getMessage);
  }

  @Test
  void aFixedWidthLimitsTheValuesButAGrowableOneDoesNot() throws MalformedTemplateException {
    assertEquals(99_999_999, Template.compile("{seq:8}", Reset.NONE).valueMax());
    assertEquals(Long.MAX_VALUE, Template.compile("{seq:8+}", Reset.NONE).valueMax());
    assertEquals(Long.MAX_VALUE, Template.compile("{seq}", Reset.NONE).valueMax());
    assertEquals((1L << 40) - 1, Template.compile("{seq:8:base32}", Reset.NONE).valueMax());
    assertEquals(999, Template.compile("{opaque:3}", Reset.NONE).valueMax());
    Template narrow = Template.compile("{seq:2}", Reset.NONE);
    assertThrows(IllegalArgumentException.class, () -> print(narrow, null, 100));
  }

  @ParameterizedTest
  @CsvSource({
    "ORD-20261122-00000043-6, INVALID",
    "ORD-20261122-00000042-7, INVALID",
    "ORD-20261122-00000042-6, VALID"
  })
  void aWrongCheckIsReported(String id, PrintedId.Check check) throws MalformedTemplateException {
    Template template = Template.compile("ORD-{date:yyyyMMdd}-{seq:8}-{check:luhn}", Reset.DAILY);
    assertEquals(Optional.of(check), template.read(id).map(PrintedId::check));
  }

  @ParameterizedTest
  @CsvSource({
    "ORD-20261122-0000004-0",
    "ORD-20261122-000000042-0",
    "ORD-20261322-00000042-0",
    "ORD-20260229-00000042-0",
    "ord-20261122-00000042-0",
    "ORD-20261122-0000004x-0",
    "ORD-20261122-00000042-x",
    "ORD-20261122-00000042-00",
    "42"
  })
  void aStringThatTheTemplateCannotPrintIsRejected(String id) throws MalformedTemplateException {
    Template template = Template.compile("ORD-{date:yyyyMMdd}-{seq:8}-{check:luhn}", Reset.DAILY);
    assertEquals(Optional.empty(), template.read(id));
  }

  private static String print(Template template, @Nullable Period period, long value) {
    return template.print(
        period,
        value,
        new FakeTemplateContext("n1", 3, new SplittableRandom(1), template.valueMax()));
  }
}
