package io.tidemark.tools.output;

import io.tidemark.http.json.ApiJson;
import io.tidemark.server.command.ExitCode;
import io.tidemark.tools.client.ApiResult;
import io.tidemark.tools.client.ClientOptions;
import java.io.PrintWriter;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/** Prints a JSON object response, one line per field. */
public final class Fields {

  private Fields() {}

  /** Prints a successful response's fields, or else the error. Returns the exit code. */
  public static int print(CommandSpec spec, ClientOptions client, ApiResult result) {
    if (!(result instanceof ApiResult.Response response) || !response.succeeded()) {
      return CommandOutput.print(spec, result);
    }
    CommandOutput.printRows(spec, client, response, List.of("FIELD", "VALUE"), rows(response));
    return ExitCode.OK.code();
  }

  /**
   * Like {@link #print}, and repeats the response's warnings, and what its plan marks, on standard
   * error, where they are visible even if a script discards the output.
   */
  public static int printWithWarnings(CommandSpec spec, ClientOptions client, ApiResult result) {
    int exitCode = print(spec, client, result);
    if (result instanceof ApiResult.Response response && response.succeeded()) {
      PrintWriter err = spec.commandLine().getErr();
      JsonNode body = json(response);
      Stream.of("/warnings", "/plan/irreversible", "/plan/removed_safeguards")
          .flatMap(list -> body.at(list).valueStream())
          .distinct()
          .forEach(warning -> err.println("warning: " + warning.asString()));
      err.flush();
    }
    return exitCode;
  }

  private static List<List<String>> rows(ApiResult.Response response) {
    return json(response)
        .propertyStream()
        .filter(field -> !field.getKey().equals("plan")) // It repeats the other fields.
        .map(field -> List.of(field.getKey(), text(field.getValue())))
        .toList();
  }

  private static JsonNode json(ApiResult.Response response) {
    try {
      return ApiJson.MAPPER.readTree(response.text());
    } catch (JacksonException e) {
      throw new IllegalStateException(
          "the response of %s is not JSON".formatted(response.endpoint()), e);
    }
  }

  private static String text(JsonNode value) {
    boolean nothing = value.isNull() || (value.isString() && value.asString().isEmpty());
    if (nothing) {
      return Columns.NOTHING;
    }
    return value.isValueNode() ? value.asString() : value.toString();
  }
}
