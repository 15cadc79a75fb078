package io.tidemark.tools.access;

import io.tidemark.http.api.access.NamedPrincipal;
import io.tidemark.http.api.access.PrincipalList;
import io.tidemark.server.command.ExitCode;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ApiResult;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.output.CommandOutput;
import io.tidemark.tools.output.Pages;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Prints the names of principals. */
@Command(
    name = "names",
    description = "Print the names of the keys that documents and events mention.",
    footer = {"", "Example:", "  tidemark key names key:4k2j9x0s7dq1mzbe"})
final class ApiKeyNamesCommand implements Callable<Integer> {

  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @Parameters(
      arity = "1..*",
      paramLabel = "KEY",
      description = "A key's id, with or without 'key:'. Up to 100.")
  private List<String> keys = new ArrayList<>();

  @Override
  public Integer call() {
    List<String> principals =
        keys.stream().map(key -> key.contains(":") ? key : "key:" + key).toList();
    String path = "/v1/principals";
    for (String principal : principals) {
      path = Pages.withParameter(path, "principal", principal);
    }
    ApiResult result = client.call(ApiCall.get(path));
    if (!(result instanceof ApiResult.Response response) || !response.succeeded()) {
      return CommandOutput.print(spec, result);
    }
    Map<String, String> names =
        response.as(PrincipalList.class).principals().stream()
            .collect(Collectors.toMap(NamedPrincipal::principal, NamedPrincipal::name));
    List<List<String>> rows =
        principals.stream().map(each -> Pages.cells(each, names.get(each))).toList();
    CommandOutput.printRows(spec, client, response, List.of("PRINCIPAL", "NAME"), rows);
    return ExitCode.OK.code();
  }
}
