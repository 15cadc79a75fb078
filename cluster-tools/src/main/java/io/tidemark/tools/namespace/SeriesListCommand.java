package io.tidemark.tools.namespace;

import io.tidemark.http.api.register.SeriesPage;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.output.Pages;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Prints the series of a namespace. */
@Command(
    name = "list",
    description = "Print the series of a sequence, each with the next ID of its latest period.",
    footer = {"", "Example:", "  tidemark series list invoices"})
class SeriesListCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @Parameters(paramLabel = "NAME", description = "The namespace.")
  private String name = "";

  @Override
  public Integer call() {
    return Pages.print(
        spec,
        client,
        NamespacePath.of(name) + "/series",
        SeriesPage.class,
        List.of("SERIES", "PERIOD", "LAST ID", "NEXT ID"),
        each -> Pages.cells(each.series(), each.period(), each.lastId(), each.nextId()));
  }
}
