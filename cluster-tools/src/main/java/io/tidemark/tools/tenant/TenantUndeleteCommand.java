package io.tidemark.tools.tenant;

import io.tidemark.http.json.ApiJson;
import io.tidemark.server.command.ExitCode;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ApiResult;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.output.CommandOutput;
import io.tidemark.tools.output.ShellWords;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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
        tenant.path("deleted_namespaces").propertyStream().map(this::putCommand).toList();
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
              "there may be more deleted namespaces; put these back, then run this command again");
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
            + "To get a deleted namespace back with its documents and counters, put its rule"
            + " again:\n"
            + String.join("\n", commands).indent(2);
  }

  private String putCommand(Map.Entry<String, JsonNode> namespace) {
    List<String> words = new ArrayList<>(List.of("tidemark", "namespace", "put"));
    words.addAll(List.of(namespace.getKey(), "--tenant", name));
    for (Map.Entry<String, JsonNode> field : namespace.getValue().properties()) {
      JsonNode value = field.getValue();
      if (!isDefault(field.getKey(), value) && !field.getKey().equals("name")) {
        boolean printable =
            value.isString() && value.asString().chars().noneMatch(Character::isISOControl);
        words.add(field.getKey() + (printable ? "=" + value.asString() : ":=" + value));
      }
    }
    return ShellWords.joined(words);
  }

  /** Another empty text, such as a TypeID's prefix, is a value that the rule needs. */
  private static boolean isDefault(String field, JsonNode value) {
    return value.isNull()
        || (value.isContainer() && value.isEmpty())
        || (field.equals("description") && value.asString().isEmpty());
  }
}
