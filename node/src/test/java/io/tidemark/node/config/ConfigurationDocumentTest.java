package io.tidemark.node.config;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * Keeps the tables of {@code docs/reference/configuration.md} in step with the code. With {@code
 * -Dgolden.write=true}, it regenerates the flag, variable, default and range of each row. The last
 * column is prose, which starts as a new setting's help.
 */
final class ConfigurationDocumentTest {
  private static final Path DOCUMENT = Path.of("..", "docs", "reference", "configuration.md");

  private static final Pattern ROW = Pattern.compile("(?m)^\\| `([a-z_.]+)` \\|.*?( [^|\n]+ \\|)$");

  @Test
  void theTablesListExactlyTheExistingSettings() throws IOException {
    assertEquals(
        Settings.all().stream().map(Setting::toString).sorted().toList(),
        ROW.matcher(Files.readString(DOCUMENT))
            .results()
            .map(row -> row.group(1))
            .sorted()
            .toList());
  }

  @Test
  void flagsVariablesDefaultsAndRangesMatchTheCode() throws IOException {
    Map<String, String> generated = new HashMap<>();
    Settings.all().forEach(setting -> generated.put(setting.path(), cells(setting)));
    for (Limit limit : Limit.values()) {
      Setting<?> key = Settings.of(limit);
      String range = " %d to %d |".formatted(limit.min(), limit.max());
      generated.put(key.toString(), cells(key) + range);
    }
    String page =
        ROW.matcher(withMissingRows(Files.readString(DOCUMENT)))
            .replaceAll(
                row -> {
                  String cells = requireNonNull(generated.get(row.group(1)), row.group(1));
                  return Matcher.quoteReplacement(cells + row.group(2));
                });
    if (Boolean.getBoolean("golden.write")) {
      Files.writeString(DOCUMENT, page);
    }
    assertEquals(page, Files.readString(DOCUMENT), "regenerate the page with -Dgolden.write=true");
  }

  /** Inserts the row of each undocumented setting after that of the setting before it. */
  private static String withMissingRows(String text) {
    StringBuilder page = new StringBuilder(text);
    int end = 0;
    for (Setting<?> setting : Settings.all()) {
      String start = "| `%s` |".formatted(setting);
      if (page.indexOf("\n" + start) < 0) {
        page.insert(end, "\n%s %s |".formatted(start, setting.voterHelp().text()));
      }
      end = page.indexOf("\n", page.indexOf("\n" + start) + 1);
    }
    return page.toString();
  }

  private static String cells(Setting<?> setting) {
    String text = setting.defaultText();
    String literal = text.matches("-?\\d+") ? text : "`" + text + "`";
    return "| `%s` | `%s` | `%s` | %s |"
        .formatted(
            setting,
            setting.flag(),
            setting.variable(),
            text.isEmpty() ? setting.unsetMeaning() : literal);
  }
}
