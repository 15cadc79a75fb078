package io.tidemark.tools.namespace;

import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.output.Fields;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Brings a deleted namespace back. */
@Command(
    name = "undelete",
    description = "Bring a deleted namespace back, with its rule, counters and documents.",
    footer = {"", "Example:", "  tidemark namespace undelete orders"})
final class NamespaceUndeleteCommand implements Callable<Integer> {

  @Spec private CommandSpec spec;

  @Mixin private ClientOptions client;

  @Parameters(paramLabel = "NAME", description = "The namespace.")
  private String name = "";

  @Override
  public Integer call() {
    ApiCall call = ApiCall.idempotent("POST", NamespacePath.of(name) + "/undelete", null);
    return Fields.printWithWarnings(spec, client, client.call(call));
  }
}
