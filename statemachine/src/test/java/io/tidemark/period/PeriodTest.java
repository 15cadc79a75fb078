package io.tidemark.period;

import static io.tidemark.property.Property.forAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PeriodTest {

  /** From the first day of 1970 to the last of 9999. */
  private static final int DAYS = 2_932_896;

  @ParameterizedTest
  @CsvSource({
    "HOURLY, 2026-11-22, 15, 2026-11-22T15",
    "DAILY, 2026-11-22, 15, 2026-11-22",
    "WEEKLY, 2026-11-22, 15, 2026-W47",
    "WEEKLY, 2027-01-01, 0, 2026-W53",
    "WEEKLY, 2024-12-30, 0, 2025-W01",
    "MONTHLY, 2024-02-29, 3, 2024-02",
    "YEARLY, 2026-12-31, 23, 2026"
  })
  void labelsFollowIso8601(Reset reset, LocalDate day, int hour, String label) {
    assertEquals(label, reset.periodOf(day, hour).label());
  }

  @ParameterizedTest
  @CsvSource({
    "QUARTERLY, 01-01, 2026-11-22, 2026-Q4",
    "QUARTERLY, 04-01, 2026-11-22, 2026-27-Q3",
    "QUARTERLY, 04-01, 2027-03-31, 2026-27-Q4",
    "QUARTERLY, 04-06, 2026-07-05, 2026-27-Q1",
    "QUARTERLY, 04-06, 2026-07-06, 2026-27-Q2",
    "QUARTERLY, 11-28, 2027-02-28, 2026-27-Q2",
    "YEARLY, 04-01, 2026-04-01, 2026-27",
    "YEARLY, 04-01, 2026-03-31, 2025-26",
    "YEARLY, 04-06, 2026-04-05, 2025-26",
    "YEARLY, 10-01, 2099-12-31, 2099-00",
    "MONTHLY, 04-01, 2026-11-22, 2026-11"
  })
  void yearsAndQuartersAreCountedFromWhereTheYearBegins(
      Reset reset, String yearStarts, LocalDate day, String label) {
    Recurrence recurrence = new Recurrence(reset, YearStart.parse(yearStarts).orElseThrow());
    Period period = recurrence.periodOf(day, 0);
    assertEquals(label, period.label());
    assertEquals(Optional.of(period), Period.parse(recurrence, label));
  }

  @ParameterizedTest
  @ValueSource(strings = {"4-1", "04-29", "13-01", "00-10", "04-00", "04-1x", "2026-04-01", ""})
  void anInvalidYearStartIsRejected(String text) {
    assertEquals(Optional.empty(), YearStart.parse(text));
  }

  @ParameterizedTest
  @CsvSource({
    "DAILY, 2026-02-29",
    "DAILY, 2026-11-22T15",
    "DAILY, 2026-1-22",
    "DAILY, +026-01-22",
    "HOURLY, 2026-11-22T24",
    "HOURLY, 2026-11-22",
    "WEEKLY, 2025-W53",
    "WEEKLY, 2025-W00",
    "MONTHLY, 2025-13",
    "YEARLY, 1969",
    "YEARLY, 20261",
    "YEARLY, 2026-27",
    "QUARTERLY, 2026-Q0",
    "QUARTERLY, 2026-Q5",
    "QUARTERLY, 2026-27-Q1",
    "NONE, 2026"
  })
  void aLabelThatDoesNotMatchTheResetIsRejected(Reset reset, String label) {
    assertEquals(Optional.empty(), Period.parse(Recurrence.of(reset), label));
  }

  @Test
  void aLabelRoundTripsAndSortsLikeItsPeriod() {
    forAll(any -> {
      Reset reset = any.of(Reset.values());
      int yearMonth = any.intIn(1, 12);
      int yearDay = any.intIn(1, YearStart.DAY_MAX);
      int day = any.intIn(0, DAYS - 800);
      int hour = any.intIn(0, 23);

      any.assume(reset != Reset.NONE);
      Recurrence recurrence = new Recurrence(reset, new YearStart(yearMonth, yearDay));
      LocalDate date = LocalDate.ofEpochDay(day + 366);
      Period period = recurrence.periodOf(date, hour);
      assertFalse(date.isBefore(period.firstDay()));
      assertTrue(period.reset() == Reset.HOURLY || date.isBefore(period.next().firstDay()));
      assertEquals(Optional.of(period), Period.parse(recurrence, period.label()));
      assertTrue(period.label().compareTo(period.next().label()) < 0);
      assertEquals(Optional.of(period.next()), Period.parse(recurrence, period.next().label()));
    });
  }

  @Test
  void aPeriodMayBeginAtMidnightInAnyZone() {
    Period day = Reset.DAILY.periodOf(LocalDate.of(2026, 11, 22), 0);
    long utc = LocalDate.of(2026, 11, 22).atStartOfDay().toInstant(ZoneOffset.UTC).toEpochMilli();
    assertTrue(day.mayBeginAt(utc - Period.OFFSET_MILLIS_MAX));
    assertTrue(day.mayBeginAt(utc + Period.OFFSET_MILLIS_MAX));
    assertFalse(day.mayBeginAt(utc + Period.OFFSET_MILLIS_MAX + 1));
    assertTrue(day.mayEndAt(utc + 23 * 3_600_000L));
    assertFalse(day.mayEndAt(utc + 43 * 3_600_000L));
    assertFalse(day.mayEndAt(Long.MAX_VALUE));
  }

  @Test
  void theLastYearHasAnEndButNoSuccessor() {
    Period last = Reset.YEARLY.periodOf(LocalDate.of(9999, 6, 1), 0);
    assertFalse(last.mayEndAt(0));
    assertThrows(IllegalArgumentException.class, last::next);
  }
}
