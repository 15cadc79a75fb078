package io.tidemark.tools.archive;

import io.tidemark.http.api.archive.ArchiveReport;
import io.tidemark.server.command.ExitCode;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ApiResult;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.client.Failure;
import io.tidemark.tools.output.CommandOutput;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Requests a change of the archive, and shows its progress until it is complete. */
final class ArchiveChange {
  /** To enable the archive, the node first has every voter test the store. */
  private static final int RESPONSE_MILLIS_MAX = 90_000;

  private static final long POLL_MILLIS = 200;
  private static final long PROGRESS_NANOS = TimeUnit.SECONDS.toNanos(2);

  /** A wait outlasts an election or a brief outage of the store, but not a lasting failure. */
  private static final long FAILING_NANOS_MAX = TimeUnit.SECONDS.toNanos(30);

  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  @Mixin private ClientOptions client;

  private int timeoutSeconds = 3_600;

  @Option(
      names = "--timeout",
      paramLabel = "SECONDS",
      description = "How long to wait for the archive (default: 3600).")
  void timeout(int seconds) {
    if (seconds < 0) {
      throw new ParameterException(spec.commandLine(), "--timeout must not be negative");
    }
    timeoutSeconds = seconds;
  }

  ApiResult send(String action, Record body) {
    return client.call(
        ApiCall.idempotent("POST", ReportOutput.PATH + "/" + action, body)
            .withResponseTimeout(RESPONSE_MILLIS_MAX));
  }

  /** Prints a report or an error, and returns the exit code. */
  int print(ApiResult result) {
    return ReportOutput.print(spec, client, result);
  }

  /** Prints the result of a change once the mode is in effect, and returns the exit code. */
  int finish(ApiResult change, String mode) throws InterruptedException {
    return ReportOutput.reportIn(change) == null
        ? print(change)
        : await(change, mode, _ -> true, this::print);
  }

  /**
   * Waits until the mode is in effect and the condition holds, and returns the exit code.
   *
   * @param then continues with the last response
   */
  int await(
      ApiResult change,
      String mode,
      Predicate<ArchiveReport> condition,
      ToIntFunction<ApiResult> then)
      throws InterruptedException {
    long begun = System.nanoTime();
    long healthy = begun;
    long nextLine = begun;
    for (ApiResult latest = change; ; latest = ReportOutput.fetch(client)) {
      long now = System.nanoTime();
      ArchiveReport report = ReportOutput.reportIn(latest);
      if (report != null) {
        String target = Objects.requireNonNullElse(report.pendingMode(), report.mode());
        if (!target.equals(mode)) {
          return CommandOutput.fail(
              spec,
              Failure.of(ExitCode.CONFLICT, "another request has changed the mode to " + target));
        }
        if (report.mode().equals(mode) && condition.test(report)) {
          return then.applyAsInt(latest);
        }
        if (report.writer() != null && report.writer().error() == null) {
          healthy = now;
        }
      }
      String progress = report == null ? latest.why() : ReportOutput.progress(report);
      if (now - begun >= TimeUnit.SECONDS.toNanos(timeoutSeconds)
          || now - healthy >= FAILING_NANOS_MAX) {
        return giveUp(progress, report != null && report.pendingMode() != null);
      }
      if (now - nextLine >= 0) {
        spec.commandLine().getErr().println("waiting for the archive: " + progress);
        spec.commandLine().getErr().flush();
        nextLine = now + PROGRESS_NANOS;
      }
      Thread.sleep(POLL_MILLIS);
    }
  }

  private int giveUp(String progress, boolean pending) {
    return CommandOutput.fail(
        spec,
        new Failure(
            ExitCode.UNHEALTHY,
            List.of(
                "the change has begun, but is not complete: " + progress,
                "  run the command again to complete it"
                    + (pending
                        ? "; with --force, set-mode and disable don't need the store"
                        : ""))));
  }
}
