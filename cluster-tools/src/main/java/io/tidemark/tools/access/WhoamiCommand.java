package io.tidemark.tools.access;

import io.tidemark.http.api.access.CallerIdentity;
import io.tidemark.server.command.ExitCode;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ApiResult;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.client.Failure;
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

/** Prints the caller's identity and permissions. */
@Command(
    name = "whoami",
    description = "Print who the key or token belongs to, and what it may do.",
    footer = {"", "Example:", "  tidemark whoami"})
public final class WhoamiCommand implements Callable<Integer> {

  private static final String WITHOUT_KEY =
      "\nYou still need a key to act in another tenant, or to change keys, tenants, token issuers"
          + " or destinations.\n"
          + Failure.FIRST_KEY;

  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @Override
  public Integer call() {
    ApiResult result = client.call(ApiCall.get("/v1/caller"));
    if (!(result instanceof ApiResult.Response response) || !response.succeeded()) {
      return CommandOutput.print(spec, result);
    }
    CallerIdentity caller = response.as(CallerIdentity.class);
    String principal = Objects.requireNonNullElse(caller.principal(), "anonymous");
    List<List<String>> rows =
        caller.permissions().stream()
            .map(held -> Pages.cells(held.permission(), String.join(",", held.namespaces())))
            .toList();
    CommandOutput.print(
        spec,
        switch (client.output()) {
          case JSON -> response.text();
          case PLAIN -> principal;
          case TABLE ->
              "%s in tenant %s, access: %s\n\n%s%s"
                  .formatted(
                      caller.name() == null
                          ? principal
                          : "%s (%s)".formatted(principal, caller.name()),
                      caller.tenant(),
                      caller.access(),
                      Columns.aligned(List.of("PERMISSION", "NAMESPACES"), rows),
                      caller.principal() == null ? WITHOUT_KEY : "");
        });
    return ExitCode.OK.code();
  }
}
