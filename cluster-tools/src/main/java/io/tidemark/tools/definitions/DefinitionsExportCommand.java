package io.tidemark.tools.definitions;

import io.tidemark.http.api.definition.Definition;
import io.tidemark.server.command.ExitCode;
import io.tidemark.tools.client.ApiClient;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.output.CommandOutput;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Prints the definitions of a cluster. */
@Command(
    name = "export",
    description = "Print the tenants, namespaces and token issuers as YAML.",
    footer = {
      "",
      "The output has no defaults, no status, no secrets, and no keys that Redis",
      "clients created. With --tenant, it has only that tenant.",
      "",
      "Example:",
      "  tidemark definitions export > ids.yaml"
    })
final class DefinitionsExportCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @Override
  public Integer call() {
    try {
      List<Definition> definitions =
          new DefinitionsApi(new ApiClient(client.endpoints())).list(client.tenant());
      if (definitions.isEmpty()) {
        throw new DefinitionsException(
            "tenant %s does not exist".formatted(client.tenant().orElse("")));
      }
      CommandOutput.print(
          spec,
          client.output() == ClientOptions.Output.JSON
              ? Export.json(definitions)
              : Export.yaml(definitions));
      return ExitCode.OK.code();
    } catch (DefinitionsException e) {
      return CommandOutput.fail(spec, e.failure());
    }
  }
}
