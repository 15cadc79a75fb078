package io.tidemark.tools.document;

import picocli.CommandLine.Command;

/** Groups the document commands. */
@Command(
    name = "documents",
    description = "Work with the register of a namespace's documents.",
    synopsisSubcommandLabel = "COMMAND",
    footer = {"", "Example:", "  tidemark documents cancel invoices order-8812"},
    subcommands = {
      DocumentsListCommand.class,
      DocumentsExportCommand.class,
      DocumentsImportCommand.class,
      DocumentsReconcileCommand.class,
      DocumentsCancelCommand.class
    })
public final class DocumentsCommand {}
