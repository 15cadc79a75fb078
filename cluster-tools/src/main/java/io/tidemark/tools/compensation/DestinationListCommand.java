package io.tidemark.tools.compensation;

import io.tidemark.http.api.transaction.DestinationList;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.output.Pages;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Lists destinations. */
@Command(
    name = "list",
    description = "List the allowed webhook destinations.",
    footer = {"", "Example:", "  tidemark destination list"})
final class DestinationListCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @Override
  public Integer call() {
    return Pages.print(
        spec,
        client,
        DestinationCommand.ALL,
        DestinationList.class,
        List.of("NAME", "URL", "CHANGED", "FORMER SECRET UNTIL"),
        each -> Pages.cells(each.name(), each.url(), each.changedAt(), each.formerSecretUntil()));
  }
}
