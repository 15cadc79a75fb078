package io.tidemark.tools.cluster;

import io.tidemark.clock.Ticker;
import io.tidemark.findings.ClusterChecks;
import io.tidemark.http.api.ProblemDetails;
import io.tidemark.http.api.cluster.AddRequest;
import io.tidemark.http.api.cluster.Cluster;
import io.tidemark.http.api.cluster.MemberChangeResponse;
import io.tidemark.server.command.ExitCode;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ApiClient;
import io.tidemark.tools.client.ApiResult;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.client.Endpoint;
import io.tidemark.tools.client.Failure;
import io.tidemark.tools.client.MemberCalls;
import io.tidemark.tools.output.CommandOutput;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/**
 * The steps of a membership change. Each step is an idempotent request that is retried until it
 * completes, is rejected, or the wait expires. The reason for waiting goes to standard error.
 *
 * <p>Unless {@code --wait} was given, the wait starts again whenever the leader reports that the
 * change is in progress, because catching up can take hours. The leader aborts a change that has
 * stalled, and from then on the wait runs out.
 */
final class MemberSteps {

  private static final long PAUSE_MILLIS = 500;

  private static final String NOT_READY = "member_not_ready";

  private final CommandSpec spec;
  private final ClientOptions client;
  private final Ticker ticker;
  private final long waitNanos;
  private long deadlineNanos;
  private boolean extensible;
  private String waitingFor = "";

  /** The result of a step. */
  sealed interface Ended {

    /**
     * The step completed.
     *
     * @param configurationIndex the index of the current Raft configuration
     */
    record Done(long configurationIndex) implements Ended {}

    /** The step failed and the reason has been printed. The command exits with this code. */
    record Failed(int exitCode) implements Ended {}
  }

  MemberSteps(CommandSpec spec, ClientOptions client, Duration wait, Ticker ticker) {
    this.spec = spec;
    this.client = client;
    this.ticker = ticker;
    this.waitNanos = wait.toNanos();
    this.deadlineNanos = ticker.nanos() + waitNanos;
    ParseResult arguments = spec.commandLine().getParseResult();
    this.extensible = arguments == null || !arguments.hasMatchedOption("--wait");
  }

  /** Fetches the current members. On failure, prints the reason and returns null. */
  @Nullable ClusterRoster roster() {
    ApiResult result = client.call(ApiCall.get("/v1/cluster"));
    if (result instanceof ApiResult.Response response && response.succeeded()) {
      return ClusterRoster.of(newestStatus(response));
    }
    CommandOutput.print(spec, result);
    return null;
  }

  /** A lagging node may list former members, and the leader refuses a change based on those. */
  private Cluster newestStatus(ApiResult.Response first) {
    Cluster newest = first.as(Cluster.class);
    List<Endpoint> untried =
        client.endpoints().stream()
            .dropWhile(endpoint -> !endpoint.base().equals(first.endpoint().base()))
            .skip(1)
            .toList();
    for (Endpoint endpoint : untried) {
      if (isFromLaggingNode(newest)
          && new ApiClient(List.of(endpoint)).call(ApiCall.get("/v1/cluster"))
              instanceof ApiResult.Response response
          && response.succeeded()) {
        Cluster other = response.tryAs(Cluster.class).orElse(newest);
        // A node that is still starting reports no cluster.
        if ((newest.clusterId() == null || newest.clusterId().equals(other.clusterId()))
            && ClusterRoster.of(other).configurationIndex()
                >= ClusterRoster.of(newest).configurationIndex()) {
          newest = other;
        }
      }
    }
    return newest;
  }

  /** A joining node lists itself only once it has caught up with its own addition. */
  private static boolean isFromLaggingNode(Cluster status) {
    return ClusterRoster.of(status).member(status.self()).filter(self -> self.lag() == 0).isEmpty();
  }

  /** Warns of members whose settings could lead to a second cluster, if that can be found out. */
  void warnOfLoneFounders() {
    if (client.call(ApiCall.get("/v1/cluster")) instanceof ApiResult.Response response
        && response.succeeded()) {
      response.tryAs(Cluster.class).map(ClusterChecks::new).ifPresent(this::warnOfLoneFounders);
    }
  }

