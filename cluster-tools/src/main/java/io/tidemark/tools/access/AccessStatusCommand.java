package io.tidemark.tools.access;

import io.tidemark.http.api.access.Access;
import io.tidemark.server.command.ExitCode;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ApiResult;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.output.Columns;
import io.tidemark.tools.output.CommandOutput;
import io.tidemark.tools.output.Pages;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Prints the access mode and recent denials. */
@Command(
    name = "status",
    description = {
      "Print the access mode and the requests that were recently denied, or would have been.",
      "Each node lists only its own denials; select a node with --endpoints."
    },
    footer = {"", "Example:", "  tidemark access status"})
final class AccessStatusCommand implements Callable<Integer> {
  private static final List<String> HEADER =
      List.of("WHO", "FROM", "PERMISSION", "NAMESPACE", "TIMES", "LAST", "FAULT");

  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @Override
  public Integer call() {
    ApiResult result = client.call(ApiCall.get("/v1/access"));
    if (!(result instanceof ApiResult.Response response)
        || !response.succeeded()
        || client.output() == ClientOptions.Output.JSON) {
      return CommandOutput.print(spec, result);
    }
    Access access = response.as(Access.class);
    List<List<String>> rows = access.denials().stream().map(AccessStatusCommand::row).toList();
    if (client.output() == ClientOptions.Output.PLAIN) {
      CommandOutput.print(spec, access.mode() + "\n" + Columns.tabbed(rows));
      return ExitCode.OK.code();
    }
    CommandOutput.print(
        spec,
        "access: %s, root keys: %s%n%s"
            .formatted(
                access.mode(),
                access.rootKeys(),
                rows.isEmpty() ? "" : "\n" + Columns.aligned(HEADER, rows)));
    return ExitCode.OK.code();
  }

  private static List<String> row(Access.Denial denial) {
    return Pages.cells(
        Objects.requireNonNullElse(denial.principal(), "anonymous"),
        denial.from(),
        denial.permission(),
        denial.namespace(),
        denial.times(),
        denial.last(),
        denial.fault());
  }
}
