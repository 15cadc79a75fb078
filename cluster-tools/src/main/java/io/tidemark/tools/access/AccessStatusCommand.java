package io.tidemark.tools.access;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ApiResult;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.client.ExitCode;
import io.tidemark.tools.output.Columns;
import io.tidemark.tools.output.CommandOutput;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Prints the access mode and recent denials. */
@Command(
    name = "status",
    description = {
      "Print the access mode and the requests that were recently denied, or would have" + " been.",
      "Each node lists only its own denials; select a node with --endpoints."
    },
    footer = {"", "Example:", "  tidemark access status"})
final class AccessStatusCommand implements Callable<Integer> {
  private static final List<String> HEADER =
      List.of("WHO", "FROM", "PERMISSION", "NAMESPACE", "TIMES", "LAST", "FAULT");

  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @Override
  public Integer call() throws JsonProcessingException {
    ApiResult result = client.call(ApiCall.get("/v1/access"));
    if (!(result instanceof ApiResult.Response response)
        || !response.succeeded()
        || client.output() == ClientOptions.Output.JSON) {
      return CommandOutput.print(spec, result);
    }
    JsonNode access = new JsonMapper().readTree(response.text());
    List<List<String>> rows = new ArrayList<>();
    for (JsonNode denial : access.path("denials")) {
      rows.add(
          List.of(
              text(denial, "principal", "anonymous"),
              text(denial, "from", Columns.NOTHING),
              text(denial, "permission", Columns.NOTHING),
              text(denial, "namespace", Columns.NOTHING),
              text(denial, "times", Columns.NOTHING),
              text(denial, "last", Columns.NOTHING),
              text(denial, "fault", Columns.NOTHING)));
    }
    if (client.output() == ClientOptions.Output.PLAIN) {
      CommandOutput.print(spec, access.path("mode").asText() + "\n" + Columns.tabbed(rows));
      return ExitCode.OK.code();
    }
    CommandOutput.print(
        spec,
        "access: %s, root keys: %s%n%s"
            .formatted(
                access.path("mode").asText(),
                access.path("root_keys").asText(),
                rows.isEmpty() ? "" : "\n" + Columns.aligned(HEADER, rows)));
    return ExitCode.OK.code();
  }

  private static String text(JsonNode from, String field, String otherwise) {
    JsonNode value = from.path(field);
    return value.isMissingNode() || value.isNull() || value.asText().isEmpty()
        ? otherwise
        : value.asText().replaceAll("\\s", " ");
  }
}
