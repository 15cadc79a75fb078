package io.tidemark.tools.namespace;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.tidemark.http.api.namespace.Gap;
import io.tidemark.http.api.namespace.GapReport;
import io.tidemark.http.csv.CsvTable;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.output.CommandOutput;
import io.tidemark.tools.output.CsvOptions;
import io.tidemark.tools.output.CsvPages;
import io.tidemark.tools.output.Pages;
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
      "  tidemark gaps invoices --period 2026-12 --csv > gaps.csv",
      "  tidemark gaps invoices --excel --separator semicolon > gaps.csv"
    })
public final class GapsCommand implements Callable<Integer> {
  private static final List<String> HEADER =
      List.of("FIRST", "LAST", "COUNT", "CAUSE", "REASON", "TIME", "BY");

  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;
  @Mixin private CsvOptions csvOptions;

  @Parameters(paramLabel = "NAME", description = "The namespace.")
  private String name = "";

  @Option(
      names = "--period",
      paramLabel = "LABEL",
      description = "The period to report, such as 2026-12 (default: the current one).")
  private @Nullable String period;

  @Option(
      names = "--series",
      paramLabel = "SERIES",
      description = "The series to report; required if each series has its own counter.")
  private @Nullable String series;

  @Option(names = "--csv", description = "Print CSV.")
  private boolean csv;

  @Override
  public Integer call() throws JsonProcessingException {
    String path = Pages.withParameter(NamespacePath.of(name) + "/gaps", "period", period);
    path = Pages.withParameter(path, "series", series);
    if (csvOptions.isGiven()) {
      return new CsvPages<>(spec, client, path, GapReport.class, CsvTable.gaps(csvOptions.format()))
          .print();
    }
    return csv
        ? CommandOutput.print(spec, client.call(new ApiCall("GET", path, null, "text/csv", true)))
        : Pages.print(
            spec, client, path, GapReport.class, HEADER, GapsCommand::row, GapsCommand::summary);
  }

  private static String summary(GapReport report) {
    return "\n%d issued, %d explained, %s%s"
        .formatted(
            report.issued(),
            report.explained(),
            report.external() == 0 ? "" : report.external() + " external, ",
            report.complete() ? "complete" : "not complete");
  }

  private static List<String> row(Gap gap) {
    return Pages.cells(
        gap.first(), gap.last(), gap.count(), gap.cause(), gap.reason(), gap.time(), gap.by());
  }
}
