package io.tidemark.tools.namespace;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.output.CommandOutput;
import io.tidemark.tools.output.Pages;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Prints the gaps in a sequence. */
@Command(
    name = "gaps",
    description = "List the gaps in a sequence and their causes.",
    footer = {
      "",
      "Examples:",
      "  tidemark gaps invoices --period 2026-12",
      "  tidemark gaps invoices --period 2026-12 --csv > gaps.csv"
    })
public final class GapsCommand implements Callable<Integer> {
  private static final List<String> HEADER =
      List.of("FIRST", "LAST", "COUNT", "CAUSE", "REASON", "TIME", "BY");

  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @Parameters(paramLabel = "NAME", description = "The namespace.")
  private String name = "";

  @Option(
      names = "--period",
      paramLabel = "LABEL",
      description = "The period to report, such as 2026-12 (default: the current one).")
  private @Nullable String period;

  @Option(names = "--csv", description = "Print CSV.")
  private boolean csv;

  @Override
  public Integer call() throws JsonProcessingException {
    String path = NamespacePath.of(name) + "/gaps";
    if (period != null) {
      path += "?period=" + URLEncoder.encode(period, StandardCharsets.UTF_8);
    }
    return csv
        ? CommandOutput.print(spec, client.call(new ApiCall("GET", path, null, "text/csv", true)))
        : Pages.print(spec, client, path, "gaps", HEADER, GapsCommand::row, GapsCommand::sum);
  }

  private static String sum(JsonNode report) {
    return "\n%s issued, %s explained, %s"
        .formatted(
            report.path("issued").asText(),
            report.path("explained").asText(),
            report.path("complete").asBoolean() ? "complete" : "not complete");
  }

  private static List<String> row(JsonNode gap) {
    return List.of(
        Pages.cell(gap.path("first")),
        Pages.cell(gap.path("last")),
        Pages.cell(gap.path("count")),
        Pages.cell(gap.path("cause")),
        Pages.cell(gap.path("reason")),
        Pages.cell(gap.path("time")),
        Pages.cell(gap.path("by")));
  }
}
