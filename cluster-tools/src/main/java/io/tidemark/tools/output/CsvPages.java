package io.tidemark.tools.output;

import io.tidemark.http.api.Page;
import io.tidemark.http.csv.CsvTable;
import io.tidemark.server.command.ExitCode;
import io.tidemark.tools.client.ApiResult;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.client.Failure;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Writes a paginated list as CSV, one page at a time. Each page is a request of its own, so a long
 * export survives the loss of a node.
 *
 * @param path the list's path, optionally with a query
 */
public record CsvPages<T>(
    CommandSpec spec,
    ClientOptions client,
    String path,
    Class<? extends Page<T>> type,
    CsvTable<T> table) {

  private interface Sink {
    void write(String text) throws IOException;
  }

  /** Writes to standard output and returns the exit code. */
  public int print() {
    PrintWriter out = spec.commandLine().getOut();
    try {
      return write(
          text -> {
            out.print(text);
            // Each of the two layers hides its write errors.
            if (out.checkError() || System.out.checkError()) {
              throw new IOException("standard output can't be written");
            }
          },
          "the output is incomplete; discard it and run the command again");
    } catch (IOException e) {
      return fail(e.getMessage() + "; the output is incomplete");
    }
  }

  /** Writes a file, which appears only once it is complete, and returns the exit code. */
  public int save(Path file) throws IOException {
    Path target = file.toAbsolutePath();
    Path temporary =
        target.resolveSibling(
            ".%s.%d.part".formatted(target.getFileName(), ProcessHandle.current().pid()));
    temporary.toFile().deleteOnExit();
    try {
      try (FileChannel channel =
              FileChannel.open(temporary, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
          Writer out = Channels.newWriter(channel, StandardCharsets.UTF_8)) {
        int exit = write(out::write, "nothing was saved");
        if (exit != ExitCode.OK.code()) {
          return exit;
        }
        out.flush();
        channel.force(true);
      }
      Files.move(temporary, target, StandardCopyOption.ATOMIC_MOVE);
      return ExitCode.OK.code();
    } catch (IOException e) {
      return fail("%s can't be written: %s; nothing was saved".formatted(file, e));
    } finally {
      Files.deleteIfExists(temporary);
    }
  }

  /**
   * @param consequence is added to the error if a page after the first fails
   */
  private int write(Sink sink, String consequence) throws IOException {
    String token = null;
    do {
      ApiResult result = client.call(Pages.request(path, token));
      if (!(result instanceof ApiResult.Response response) || !response.succeeded()) {
        int exit = CommandOutput.print(spec, result);
        if (token != null) {
          fail(consequence);
        }
        return exit;
      }
      Page<T> page = response.as(type);
      sink.write((token == null ? table.header() : "") + table.rows(page.items()));
      token = page.nextPageToken();
    } while (token != null);
    return ExitCode.OK.code();
  }

  private int fail(String message) {
    return CommandOutput.fail(spec, Failure.of(ExitCode.FAILED, message));
  }
}
