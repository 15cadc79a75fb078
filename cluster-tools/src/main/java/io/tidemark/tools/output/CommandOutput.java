package io.tidemark.tools.output;

import io.tidemark.server.command.ExitCode;
import io.tidemark.tools.client.ApiResult;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.client.CommandHints;
import io.tidemark.tools.client.Failure;
import java.io.PrintWriter;
import java.util.List;
import java.util.function.Function;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Prints command results: data to standard output, everything else to standard error. */
public final class CommandOutput {
  private CommandOutput() {}

  /** Prints a successful response's body unchanged, or else the error. Returns the exit code. */
  public static int print(CommandSpec spec, ApiResult result) {
    return switch (result) {
      case ApiResult.Response response when response.succeeded() -> {
        print(spec, response.text());
        yield ExitCode.OK.code();
      }
      case ApiResult.Response response -> fail(spec, Failure.of(response));
      case ApiResult.Unreachable unreachable -> fail(spec, Failure.of(unreachable));
      case ApiResult.Unknown unknown -> fail(spec, Failure.of(unknown));
    };
  }

  /**
   * Prints a successful response in the chosen format, or else the error. Returns the exit code.
   *
   * @param type what the response's body is read as
   */
  public static <T> int print(
      CommandSpec spec,
      ClientOptions client,
      ApiResult result,
      Class<T> type,
      Function<T, String> plain,
      Function<T, String> table) {
    if (!(result instanceof ApiResult.Response response) || !response.succeeded()) {
      return print(spec, result);
    }
    T body = response.as(type);
    print(
        spec,
        switch (client.output()) {
          case JSON -> response.text();
          case PLAIN -> plain.apply(body);
          case TABLE -> table.apply(body);
        });
    return ExitCode.OK.code();
  }

  /** Prints the rows of a successful response in the chosen format. */
  public static void printRows(
      CommandSpec spec,
      ClientOptions client,
      ApiResult.Response response,
      List<String> header,
      List<List<String>> rows) {
    print(
        spec,
        switch (client.output()) {
          case JSON -> response.text();
          case PLAIN -> Columns.tabbed(rows);
          case TABLE -> Columns.aligned(header, rows);
        });
  }

  /** Prints data, adding a final newline if it is missing. */
  public static void print(CommandSpec spec, String text) {
    PrintWriter out = spec.commandLine().getOut();
    out.print(text.endsWith("\n") || text.isEmpty() ? text : text + "\n");
    out.flush();
  }

  /** Prints a failure on standard error and returns its exit code. */
  public static int fail(CommandSpec spec, Failure failure) {
    PrintWriter err = spec.commandLine().getErr();
    String prefix = spec.qualifiedName() + ": ";
    OptionSpec option = spec.findOption("--tenant");
    String tenant = option != null && option.<Object>getValue() instanceof String name ? name : "";
    for (String line : failure.lines()) {
      err.println(prefix + (tenant.isEmpty() ? line : CommandHints.forTenant(line, tenant)));
      prefix = "";
    }
    err.flush();
    return failure.exitCode().code();
  }
}
