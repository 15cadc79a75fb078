package io.tidemark.tools.transaction;

import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ClientOptions;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Prints a transaction. */
@Command(
    name = "show",
    description = "Print the status of a transaction.",
    footer = {"", "Example:", "  tidemark tx show order-8812"})
final class TransactionShowCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @Parameters(paramLabel = "ID", description = "The transaction.")
  private String id = "";

  @Override
  public Integer call() {
    return TransactionOutput.print(
        spec, client, client.call(ApiCall.get(TransactionCommand.path(id))));
  }
}
