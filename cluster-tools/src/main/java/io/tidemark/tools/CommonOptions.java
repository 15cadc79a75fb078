package io.tidemark.tools;

import io.tidemark.tools.client.ClientOptions;
import java.lang.reflect.Field;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.IHelpSectionRenderer;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/** Lists the {@link ClientOptions} apart from a command's own options in its help. */
final class CommonOptions {

  private CommonOptions() {}

  /** Changes the help of a command and of the subcommands that it has so far. */
  static void listApartIn(CommandLine command) {
    OptionSpec endpoints = command.getCommandSpec().findOption("--endpoints");
    if (endpoints != null && isCommon(endpoints)) {
      Map<String, IHelpSectionRenderer> sections = command.getHelpSectionMap();
      sections.put(UsageMessageSpec.SECTION_KEY_SYNOPSIS, ClientHelp.SYNOPSIS);
      sections.put(UsageMessageSpec.SECTION_KEY_OPTION_LIST, ClientHelp.OPTIONS);
    }
    command.getSubcommands().values().forEach(CommonOptions::listApartIn);
  }

  private static boolean isCommon(OptionSpec option) {
    return option.usageHelp()
        || (option.userObject() instanceof Field field
            && field.getDeclaringClass() == ClientOptions.class);
  }

  /** The sections that differ from picocli's. */
  private enum ClientHelp implements IHelpSectionRenderer {
    SYNOPSIS,
    OPTIONS;

    @Override
    public String render(Help help) {
      return switch (this) {
        case SYNOPSIS -> new ShortSynopsis(help).synopsis(help.synopsisHeadingLength());
        case OPTIONS ->
            list(help, false)
                + help.optionListGroupSections()
                + help.createHeading("%nCommon options:%n")
                + list(help, true);
      };
    }

    private static String list(Help help, boolean common) {
      List<OptionSpec> inSections =
          help.optionSectionGroups().stream()
              .flatMap(group -> group.allOptionsNested().stream())
              .toList();
      return help.optionListExcludingGroups(
          help.commandSpec().options().stream()
              .filter(option -> !option.hidden() && !inSections.contains(option))
              .filter(option -> isCommon(option) == common)
              .toList());
    }
  }

  /** Has one placeholder for all common options. */
  private static final class ShortSynopsis extends Help {
    ShortSynopsis(Help help) {
      super(help.commandSpec(), help.colorScheme());
    }

    @Override
    protected Ansi.Text createDetailedSynopsisOptionsText(
        Collection<ArgSpec> done,
        List<OptionSpec> options,
        Comparator<OptionSpec> order,
        boolean clusterFlags) {
      List<OptionSpec> own = options.stream().filter(option -> !isCommon(option)).toList();
      return super.createDetailedSynopsisOptionsText(done, own, order, clusterFlags)
          .concat(" [COMMON OPTIONS]");
    }
  }
}
