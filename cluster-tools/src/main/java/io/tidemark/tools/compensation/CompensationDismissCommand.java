package io.tidemark.tools.compensation;

import io.tidemark.http.api.transaction.Reason;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.client.DryRunOption;
import io.tidemark.tools.client.MayBeEmpty;
import io.tidemark.tools.output.Fields;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Dismisses a compensation. */
@Command(
    name = "dismiss",
    description = "Dismiss a compensation that is not needed or was done manually.",
    footer = {
      "",
      "Example:",
      "  tidemark saga dismiss cp_5f0c9ae1b2d3c4f5a6978812_1 --reason 'refunded by phone'"
    })
final class CompensationDismissCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;
  @Mixin private DryRunOption dryRun;

  @Parameters(paramLabel = "ID", description = "The compensation.")
  private String id = "";

  @MayBeEmpty
  @Option(names = "--reason", required = true, paramLabel = "TEXT", description = "Why.")
  private String reason = "";

  @Override
  public Integer call() {
    ApiCall call =
        ApiCall.idempotent(
            "POST", dryRun.addTo(CompensationCommand.path(id) + "/dismiss"), new Reason(reason));
    return Fields.printWithWarnings(spec, client, client.call(call));
  }
}
