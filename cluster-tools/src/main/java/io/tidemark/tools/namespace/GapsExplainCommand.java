package io.tidemark.tools.namespace;

import io.tidemark.http.api.register.ExplainRequest;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.client.MayBeEmpty;
import io.tidemark.tools.output.Fields;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Gives a reason for skipped numbers. */
@Command(
    name = GapsExplainCommand.NAME,
    description = {
      "Give a reason for numbers that an import skipped.",
      "They then count as explained, and can still be imported."
    },
    footer = {
      "",
      "Example:",
      "  tidemark gaps explain invoices 2026-0057 2026-0059 --reason 'test invoices'"
    })
final class GapsExplainCommand implements Callable<Integer> {
  static final String NAME = "explain";

  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @Parameters(index = "0", paramLabel = "NAME", description = "The namespace.")
  private String name = "";

  @Parameters(index = "1", paramLabel = "FIRST", description = "The first missing ID.")
  private String first = "";

  @MayBeEmpty
  @Parameters(
      index = "2",
      arity = "0..1",
      paramLabel = "LAST",
      description = "The last missing ID (default: the first).")
  private @Nullable String last;

  @Option(
      names = "--reason",
      required = true,
      paramLabel = "TEXT",
      description = "Why no document has these numbers.")
  private String reason = "";

  @Override
  public Integer call() {
    ApiCall call =
        ApiCall.idempotent(
            "POST",
            NamespacePath.of(name) + "/gaps/explain",
            new ExplainRequest(first, last, reason, null));
    return Fields.printWithWarnings(spec, client, client.call(call));
  }
}
