package io.tidemark.tools.access;

import io.tidemark.http.api.access.Key;
import io.tidemark.server.command.ExitCode;
import io.tidemark.tools.client.ApiResult;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.output.CommandOutput;
import java.io.PrintWriter;
import picocli.CommandLine.Model.CommandSpec;

/** Prints a new or rotated key. This is the only time its secret is visible. */
final class IssuedOutput {

  private IssuedOutput() {}

  static int print(CommandSpec spec, ClientOptions client, ApiResult result) {
    if (!(result instanceof ApiResult.Response response) || !response.succeeded()) {
      return CommandOutput.print(spec, result);
    }
    Key issued = response.as(Key.class);
    String key = issued.requireSecret();
    if (client.output() == ClientOptions.Output.TABLE) {
      printTenant(spec, issued);
    }
    printWarnings(spec, issued);
    CommandOutput.print(
        spec,
        switch (client.output()) {
          case JSON -> response.text();
          case PLAIN -> key;
          case TABLE -> "Key %s, shown this once:%n%n  %s%n".formatted(issued.id(), key);
        });
    return ExitCode.OK.code();
  }

  /** Uses standard error, because scripts read the key from standard output. */
  static void printTenant(CommandSpec spec, Key key) {
    PrintWriter err = spec.commandLine().getErr();
    err.println("The key belongs to tenant %s.".formatted(key.tenant()));
    err.flush();
  }

  static void printWarnings(CommandSpec spec, Key key) {
    if (key.warnings() != null) {
      PrintWriter err = spec.commandLine().getErr();
      key.warnings().forEach(warning -> err.println("warning: " + warning));
      err.flush();
    }
  }
}
