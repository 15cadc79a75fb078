package io.tidemark.tools;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.tidemark.server.Member;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Locale;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/**
 * Keeps {@code docs/operations/alerts.md} in step with the alert rules. Run it with {@code
 * -Dgolden.write=true} to regenerate the page.
 */
final class AlertsPageTest {
  private static final Path RULES = Path.of("../docker/prometheus/alerts.yaml");
  private static final Path PAGE = Path.of("../docs/operations/alerts.md");
  private static final String INTRODUCTION =
      """
      # Alerts

      <!-- AlertsPageTest generates this page from docker/prometheus/alerts.yaml. -->

      These are the alerts of [alerts.yaml](../../docker/prometheus/alerts.yaml), which has the condition of each. [Monitoring](monitoring.md#alerts) describes how to load them.
      In a notification, actual values replace placeholders such as NODE, N and DURATION. An alert for a [finding](../reference/cluster-api.md#findings) has its severity.
      """;

  private static final Member.Start NEVER_STARTED =
      config -> {
        throw new IllegalStateException("this test starts no node");
      };

  private static final Pattern LABEL = Pattern.compile("\\{\\{ \\$labels\\.(\\w+) }}");
  private static final Pattern FALLBACK =
      Pattern.compile("\\{\\{ if [^}]*}}(.*?)\\{\\{ else }}.*?\\{\\{ end }}");
  private static final Pattern ALERT = Pattern.compile("Tidemark[A-Z]\\w+");

  /** A page of the manual, with an optional anchor, or a comma and a heading. */
  private static final Pattern REFERENCE =
      Pattern.compile(
          "(?<path>docs/[\\w/-]+\\.md)(?<anchor>(?:#[\\w-]+)?)(?:, (?<heading>[A-Z][^.]*))?");

  /** A command with its options and placeholders. */
  private static final Pattern COMMAND =
      Pattern.compile(
          commandPattern(Tidemark.commandLine(NEVER_STARTED, Map.of()))
              + "(?: --[a-z-]+ \\w+| [A-Z]+\\b)*");

  @Test
  void thePageDescribesEveryAlert() throws IOException {
    String page =
        new YAMLMapper()
            .readTree(RULES.toFile()).findParents("alert").stream()
                .sorted(Comparator.comparing(rule -> text(rule, "/alert")))
                .map(AlertsPageTest::section)
                .collect(Collectors.joining("", INTRODUCTION, ""));
    assertFalse(page.contains("{{"), "an annotation has a template without a placeholder");
    if (Boolean.getBoolean("golden.write")) {
      Files.writeString(PAGE, page);
    }
    assertEquals(page, Files.readString(PAGE), "regenerate the page with -Dgolden.write=true");
  }

  private static String section(JsonNode rule) {
    return """

    ## %s

    **%s:** %s.

    **What to do:** %s
    """
        .formatted(
            text(rule, "/alert"),
            capitalized(
                text(rule, "/labels/severity").replace("{{ $labels.severity }}", "finding")),
            capitalized(markdown(text(rule, "/annotations/summary"))),
            markdown(text(rule, "/annotations/action")));
  }

  private static String capitalized(String text) {
    return Character.toUpperCase(text.charAt(0)) + text.substring(1);
  }

  private static String text(JsonNode rule, String pointer) {
    String text = rule.at(pointer).asString();
    assertFalse(text.isBlank(), rule.path("alert") + " lacks " + pointer);
    return text;
  }

  private static String markdown(String annotation) {
    String text =
        LABEL
            .matcher(FALLBACK.matcher(annotation).replaceAll("$1"))
            .replaceAll(label -> label.group(1).toUpperCase(Locale.ROOT))
            .replace("{{ $value | humanizeDuration }}", "DURATION")
            .replace("{{ $value | humanizePercentage }}", "N %")
            .replace("{{ $value | humanize }}", "N")
            .replace("{{ $value }}", "N");
    text = COMMAND.matcher(text).replaceAll("`$0`");
    text = ALERT.matcher(text).replaceAll(alert -> "[$0](" + anchor(alert.group()) + ")");
    return REFERENCE.matcher(text).replaceAll(AlertsPageTest::link);
  }

  private static String link(MatchResult reference) {
    Path target = Path.of("docs/operations").relativize(Path.of(reference.group("path")));
    String heading = reference.group("heading");
    return heading == null
        ? "[%s](%s%s)".formatted(target.getFileName(), target, reference.group("anchor"))
        : "[%s](%s%s)".formatted(heading, target, anchor(heading));
  }

  private static String anchor(String heading) {
    return "#" + heading.toLowerCase(Locale.ROOT).replaceAll("[^\\w -]", "").replace(' ', '-');
  }

  /** Returns a pattern for a command's name and as many subcommands as follow it. */
  private static String commandPattern(CommandLine command) {
    return command.getSubcommands().values().stream()
        .map(subcommand -> " " + commandPattern(subcommand))
        .collect(Collectors.joining("|", command.getCommandName() + "(?![\\w-])(?:", ")?"));
  }
}
