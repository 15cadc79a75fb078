package io.tidemark.tools.compensation;

import io.tidemark.http.api.transaction.CompensationPage;
import io.tidemark.http.api.transaction.CompensationResponse;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.output.Pages;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Prints compensations. */
@Command(
    name = "list",
    description = "List compensations.",
    footer = {"", "Example:", "  tidemark saga list --state dead"})
final class CompensationListCommand implements Callable<Integer> {
  private static final List<String> HEADER =
      List.of("ID", "TRANSACTION", "STATE", "ATTEMPTS", "LAST STATUS", "NEXT", "REASON", "URL");

  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @Option(
      names = "--state",
      paramLabel = "STATE",
      description = "Filter by state: registered, pending, done, dead or dismissed.")
  private @Nullable String state;

  @Option(
      names = "--transaction",
      paramLabel = "ID",
      description = "List only this transaction's compensations, in registration order.")
  private @Nullable String transaction;

  @Option(
      names = "--failing",
      description = "List only pending compensations whose call has failed at least three times.")
  private boolean failing;

  @Override
  public Integer call() {
    String path = Pages.withParameter(CompensationCommand.ALL, "state", state);
    path = Pages.withParameter(path, "transaction", transaction);
    path = Pages.withParameter(path, "failing", failing ? "true" : null);
    return Pages.print(
        spec, client, path, CompensationPage.class, HEADER, CompensationListCommand::row);
  }

  private static List<String> row(CompensationResponse compensation) {
    return Pages.cells(
        compensation.id(),
        compensation.transaction(),
        compensation.state(),
        compensation.attempts(),
        compensation.lastStatus(),
        compensation.nextAttemptAt(),
        compensation.reason(),
        compensation.url());
  }
}
