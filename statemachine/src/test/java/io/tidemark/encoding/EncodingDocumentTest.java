package io.tidemark.encoding;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.ParameterizedType;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks that the specification has every stored name. */
class EncodingDocumentTest {

  @Test
  void everyCommandAndItsPartsAreSpecified() throws IOException {
    String entries = section("encoding.md", "Entries");
    for (Union<?> union :
        List.of(
            CommandEncoding.commands(),
            CommandEncoding.owners(),
            CommandEncoding.preconditions(),
            RuleEncoding.forms())) {
      assertMentions(entries, "[\"", union.names(), "\"");
    }
  }

  @Test
  void everyOutcomeIsSpecified() throws IOException {
    assertMentions(
        section("encoding.md", "Replies"), "[\"", OutcomeEncoding.outcomes().names(), "\"");
  }

  @Test
  void everyTableIsSpecified() throws IOException {
    List<String> names = Schema.CURRENT.tables().stream().map(table -> table.id().name()).toList();
    assertMentions(section("tables.md", "Keys and records"), "\n| ", names, " |");
  }

  @Test
  @SuppressWarnings("unchecked") // Each codec gets the constants of its own type argument.
  void everyEnumConstantIsSpecified() throws IOException, IllegalAccessException {
    List<String> names = new ArrayList<>();
    for (Field field : EnumEncoding.class.getDeclaredFields()) {
      if (field.getGenericType() instanceof ParameterizedType type) {
        Codec<Object> codec = (Codec<Object>) field.get(null);
        for (Object constant : ((Class<?>) type.getActualTypeArguments()[0]).getEnumConstants()) {
          names.add(Codec.TEXT.decode("a name", codec.encode(constant)));
        }
      }
    }
    assertMentions(page("encoding.md") + page("tables.md"), "\"", names, "\"");
  }

  private static void assertMentions(
      String text, String before, Collection<String> names, String after) {
    assertFalse(names.isEmpty());
    assertEquals(
        List.of(), names.stream().filter(name -> !text.contains(before + name + after)).toList());
  }

  private static String section(String file, String heading) throws IOException {
    String page = page(file);
    int start = page.indexOf("## " + heading);
    return page.substring(start, page.indexOf("\n## ", start));
  }

  private static String page(String file) throws IOException {
    return Files.readString(Path.of("..", "docs", "internals", file));
  }
}
