package io.tidemark.tools.namespace;

import io.tidemark.server.command.ExitCode;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.output.ConfirmationPrompt;
import io.tidemark.tools.output.Fields;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Deletes a namespace. */
@Command(
    name = "delete",
    description =
        "Delete a namespace. Its rule, counters and documents are kept for 'tidemark namespace"
            + " undelete'.",
    footer = {"", "Example:", "  tidemark namespace delete orders --yes"})
final class NamespaceDeleteCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @Parameters(paramLabel = "NAME", description = "The namespace.")
  private String name = "";

  @Option(
      names = "--generation",
      paramLabel = "N",
      description =
          "Delete only if the namespace is at this generation; otherwise exit with code 6.")
  private @Nullable Long generation;

  @Mixin private ConfirmationPrompt consent;

  @Override
  public Integer call() {
    if (!consent.confirm("Requests for %s will be refused.".formatted(name), name)) {
      return ExitCode.FAILED.code();
    }
    ApiCall call = ApiCall.mutation("DELETE", NamespacePath.of(name), null);
    if (generation != null) {
      call = call.withHeader("If-Match", "\"%d\"".formatted(generation));
    }
    return Fields.print(spec, client, client.call(call));
  }
}
