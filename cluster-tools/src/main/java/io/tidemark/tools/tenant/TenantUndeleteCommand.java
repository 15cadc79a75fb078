package io.tidemark.tools.tenant;

import io.tidemark.http.json.ApiJson;
import io.tidemark.server.command.ExitCode;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ApiResult;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.output.CommandOutput;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tools.jackson.databind.JsonNode;

/** Makes a deleted tenant active again, and says how to get its namespaces back. */
@Command(
    name = "undelete",
    description = {
      "Make a deleted tenant active again, without keys, token issuers or destinations.",
      "Prints a command for each of its deleted namespaces, which brings back the rule, the"
          + " documents and the counters. With -o plain, it prints only those commands."
    },
    footer = {"", "Example:", "  tidemark tenant undelete acme"})
final class TenantUndeleteCommand implements Callable<Integer> {

  /** The most deleted namespaces that a response has. */
  private static final int NAMESPACES_MAX = 1_000;

  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @Parameters(paramLabel = "NAME", description = "The tenant.")
  private String name = "";

  @Override
  public Integer call() {
    ApiResult result =
        client.call(ApiCall.idempotent("POST", TenantPath.of(name) + "/undelete", null));
    if (!(result instanceof ApiResult.Response response) || !response.succeeded()) {
      return CommandOutput.print(spec, result);
    }
    JsonNode tenant = ApiJson.MAPPER.readTree(response.text());
    List<String> commands =
        tenant.path("deleted_namespaces").propertyNames().stream()
            .map(namespace ->
                "tidemark namespace undelete %s --tenant %s".formatted(namespace, name))
            .toList();
    CommandOutput.print(
        spec,
        switch (client.output()) {
          case JSON -> response.text();
          case PLAIN -> String.join("\n", commands);
          case TABLE -> advice(tenant, commands);
        });
    if (commands.size() >= NAMESPACES_MAX) {
      spec.commandLine()
          .getErr()
          .println(
              "there may be more deleted namespaces; undelete these, then run this command again");
    }
    return ExitCode.OK.code();
  }

  private String advice(JsonNode tenant, List<String> commands) {
    String text = "Tenant %s is %s.\n".formatted(name, tenant.path("state").asString());
    if (tenant.path("keys").asLong() == 0) {
      text += "Create its keys, token issuers and destinations again.\n";
    }
    return commands.isEmpty()
        ? text
        : text
            + "To get a deleted namespace back with its documents and counters, run:\n"
            + String.join("\n", commands).indent(2);
  }
}
