package io.tidemark.tools.definitions;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.http.api.definition.Definition;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DefinitionsFileTest {
  private static final String SAMPLE =
      """
      x-invoice: &invoice
        kind: sequence
        template: ${seq}
        start: 5
      tenants:
        acme:
          limits: {ids_per_day: 1000}
          namespaces:
            2026:
              <<: *invoice
              start: 9007199254740992
              allowed_series: [01, NO, é]
              closed_through: 2026-12-31
              chronological: True
      token_issuers:
        ci:
          grants:
            - role: reader
            - namespaces: [a]
              role: issuer
      """;

  private static final List<String> PIECES =
      List.of(
          ": ", "- ", "\n", " ", "\t", "\"", "'", "{", "}", "[", "]", "&a ", "*a", "<<", "!", "#",
          "---", "\\", "|", "?", "~", "1", "0x1", "1e3", "true", "${A}", "é", "😀", "\u0085",
          "\u2028", "\r", "\u0000", "%", "!!int ", "\\u", "<<: ");

  @Test
  void valuesKeepTheirMeaningAndAnchorsAreResolved() throws Exception {
    DefinitionsFile file = read(SAMPLE.getBytes(UTF_8));
    assertEquals(
        List.of("tenant acme", "namespace acme/2026", "token issuer ci"),
        file.entries().stream().map(entry -> entry.subject().toString()).toList());
    assertEquals(
        Map.of(
            "kind",
            "sequence",
            "template",
            "${seq}",
            "start",
            1L << 53,
            "allowed_series",
            List.of("01", "NO", "é"),
            "closed_through",
            "2026-12-31",
            "chronological",
            true),
        file.entries().get(1).fields().plain());
  }

  @Test
  void aFieldOfAnErrorHasItsLineOrThatOfItsObject() throws Exception {
    var entries = read(SAMPLE.getBytes(UTF_8)).entries();
    assertEquals(7, entries.get(0).fields().lineOf("limits.ids_per_day"));
    assertEquals(3, entries.get(1).fields().lineOf("template"));
    assertEquals(9, entries.get(1).fields().lineOf("prefix"));
    assertEquals(20, entries.get(2).fields().lineOf("grants[1].role"));
  }

  @Test
  void aFileFromWindowsReadsTheSame() throws Exception {
    assertEquals(
        read(SAMPLE.getBytes(UTF_8)).entries(),
        read(SAMPLE.replace("\n", "\r\n").getBytes(UTF_16)).entries());
    assertEquals(
        "ids.yaml:12: there is a character that is not in UTF-8; save the file as UTF-8",
        mistake(SAMPLE.getBytes(ISO_8859_1)));
  }

  @Test
  void jsonMayBeIndentedWithTabs() throws Exception {
    String json = "{\n\t\"tenants\":\t{\n\t\t\"a\": {\"limits\":{\"x\":\"\\/\"}}\n\t}\n}\n";
    assertEquals(
        Map.of("limits", Map.of("x", "/")),
        read(json.getBytes(UTF_8)).entries().getFirst().fields().plain());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          ``                                       | 1 | must have 'tenants:'
          namespaces:/  a: {}                      | 1 | namespaces is not a section
          tenants:/  - a                           | 1 | not a list
          tenants:/  Acme: {}                      | 2 | 'Acme' is not a valid name
          tenants:/  a: {}/  a: {}                 | 3 | a is also on line 2
          tenants:/  a:/    namespaces:/      b:   | 4 | namespace a/b must have its
          tenants:/  a:/\tlimits: {}               | 3 | use spaces
          tenants:/  a:/    b: 1/   c: 2           | 4 | check the indentation
          tenants:/  a:/    b: {date}-{seq}        | 3 | put text in quotes
          tenants:/  a:/    b: "x/    c: 1         | 3 | never closes
          tenants:/  a:/    b: !env X              | 3 | the tag !env is not supported
          tenants:/  a: *b                         | 2 | undefined alias b
          tenants: &t/  a: *t                      | 2 | an alias contains itself
          tenants: {}/---/tenants: {}              | 3 | a second document
          """)
  void aMistakeGetsItsLineAndCause(String lines, int line, String cause) {
    String mistake = mistake(lines.replace('/', '\n').getBytes(UTF_8));
    assertTrue(mistake.startsWith("ids.yaml:" + line + ": ") && mistake.contains(cause), mistake);
  }

  @Test
  void aliasesCannotMultiplyAFileWithoutEnd() {
    StringBuilder text = new StringBuilder("x-0: &a0 [1]\n");
    for (int i = 1; i < 12; i++) {
      text.append("x-%d: &a%d [%s]\n".formatted(i, i, ("*a" + (i - 1) + ",").repeat(9)));
    }
    assertTrue(mistake(text.toString().getBytes(UTF_8)).contains("more than"));
    assertTrue(mistake("[".repeat(50_000).getBytes(UTF_8)).contains("nested too deeply"));
  }

  @Test
  void aDamagedFileIsReadOrGetsALine() throws IOException {
    Random random = new Random(1);
    for (int i = 0; i < 2_000; i++) {
      int at = random.nextInt(SAMPLE.length() - 3);
      String text =
          SAMPLE.substring(0, at) + text(random) + SAMPLE.substring(at + random.nextInt(4));
      try {
        read(text.getBytes(UTF_8));
      } catch (DefinitionsException e) {
        assertTrue(e.failure().lines().get(1).matches("(?s)ids.yaml:[1-9]\\d*: .+"), text);
      }
    }
  }

  @Test
  void anyTextIsReadAsItWasExported() throws Exception {
    Random random = new Random(2);
    for (int i = 0; i < 1_000; i++) {
      Map<String, Object> fields =
          Map.of(
              "description",
              "x".repeat(i % 2 == 0 ? 0 : 930 + i % 64) + text(random),
              "labels",
              Map.of(text(random), text(random)));
      var definitions = List.of(new Definition("namespace", "1e3", "010", fields));
      for (String text : List.of(Export.yaml(definitions), Export.json(definitions))) {
        var entry = read(text.getBytes(UTF_8)).entries().getLast();
        assertEquals("namespace 1e3/010", entry.subject().toString());
        assertEquals(fields, entry.fields().plain(), text);
      }
    }
  }

  /** The YAML library reads 1,024 chars at a time, and an emoji takes two. */
  @Test
  void anEmojiIsReadAtAnyPosition() throws Exception {
    for (int length = 950; length < 1_030; length++) {
      Map<String, Object> fields = Map.of("description", "x".repeat(length) + "😀");
      String text = Export.yaml(List.of(new Definition("namespace", "shop", "orders", fields)));
      assertEquals(fields, read(text.getBytes(UTF_8)).entries().getLast().fields().plain());
    }
  }

  private static String text(Random random) {
    return Stream.generate(() -> PIECES.get(random.nextInt(PIECES.size())))
        .limit(random.nextInt(4))
        .collect(Collectors.joining());
  }

  private static DefinitionsFile read(byte[] bytes) throws IOException, DefinitionsException {
    return DefinitionsFile.read("ids.yaml", new ByteArrayInputStream(bytes));
  }

  private static String mistake(byte[] bytes) {
    return assertThrows(DefinitionsException.class, () -> read(bytes)).failure().lines().get(1);
  }
}
