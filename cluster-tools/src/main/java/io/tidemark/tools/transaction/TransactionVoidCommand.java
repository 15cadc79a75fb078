package io.tidemark.tools.transaction;

import io.tidemark.core.transaction.TransactionState;
import io.tidemark.http.api.transaction.VoidRequest;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ClientOptions;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Aborts an open transaction. */
@Command(
    name = "void",
    description = "Abort an open transaction.",
    footer = {"", "Example:", "  tidemark tx void order-8812 --reason 'the card was declined'"})
final class TransactionVoidCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;
  @Mixin private AttemptOption attempt;
  @Mixin private EndOptions end;

  @Option(
      names = "--force",
      description =
          "Void it even if it was opened more than once, so that another worker may be running it.")
  private boolean force;

  @Override
  public Integer call() {
    ApiCall call = end.call("void", new VoidRequest(end.reason(), attempt.value()));
    return TransactionOutput.printExpecting(
        spec,
        client,
        client.call(force ? call : call.withHeader(VoidRequest.HEADER, VoidRequest.UNLESS_SHARED)),
        TransactionState.VOIDED,
        spared ->
            "transaction %s stays %s, because it was opened more than once, and another worker may still commit it; if none will, add --force"
                .formatted(spared.id(), spared.state()));
  }
}
