package io.tidemark.tools.transaction;

import io.tidemark.http.api.transaction.CommitRequest;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ClientOptions;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Commits a transaction. */
@Command(
    name = "commit",
    description = "Commit a transaction and print its numbers.",
    footer = {"", "Example:", "  tidemark tx commit order-8812 --attempt 1797847200000"})
final class TransactionCommitCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;
  @Mixin private AttemptOption attempt;

  @Parameters(paramLabel = "ID", description = "The transaction.")
  private String id = "";

  @Option(
      names = "--after-restore",
      description = {
        "Commit a transaction that was open when the cluster was restored from a backup."
            + " First make sure that no document uses any of its numbers."
      })
  private boolean afterRestore;

  @Override
  public Integer call() {
    CommitRequest body = new CommitRequest(afterRestore ? true : null, attempt.value());
    ApiCall call = ApiCall.idempotent("POST", TransactionCommand.path(id) + "/commit", body);
    return TransactionOutput.print(spec, client, client.call(call));
  }
}
