package io.tidemark.tools.document;

import io.tidemark.http.api.transaction.Reason;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.namespace.NamespacePath;
import io.tidemark.tools.output.Fields;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Cancels the document that a ref names. */
@Command(
    name = "cancel",
    description = {
      "Cancel the document of a ref. Its ID is never issued again.",
      "For a document that a transaction numbered, use 'tidemark tx cancel'."
    },
    footer = {
      "",
      "Example:",
      "  tidemark documents cancel invoices order-8812 --reason 'sent back'"
    })
final class DocumentsCancelCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @Parameters(index = "0", paramLabel = "NAME", description = "The namespace.")
  private String name = "";

  @Parameters(index = "1", paramLabel = "REF", description = "The document's reference.")
  private String ref = "";

  @Option(names = "--reason", paramLabel = "TEXT", description = "Shown in the gap report.")
  private @Nullable String reason;

  @Override
  public Integer call() {
    String text = URLEncoder.encode(ref, StandardCharsets.UTF_8).replace("+", "%20");
    String path = NamespacePath.of(name) + "/refs/" + text + "/cancel";
    return Fields.print(
        spec, client, client.call(ApiCall.idempotent("POST", path, new Reason(reason))));
  }
}
