package io.tidemark.tools.namespace;

import picocli.CommandLine.Command;

/** Groups the namespace commands. */
@Command(
    name = "namespace",
    description = "Create, inspect, change and delete namespaces.",
    synopsisSubcommandLabel = "COMMAND",
    footer = {"", "Example:", "  tidemark namespace list"},
    subcommands = {
      NamespaceListCommand.class,
      NamespaceGetCommand.class,
      NamespacePutCommand.class,
      NamespaceSetCommand.class,
      NamespaceDeleteCommand.class,
      NamespaceUndeleteCommand.class,
      NamespaceRaiseCommand.class,
      NamespaceContinueCommand.class,
      NamespaceCloseCommand.class,
      NamespaceResumeCommand.class,
      NamespacePreviewCommand.class,
      NamespaceSeriesCommand.class,
      NamespacePeriodsCommand.class,
      NamespaceRefCommand.class
    })
public final class NamespaceCommand {}
