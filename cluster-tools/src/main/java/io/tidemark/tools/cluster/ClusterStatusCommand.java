package io.tidemark.tools.cluster;

import io.tidemark.findings.Verdict;
import io.tidemark.http.api.cluster.Cluster;
import io.tidemark.server.command.ExitCode;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ApiResult;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.client.ClientOptions.Output;
import io.tidemark.tools.client.Endpoint;
import io.tidemark.tools.client.Failure;
import io.tidemark.tools.output.CommandOutput;
import io.tidemark.tools.output.Watch;
import java.io.Console;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Prints the status of every member. */
@Command(
    name = "status",
    description = {
      "Print the status of every member. Exits with code 5 if a member is unhealthy or"
          + " there is no leader.",
      "A drained member is considered healthy. Critical findings follow the table, and don't affect"
          + " the exit code."
    },
    footer = {
      "",
      "Examples:",
      "  tidemark cluster status",
      "  tidemark cluster status --watch --interval 5",
      "  tidemark cluster status --endpoints http://10.0.0.1:8080 -o json"
    })
final class ClusterStatusCommand implements Callable<Integer> {
  private static final int INTERVAL_SECONDS_MAX = 3_600;

  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @Option(
      names = "--watch",
      description = "Refresh continuously until Ctrl-C, then exit with code 0.")
  private boolean watch;

  @Option(
      names = "--interval",
      paramLabel = "SECONDS",
      defaultValue = "2",
      description = "Seconds between refreshes, 1 to " + INTERVAL_SECONDS_MAX + " (default: 2).")
  private int interval;

  /**
   * The result of one status request.
   *
   * @param text for standard output; empty if the request failed
   * @param failure the problems found
   */
  private record Status(String text, Failure failure) {

    /** Returns the text followed by the problems. JSON output already includes them. */
    String frame(boolean json) {
      return json && !text.isEmpty() ? text : text + String.join("\n", failure.lines());
    }
  }

  @Override
  public Integer call() throws InterruptedException {
    if (interval < 1 || interval > INTERVAL_SECONDS_MAX) {
      throw new ParameterException(
          spec.commandLine(),
          "--interval %d is not within 1 to %d".formatted(interval, INTERVAL_SECONDS_MAX));
    }
    if (watch) {
      boolean json = client.output() == Output.JSON;
      Watch frames = new Watch(spec.commandLine().getOut(), isTerminal() && !json);
      frames.endOnSignal(Runtime.getRuntime()::halt);
      frames.run(() -> status().frame(json), Duration.ofSeconds(interval));
      return ExitCode.OK.code();
    }
    Status status = status();
    CommandOutput.print(spec, status.text());
    Failure failure = status.failure();
    return failure.lines().isEmpty() ? ExitCode.OK.code() : CommandOutput.fail(spec, failure);
  }

  @SuppressWarnings("SystemConsoleNull") // JDK 25 returns null when there is no terminal.
  private static boolean isTerminal() {
    @Nullable Console console = System.console();
    return console != null && console.isTerminal();
  }

  private Status status() {
    ApiResult result = client.call(ApiCall.get("/v1/cluster"));
    return switch (result) {
      case ApiResult.Response response when response.succeeded() -> read(response);
      case ApiResult.Response response -> new Status("", Failure.of(response));
      case ApiResult.Unreachable unreachable -> new Status("", Failure.of(unreachable));
      case ApiResult.Unknown unknown -> new Status("", Failure.of(unknown));
    };
  }

  private static String criticalFindings(Endpoint node) {
    return VerdictLines.fetch(node).map(Verdict::critical).map(VerdictLines::of).orElse("");
  }

  private Status read(ApiResult.Response response) {
    Optional<Cluster> cluster = response.tryAs(Cluster.class);
    if (cluster.isEmpty()) {
      return new Status(
          "",
          new Failure(
              ExitCode.FAILED,
              List.of("the response of %s is not JSON".formatted(response.endpoint()))));
    }
    ClusterTable table = ClusterTable.of(cluster.get());
    String text =
        switch (client.output()) {
          case JSON -> response.text().strip() + "\n";
          case TABLE -> table.table() + criticalFindings(response.endpoint());
          case PLAIN -> table.plain();
        };
    return new Status(text, new Failure(ExitCode.UNHEALTHY, table.problems()));
  }
}
