package io.tidemark.tools.cluster;

import io.tidemark.findings.CheckResult.Level;
import io.tidemark.findings.Verdict;
import io.tidemark.http.api.cluster.CommittedEntry;
import io.tidemark.server.command.ExitCode;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ApiResult;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.client.Endpoint;
import io.tidemark.tools.output.CommandOutput;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Checks that the cluster can commit. */
@Command(
    name = "health",
    description = {
      "Commit a no-op entry and print how long it took.",
      "Also prints the findings. Exits with code 5 only if no majority commits the entry; to act on"
          + " the findings, use 'tidemark check findings'."
    },
    footer = {"", "Example:", "  tidemark cluster health"})
final class ClusterHealthCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @Override
  public Integer call() {
    // A no-op commit is safe to retry.
    ApiResult result =
        client.call(new ApiCall("POST", "/v1/cluster/commit", "{}", "application/json", true));
    if (!(result instanceof ApiResult.Response response) || !response.succeeded()) {
      return CommandOutput.print(spec, result);
    }
    CommittedEntry commit = response.as(CommittedEntry.class);
    String millis = String.valueOf(commit.millis().doubleValue());
    CommandOutput.print(
        spec,
        switch (client.output()) {
          case JSON -> response.text();
          case PLAIN -> millis;
          case TABLE -> describe(commit, millis, response.endpoint());
        });
    return ExitCode.OK.code();
  }

  private static String describe(CommittedEntry commit, String millis, Endpoint node) {
    // Access control is off by default, which is a choice and no fault.
    Optional<Verdict> verdict =
        VerdictLines.fetch(node).map(all -> all.only(each -> !each.check().equals("access")));
    String word =
        switch (verdict.map(Verdict::level).orElse(Level.UNKNOWN)) {
          case OK -> "healthy";
          case WARNING -> "degraded";
          case CRITICAL -> "critical";
          case UNKNOWN -> "unknown";
        };
    return "%s: committed in %s ms at index %s of term %s; the leader is %s\n%s"
        .formatted(
            word,
            millis,
            commit.index(),
            commit.term(),
            commit.leader(),
            verdict
                .map(VerdictLines::of)
                .orElse("the node did not report its findings; try 'tidemark cluster findings'"));
  }
}
