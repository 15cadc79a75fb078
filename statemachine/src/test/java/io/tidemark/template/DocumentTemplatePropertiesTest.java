package io.tidemark.template;

import static io.tidemark.property.Property.forAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.period.Period;
import io.tidemark.period.Recurrence;
import io.tidemark.period.Reset;
import io.tidemark.period.YearStart;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Random templates with series, document dates and any script, and pairs of them. */
class DocumentTemplatePropertiesTest {

  private static final List<String> VALUES =
      List.of("{seq}", "{seq:1}", "{seq:2}", "{seq:3}", "{seq:2+}", "{seq:2:base36}");

  private static final List<String> PARTS =
      List.of("-", "/", "/", " ", "1", "0", "A", "Π", "𠮷", "{series}", "{series}", "{epoch}");

  private static final List<String> DATES =
      List.of(
          "yyyy",
          "yy",
          "MM",
          "M",
          "d",
          "dd",
          "DDD",
          "Q",
          "HH",
          "YYYY",
          "ww",
          "FF",
          "ffff",
          "yyyyMM",
          "M/yy",
          "d.M.yyyy",
          "YYww",
          "yyDDD");

  /** Series that resemble other tokens. */
  private static final List<String> SERIES = List.of("1", "11", "0", "A", "a", "A1", "1-1", "-");

  private static final List<YearStart> YEAR_STARTS =
      List.of(YearStart.JANUARY_1, new YearStart(4, 1), new YearStart(4, 6), new YearStart(12, 28));

  /** What a text must determine. */
  private record Identity(Optional<String> series, Optional<Period> period, long value) {

    static Identity of(PrintedId id) {
      return new Identity(id.series(), id.period(), id.number());
    }
  }

  private record Document(Identity identity, LocalDateTime date, String id) {}

  /** Reading is a function of the text, so this also shows that no text has two identities. */
  @Test
  void theTextDeterminesSeriesPeriodAndValue() {
    forAll(
        1_500,
        any -> {
          Random random = new Random(any.seed());
          Recurrence recurrence = recurrence(random);
          Template template = template(random, recurrence);
          for (int i = 0; i < 10; i++) {
            Document document = document(template, recurrence, random);
            String what = "%s, %s: %s".formatted(template, recurrence, document);
            PrintedId read =
                template.read(document.id()).orElseThrow(() -> new AssertionError(what));
            assertEquals(document.identity(), Identity.of(read), what);
            assertEquals(Set.of(document.id()), template.spellings(document.id()), what);
            assertEquals(template.printsDocumentDate(), read.date().isPresent(), what);
            read.date()
                .ifPresent(earliest -> {
                  assertFalse(earliest.isAfter(document.date()), what);
                  assertTrue(template.printsSameDate(earliest, document.date()), what);
                  assertEquals(document.id(), print(template, document.identity(), earliest), what);
                });
          }
        });
  }

  @Test
  void aSuccessorNeverGivesAnOldTextAnotherMeaning() {
    forAll(
        1_500,
        any -> {
          Random random = new Random(any.seed());
          Recurrence recurrence =
              random.nextBoolean() ? Recurrence.of(Reset.NONE) : recurrence(random);
          Template former = template(random, recurrence);
          String changed =
              former
                  .text()
                  .replaceFirst(
                      "\\{seq[^}]*}",
                      pick(random, PARTS.subList(4, 7)).repeat(random.nextInt(2))
                          + pick(random, VALUES));
          Template next = compile(changed, recurrence);
          if (next == null || random.nextInt(4) == 0) {
            next = template(random, recurrence);
          }
          assertTrue(former.canFollow(former));
          for (int i = 0; i < 10; i++) {
            Document old = document(former, recurrence, random);
            Optional<PrintedId> read = next.read(old.id());
            if (read.isPresent()) {
              String what = "%s after %s: %s".formatted(next, former, old);
              assertTrue(next.overlaps(former), what);
              assertTrue(
                  !next.canFollow(former) || Identity.of(read.get()).equals(old.identity()), what);
            }
          }
        });
  }

  @Test
  void aDamagedTextIsReadAsAnotherIdOrNotAtAll() {
    forAll(
        500,
        any -> {
          Random random = new Random(any.seed());
          Recurrence recurrence = recurrence(random);
          Template template = template(random, recurrence);
          Document document = document(template, recurrence, random);
          StringBuilder damaged = new StringBuilder(document.id());
          damaged.insert(
              random.nextInt(damaged.length() + 1), pick(random, List.of("0", "9", " ", "π")));
          template
              .spellings(damaged.toString())
              .forEach(id -> assertTrue(template.read(id).isPresent()));
          assertNotEquals(
              template.read(document.id()),
              template.read(damaged.toString()).filter(id -> id.epoch().isEmpty()));
        });
  }

  private static Document document(Template template, Recurrence recurrence, Random random) {
    // Half of the dates are near the start of a calendar or fiscal year.
    YearStart start = random.nextBoolean() ? YearStart.JANUARY_1 : recurrence.yearStart();
    LocalDateTime date =
        LocalDateTime.of(random.nextInt(2003, 2097), start.month(), start.day(), 0, 0)
            .plusHours(random.nextBoolean() ? random.nextInt(-200, 200) : random.nextInt(8_760));
    Identity identity =
        new Identity(
            Optional.of(pick(random, SERIES)).filter(_ -> template.hasSeries()),
            recurrence.reset() == Reset.NONE
                ? Optional.empty()
                : Optional.of(recurrence.periodOf(date.toLocalDate(), date.getHour())),
            random.nextLong(Math.min(template.valueMax(), 130) + 1));
    return new Document(identity, date, print(template, identity, date));
  }

  private static String print(Template template, Identity identity, LocalDateTime date) {
    return template.print(
        identity.period().orElse(null),
        identity.value(),
        new FakeDocumentContext(identity.series().orElse(null), date, 0));
  }

  private static Template template(Random random, Recurrence recurrence) {
    while (true) {
      List<String> parts = new ArrayList<>(List.of(pick(random, VALUES)));
      for (int i = random.nextInt(4); i > 0; i--) {
        parts.add(pick(random, PARTS));
      }
      for (int i = random.nextInt(4); i > 0; i--) {
        parts.add("{date:%s}".formatted(pick(random, DATES)));
      }
      Collections.shuffle(parts, random);
      Template template = compile(String.join("", parts), recurrence);
      if (template != null) {
        return template;
      }
    }
  }

  private static @Nullable Template compile(String text, Recurrence recurrence) {
    try {
      return Template.compile(text, recurrence);
    } catch (MalformedTemplateException e) {
      return null;
    }
  }

  private static Recurrence recurrence(Random random) {
    return new Recurrence(pick(random, List.of(Reset.values())), pick(random, YEAR_STARTS));
  }

  private static <T> T pick(Random random, List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
