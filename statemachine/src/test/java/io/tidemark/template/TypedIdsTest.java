package io.tidemark.template;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.period.Reset;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TypedIdsTest {

  @ParameterizedTest
  @CsvSource({
    "'', 0017, 17",
    "'', '1,017', 1017",
    "{seq:4}, 17, 0017",
    "{seq:4}, 17.0, 0017",
    "{date:yyyy}-{seq:4}, 2026-10, 2026-0010",
    "{date:yyyy}.{seq:3}, 2026.100, 2026.100",
    "{date:yyyy}.{seq:3+}, =\"2026.1000\", 2026.1000",
    "R{date:yyyy}.{seq:3}, r2026.1, R2026.001",
    "{series}-{seq:4}, NEW-17, NEW-0017",
    "{series}-{seq:4}, A1-17, A1-0017",
    "{series}-{seq:4}, INV-2026-17, INV-2026-0017",
    "{series}-{seq:4}, inv-0017, inv-0017",
    "{series}-{seq:4}, OAK-0002-0001, OAK-0002-0001",
    "{series}/{seq:4}, INV 7, INV/0007"
  })
  void aTextWithOneReadingIsThatId(String template, String text, String id) throws Exception {
    assertEquals(id, reader(template).read(text).id());
  }

  @ParameterizedTest
  @CsvSource({
    "'', 1.000, can mean 1000 or 1;, true",
    "'', 99999999999999999999, is not a whole number, false",
    "{date:yyyy}.{seq:3}, 2026.1, can mean 2026.001 or 2026.100;, true",
    "{date:yyyy}.{seq:3+}, 2026.10, can mean 2026.010 or 2026.100;, true",
    "{date:yyyy}.{seq:3}, 2026.01, can mean 2026.001 or 2026.010;, true",
    "{date:yyyy}.{seq:3}, 2026.0100, can mean 2026.100 or 2026.010;, true",
    "{series}-{seq:4}, OAK-0002-1, can mean OAK-0002 with a suffix, true",
    "{series}-{seq:4}, OAK-2-1, can mean OAK-2 with a suffix, true",
    "{series}-{seq:4}, OAK-0002/1, can mean OAK-0002 with a suffix, true",
    "{series}-{seq:4}, OAK-0002R1, does not fit, true",
    "{series}-{seq:4}, inv-17, differs only in case from INV, true",
    "{series}-{seq:4}, TOTAL, does not fit, false",
    "{seq:6}{check:verhoeff}, 0000421, has wrong check digits, true"
  })
  void aDoubtfulTextIsRefused(String template, String text, String why, boolean resemblesId) {
    var refusal = assertThrows(UnreadableIdException.class, () -> reader(template).read(text));

    assertTrue(refusal.getMessage().contains(why), refusal.getMessage());
    assertEquals(resemblesId, refusal.resemblesId());
  }

  @Test
  void anIdOfAFormerTemplateIsNotRespelled() throws Exception {
    TypedIds ids = reader("A-{seq:6}", "A-{seq:4}");

    assertEquals(1, ids.read("A-0017").templateIndex());
    assertEquals(0, ids.read("A-000017").templateIndex());
    assertThrows(UnreadableIdException.class, () -> ids.read("A-17"));
  }

  private static TypedIds reader(String... texts) throws MalformedTemplateException {
    List<Template> templates = new ArrayList<>();
    for (String text : texts) {
      if (!text.isEmpty()) {
        templates.add(Template.compile(text, text.contains("date") ? Reset.YEARLY : Reset.NONE));
      }
    }
    return new TypedIds(
        templates,
        series -> Stream.of("INV", "INV-2026").filter(series::equalsIgnoreCase).findFirst());
  }
}
