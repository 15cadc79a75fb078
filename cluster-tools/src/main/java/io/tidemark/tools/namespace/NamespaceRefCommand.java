package io.tidemark.tools.namespace;

import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.client.UrlEncoding;
import io.tidemark.tools.output.Fields;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Looks up or erases a document's ref. */
@Command(
    name = "ref",
    description = "Print the number issued for a ref, or erase the ref.",
    footer = {
      "",
      "Examples:",
      "  tidemark namespace ref invoices order-8812",
      "  tidemark namespace ref invoices ann@example.com --erase"
    })
final class NamespaceRefCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @Parameters(index = "0", paramLabel = "NAME", description = "The namespace.")
  private String name = "";

  @Parameters(index = "1", paramLabel = "REF", description = "The document's reference.")
  private String ref = "";

  @Option(
      names = "--erase",
      description = "Erase the ref permanently. The document keeps its number.")
  private boolean erase;

  @Override
  public Integer call() {
    String text = UrlEncoding.pathSegment(ref);
    String path = NamespacePath.of(name) + "/refs/" + text;
    return Fields.print(
        spec,
        client,
        client.call(erase ? ApiCall.mutation("DELETE", path, null) : ApiCall.get(path)));
  }
}
