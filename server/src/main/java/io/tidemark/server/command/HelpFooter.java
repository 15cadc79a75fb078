package io.tidemark.server.command;

import picocli.CommandLine.Help;
import picocli.CommandLine.IHelpSectionRenderer;
import picocli.CommandLine.Model.UsageMessageSpec;

/**
 * Renders the footer of a help text. Indented lines are examples and are never wrapped, because a
 * shell would run each part of a wrapped example as a separate command. Other lines wrap as usual.
 */
final class HelpFooter implements IHelpSectionRenderer {

  @Override
  public String render(Help help) {
    UsageMessageSpec usage = help.commandSpec().usageMessage();
    StringBuilder text = new StringBuilder();
    for (String line : usage.footer()) {
      // A character takes two columns at most.
      int width = line.startsWith(" ") ? usage.width() + 2 * line.length() : usage.width();
      Help.join(
          help.ansi(),
          width,
          usage.adjustLineBreaksForWideCJKCharacters(),
          new String[] {line},
          text);
    }
    return text.toString();
  }
}
