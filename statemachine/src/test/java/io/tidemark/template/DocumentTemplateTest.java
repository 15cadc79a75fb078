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
import java.time.LocalDateTime;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Examples of series, document dates and text outside ASCII. */
class DocumentTemplateTest {

  private static final LocalDateTime DATE = LocalDateTime.of(2027, 1, 2, 15, 0);

  @ParameterizedTest
  @CsvSource({
    "INV-{series}-{seq:3}, NONE, 01-01, INV-a-1-007,",
    "FT A/{seq}, NONE, 01-01, FT A/7,",
    "ΤΠΥ-{seq:4}, NONE, 01-01, ΤΠΥ-0007,",
    "बिल-{seq}, NONE, 01-01, बिल-7,",
    "𠮷{date:yyyy年M月}{seq}, MONTHLY, 01-01, 𠮷2027年1月7,",
    "{seq}/{date:M/yyyy}, MONTHLY, 01-01, 7/1/2027,",
    "INV-{date:yyyy}-{seq:4}, NONE, 01-01, INV-2027-0007, 2027-01-01T00:00",
    "{date:MMdd}-{seq}, NONE, 01-01, 0102-7, 1970-01-02T00:00",
    "{date:YYww}-{seq}, NONE, 01-01, 2653-7, 2026-12-28T00:00",
    "{date:yyyy-MM}-{seq:5}, YEARLY, 01-01, 2027-01-00007, 2027-01-01T00:00",
    "{date:yyyy-MM}-{seq}, YEARLY, 04-01, 2027-01-7, 2027-01-01T00:00",
    "{date:FF/yyyy}-{seq}, YEARLY, 04-06, 26/2027-7, 2027-01-01T00:00",
    "{date:yyyy/ww}-{seq}, YEARLY, 01-01, 2027/53-7, 2027-01-01T00:00",
    "{date:d.M.yy}-{seq}, WEEKLY, 01-01, 2.1.27-7, 2027-01-02T00:00",
    "{date:yyyyMMddHH}-{seq}, DAILY, 01-01, 2027010215-7, 2027-01-02T15:00"
  })
  void printsAndReadsTheEarliestDate(
      String text, Reset reset, String yearStart, String id, @Nullable LocalDateTime earliest)
      throws MalformedTemplateException {
    Recurrence recurrence = new Recurrence(reset, YearStart.parse(yearStart).orElseThrow());
    Template template = Template.compile(text, recurrence);
    Period period = reset == Reset.NONE ? null : recurrence.periodOf(DATE.toLocalDate(), 15);
    assertEquals(id, template.print(period, 7, new FakeDocumentContext("a-1", DATE, 0)));
    PrintedId read = template.read(id).orElseThrow();
    assertEquals(Optional.ofNullable(period), read.period());
    assertEquals(Optional.ofNullable(earliest), read.date());
    assertTrue(template.usesRegisterSyntax());
  }

  @ParameterizedTest
  @CsvSource({
    "{date:yyyy-MM}-{seq}, YEARLY, 2026-13-1",
    "{date:yyyy-M}-{seq}, YEARLY, 2026-01-1",
    "{date:yyyy/HH}-{seq}, YEARLY, 2026/24-1",
    "{date:MMdd}-{seq}, NONE, 0230-1",
    "{date:yyyy}-{seq}, NONE, 0000-1",
    "{series}/{seq}, NONE, /1",
    "{series}/{seq}, NONE, ä/1"
  })
  void anImpossibleDateOrSeriesIsNotRead(String text, Reset reset, String id)
      throws MalformedTemplateException {
    assertEquals(Optional.empty(), Template.compile(text, reset).read(id));
  }

  @Test
  void aMissingSeriesOrDateIsRefusedOrMasked() throws MalformedTemplateException {
    Template template =
        Template.compile("{series}/{date:yyyy-MM}/{seq}/{check:mod97}", Reset.YEARLY);
    Period year = Reset.YEARLY.periodOf(DATE.toLocalDate(), 0);
    assertEquals(
        "*/2027-*/7/*", template.printMasked(year, 7, new FakeDocumentContext(null, null, 0)));
    for (FakeDocumentContext context :
        Set.of(
            new FakeDocumentContext(null, DATE, 0),
            new FakeDocumentContext("a/b", DATE, 0),
            new FakeDocumentContext("a", null, 0),
            new FakeDocumentContext("a", DATE.minusDays(2), 0))) {
      assertThrows(IllegalArgumentException.class, () -> template.print(year, 7, context));
    }
  }

  @Test
  void aFiscalYearThatLeavesTheCenturyIsNotPrinted() throws MalformedTemplateException {
    Recurrence fiscal = new Recurrence(Reset.YEARLY, new YearStart(4, 1));
    Template template = Template.compile("{date:yyMM}-{seq}", fiscal);
    Period last = fiscal.periodOf(LocalDate.of(2098, 6, 1), 0);
    assertTrue(template.prints(last));
    assertFalse(template.prints(last.next()));
  }

  @ParameterizedTest
  @CsvSource({
    "INV-{series}-{seq:3}, inv-cus_O1-7, INV-cus_O1-007",
    "INV-{series}-{seq:3}, INV acme 7, INV-acme-007",
    "{series}{seq:4}, 7,",
    "FT A/{seq}, fta/07, FT A/7",
    "ΤΠΥ-{seq:4}, τπυ-7, ΤΠΥ-0007",
    "ΤΠΥ-{seq:4}, TΠY 7, ΤΠΥ-0007",
    "ΤΠΥ-{seq:4}, -7,",
    "ΤΠΥ-{seq:4}, ΤΔΑ-0007,",
    "Ü-{seq:2}, U\u0308-7, Ü-07",
    "{seq:3}/{date:M/yyyy}, 7/01/2026, 007/1/2026",
    "{seq:3}/{date:M/yyyy}, 7/10/2026, 007/10/2026",
    "{date:yyyy-MM}-{seq:5}, 2026-01-7, 2026-01-00007"
  })
  void aRetypedIdIsRecognized(String text, String typed, @Nullable String id)
      throws MalformedTemplateException {
    assertEquals(
        id == null ? Set.of() : Set.of(id), Template.compile(text, Reset.NONE).spellings(typed));
  }

  @ParameterizedTest
  @CsvSource({
    "INV-{seq:4}, INV-{seq}, true",
    "INV-{seq:4}, INV-{seq:5+}, false",
    "INV-{seq:4}, {series}-{seq:4}, true",
    "INV-{series}-{seq}, CN-{series}-{seq}, false",
    "ΤΠΥ-{seq}, ΤΔΑ-{seq}, false",
    "ΤΠΥ-{seq}, {series}-{seq}, false"
  })
  void overlapIsSymmetric(String first, String second, boolean overlap)
      throws MalformedTemplateException {
    Template a = Template.compile(first, Reset.NONE);
    Template b = Template.compile(second, Reset.NONE);
    assertEquals(overlap, a.overlaps(b));
    assertEquals(overlap, b.overlaps(a));
  }
}
