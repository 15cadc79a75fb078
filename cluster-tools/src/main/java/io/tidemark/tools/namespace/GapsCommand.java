package io.tidemark.tools.namespace;

import io.tidemark.http.api.register.Gap;
import io.tidemark.http.api.register.GapReport;
import io.tidemark.http.csv.CsvTable;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.client.MayBeEmpty;
import io.tidemark.tools.output.CommandOutput;
import io.tidemark.tools.output.CsvOptions;
import io.tidemark.tools.output.CsvPages;
import io.tidemark.tools.output.Pages;
import java.util.List;
import java.util.Map;
import java.util.Stack;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Prints the gaps in a sequence. */
@Command(
    name = "gaps",
    description = "List the gaps in a sequence and their causes.",
    subcommands = GapsExplainCommand.class,
    preprocessor = GapsCommand.NameOrSubcommand.class,
    footer = {
      "",
      "Examples:",
      "  tidemark gaps invoices --period 2026-12",
      "  tidemark gaps invoices --from 2026-12-01 --to 2026-12-31",
      "  tidemark gaps invoices --period 2026-12 --csv > gaps.csv",
      "  tidemark gaps invoices --excel --separator semicolon > gaps.csv"
    })
public final class GapsCommand implements Callable<Integer> {
  private static final List<String> HEADER =
      List.of("FIRST", "LAST", "COUNT", "CAUSE", "REASON", "TIME", "BY");

  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;
  @Mixin private CsvOptions csvOptions;

  @Parameters(arity = "0..1", paramLabel = "NAME", description = "The namespace.")
  private @Nullable String name;

  @Option(
      names = "--period",
      paramLabel = "LABEL",
      description =
          "The period to report, such as 2026-12, or all (default: the current one; with dates,"
              + " all).")
  private @Nullable String period;

  @Option(
      names = "--series",
      paramLabel = "SERIES",
      description = "The series to report (default: all).")
  private @Nullable String series;

  @MayBeEmpty
  @Option(
      names = "--from",
      paramLabel = "DATE",
      description = "The first document date, such as 2026-12-01.")
  private @Nullable String from;

  @MayBeEmpty
  @Option(names = "--to", paramLabel = "DATE", description = "The last document date, inclusive.")
  private @Nullable String to;

  @Option(names = "--csv", description = "Print CSV.")
  private boolean csv;

  @Override
  public Integer call() {
    if (name == null) {
      throw new ParameterException(spec.commandLine(), "Missing required parameter: 'NAME'");
    }
    String path = Pages.withParameter(NamespacePath.of(name) + "/gaps", "period", period);
    path = Pages.withParameter(path, "series", series);
    path = Pages.withParameter(path, "from", from);
    path = Pages.withParameter(path, "to", to);
    if (csvOptions.isGiven()) {
      return new CsvPages<>(spec, client, path, GapReport.class, CsvTable.gaps(csvOptions.format()))
          .print();
    }
    return csv
        ? CommandOutput.print(spec, client.call(new ApiCall("GET", path, null, "text/csv", true)))
        : Pages.print(spec, client, path, GapReport.class, HEADER, GapsCommand::row, this::summary);
  }

  private String summary(GapReport report) {
    StringBuilder text =
        new StringBuilder(
            "\n%d issued, %d explained, ".formatted(report.issued(), report.explained()));
    if (report.unconfirmed() != null) {
      text.append(report.unconfirmed())
          .append(" reserved without a document (issued or skipped), ");
    }
    if (report.external() > 0) {
      text.append(report.external()).append(" external, ");
    }
    if (report.unexplained() > 0) {
      // "Complete" only means final, but would be read as "nothing is missing".
      text.append(
          "%d unexplained\nImport the missing documents, or give a reason: tidemark gaps explain %s FIRST LAST --reason TEXT"
              .formatted(report.unexplained(), report.name() + client.tenantOption()));
    } else {
      text.append(report.complete() ? "complete" : "not complete");
    }
    if (report.firstId() != null) {
      text.append(
          "\nFrom %s to %s: %d issued, %d cancelled, %d voided"
              .formatted(
                  report.firstId(),
                  report.lastId(),
                  report.issued(),
                  report.cancelled(),
                  report.voided()));
    }
    if (report.undated() > 0) {
      text.append("\nNot counted, because their date is unknown: ").append(report.undated());
    }
    return text.toString();
  }

  private static List<String> row(Gap gap) {
    return Pages.cells(
        gap.first(), gap.last(), gap.count(), gap.cause(), gap.reason(), gap.time(), gap.by());
  }

  /**
   * Keeps {@code tidemark gaps explain} the report on a namespace of that name. The word is the
   * subcommand only if it comes first, and the subcommand's arguments follow.
   */
  static final class NameOrSubcommand implements IParameterPreprocessor {
    @Override
    public boolean preprocess(
        Stack<String> stack, CommandSpec command, ArgSpec matched, Map<String, Object> settings) {
      List<String> arguments = List.copyOf(stack).reversed();
      int at = arguments.indexOf(GapsExplainCommand.NAME);
      boolean hasOwnArguments =
          (arguments.size() > 1 && !arguments.get(1).startsWith("-"))
              || arguments.stream().anyMatch(each -> each.matches("(?s)--reason(=.*)?|--help|-h"));
      if (at > 0 || (at == 0 && !hasOwnArguments)) {
        command.removeSubcommand(GapsExplainCommand.NAME);
      }
      return false;
    }
  }
}
