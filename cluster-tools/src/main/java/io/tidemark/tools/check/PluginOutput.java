package io.tidemark.tools.check;

import io.tidemark.findings.CheckResult;
import io.tidemark.findings.CheckResult.Measure;
import io.tidemark.findings.Tenths;
import io.tidemark.http.json.ApiJson;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.output.CommandOutput;
import java.util.Locale;
import java.util.stream.Collectors;
import picocli.CommandLine.Model.CommandSpec;
import tools.jackson.databind.node.ObjectNode;

/**
 * Prints the result of a check as the Monitoring Plugins Development Guidelines require: one line,
 * performance data after a vertical bar, and the level as the exit code.
 */
final class PluginOutput {

  private PluginOutput() {}

  /** Prints the result and returns its exit code. */
  static int print(CommandSpec spec, ClientOptions client, CheckResult result) {
    CommandOutput.print(
        spec, client.output() == ClientOptions.Output.JSON ? json(result) : line(result));
    return result.level().code();
  }

  private static String line(CheckResult result) {
    String performance =
        result.measures().stream().map(Measure::toString).collect(Collectors.joining(" "));
    return "TIDEMARK %s %s - %s%s"
        .formatted(
            result.check().toUpperCase(Locale.ROOT),
            result.level(),
            // A finding can quote an error of the archive's store.
            result.summary().replaceAll("\\R+", " ").replace('|', '/'),
            performance.isEmpty() ? "" : " | " + performance);
  }

  private static String json(CheckResult result) {
    ObjectNode json = ApiJson.MAPPER.createObjectNode();
    json.put("check", result.check());
    json.put("level", result.level().name().toLowerCase(Locale.ROOT));
    json.put("summary", result.summary());
    for (Measure measure : result.measures()) {
      json.withArray("measures")
          .addObject()
          .put("label", measure.label())
          .put("value", Tenths.rounded(measure.value()))
          .put("unit", measure.unit())
          .put("warning", Tenths.rounded(measure.thresholds().warning()))
          .put("critical", Tenths.rounded(measure.thresholds().critical()));
    }
    return json.toString();
  }
}
