package io.tidemark.tools.cluster.reconcile;

import io.tidemark.clock.Ticker;
import io.tidemark.http.api.cluster.Cluster;
import io.tidemark.http.api.cluster.TransferRequest;
import io.tidemark.server.command.ExitCode;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ApiClient;
import io.tidemark.tools.client.ApiResult;
import io.tidemark.tools.client.Endpoint;
import io.tidemark.tools.client.Failure;
import io.tidemark.tools.client.MemberCalls;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Makes the voters of a cluster equal to a {@link WantedVoters}, as {@link Plan} decides. It needs
 * the role {@code operator}.
 *
 * <p>It keeps no state between steps, and every change names the configuration that it was planned
 * for. So it can be killed at any time, and several can run with the same target.
 */
public final class Reconciler {

  private static final Duration RETRY_PAUSE = Duration.ofSeconds(1);
  private static final Duration WATCH_PAUSE = Duration.ofSeconds(3);

  private final Supplier<List<Endpoint>> endpoints;
  private final Ticker ticker;

  /**
   * @param endpoints called for every request, so that a replaced key or CA is picked up
   * @param ticker elapsed time
   */
  public Reconciler(Supplier<List<Endpoint>> endpoints, Ticker ticker) {
    this.endpoints = endpoints;
    this.ticker = ticker;
  }

  /**
   * Takes steps until the target is reached, the key is refused or the time is up.
   *
   * @param listener receives each result that differs from the one before
   * @return the last result
   */
  public StepResult run(WantedVoters target, Duration timeout, Consumer<StepResult> listener)
      throws InterruptedException {
    long begun = ticker.nanos();
    StepResult last = null;
    while (true) {
      last = report(last, step(target), listener);
      if (last instanceof StepResult.Reached) {
        return last;
      }
      boolean late = ticker.nanos() - begun >= timeout.toNanos();
      if (last instanceof StepResult.Waiting waiting) {
        if (late || waiting.exitCode() == ExitCode.NOT_ALLOWED) {
          return last;
        }
        Thread.sleep(RETRY_PAUSE);
      } else if (late && !isReached(target)) {
        return new StepResult.Waiting(ExitCode.UNHEALTHY, "more changes are needed");
      }
    }
  }

  /**
   * Takes steps until the thread is interrupted.
   *
   * @param target called before every step
   * @param listener receives each result that differs from the one before
   */
  public void watch(Supplier<WantedVoters> target, Consumer<StepResult> listener)
      throws InterruptedException {
    StepResult last = null;
    while (true) {
      StepResult before = last;
      last = report(before, step(target.get()), listener);
      if (!(last instanceof StepResult.Changed) || last.equals(before)) {
        Thread.sleep(WATCH_PAUSE);
      }
    }
  }

  /** Reads the members and makes at most one change. */
  public StepResult step(WantedVoters target) {
    return withRoster(roster -> step(Plan.of(target, roster), roster), waiting -> waiting);
  }

  private boolean isReached(WantedVoters target) {
    return withRoster(roster -> Plan.of(target, roster).isReached(), _ -> false);
  }

  /** Reads the members from the first endpoint whose node is in touch with a majority. */
  <T> T withRoster(Function<Roster, T> found, Function<StepResult.Waiting, T> missing) {
    StepResult.Waiting waiting = null;
    List<String> silent = new ArrayList<>();
    for (Endpoint endpoint : endpoints.get()) {
      ApiResult result = new ApiClient(List.of(endpoint)).call(ApiCall.get("/v1/cluster"));
      if (!(result instanceof ApiResult.Response response)) {
        silent.add(result.why());
      } else if (response.succeeded()) {
        Optional<Roster> roster = response.tryAs(Cluster.class).flatMap(Roster::of);
        if (roster.isPresent()) {
          return found.apply(roster.get());
        }
        waiting =
            new StepResult.Waiting(
                ExitCode.UNHEALTHY,
                "no node reports a leader with a majority of the voters; start the voters");
      } else if (waiting == null) {
        waiting = new StepResult.Waiting(Failure.of(response).exitCode(), response.why());
      }
    }
    return missing.apply(
        waiting != null
            ? waiting
            : new StepResult.Waiting(
                ExitCode.UNREACHABLE, "no endpoint responds: " + String.join("; ", silent)));
  }

  /** A node that isn't running yet, or is refused, must not hold up the other candidates. */
  private StepResult step(Plan plan, Roster roster) {
    if (plan.isReached()) {
      return new StepResult.Reached();
    }
    List<String> reasons = new ArrayList<>(plan.obstacles());
    for (Change change : plan.candidates()) {
      ApiResult result = send(change, roster);
      if (result instanceof ApiResult.Response response && response.succeeded()) {
        return response.status() == HttpURLConnection.HTTP_ACCEPTED
            ? new StepResult.Waiting(ExitCode.OUTCOME_UNKNOWN, "in progress: " + change.text())
            : new StepResult.Changed(change);
      }
      reasons.add("can't %s: %s".formatted(change.text(), result.why()));
      if (!(result instanceof ApiResult.Response response) || !Failure.nothingHappened(response)) {
        return new StepResult.Waiting(ExitCode.OUTCOME_UNKNOWN, reasons.getLast());
      }
      if (Failure.of(response).exitCode() == ExitCode.NOT_ALLOWED) {
        return new StepResult.Waiting(ExitCode.NOT_ALLOWED, reasons.getLast());
      }
    }
    return new StepResult.Waiting(ExitCode.UNHEALTHY, String.join(". ", reasons));
  }

  private ApiResult send(Change change, Roster roster) {
    String node = change.node();
    return switch (change.action()) {
      case ADD -> call(MemberCalls.add(node, change.address(), "voter", roster.index()));
      case PROMOTE -> call(MemberCalls.promote(node, roster.index()));
      case TRANSFER_LEADER ->
          call(
              ApiCall.idempotent("POST", "/v1/cluster/transfer-leader", new TransferRequest(node)));
      case REMOVE, REMOVE_EMPTY -> remove(node, roster);
    };
  }

  /** A removed node halts at once, so one that runs first completes its requests. */
  private ApiResult remove(String node, Roster roster) {
    boolean runs = roster.member(node).filter(Roster.Entry::isUp).isPresent();
    if (runs) {
      var _ = call(MemberCalls.drain(node));
    }
    ApiResult result = call(MemberCalls.remove(node, roster.index()));
    if (runs && !(result instanceof ApiResult.Response response && response.succeeded())) {
      var _ = call(MemberCalls.undrain(node));
    }
    return result;
  }

  private ApiResult call(ApiCall call) {
    return new ApiClient(endpoints.get()).call(call);
  }

  private static StepResult report(
      @Nullable StepResult before, StepResult now, Consumer<StepResult> listener) {
    if (!now.equals(before)) {
      listener.accept(now);
    }
    return now;
  }
}
