package io.tidemark.tools.transaction;

import io.tidemark.http.api.transaction.Reason;
import io.tidemark.tools.client.ClientOptions;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Cancels a committed transaction. */
@Command(
    name = "cancel",
    description = "Cancel a committed transaction, marking its document as void.",
    footer = {"", "Example:", "  tidemark tx cancel order-8812 --reason 'sent back'"})
final class TransactionCancelCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;
  @Mixin private EndOptions end;

  @Override
  public Integer call() {
    return TransactionOutput.print(
        spec, client, client.call(end.call("cancel", new Reason(end.reason()))));
  }
}
