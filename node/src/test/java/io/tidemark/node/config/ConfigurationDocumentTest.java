package io.tidemark.node.config;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * Keeps the tables of {@code docs/reference/configuration.md} in step with the code. With {@code
 * -Dgolden.write=true}, it regenerates the variable, default and range of each row. The last column
 * is prose, which starts as a new setting's help.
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
  void variablesDefaultsAndRangesMatchTheCode() throws IOException {
    Map<String, String> generated = new HashMap<>();
    for (Setting<?> setting : Settings.all()) {
      generated.put(
          setting.path(),
          "| `%s` | `%s` | %s |".formatted(setting, setting.variable(), defaultOf(setting)));
    }
    for (Limit limit : Limit.values()) {
      Setting<?> key = Settings.of(limit);
      generated.put(
          key.path(),
          "| `%s` | %s | %d to %d |".formatted(key, defaultOf(key), limit.min(), limit.max()));
    }
    String page =
        ROW.matcher(withMissingRows(Files.readString(DOCUMENT)))
            .replaceAll(row -> {
              String cells = requireNonNull(generated.get(row.group(1)), row.group(1));
              return Matcher.quoteReplacement(cells + row.group(2));
            });
    if (Boolean.getBoolean("golden.write")) {
      Files.writeString(DOCUMENT, page);
    }
    assertEquals(page, Files.readString(DOCUMENT), "regenerate the page with -Dgolden.write=true");
  }

  @Test
  void flagsAndTheVariablesOfLimitsFollowTheStatedPatterns() throws IOException {
    String page = Files.readString(DOCUMENT);
    Setting<?> limit = Settings.of(Limit.HOLD_MILLIS_MAX);
    for (String example :
        List.of(Settings.PEER_TLS_MODE.flag(), limit.flag() + "=30000", limit.variable())) {
      assertTrue(page.contains("`" + example + "`"), example);
    }
    for (Setting<?> setting : Settings.all()) {
      String path = setting.path();
      if (setting.isLimit()) {
        String name = path.substring("limits.".length());
        assertEquals("--limit " + name, setting.flag());
        assertEquals("TIDEMARK_LIMITS_" + name.toUpperCase(Locale.ROOT), setting.variable());
      } else {
        assertEquals("--" + path.replaceAll("[._]", "-"), setting.flag());
      }
    }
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

  private static String defaultOf(Setting<?> setting) {
    String text = setting.defaultText();
    if (text.isEmpty()) {
      return setting.unsetMeaning();
    }
    return text.matches("-?\\d+") ? text : "`" + text + "`";
  }
}
