package io.tidemark.tools;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.tidemark.server.Member;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/**
 * Keeps {@code docs/reference/commands.md} in step with the help texts. Run it with {@code
 * -Dgolden.write=true} to regenerate the page.
 */
final class CommandsPageTest {
  private static final Path PAGE = Path.of("../docs/reference/commands.md");
  private static final Pattern SENTENCE_END = Pattern.compile("(?<=\\.)\\s");
  private static final String INTRODUCTION =
      """
      # Commands

      <!-- CommandsPageTest generates this page from the help texts. -->

      Add `--help` to any command or subcommand for what it does, its options and examples.

      An empty option or argument is a usage error, so that an unset variable in `--tenant "$CUSTOMER"` can't select another tenant.
      It is accepted only where it has a meaning, as in a reason, a search or an open date range. An empty `TIDEMARK_TENANT` counts as unset.

      """;

  private static final Member.Start NEVER_STARTED =
      config -> {
        throw new IllegalStateException("this test starts no node");
      };

  @Test
  void thePageListsEveryCommand() throws IOException {
    StringBuilder page = new StringBuilder(INTRODUCTION);
    for (CommandLine command : visibleSubcommands(Tidemark.commandLine(NEVER_STARTED, Map.of()))) {
      CommandSpec spec = command.getCommandSpec();
      page.append("- `%s`: %s\n".formatted(spec.qualifiedName(), summary(spec.usageMessage())));
      List<String> below = namesBelow(command);
      if (!below.isEmpty()) {
        page.append("  - `%s`\n".formatted(String.join("`, `", below)));
      }
    }
    if (Boolean.getBoolean("golden.write")) {
      Files.writeString(PAGE, page);
    }
    assertEquals(
        page.toString(), Files.readString(PAGE), "regenerate the page with -Dgolden.write=true");
  }

  private static List<CommandLine> visibleSubcommands(CommandLine parent) {
    // A command is listed once more for each of its aliases.
    return parent.getSubcommands().values().stream()
        .distinct()
        .filter(command -> !command.getCommandSpec().usageMessage().hidden())
        .filter(command -> !command.getCommandSpec().helpCommand())
        .toList();
  }

  private static List<String> namesBelow(CommandLine parent) {
    List<String> names = new ArrayList<>();
    for (CommandLine command : visibleSubcommands(parent)) {
      names.add(command.getCommandName());
      namesBelow(command).forEach(name -> names.add(command.getCommandName() + " " + name));
    }
    return names;
  }

  /** Returns the first sentence of a command's help. */
  private static String summary(UsageMessageSpec usage) {
    String[] lines = usage.header().length > 0 ? usage.header() : usage.description();
    String text = String.join(" ", lines).replace("%n", " ").replace("%%", "%").strip();
    return SENTENCE_END.split(text, 2)[0];
  }
}
