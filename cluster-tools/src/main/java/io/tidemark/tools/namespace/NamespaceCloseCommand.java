package io.tidemark.tools.namespace;

import io.tidemark.core.namespace.Closing;
import io.tidemark.http.json.ApiJson;
import io.tidemark.server.command.ExitCode;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ApiResult;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.output.CommandOutput;
import io.tidemark.tools.output.ConfirmationPrompt;
import io.tidemark.tools.output.Fields;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Closes a namespace's books up to a date. */
@Command(
    name = "close",
    description = {
      "Close the books, so that documents up to a past date can't be added or changed.",
      "The command first shows unexplained numbers and open transactions, and asks for confirmation"
          + " on a terminal. Transactions dated up to that day must have ended."
    },
    footer = {
      "",
      "An earlier date reopens the days after it; a script needs --yes for that.",
      "To reopen all days, set the rule's closed_through to null.",
      "",
      "Examples:",
      "  tidemark namespace close invoices --through 2025-12-31 --dry-run",
      "  tidemark namespace close invoices --through 2025-12-31"
    })
final class NamespaceCloseCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;
  @Mixin private ConfirmationPrompt consent;

  @Parameters(paramLabel = "NAME", description = "The namespace.")
  private String name = "";

  @Option(
      names = "--through",
      required = true,
      paramLabel = "DATE",
      description = "The last day to close, in the rule's time zone.")
  private String through = "";

  @Option(names = "--dry-run", description = "Only show and check; change nothing.")
  private boolean dryRun;

  /** The part of a rule that this command sends. */
  record Change(String closedThrough) {}

  @Override
  public Integer call() {
    if (Closing.parse(through).isEmpty()) {
      throw new ParameterException(
          spec.commandLine(), "--through must be a past date, such as 2025-12-31");
    }
    String path = NamespacePath.of(name);
    ApiResult result = client.call(ApiCall.get(path));
    if (!(result instanceof ApiResult.Response found) || !found.succeeded()) {
      return CommandOutput.print(spec, result);
    }
    JsonNode rule = ApiJson.MAPPER.readTree(found.text());
    ClosingReview review = new ClosingReview(client, name, through);
    ApiResult failure = review.read(rule.path("kind").asString().equals("sequence"));
    if (failure != null) {
      return CommandOutput.print(spec, failure);
    }
    review.show(spec.commandLine().getErr());
    Change change = new Change(through);
    result = client.call(ApiCall.idempotent("POST", path + "/preview", change));
    if (!dryRun && result instanceof ApiResult.Response checked && checked.succeeded()) {
      if (!confirm(rule.path("closed_through").asString())) {
        return ExitCode.FAILED.code();
      }
      // Otherwise this could reopen days that someone else has closed in the meantime.
      String generation = "\"%d\"".formatted(rule.path("generation").asLong());
      result =
          client.call(ApiCall.mutation("PATCH", path, change).withHeader("If-Match", generation));
    }
    return result instanceof ApiResult.Response done && done.succeeded()
        ? Fields.print(
            spec,
            client,
            new ApiResult.Response(done.endpoint(), done.status(), summary(rule, review)))
        : CommandOutput.print(spec, result);
  }

  private boolean confirm(String previous) {
    if (through.compareTo(previous) >= 0) {
      return consent.confirmOnTerminal(
          "Documents dated up to %s can then no longer be added or changed.".formatted(through),
          name);
    }
    spec.commandLine()
        .getErr()
        .println(
            "warning: %s is already closed through %s, so this reopens the days after %s"
                .formatted(name, previous, through));
    spec.commandLine().getErr().flush();
    return consent.confirm("Their documents can then be changed again.", name);
  }

  private String summary(JsonNode rule, ClosingReview review) {
    ObjectNode summary =
        ApiJson.MAPPER
            .createObjectNode()
            .put("name", name)
            .put("closed_through", through)
            .put("previous", rule.path("closed_through").stringValue(null))
            .put("dry_run", dryRun);
    if (client.output() == ClientOptions.Output.JSON) {
      review.addTo(summary);
    }
    return summary.toString();
  }
}
