package io.tidemark.template;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.period.Period;
import io.tidemark.period.Recurrence;
import io.tidemark.period.Reset;
import io.tidemark.period.YearStart;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Generates random templates, and searches the accepted ones for two (period, value) pairs that
 * print the same string. Running the search on rejected templates shows that it can find
 * collisions.
 */
@Tag("release")
class TemplateUniquenessTest {

  private static final int TEMPLATES = 20_000;
  private static final int IDS_PER_TEMPLATE = 200;

  /** Node names that resemble other tokens as closely as possible. */
  private static final List<String> NODES = List.of("1", "11", "1-1", "n", "n-1", "0", "2026");

  private static final List<String> PARTS =
      List.of(
          "-",
          "1",
          "0",
          "x",
          "A",
          "n",
          ".",
          "_",
          "{seq}",
          "{seq:2}",
          "{seq:1+}",
          "{seq:base36}",
          "{seq:2+:base32}",
          "{seq:3:base62}",
          "{seq:base58}",
          "{opaque:3}",
          "{opaque:2:base27}",
          "{opaque:2:base36}",
          "{date:yyyyMMdd}",
          "{date:yyyyMM}",
          "{date:yyyy}",
          "{date:MM}",
          "{date:dd}",
          "{date:HH}",
          "{date:yyyyDDD}",
          "{date:YYYY'W'ww}",
          "{date:Q}",
          "{date:uuuu-MM-dd'T'HH}",
          "{date:yyMMdd}",
          "{date:FF-ff}",
          "{date:ffff}",
          "{date:YYww}",
          "{node}",
          "{epoch}",
          "{rand:1}",
          "{rand:2:base36}",
          "{check:luhn}",
          "{check:mod97}",
          "{check:gs1}",
          "RF{check:rf}");

  private static final List<YearStart> YEAR_STARTS =
      List.of(YearStart.JANUARY_1, new YearStart(4, 1), new YearStart(4, 6), new YearStart(12, 28));

  private record Pair(@Nullable Period period, long value) {}

  @Test
  void noAcceptedTemplatePrintsAStringTwiceAndEachIsReadBack() {
    RandomGenerator random = new SplittableRandom(20_261_122);
    int accepted = 0;
    while (accepted < TEMPLATES) {
      String text = randomTemplate(random);
      Recurrence recurrence = randomRecurrence(random);
      try {
        Template template = Template.compile(text, recurrence);
        if (template.printsDocumentDate()) {
          continue; // See DocumentTemplatePropertiesTest.
        }
        accepted++;
        assertEquals(
            Optional.empty(),
            collision(template, recurrence, random),
            () -> text + " " + recurrence);
        assertReadBack(template, recurrence, random);
      } catch (MalformedTemplateException e) {
        assertFalse(String.valueOf(e.getMessage()).isBlank());
      }
    }
  }

  @Test
  void theSearchFindsCollisionsAmongRefusedTemplates() throws MalformedTemplateException {
    RandomGenerator random = new SplittableRandom(20_261_123);
    int found = 0;
    for (int i = 0; i < TEMPLATES; i++) {
      String text = randomTemplate(random);
      Recurrence recurrence = randomRecurrence(random);
      if (isRefusedForCollisions(text, recurrence)) {
        found += collision(unproven(text, recurrence), recurrence, random).isPresent() ? 1 : 0;
      }
    }
    assertTrue(found > 1_000, "found only " + found);
  }

  @ParameterizedTest
  @CsvSource({
    "{seq}{epoch}, NONE",
    "{node}{seq}, NONE",
    "{node}-{rand:1}-{seq}{epoch}, NONE",
    "{seq}, DAILY",
    "{date:yyyyMM}-{seq}, DAILY",
    "{date:yyyyMMdd}-{seq}, HOURLY",
    "{date:MMdd}-{seq}, DAILY",
    "{date:yyyy}-{seq}, WEEKLY"
  })
  void theSearchFindsTheCollisionInATemplateThatMustBeRefused(String text, Reset reset)
      throws MalformedTemplateException {
    Recurrence recurrence = Recurrence.of(reset);
    Template template = unproven(text, recurrence);
    boolean found = false;
    for (long seed = 0; seed < 500 && !found; seed++) {
      found = collision(template, recurrence, new SplittableRandom(seed)).isPresent();
    }
    assertTrue(isRefused(text, recurrence), "accepted " + text);
    assertTrue(found, "no collision found in " + text);
  }

