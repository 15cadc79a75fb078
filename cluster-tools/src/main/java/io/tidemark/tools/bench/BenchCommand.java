package io.tidemark.tools.bench;

import io.tidemark.findings.Tenths;
import io.tidemark.http.api.id.GenerateRequest;
import io.tidemark.node.service.IssueRequest;
import io.tidemark.server.command.ExitCode;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.output.CommandOutput;
import java.time.Duration;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Measures ID throughput and latency, and checks for duplicates. */
@Command(
    name = "bench",
    description = {
      "Measure ID throughput and latency, and check for duplicates.",
      "By default, each connection sends its next request as soon as it gets a"
          + " response. With --rate, requests follow a fixed schedule and latency is measured"
          + " from the scheduled time, so stalls show up in the result. Exits with code 1 on"
          + " a duplicate ID or a failed request."
    },
    footer = {
      "",
      "Examples:",
      "  tidemark bench --connections 64 --duration 30",
      "  tidemark bench --rate 5000 --connections 128 --namespace orders -o json"
    })
public final class BenchCommand implements Callable<Integer> {
  private static final int CONNECTIONS_MAX = 4_096;
  private static final int SECONDS_MAX = 86_400;
  private static final double RATE_MAX = 1_000_000;

  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @Option(
      names = "--connections",
      paramLabel = "COUNT",
      defaultValue = "8",
      description =
          "The maximum number of concurrent requests, spread over the endpoints (default:"
              + " ${DEFAULT-VALUE}).")
  private int connections;

  @Option(
      names = "--rate",
      paramLabel = "CALLS",
      defaultValue = "0",
      description = "Total requests per second (default: as fast as possible).")
  private double rate;

  @Option(
      names = "--duration",
      paramLabel = "SECONDS",
      defaultValue = "10",
      description = "How long to measure (default: ${DEFAULT-VALUE}).")
  private int duration;

  @Option(
      names = "--warm-up",
      paramLabel = "SECONDS",
      defaultValue = "2",
      description = "How long to send requests before measuring (default: ${DEFAULT-VALUE}).")
  private int warmUp;

  @Option(
      names = {"-n", "--count"},
      paramLabel = "COUNT",
      defaultValue = "1",
      description = "IDs per request, 1 to " + IssueRequest.COUNT_MAX + " (default: 1).")
  private int count;

  @Option(
      names = "--count-max",
      paramLabel = "COUNT",
      defaultValue = "5000000",
      description = {
        "The maximum number of IDs to keep for the duplicate check, at up to 64 bytes of"
            + " memory each (default: ${DEFAULT-VALUE}).",
        "The run ends early at this limit and reports that, so every ID is checked."
      })
  private long countMax;

  @Option(
      names = "--namespace",
      paramLabel = "NAME",
      description = "The namespace to request IDs from.")
  private @Nullable String namespace;

  @Option(
      names = "--format",
      paramLabel = "KIND",
      description = "An ID kind to request instead of a namespace (default: namespace 'default').")
  private @Nullable String format;

  @Override
  public Integer call() throws InterruptedException {
    requireWithin("--connections", connections, 1, CONNECTIONS_MAX);
    requireWithin("--rate", rate, 0, RATE_MAX);
    requireWithin("--duration", duration, 1, SECONDS_MAX);
    requireWithin("--warm-up", warmUp, 0, SECONDS_MAX);
    requireWithin("--count", count, 1, IssueRequest.COUNT_MAX);
    requireWithin("--count-max", (double) countMax, count, Integer.MAX_VALUE);
    if (namespace != null && format != null) {
      throw new ParameterException(
          spec.commandLine(), "--namespace and --format exclude each other: give one");
    }
    BenchPlan plan =
        new BenchPlan(
            client.endpoints(),
            body(),
            count,
            connections,
            rate,
            Duration.ofSeconds(warmUp),
            Duration.ofSeconds(duration),
            countMax);
    CpuUsage use = CpuUsage.start(System::nanoTime);
    BenchRun run = new BenchRun(plan, System::nanoTime, this::say);
    BenchResult result = BenchResult.of(plan, run, run.run(), use.share());
    CommandOutput.print(
        spec,
        switch (client.output()) {
          case JSON -> result.json();
          case TABLE -> result.table();
          case PLAIN -> result.plain();
        });
    result.notes().forEach(this::say);
    return result.isClean() ? ExitCode.OK.code() : ExitCode.FAILED.code();
  }

  private String body() {
    return ApiCall.json(
        new GenerateRequest(
            namespace, format, null, null, null, count > 1 ? count : null, null, null));
  }

  private void requireWithin(String option, double value, double min, double max) {
    if (!(value >= min && value <= max)) {
      throw new ParameterException(
          spec.commandLine(),
          "%s %s is not within %s to %s"
              .formatted(option, Tenths.plain(value), Tenths.plain(min), Tenths.plain(max)));
    }
  }

  private void say(String line) {
    spec.commandLine().getErr().println("tidemark bench: " + line);
    spec.commandLine().getErr().flush();
  }
}
