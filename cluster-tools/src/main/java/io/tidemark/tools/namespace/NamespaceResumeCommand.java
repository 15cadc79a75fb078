package io.tidemark.tools.namespace;

import io.tidemark.http.api.namespace.HoldPage;
import io.tidemark.http.api.namespace.LineEnd;
import io.tidemark.http.api.namespace.ResumeRequest;
import io.tidemark.http.api.namespace.Resumed;
import io.tidemark.server.command.ExitCode;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ApiResult;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.output.Columns;
import io.tidemark.tools.output.CommandOutput;
import io.tidemark.tools.output.ConfirmationPrompt;
import io.tidemark.tools.output.Fields;
import io.tidemark.tools.output.Pages;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Ends the hold that a restore put on a namespace. */
@Command(
    name = "resume",
    description = {
      "Resume a namespace that a restore put on hold.",
      "Import the documents that were issued after the backup first. A gapless sequence needs"
          + " an import or --after for each series in each open period, or else"
          + " --nothing-else-issued. The command shows the last IDs and asks for confirmation.",
      "With a pattern, which needs a root key, all other matching namespaces accept new refs and"
          + " transactions again, including those that you create later."
    },
    footer = {
      "",
      "Examples:",
      "  tidemark namespace resume invoices",
      "  tidemark namespace resume invoices --after INV-2026-000412 --yes",
      "  tidemark namespace resume '*/*'"
    })
final class NamespaceResumeCommand implements Callable<Integer> {
  private static final List<String> HEADER =
      List.of("SERIES", "PERIOD", "LAST ID", "NEXT VALUE", "NEXT ID");

  private static final String WARNING =
      """
      warning: a number that was handed out but never booked, such as that of a voided draft, is \
      issued again if it is above the last ID of its line. Give the highest such ID with --after. \
      Periods and series that are not listed begin at their start.\
      """;

  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;
  @Mixin private ConfirmationPrompt consent;

  @Parameters(
      paramLabel = "NAME",
      description = "The namespace, or a pattern such as orders-*, acme/* or */*.")
  private String name = "";

  @Option(
      names = "--after",
      paramLabel = "ID",
      description =
          "The last ID that was handed out on a line, booked or not. Repeatable, once per period"
              + " and series.")
  private List<String> after = new ArrayList<>();

  @Option(
      names = "--nothing-else-issued",
      description =
          "State that no line has handed out an ID after the given, imported or restored ones. If"
              + " you are wrong, IDs are duplicated.")
  private boolean nothingElseIssued;

  @Option(
      names = "--skip-bound",
      description =
          "Resume the matching gapless sequences without their last IDs. Each gets a permanent gap"
              + " as large as the restore's bound.")
  private boolean skipBound;

  @Option(names = "--list", description = "Only print the last ID of every line; don't resume.")
  private boolean list;

  @Option(
      names = "--dry-run",
      description = "Only check --after and show the next IDs; don't resume.")
  private boolean dryRun;

  @Override
  public Integer call() {
    if (skipBound || name.contains("*") || name.contains("/")) {
      if (list || nothingElseIssued || !after.isEmpty()) {
        throw new ParameterException(
            spec.commandLine(),
            "--after, --nothing-else-issued and --list need one namespace, without --skip-bound");
      }
      return new PatternResume(spec, client, consent, name, skipBound).run(dryRun);
    }
    if (list) {
      return list();
    }
    ApiResult result = client.call(ApiCall.get(NamespacePath.of(name) + "/hold"));
    if (!(result instanceof ApiResult.Response shown) || !shown.succeeded()) {
      return CommandOutput.print(spec, result);
    }
    HoldPage hold = shown.as(HoldPage.class);
    if (hold.held()) {
      result = client.call(ApiCall.idempotent("POST", path(), request(true)));
      if (!(result instanceof ApiResult.Response checked) || !checked.succeeded()) {
        return CommandOutput.print(spec, result);
      }
      show(hold, checked.as(Resumed.class).lines());
      if (dryRun) {
        return Fields.print(spec, client, checked);
      }
      if (!consent.confirm("%s will issue IDs again.".formatted(name), name)) {
        return ExitCode.FAILED.code();
      }
    } else if (hold.refsHeld()) {
      if (dryRun) {
        return Fields.print(spec, client, shown);
      }
      if (!consent.confirm(PatternResume.consequence(name), name)) {
        return ExitCode.FAILED.code();
      }
    } else {
      spec.commandLine().getErr().println("%s is not on hold.".formatted(name));
      spec.commandLine().getErr().flush();
      if (dryRun) {
        return Fields.print(spec, client, shown);
      }
    }
    return Fields.print(spec, client, client.call(ApiCall.mutation("POST", path(), request(null))));
  }

  private int list() {
    if (!after.isEmpty()) {
      throw new ParameterException(spec.commandLine(), "give --list or --after, not both");
    }
    return Pages.print(
        spec,
        client,
        NamespacePath.of(name) + "/hold",
        HoldPage.class,
        HEADER,
        NamespaceResumeCommand::row,
        page -> page.held() || page.refsHeld() ? "" : "%s is not on hold".formatted(name));
  }

  private ResumeRequest request(@Nullable Boolean onlyChecks) {
    return new ResumeRequest(after, nothingElseIssued ? true : null, onlyChecks);
  }

  private String path() {
    return NamespacePath.of(name) + "/resume";
  }

  /** Prints the assumptions to standard error, so that standard output has only the result. */
  private void show(HoldPage hold, List<LineEnd> given) {
    Map<List<String>, List<String>> rows = new LinkedHashMap<>();
    for (List<LineEnd> lines : List.of(hold.lines(), given)) {
      lines.forEach(line -> rows.put(Pages.cells(line.series(), line.period()), row(line)));
    }
    PrintWriter err = spec.commandLine().getErr();
    if (rows.isEmpty()) {
      err.println("Resuming assumes that %s has never handed out an ID.".formatted(name));
    } else {
      err.println(
          "Resuming assumes that these are the last IDs that %s handed out:".formatted(name));
      err.print(Columns.aligned(HEADER, List.copyOf(rows.values())));
    }
    if (hold.nextPageToken() != null) {
      err.println(
          "There are more lines; 'tidemark namespace resume %s --list' prints all."
              .formatted(name + client.tenantOption()));
    }
    err.println(WARNING);
    err.flush();
  }

  private static List<String> row(LineEnd line) {
    return Pages.cells(
        line.series(), line.period(), line.lastId(), line.highWaterMark(), line.nextId());
  }
}