  private static Template unproven(String text, Recurrence recurrence)
      throws MalformedTemplateException {
    return new Template(text, recurrence, TemplateParser.parse(text));
  }

  private static boolean isRefused(String text, Recurrence recurrence) {
    try {
      Template.compile(text, recurrence);
      return false;
    } catch (MalformedTemplateException e) {
      return true;
    }
  }

  /** Whether the template is rejected although it can be printed under the recurrence. */
  private static boolean isRefusedForCollisions(String text, Recurrence recurrence) {
    return isRefused(text, recurrence)
        && (text.contains("{seq") || text.contains("{opaque"))
        && (recurrence.reset() != Reset.NONE || !text.contains("{date"));
  }

  private static String randomTemplate(RandomGenerator random) {
    StringBuilder text = new StringBuilder();
    int parts = random.nextInt(1, 7);
    for (int i = 0; i < parts; i++) {
      text.append(PARTS.get(random.nextInt(PARTS.size())));
    }
    return text.toString();
  }

  private static Recurrence randomRecurrence(RandomGenerator random) {
    return new Recurrence(
        List.of(Reset.values()).get(random.nextInt(Reset.values().length)),
        YEAR_STARTS.get(random.nextInt(YEAR_STARTS.size())));
  }

  /** Returns two pairs that print the same string, if the search finds any. */
  private static Optional<String> collision(
      Template template, Recurrence recurrence, RandomGenerator random) {
    Map<String, Pair> printed = new HashMap<>();
    List<@Nullable Period> periods = periods(template, recurrence, random);
    for (int i = 0; i < IDS_PER_TEMPLATE; i++) {
      Pair pair = pair(template, periods, random);
      String id = template.printMasked(pair.period(), pair.value(), context(template, random));
      Pair other = printed.putIfAbsent(id, pair);
      if (other != null && !other.equals(pair)) {
        return Optional.of("%s: %s and %s".formatted(id, other, pair));
      }
    }
    return Optional.empty();
  }

  private static void assertReadBack(
      Template template, Recurrence recurrence, RandomGenerator random) {
    for (int i = 0; i < 5; i++) {
      Pair pair = pair(template, periods(template, recurrence, random), random);
      FakeTemplateContext context = context(template, random);
      String id = template.print(pair.period(), pair.value(), context);
      PrintedId read = template.read(id).orElseThrow(() -> new AssertionError(template + " " + id));
      assertEquals(Optional.ofNullable(pair.period()), read.period());
      long number = template.isOpaque() ? context.permuted(pair.value()) : pair.value();
      assertEquals(number, read.number());
      assertTrue(read.check() != PrintedId.Check.INVALID);
      read.node().ifPresent(node -> assertEquals(context.node(), node));
    }
  }

  private static Pair pair(
      Template template, List<@Nullable Period> periods, RandomGenerator random) {
    long few = Math.min(template.valueMax(), random.nextInt(20) == 0 ? 5_000_000 : 130);
    return new Pair(
        periods.get(random.nextInt(periods.size())), few == 0 ? 0 : random.nextLong(few + 1));
  }

  private static List<@Nullable Period> periods(
      Template template, Recurrence recurrence, RandomGenerator random) {
    List<@Nullable Period> periods = new ArrayList<>();
    if (recurrence.reset() == Reset.NONE) {
      periods.add(null);
      return periods;
    }
    LocalDate day = LocalDate.of(2026, 1, 1).plusDays(random.nextInt(1_500));
    Period period = recurrence.periodOf(day, random.nextInt(24));
    periods.add(period);
    periods.add(period.next());
    periods.add(recurrence.periodOf(day.plusYears(1), period.hour()));
    periods.add(recurrence.periodOf(day.plusYears(100), period.hour()));
    periods.add(recurrence.periodOf(day.plusDays(1), period.hour()));
    periods.add(recurrence.periodOf(day, (period.hour() + 12) % 24));
    periods.removeIf(other -> other != null && !template.prints(other));
    return periods;
  }

  private static FakeTemplateContext context(Template template, RandomGenerator random) {
    return new FakeTemplateContext(
        NODES.get(random.nextInt(NODES.size())),
        random.nextInt(1, 25),
        random,
        template.valueMax());
  }
}
