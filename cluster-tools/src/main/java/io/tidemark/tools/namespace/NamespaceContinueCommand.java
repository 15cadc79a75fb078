package io.tidemark.tools.namespace;

import io.tidemark.http.api.namespace.ContinueRequest;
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

/** Continues the numbering of another system. */
@Command(
    name = "continue",
    description = {
      "Continue after the last ID that another system issued.",
      "Only that ID's period and series are affected. The gap report shows the earlier values as"
          + " external. This can't be undone, so check the next ID with --dry-run first."
    },
    footer = {
      "",
      "Examples:",
      "  tidemark namespace continue invoices --after 2026-0347 --dry-run",
      "  tidemark namespace continue invoices --after 2026-0347"
    })
final class NamespaceContinueCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @Parameters(paramLabel = "NAME", description = "The namespace.")
  private String name = "";

  @Option(
      names = "--after",
      required = true,
      paramLabel = "ID",
      description = "The last ID of the other system, as printed.")
  private String after = "";

  @MayBeEmpty
  @Option(
      names = "--reason",
      paramLabel = "TEXT",
      description = "A note for the gap report, such as the other system's name.")
  private @Nullable String reason;

  @Option(names = "--dry-run", description = "Only print the next ID; change nothing.")
  private boolean dryRun;

  @Override
  public Integer call() {
    ApiCall call =
        ApiCall.idempotent(
            "POST",
            NamespacePath.of(name) + "/continue",
            new ContinueRequest(after, reason, dryRun ? true : null));
    return Fields.printWithWarnings(spec, client, client.call(call));
  }
}
