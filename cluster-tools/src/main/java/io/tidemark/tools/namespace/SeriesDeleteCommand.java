package io.tidemark.tools.namespace;

import io.tidemark.http.api.register.SeriesList;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.output.Fields;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Deletes unprinted series. No number is lost, so it needs no confirmation. */
@Command(
    name = "delete",
    description =
        "Erase the names of unprinted series. A name that is used again continues after its last"
            + " number.",
    footer = {"", "Example:", "  tidemark series delete chat inbox:ann@example.com"})
final class SeriesDeleteCommand implements Callable<Integer> {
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
    String path = NamespacePath.of(name) + "/series/delete";
    return Fields.print(
        spec, client, client.call(ApiCall.idempotent("POST", path, new SeriesList(series))));
  }
}
