package io.tidemark.tools.namespace;

import io.tidemark.http.api.register.PeriodPage;
import io.tidemark.tools.client.ClientOptions;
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

/** Prints the periods of a namespace. */
@Command(
    name = "periods",
    description = "Print the periods in which a sequence has numbers, newest first.",
    footer = {"", "Example:", "  tidemark namespace periods invoices"})
final class NamespacePeriodsCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @Parameters(paramLabel = "NAME", description = "The namespace.")
  private String name = "";

  @Option(
      names = "--series",
      paramLabel = "SERIES",
      description = "Only the periods of this series' counter.")
  private @Nullable String series;

  @Override
  public Integer call() {
    return Pages.print(
        spec,
        client,
        Pages.withParameter(NamespacePath.of(name) + "/periods", "series", series),
        PeriodPage.class,
        List.of("PERIOD", "FROM", "TO", "CURRENT"),
        each -> Pages.cells(each.period(), each.from(), each.to(), each.current()));
  }
}
