package io.tidemark.tools.namespace;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.tidemark.http.json.ApiJson;
import io.tidemark.tools.client.ApiResult;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.output.Fields;
import java.io.PrintWriter;
import picocli.CommandLine.Model.CommandSpec;

/** Prints the response to a change of a rule or a mark. */
final class RuleOutput {

  private RuleOutput() {}

  /**
   * Prints the fields, and repeats the warnings on standard error, where they are visible even if a
   * script discards the output. Returns the exit code.
   */
  static int print(CommandSpec spec, ClientOptions client, ApiResult result)
      throws JsonProcessingException {
    int exitCode = Fields.print(spec, client, result);
    if (result instanceof ApiResult.Response response && response.succeeded()) {
      PrintWriter err = spec.commandLine().getErr();
      for (JsonNode warning : ApiJson.MAPPER.readTree(response.text()).path("warnings")) {
        err.println("warning: " + warning.asText());
      }
      err.flush();
    }
    return exitCode;
  }
}
