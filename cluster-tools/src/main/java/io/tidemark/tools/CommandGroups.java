package io.tidemark.tools;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Help;
import picocli.CommandLine.IHelpSectionRenderer;

/** The top-level commands by topic. Renders the command list of {@code tidemark --help}. */
final class CommandGroups implements IHelpSectionRenderer {
  private record Group(String heading, List<String> commands) {}

  private static final List<Group> GROUPS =
      List.of(
          new Group("Run Tidemark", List.of("demo", "server", "issuer", "config", "kubernetes")),
          new Group(
              "IDs and namespaces",
              List.of(
                  "generate",
                  "decode",
                  "search",
                  "namespace",
                  "definitions",
                  "series",
                  "documents",
                  "gaps")),
          new Group("Transactions and leases", List.of("tx", "saga", "destination", "lease")),
          new Group(
              "Cluster operations",
              List.of("cluster", "member", "node", "archive", "snapshot", "upgrade")),
          new Group("Monitoring and troubleshooting", List.of("check", "debug", "bench")),
          new Group(
              "Security",
              List.of("access", "whoami", "key", "token", "tenant", "certs", "encryption")),
          new Group("Audit", List.of("events", "ship")),
          new Group("Other", List.of("completion", "train", "version", "help")));

  /** Returns the names of all top-level commands, including hidden ones, in help order. */
  static List<String> names() {
    List<String> names = new ArrayList<>();
    for (Group group : GROUPS) {
      names.addAll(group.commands());
    }
    return List.copyOf(names);
  }

  @Override
  public String render(Help help) {
    // Picocli sizes the name column per list, so pad the names to align all groups.
    Map<String, Help> visible = help.subcommands();
    int width = 0;
    for (String name : visible.keySet()) {
      width = Math.max(width, name.length());
    }
    StringBuilder text = new StringBuilder();
    for (Group group : GROUPS) {
      Map<String, Help> commands = new LinkedHashMap<>();
      for (String name : group.commands()) {
        Help command = visible.get(name);
        if (command != null) {
          commands.put(name + " ".repeat(width - name.length()), command);
        }
      }
      if (!commands.isEmpty()) {
        text.append(help.createHeading("%n%s:%n", group.heading()));
        text.append(help.commandList(commands));
      }
    }
    return text.toString();
  }
}
