package io.tidemark.tools.transaction;

import io.tidemark.http.api.transaction.VoidRequest;
import io.tidemark.tools.client.ClientOptions;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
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

  @Override
  public Integer call() {
    return end.end(spec, client, "void", new VoidRequest(end.reason(), attempt.value()));
  }
}
