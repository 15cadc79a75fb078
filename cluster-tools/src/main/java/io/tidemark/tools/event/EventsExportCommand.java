package io.tidemark.tools.event;

import io.tidemark.files.PrivateFiles;
import io.tidemark.server.command.ExitCode;
import io.tidemark.tools.client.ApiResult;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.client.Failure;
import io.tidemark.tools.client.MayBeEmpty;
import io.tidemark.tools.output.CommandOutput;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Exports events with a signature. */
@Command(
    name = "export",
    description = {
      "Save all events to a file, with the cluster's signature.",
      "'tidemark events verify' checks the file offline."
    },
    footer = {"", "Example:", "  tidemark events export events.jsonl"})
final class EventsExportCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @Parameters(paramLabel = "FILE", description = "The file to write.")
  private Path file = Path.of("");

  @MayBeEmpty
  @Option(
      names = "--after",
      paramLabel = "ID",
      description = "Start after this event, the last one of the previous export.")
  private String after = "";

  @Option(names = "--force", description = "Replace FILE if it exists.")
  private boolean force;

  @Override
  public Integer call() throws IOException {
    if (Files.exists(file) && !force) {
      return fail("%s exists; give --force to replace it".formatted(file));
    }
    Path temporary = file.resolveSibling(file.getFileName() + ".part");
    try {
      int exit = write(temporary);
      if (exit == ExitCode.OK.code()) {
        Files.move(temporary, file, StandardCopyOption.REPLACE_EXISTING);
      }
      return exit;
    } finally {
      Files.deleteIfExists(temporary);
    }
  }

  private int write(Path temporary) throws IOException {
    String signature;
    String end;
    try {
      signature = CheckpointLine.fetch(client, CheckpointLine.LATEST);
      end = CheckpointLine.read(signature).event();
    } catch (IOException e) {
      return fail(String.valueOf(e.getMessage()));
    }
    EventFeed feed = new EventFeed(client, after);
    long count = 0;
    long before = EventFeed.numberOf(after);
    long skipped = 0;
    String saved = end;
    try (BufferedWriter out =
        Files.newBufferedWriter(PrivateFiles.recreate(temporary), StandardCharsets.US_ASCII)) {
      boolean done = after.equals(end);
      while (!done) {
        switch (feed.next(false)) {
          case EventFeed.Page.Failed(ApiResult result) -> {
            return CommandOutput.print(spec, result);
          }
          case EventFeed.Page.Lines(String gap, List<String> lines) -> {
            done = EventFeed.numberOf(feed.last()) >= EventFeed.numberOf(end);
            if (!gap.isEmpty() || (lines.isEmpty() && !done)) {
              return fail(
                  "the events up to %s are not all here: %s"
                      .formatted(end, gap.isEmpty() ? FeedScope.describe(feed.scope()) : gap));
            }
            for (String line : lines) {
              String id = feed.read(line).path("id").asString();
              long number = EventFeed.numberOf(id);
              if (number > EventFeed.numberOf(end)) {
                break;
              }
              out.append(line).append('\n');
              count++;
              skipped += before == 0 ? 0 : number - before - 1;
              before = number;
              saved = id;
            }
          }
        }
      }
      if (!saved.equals(end)) { // The newest event is another tenant's.
        try {
          signature = CheckpointLine.fetch(client, saved);
        } catch (IOException e) {
          return fail(String.valueOf(e.getMessage()));
        }
      }
      out.append(signature).append('\n');
    }
    CommandOutput.print(spec, "saved %s: %d events, up to %s".formatted(file, count, saved));
    if (count > 0) {
      CommandOutput.print(spec, FeedScope.describe(feed.scope()));
    }
    if (skipped > 0) {
      PrintWriter err = spec.commandLine().getErr();
      err.printf(
          "warning: the file lacks %d events that this key can't read, so 'tidemark events verify'"
              + " will reject it%n",
          skipped);
      err.flush();
    }
    return ExitCode.OK.code();
  }

  private int fail(String line) {
    return CommandOutput.fail(spec, new Failure(ExitCode.FAILED, List.of(line)));
  }
}
