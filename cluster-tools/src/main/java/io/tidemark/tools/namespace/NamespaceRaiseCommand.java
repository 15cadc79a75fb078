package io.tidemark.tools.namespace;

import io.tidemark.http.api.namespace.RaiseRequest;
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

/** Moves a high-water mark forward. */
@Command(
    name = "raise",
    description = "Raise a sequence's high-water mark, skipping the values below it.",
    footer = {"", "Example:", "  tidemark namespace raise orders 5000"})
final class NamespaceRaiseCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @Parameters(index = "0", paramLabel = "NAME", description = "The namespace.")
  private String name = "";

  @Parameters(
      index = "1",
      paramLabel = "VALUE",
      description = "The next value to be issued. To continue after 48211, give 48212.")
  private long to;

  @Option(
      names = "--period",
      paramLabel = "LABEL",
      description =
          "The period whose mark to raise, such as 2026-11-22. Only for a sequence with reset.")
  private @Nullable String period;

  @MayBeEmpty
  @Option(
      names = "--series",
      paramLabel = "SERIES",
      description = "The series whose mark to raise, if each has its own counter.")
  private @Nullable String series;

  @MayBeEmpty
  @Option(
      names = "--reason",
      paramLabel = "TEXT",
      description = "Why the values are skipped, for the gap report.")
  private @Nullable String reason;

  @Option(names = "--dry-run", description = "Only print the next ID; change nothing.")
  private boolean dryRun;

  @Override
  public Integer call() {
    String path = NamespacePath.of(name) + "/raise";
    RaiseRequest request = new RaiseRequest(to, period, series, reason, dryRun ? true : null);
    ApiCall call =
        dryRun
            ? ApiCall.idempotent("POST", path, request)
            : ApiCall.mutation("POST", path, request);
    return Fields.printWithWarnings(spec, client, client.call(call));
  }
}
