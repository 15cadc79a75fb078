package io.tidemark.template;

import static io.tidemark.property.Property.forAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.period.Period;
import io.tidemark.period.Reset;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Typed input resolves to an ID only if exactly one ID matches it. */
class TemplateSpellingTest {

  private static final String ORDER = "ORD-{date:yyyyMMdd}-{seq:8}-{check:luhn}";

  @ParameterizedTest
  @CsvSource({
    "{seq:8}, 1, 00000001",
    "{seq:8}, 0000000001, 00000001",
    "{seq}, 007, 7",
    "{seq:4:base58}, j, 111j",
    "{seq:6}{check:verhoeff}, 420, 0000420",
    "{opaque:8}, 1234567, 01234567",
    "{opaque:8}{check:luhn}, 12345674, 012345674",
    "INV-{seq:6:base32}, inv-oooola, INV-00001A",
    "INV-{seq:6:base32}, INV-OOOOIA, INV-00001A",
    "INV-{seq:6:base32}, inv 1a, INV-00001A",
    "INV-{seq:6:base32}, INV00001A, INV-00001A",
    "V-{opaque:8:base32}, v-k7qf2mxo, V-K7QF2MX0",
    "V-{opaque:8:base32}, V K7QF 2MX0, V-K7QF2MX0",
    "{opaque:8:base27}, K7QF-21MX, k7qf2lmx",
    "{opaque:8:base36}, k7qfolmx, K7QFOLMX",
    "{opaque:8:base58}, K7QF0mxy, K7QFomxy",
    "{seq:4:base16}, 2a, 002A",
    "{node}-{seq}, N1-007, n1-7",
    "{seq}@{epoch}, 42 3, 42@3",
    "DE{seq:10:base36}{check:mod97}, DEO0000000I619, DE000000001619"
  })
  void unambiguousInputIsResolved(String template, String typed, String id)
      throws MalformedTemplateException {
    assertEquals(Set.of(id), Template.compile(template, Reset.NONE).spellings(typed));
  }

  @ParameterizedTest
  @CsvSource({
    "ord-20261122-00000042-6",
    "0RD-2O261122-OOOOOO42-6",
    "ORD-20261122-42-6",
    "ORD 2026-11-22 00000042 6",
    "ord20261122000000426"
  })
  void aTemplatedIdIsReadInAnyCaseAndWithAnySeparators(String typed)
      throws MalformedTemplateException {
    assertEquals(
        Set.of("ORD-20261122-00000042-6"), Template.compile(ORDER, Reset.DAILY).spellings(typed));
  }

  @ParameterizedTest
  @CsvSource({
    "{opaque:8:base36}, K7QFlMXA", // an L in lower case, or a 1
    "{opaque:8:base58}, K7QFlmxy", // a 1, an i or an L
    "{seq}@{epoch}, 423" // 4@23 or 42@3
  })
  void ambiguousInputYieldsBothIds(String template, String typed)
      throws MalformedTemplateException {
    assertTrue(Template.compile(template, Reset.NONE).spellings(typed).size() > 1);
  }

  @ParameterizedTest
  @CsvSource({
    "{seq:8}, -5",
    "{seq:8}, 1001 1002",
    "{seq:8}, 100000000",
    "{seq:8}, ORD-5",
    "V-{opaque:8}, V-1234567", // which digit is missing?
    "{opaque:8:base32}, K7QFUMXA", // base 32 has no U
    "{seq:6}{check:verhoeff}, 421",
    "{seq:8}, ''"
  })
  void invalidInputYieldsNoId(String template, String typed) throws MalformedTemplateException {
    assertEquals(Set.of(), Template.compile(template, Reset.NONE).spellings(typed));
  }

  @Test
  void aWrongCheckStaysWrong() throws MalformedTemplateException {
    Template template = Template.compile(ORDER, Reset.DAILY);
    for (String typed : List.of("ORD-20261122-00000043-6", "ord-20261122-00000043-6")) {
      assertEquals(Set.of("ORD-20261122-00000043-6"), template.spellings(typed));
    }
    assertEquals(Set.of(), template.spellings("ORD-20261122-43-6"));
  }

  /** An ID typed in lower case, with O for 0 and l for 1, never resolves to only a different ID. */
  @Test
  void aMistypedIdResolvesToItselfOrIsAmbiguous() throws MalformedTemplateException {
    SplittableRandom random = new SplittableRandom(20_261_218);
    int read = 0;
    for (String text :
        List.of(
            "{seq:8}",
            "{seq:6:base32}",
            "INV/{seq:4+:base16}",
            "{seq:base32}",
            "V-{opaque:9:base32}",
            "{opaque:7:base36}{check:mod97}",
            "{node}.{seq:5}-{rand:3:base32}",
            "{seq:4}-{epoch}-{check:damm}")) {
      Template template = Template.compile(text, Reset.NONE);
      for (int i = 0; i < 300; i++) {
        String id = print(template, null, random);
        String typed = mistyped(id, random);
        Set<String> found = template.spellings(typed);
        assertTrue(found.size() != 1 || found.contains(id), () -> id + " as " + typed + found);
        read += found.size() == 1 ? 1 : 0;
      }
    }
    assertTrue(read > 1_200, "read only " + read);
  }

  private static String print(Template template, @Nullable Period period, SplittableRandom random) {
    long value = random.nextLong(Math.min(template.valueMax(), 1L << random.nextInt(1, 40)) + 1);
    return template.print(
        period, value, new FakeTemplateContext("n1", 3, random, template.valueMax()));
  }

  private static String mistyped(String id, SplittableRandom random) {
    String typed = random.nextBoolean() ? id.toLowerCase(Locale.ROOT) : id;
    boolean isLower = !typed.equals(id);
    return switch (random.nextInt(3)) {
      case 0 -> typed.replace('0', isLower ? 'o' : 'O');
      case 1 -> typed.replace("-", " ");
      default -> typed;
    };
  }

  @Test
  void anyTextIsReadInBoundedTimeAsIdsOfTheTemplate() {
    forAll(
        2_000,
        any -> {
          String text = any.text(256);
          for (String typed :
              List.of(text, "1".repeat(text.length()), "l1".repeat(text.length() / 2))) {
            for (String template : List.of(ORDER, "{date:yyyyMMdd}{seq:base36}")) {
              Template compiled = Template.compile(template, Reset.DAILY);
              for (String id : compiled.spellings(typed)) {
                assertTrue(compiled.read(id).isPresent(), id);
              }
            }
          }
        });
  }

  @Test
  void aNonexistentDateIsRejected() throws MalformedTemplateException {
    Template template = Template.compile("{date:yyyyMMdd}-{seq:4}", Reset.DAILY);
    Period period = Reset.DAILY.periodOf(LocalDate.of(2026, 2, 28), 0);
    assertEquals("20260228-0042", print42(template, period));
    assertEquals(Set.of("20260228-0042"), template.spellings("2026/02/28 42"));
    assertEquals(Set.of(), template.spellings("2026/02/29 42"));
  }

  private static String print42(Template template, Period period) {
    return template.print(
        period, 42, new FakeTemplateContext("n1", 3, new SplittableRandom(1), template.valueMax()));
  }
}
