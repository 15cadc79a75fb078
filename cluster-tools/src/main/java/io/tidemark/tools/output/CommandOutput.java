package io.tidemark.tools.output;

import io.tidemark.server.command.ExitCode;
import io.tidemark.tools.client.ApiResult;
import io.tidemark.tools.client.CommandHints;
import io.tidemark.tools.client.Failure;
import java.io.PrintWriter;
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
