package io.tidemark.tools.encryption;

import io.tidemark.http.api.cluster.EncryptionStatus;
import io.tidemark.server.command.ExitCode;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ApiResult;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.client.Failure;
import io.tidemark.tools.output.CommandOutput;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Requests a key change, and optionally waits until every member has followed. */
final class EncryptionKeyChangeOptions {

  /** The node waits for the members' key commands, and then for the commit. */
  private static final int RESPONSE_MILLIS_MAX = 40_000;

  private static final long POLL_MILLIS = 500;

  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  @Option(names = "--wait", description = "Wait until every member's files use the new key.")
  private boolean wait;

  private int timeoutSeconds = 3_600;

  @Option(
      names = "--timeout",
      paramLabel = "SECONDS",
      description = "How long --wait waits; the change goes on regardless (default: 3600).")
  void timeout(int seconds) {
    if (seconds < 0) {
      throw new ParameterException(spec.commandLine(), "--timeout must not be negative");
    }
    timeoutSeconds = seconds;
  }

  /** Sends a change that is safe to repeat. */
  static ApiResult send(ClientOptions client, String action, @Nullable Record body) {
    return client.call(
        ApiCall.idempotent("POST", StatusOutput.PATH + "/" + action, body)
            .withResponseTimeout(RESPONSE_MILLIS_MAX));
  }

  /** Prints the result of a change, after waiting if requested. Returns the exit code. */
  int finish(ClientOptions client, ApiResult change) throws InterruptedException {
    EncryptionStatus status = StatusOutput.statusIn(change);
    if (status == null || !wait) {
      return StatusOutput.print(spec, client, change);
    }
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(timeoutSeconds);
    ApiResult latest = change;
    String reported = "";
    while (status == null || !status.complete()) {
      if (status == null && !isTemporary(latest)) {
        return giveUp("the key has changed, but the status can't be read: " + latest.why());
      }
      String remaining = status == null ? latest.why() : StatusOutput.remaining(status);
      if (System.nanoTime() - deadline >= 0) {
        return giveUp("the key has changed, but the wait has timed out: " + remaining);
      }
      if (status != null && !remaining.equals(reported)) {
        spec.commandLine().getErr().println("waiting for " + remaining);
        spec.commandLine().getErr().flush();
        reported = remaining;
      }
      Thread.sleep(POLL_MILLIS);
      latest = StatusOutput.fetch(client);
      status = StatusOutput.statusIn(latest);
    }
    return StatusOutput.print(spec, client, latest);
  }

  /** An election or a restart doesn't end the wait. */
  private static boolean isTemporary(ApiResult failed) {
    return !(failed instanceof ApiResult.Response response)
        || response.status() >= HttpURLConnection.HTTP_INTERNAL_ERROR;
  }

  private int giveUp(String why) {
    return CommandOutput.fail(
        spec,
        new Failure(
            ExitCode.UNHEALTHY, List.of(why, "  to follow it, run: tidemark encryption status")));
  }
}
