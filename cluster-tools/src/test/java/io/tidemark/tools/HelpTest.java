package io.tidemark.tools;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.HelpCommand;
import picocli.CommandLine.Model.OptionSpec;

/** Tests the help text of every command. */
final class HelpTest {
  private static final int LINE_LENGTH_MAX = 120;

  private static List<CommandLine> all() {
    List<CommandLine> all = new ArrayList<>();
    addAll(
        Tidemark.commandLine(
            config -> {
              throw new IllegalStateException("nothing is started");
            },
            Map.of()),
        all);
    return all;
  }

  private static void addAll(CommandLine command, List<CommandLine> all) {
    boolean ours = !(command.getCommandSpec().userObject() instanceof HelpCommand);
    if (ours && !command.getCommandSpec().usageMessage().hidden()) {
      all.add(command);
      command.getSubcommands().values().forEach(sub -> addAll(sub, all));
    }
  }

  @Test
  void everyHelpHasAnExampleOfItsCommand() {
    List<CommandLine> all = all();
    assertTrue(all.size() > 30, () -> all.size() + " commands");
    for (CommandLine command : all) {
      String name = command.getCommandSpec().qualifiedName();
      String help = command.getUsageMessage();
      int example = Math.max(help.indexOf("\nExample:"), help.indexOf("\nExamples:"));
      assertTrue(example >= 0, () -> "no example in the help of " + name + ":\n" + help);
      assertTrue(help.indexOf(name, example) > 0, () -> "the example is another's: " + help);
      assertTrue(
          help.lines().allMatch(line -> line.length() <= LINE_LENGTH_MAX), () -> "wide: " + help);
      assertFalse(help.contains("\"null\""), () -> "a variable of the shell got lost: " + help);
    }
  }

  @Test
  void examplesAreNeverWrappedButProseIs() {
    int wide = 0;
    for (CommandLine command : all()) {
      int width = command.getUsageHelpWidth();
      List<String> printed = command.getUsageMessage(CommandLine.Help.Ansi.OFF).lines().toList();
      for (String line : command.getCommandSpec().usageMessage().footer()) {
        String text = line.replace("%%", "%");
        if (line.startsWith(" ")) {
          assertTrue(printed.contains(text), () -> "wrapped: " + text);
          wide += text.length() > width ? 1 : 0;
        } else {
          assertFalse(line.startsWith("tidemark "), () -> "indent this example: " + text);
          assertFalse(text.length() > width && printed.contains(text), () -> "wide: " + text);
        }
      }
    }
    assertTrue(wide > 0, "some examples are wider than the help text");
  }

  @Test
  void theRollingRestartExampleCanBeCopiedVerbatim() {
    String help = CommandRun.run("cluster", "rolling-restart", "--help").out();
    assertTrue(help.contains("'ssh \"${TIDEMARK_NODE_RAFT%:*}\" systemctl restart"), help);
  }

  @Test
  void everyCommandIsFoundByItsName() {
    for (CommandLine command : all()) {
      String[] path = command.getCommandSpec().qualifiedName().split(" ", -1);
      String[] arguments = Arrays.copyOfRange(path, 1, path.length + 1);
      arguments[path.length - 1] = "--help";
      assertEquals(command.getUsageMessage(), CommandRun.run(arguments).out());
    }
  }

  @Test
  void theTopLevelHelpListsEveryVisibleCommandOnceUnderAHeading() {
    String help = CommandRun.run("--help").out();
    for (CommandLine command : all()) {
      String[] path = command.getCommandSpec().qualifiedName().split(" ", -1);
      if (path.length == 2) {
        String row = "  " + path[1] + " ";
        assertEquals(1, help.lines().filter(line -> line.startsWith(row)).count(), path[1]);
      }
    }
    assertTrue(help.contains("\nSecurity:\n  access "), help);
    assertFalse(help.contains("\n  train "), help);
    assertTrue(CommandRun.run("cluster", "--help").out().contains("\nCommands:\n  status "));
  }

  @Test
  void namespacePutListsEveryFieldOfARule() {
    String help = CommandRun.run("namespace", "put", "--help").out();
    String fields =
        "kind description labels rendering prefix layout mode start step max range_size_min"
            + " range_size_max template reset zone year_starts late";
    for (String field : fields.split(" ", -1)) {
      assertTrue(help.contains("\n  " + field + "  "), field);
    }
  }

  @Test
  void helpAndUsageErrorsCoverAllCommands() {
    String all = CommandRun.run().out();
    assertTrue(all.contains("namespace") && all.contains("snapshot"), all);
    assertEquals(all, CommandRun.run("help").out());
    assertEquals(all, CommandRun.run("--help").out());
    assertEquals(
        CommandRun.run("cluster", "--help").out(), CommandRun.run("help", "cluster").out());
    assertTrue(CommandRun.run("generat").err().contains("tidemark generate"), "a proposal");
  }

  @Test
  void everyHelpIsPrintedOnStandardOutputAndSucceeds() {
    for (CommandLine command : all()) {
      String[] path = command.getCommandSpec().qualifiedName().split(" ", -1);
      String[] arguments = new String[path.length];
      System.arraycopy(path, 1, arguments, 0, path.length - 1);
      arguments[path.length - 1] = "--help";
      CommandRun help = CommandRun.run(arguments);
      assertEquals(0, help.exit(), help.err());
      assertTrue(help.out().startsWith("Usage: tidemark"), help.out());
    }
  }

  @Test
  void commonOptionsFollowACommandsOwn() {
    String[] help = CommandRun.run("generate", "--help").out().split("\nCommon options:\n", -1);
    assertTrue(help[0].contains("[COMMON OPTIONS]"), help[0]);
    for (String common :
        List.of("--endpoints", "--ca-certificate", "--api-key-file", "--tenant", "--output")) {
      assertFalse(help[0].contains(common), help[0]);
      assertTrue(help[1].contains(common), help[1]);
    }
    assertFalse(help[1].contains("--count"), help[1]);
  }

  @Test
  void everyVisibleOptionIsListedOnce() {
    for (CommandLine command : all()) {
      String help = command.getUsageMessage(CommandLine.Help.Ansi.OFF).split("\nExamples?:", 2)[0];
      for (OptionSpec option : command.getCommandSpec().options()) {
        String row = "(  -\\w, | {6})%s([=\\[ ].*)?".formatted(option.longestName());
        assertEquals(
            option.hidden() ? 0 : 1,
            help.lines().filter(line -> line.matches(row)).count(),
            () -> option.longestName() + " in " + help);
      }
    }
  }
}