  private void warnOfLoneFounders(ClusterChecks checks) {
    PrintWriter err = spec.commandLine().getErr();
    for (String risk : checks.loneFounders().values()) {
      err.printf("warning: %s; %s%n", risk, checks.loneFounderAdvice());
    }
    err.flush();
  }

  Ended add(String name, String address, boolean listener, long expectedIndex) {
    return send(MemberCalls.add(name, address, role(listener), expectedIndex));
  }

  /**
   * Checks that a member could be added at another address, before it is removed. A leader that
   * supports moves refuses the addition only because the node is still a member, and says so.
   */
  Ended checkMove(String name, String address, boolean listener) {
    ApiResult result =
        client.call(
            ApiCall.idempotent(
                "POST", MemberCalls.PATH, new AddRequest(name, address, role(listener))));
    return result instanceof ApiResult.Response response
            && (response.succeeded()
                || response
                    .tryAs(ProblemDetails.class)
                    .map(ProblemDetails::detail)
                    .orElse("")
                    .contains("tidemark member move"))
        ? new Ended.Done(-1)
        : new Ended.Failed(CommandOutput.print(spec, result));
  }

  Ended promote(String name, long expectedIndex) {
    return send(MemberCalls.promote(name, expectedIndex));
  }

  static String role(boolean listener) {
    return listener ? "listener" : "voter";
  }

  Ended replace(String name, String by, String address, long expectedIndex) {
    return send(MemberCalls.replace(name, by, address, expectedIndex));
  }

  Ended remove(String name, long expectedIndex) {
    return send(MemberCalls.remove(name, expectedIndex));
  }

  /** Drains a node. */
  Ended drain(String name) {
    return send(MemberCalls.drain(name));
  }

  private Ended send(ApiCall call) {
    boolean begun = false;
    while (true) {
      ApiResult result = client.call(call);
      if (!(result instanceof ApiResult.Response response)) {
        return new Ended.Failed(CommandOutput.print(spec, result));
      }
      if (response.status() == 200) {
        return new Ended.Done(
            response
                .tryAs(MemberChangeResponse.class)
                .map(MemberChangeResponse::configurationIndex)
                .orElse(0L));
      }
      Optional<ProblemDetails> problem = response.tryAs(ProblemDetails.class);
      boolean notReady = problem.map(ProblemDetails::code).orElse("").equals(NOT_READY);
      if (response.status() == 202 && extensible) {
        begun = true;
        deadlineNanos = ticker.nanos() + waitNanos;
      } else if (begun && notReady) {
        extensible = false;
      }
      boolean retry =
          response.status() == 202
              || notReady
              || (response.status() == 503
                  && problem.filter(ProblemDetails::retryable).isPresent());
      if (!retry || !waited(problem.map(ProblemDetails::detail).orElse("still in progress"))) {
        return new Ended.Failed(
            response.status() == 202 ? unfinished() : CommandOutput.print(spec, result));
      }
    }
  }

  private int unfinished() {
    return CommandOutput.fail(
        spec,
        Failure.of(
            ExitCode.OUTCOME_UNKNOWN,
            "the change did not finish within the wait and goes on; check with: tidemark"
                + " member list"));
  }

  /** Pauses before a retry and prints the reason if it changed. Returns false if time is up. */
  boolean waited(String reason) {
    boolean isNew = !reason.equals(waitingFor);
    waitingFor = reason;
    if (ticker.nanos() + TimeUnit.MILLISECONDS.toNanos(PAUSE_MILLIS) > deadlineNanos) {
      return false;
    }
    if (isNew) {
      PrintWriter err = spec.commandLine().getErr();
      err.println("waiting: " + reason);
      err.flush();
    }
    try {
      TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
      return true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /** Returns the latest reason for waiting, or an empty string if there was none. */
  String waitingFor() {
    return waitingFor;
  }
}
