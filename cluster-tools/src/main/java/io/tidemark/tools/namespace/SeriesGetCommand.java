package io.tidemark.tools.namespace;

import io.tidemark.http.api.register.SeriesList;
import io.tidemark.http.api.register.SeriesValues;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.output.Columns;
import io.tidemark.tools.output.CommandOutput;
import io.tidemark.tools.output.Pages;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Reads unprinted series. */
@Command(
    name = "get",
    description = "Print the last numbers of unprinted series. An unused or deleted one has none.",
    footer = {"", "Example:", "  tidemark series get chat room:7 inbox:ann@example.com"})
final class SeriesGetCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @Parameters(index = "0", paramLabel = "NAME", description = "The namespace.")
  private String name = "";

  @Parameters(
      index = "1..*",
      arity = "1..*",
      paramLabel = "SERIES",
      description = "Up to 1,000 series.")
  private List<String> series = List.of();

  @Override
  public Integer call() {
    String path = NamespacePath.of(name) + "/series/read";
    return CommandOutput.print(
        spec,
        client,
        client.call(ApiCall.idempotent("POST", path, new SeriesList(series))),
        SeriesValues.class,
        values -> Columns.tabbed(rows(values)),
        values -> Columns.aligned(List.of("SERIES", "LAST ID"), rows(values)));
  }

  private static List<List<String>> rows(SeriesValues values) {
    return values.series().stream().map(each -> Pages.cells(each.name(), each.last())).toList();
  }
}
