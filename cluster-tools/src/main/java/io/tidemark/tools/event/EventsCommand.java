package io.tidemark.tools.event;

import picocli.CommandLine.Command;

/** Groups the event commands. */
@Command(
    name = "events",
    description = "List, export and verify audit events.",
    synopsisSubcommandLabel = "COMMAND",
    footer = {
      "",
      "Examples:",
      "  tidemark events list --follow",
      "  tidemark events export events.jsonl",
      "  tidemark events verify events.jsonl"
    },
    subcommands = {
      EventsListCommand.class,
      EventsExportCommand.class,
      EventsVerifyCommand.class,
      EventsPersonCommand.class
    })
public final class EventsCommand {}
