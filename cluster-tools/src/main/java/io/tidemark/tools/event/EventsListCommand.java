package io.tidemark.tools.event;

import io.tidemark.core.value.FieldChange;
import io.tidemark.http.api.event.Event;
import io.tidemark.http.json.ApiJson;
import io.tidemark.server.command.ExitCode;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.client.MayBeEmpty;
import io.tidemark.tools.output.Columns;
import io.tidemark.tools.output.CommandOutput;
import io.tidemark.tools.output.Pages;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Prints events. */
@Command(
    name = "list",
    description = "List audit events, by default oldest first.",
    footer = {
      "",
      "Examples:",
      "  tidemark events list",
      "  tidemark events list --newest --object invoices --limit 20",
      "  tidemark events list --after latest --follow -o json"
    })
final class EventsListCommand implements Callable<Integer> {

  private static final List<String> HEADER =
      List.of("TIME", "ACTION", "OBJECT", "PRINCIPAL", "REQUEST", "DETAILS");

  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;
  @Mixin private EventQueryOptions query;

  @MayBeEmpty
  @Option(
      names = "--after",
      paramLabel = "ID",
      description = "Begin after this event; 'latest' for new ones only (default: the oldest).")
  private String after = "";

  @Option(names = "--follow", description = "Keep printing new events as they arrive.")
  private boolean follow;

  @Option(names = "--limit", paramLabel = "N", description = "Stop after this many events.")
  private long limit = Long.MAX_VALUE;

  @Override
  public Integer call() {
    if (query.isNewestFirst() && (follow || !after.isEmpty())) {
      throw new ParameterException(
          spec.commandLine(), "--newest can't be combined with --after or --follow");
    }
    if (limit < 1) {
      throw new ParameterException(spec.commandLine(), "--limit must be at least 1");
    }
    if (client.output() == ClientOptions.Output.TABLE) {
      query.includeIds();
    }
    EventFeed feed = new EventFeed(client, after, query);
    long left = limit;
    boolean wait = false;
    while (true) {
      switch (feed.next(wait)) {
        case EventFeed.Page.Failed(var result) -> {
          return CommandOutput.print(spec, result);
        }
        case EventFeed.Page.Lines(String gap, List<String> lines) -> {
          if (!gap.isEmpty()) {
            spec.commandLine().getErr().println("not all events are here: " + gap);
          }
          CommandOutput.print(spec, text(lines.stream().limit(left).toList()));
          left -= lines.size();
          if (left <= 0 || (lines.isEmpty() && !feed.hasMore() && !follow)) {
            return ExitCode.OK.code();
          }
          wait = follow;
        }
      }
    }
  }

  private String text(List<String> lines) {
    if (lines.isEmpty() || client.output() == ClientOptions.Output.JSON) {
      return String.join("\n", lines);
    }
    List<List<String>> rows = new ArrayList<>();
    for (String line : lines) {
      Event event = ApiJson.MAPPER.readValue(line, Event.class);
      List<String> cells =
          Pages.cells(
              event.time(),
              event.action(),
              event.object(),
              event.principal(),
              event.requestId(),
              details(event));
      // Scripts rely on the number of plain columns.
      rows.add(
          client.output() == ClientOptions.Output.PLAIN
              ? cells.subList(0, cells.size() - 1)
              : cells);
    }
    return client.output() == ClientOptions.Output.PLAIN
        ? Columns.tabbed(rows)
        : Columns.aligned(HEADER, rows);
  }

  private static @Nullable String details(Event event) {
    List<Event.ChangedField> changes = event.changes();
    return changes == null
        ? ids(event)
        : changes.stream()
            .map(each -> new FieldChange(each.field(), each.from(), each.to()).toString())
            .collect(Collectors.joining(", "));
  }

  private static @Nullable String ids(Event event) {
    List<Event.PrintedIds> ids = event.ids();
    return ids == null
        ? null
        : ids.stream()
            .map(each ->
                each.first().equals(each.last())
                    ? each.first()
                    : each.first() + " to " + each.last())
            .collect(Collectors.joining(", "));
  }
}
