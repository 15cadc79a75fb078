package io.tidemark.client;

import java.net.ConnectException;
import java.net.UnknownHostException;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpTimeoutException;
import java.nio.channels.UnresolvedAddressException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;

/**
 * Retries one request across the nodes until it succeeds, fails permanently, or reaches its
 * deadline.
 *
 * <ol>
 *   <li>One step at a time drives the call: fetching credentials, an attempt, or a pause.
 *   <li>A slow attempt keeps running beside later steps. It can end the call, but its failure
 *       starts no further attempt, except with new credentials.
 *   <li>The instance's lock guards all state. The caller's callbacks never run under it.
 * </ol>
 */
final class RetryingCall<T> {
  private static final long PAUSE_MILLIS_MIN = 50;
  private static final long PAUSE_MILLIS_MAX = 1_000;

  /** With less time, a round would only time out, and so make the outcome unknown. */
  private static final long ROUND_MILLIS_MIN = 50;

  /** An attempt is slow after the remaining time divided by this number. */
  private static final int ATTEMPT_TIME_DIVISOR = 3;

  /** With this many in flight, the latest attempt is abandoned when it becomes slow. */
  private static final int IN_FLIGHT_MAX = 3;

  /** A request; it is {@code diverted} if it went to the presumed leader, not the usual node. */
  private record Attempt(
      int step,
      Node node,
      boolean diverted,
      long startNanos,
      CompletableFuture<ClientResponse> response) {}

  /** Parses a successful response. */
  interface Reader<T> {
    T read(JsonObject response) throws MalformedResponseException;
  }

  private final Transport transport;
  private final Nodes nodes;
  private final ClientRequest call;
  private final Reader<T> reader;
  private final long endNanos;
  private final CompletableFuture<T> result = new CompletableFuture<>();

  private final Set<Node> tried = new HashSet<>();
  private final List<Attempt> inFlight = new ArrayList<>();
  private int step;
  private boolean ended;
  private String credential = "";
  private long pauseMillis = PAUSE_MILLIS_MIN;
  private @Nullable TidemarkException problem;

  /** The step that fetched credentials again after a 401; 0 if none did. */
  private int refreshStep;

  /** Whether there is no time for another round, so that only slow attempts can still succeed. */
  private boolean exhausted;

  /** Whether any attempt so far may have taken effect. A later rejection doesn't change that. */
  private boolean outcomeUnknown;

  /** Why the latest attempt failed that did not simply time out. */
  private @Nullable String lastFailure;

  private RetryingCall(
      Transport transport, Nodes nodes, ClientRequest call, long millisMax, Reader<T> reader) {
    this.transport = transport;
    this.nodes = nodes;
    this.call = call;
    this.reader = reader;
    this.endNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millisMax);
  }

  static <T> CompletableFuture<T> send(
      Transport transport, Nodes nodes, ClientRequest call, long millisMax, Reader<T> reader) {
    RetryingCall<T> retrying = new RetryingCall<>(transport, nodes, call, millisMax, reader);
    var _ = retrying.result.whenComplete((_, _) -> retrying.end());
    retrying.authenticate(null);
    return retrying.result;
  }

  private long millisLeft() {
    return TimeUnit.NANOSECONDS.toMillis(endNanos - System.nanoTime());
  }

  /** Runs a step under the lock, unless the call has ended. */
  private synchronized void guarded(Runnable action) {
    try {
      if (!ended) {
        action.run();
      }
    } catch (RuntimeException | Error fault) {
      abort(fault);
    }
  }

  /** Fetches credentials and makes an attempt, unless they are the ones just rejected. */
  private synchronized void authenticate(@Nullable TidemarkException rejection) {
    CompletableFuture<String> fetched = transport.credentials().get(Math.max(1, millisLeft()));
    if (rejection == null && fetched.isDone() && !fetched.isCompletedExceptionally()) {
      credential = fetched.join();
      attempt(); // Throws to the caller if the request is invalid.
      return;
    }
    var _ =
        fetched.whenComplete(
            (value, failure) -> guarded(() -> authenticated(value, failure, rejection)));
  }

  private void authenticated(
      @Nullable String value, @Nullable Throwable failure, @Nullable TidemarkException rejection) {
    if (value == null) {
      // The provider's message may hold a secret.
      TidemarkException why =
          TidemarkException.unavailable(
              TidemarkException.CREDENTIALS_UNAVAILABLE,
              "the credential provider "
                  + (failure instanceof TimeoutException ? "timed out" : "failed"));
      why.initCause(failure);
      fail(why);
    } else if (rejection != null && value.equals(credential)) {
      fail(rejection);
    } else {
      credential = value;
      tried.clear();
      attempt();
    }
  }

  private void attempt() {
    if (nodes.isClosed()) {
      fail(TidemarkException.refused(TidemarkException.CLOSED, "the client was closed"));
      return;
    }
    Node usual = nodes.choose(tried);
    Node guess = call.durable() && tried.isEmpty() ? nodes.leader().node() : null;
    Node node = guess == null ? usual : guess;
    if (node == null) {
      pause();
      return;
    }
    tried.add(node);
    long left = Math.max(1, millisLeft());
    long slowMillis = Math.max(1, left / ATTEMPT_TIME_DIVISOR);
    boolean mayContinue = inFlight.size() + 1 < IN_FLIGHT_MAX;
    CompletableFuture<ClientResponse> sent =
        transport.send(node, call, credential, mayContinue ? left : slowMillis);
    Attempt attempt = new Attempt(++step, node, !node.equals(usual), System.nanoTime(), sent);
    inFlight.add(attempt);
    if (mayContinue) {
      failOverAfter(slowMillis, attempt);
    }
    var _ = sent.whenComplete((response, failure) -> completed(attempt, response, failure));
  }

  private void failOverAfter(long millis, Attempt attempt) {
    var _ =
        attempt
            .response()
            .handle((response, failure) -> false)
            .completeOnTimeout(true, millis, TimeUnit.MILLISECONDS)
            .thenAccept(slow -> {
              if (slow) {
                guarded(() ->
                    leave(attempt, noResponse(attempt.node(), describe(new TimeoutException()))));
              }
            });
  }

  /** Starts a new round over all nodes after a delay. */
  private void pause() {
    int pauseStep = ++step;
    TidemarkException last = problem;
    long retryAfterMillis =
        last == null ? 0 : last.retryAfter().map(after -> after.toMillis()).orElse(0L);
    long jitterMillis = ThreadLocalRandom.current().nextLong(pauseMillis / 4);
    long millis = Math.max(pauseMillis, retryAfterMillis) + jitterMillis;
    if (last != null && millis + ROUND_MILLIS_MIN > millisLeft()) {
      exhausted = true;
      failIfExhausted();
      return;
    }
    pauseMillis = Math.min(2 * pauseMillis, PAUSE_MILLIS_MAX);
    tried.clear();
    problem = null;
    transport.later(
        millis,
        () ->
            guarded(() -> {
              if (step == pauseStep) {
                attempt();
              }
            }));
  }

  private void failIfExhausted() {
    if (exhausted && inFlight.isEmpty() && problem != null) {
      fail(problem.asTemporary());
    }
  }

  private void completed(
      Attempt attempt, @Nullable ClientResponse response, @Nullable Throwable failure) {
    try {
      if (response == null) {
        guarded(() -> unanswered(attempt, failure));
      } else if (response.status() / 100 == 2) {
        succeed(attempt, response.leads(), reader.read(response.json()));
      } else {
        guarded(() -> refused(attempt, ErrorResponse.of(response)));
      }
    } catch (MalformedResponseException e) {
      guarded(() -> unanswered(attempt, e));
    } catch (RuntimeException | Error fault) {
      abort(fault);
    }
  }

  private void succeed(Attempt attempt, String leads, T value) {
    end();
    if (call.durable()) {
      nodes.leader().observe(attempt.node(), leads, attempt.startNanos());
    }
    if (Thread.holdsLock(this)) {
      transport.executor().execute(() -> result.complete(value));
    } else {
      result.complete(value);
    }
  }

  private void unanswered(Attempt attempt, @Nullable Throwable failure) {
    inFlight.remove(attempt);
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    outcomeUnknown |=
        !(cause instanceof ConnectException
            || cause instanceof HttpConnectTimeoutException
            || cause instanceof SSLHandshakeException);
    String why = cause instanceof MalformedResponseException ? cause.getMessage() : describe(cause);
    leave(attempt, noResponse(attempt.node(), why));
  }

  private void refused(Attempt attempt, ErrorResponse refusal) {
    inFlight.remove(attempt);
    TidemarkException why = refusal.problem();
    outcomeUnknown |= why.isOutcomeUnknown();
    switch (refusal.advice()) {
      case ASK_ANOTHER -> leave(attempt, why);
      case ASK_LATER -> retryLater(attempt, why);
      case GIVE_UP -> {
        if (why.status() == 401) {
          unauthorized(attempt, why);
        } else {
          fail(why);
        }
      }
    }
  }

  private void retryLater(Attempt attempt, TidemarkException why) {
    problem = why;
    nodes.leader().observe(attempt.node(), "", attempt.startNanos());
    if (attempt.step() != step) {
      failIfExhausted();
    } else if (attempt.diverted() && why.status() == 429) {
      attempt(); // Rate quotas are per node.
    } else {
      pause();
    }
  }

  private void unauthorized(Attempt attempt, TidemarkException why) {
    if (refreshStep == 0) {
      refreshStep = ++step;
      exhausted = false;
      authenticate(why);
    } else if (attempt.step() < refreshStep) {
      failIfExhausted(); // It carried the old credentials.
    } else {
      fail(why);
    }
  }

  /** The last attempt has little time left, and its timeout must not hide the real cause. */
  private String describe(@Nullable Throwable failure) {
    if (failure instanceof TimeoutException || failure instanceof HttpTimeoutException) {
      String timeout = failure instanceof TimeoutException ? "timed out" : failure.toString();
      return lastFailure == null
          ? timeout
          : timeout + "; an earlier attempt failed with " + lastFailure;
    }
    lastFailure = withCause(failure);
    return lastFailure;
  }

  /**
   * The JDK reports most failures to connect without a message, and names the reason as a cause.
   */
  private static String withCause(@Nullable Throwable failure) {
    String text = String.valueOf(failure);
    Set<Throwable> seen = new HashSet<>();
    for (Throwable each = failure; each != null && seen.add(each); each = each.getCause()) {
      if (each instanceof UnresolvedAddressException || each instanceof UnknownHostException) {
        return "the host name can't be resolved";
      }
      if (each.getMessage() != null && !text.contains(each.getMessage())) {
        text += ", caused by " + each;
      }
    }
    return text;
  }

  private TidemarkException noResponse(Node node, @Nullable Object why) {
    return TidemarkException.refused(
        TidemarkException.NO_ANSWER, "%s at %s: %s".formatted(call, node, why));
  }

  /** Fails over to the next node. For reporting, an error response is preferred to no response. */
  private void leave(Attempt attempt, TidemarkException why) {
    TidemarkException last = problem;
    if (last == null || last.status() == 0 || sooner(why, last)) {
      problem = why;
    }
    if (attempt.step() != step) {
      failIfExhausted();
      return;
    }
    nodes.markDown(attempt.node());
    nodes.leader().observe(attempt.node(), "", attempt.startNanos());
    attempt();
  }

  private static boolean sooner(TidemarkException one, TidemarkException other) {
    return one.status() != 0
        && one.retryAfter().isPresent()
        && other.retryAfter().map(one.retryAfter().get()::compareTo).orElse(-1) < 0;
  }

  private void fail(TidemarkException why) {
    abort(outcomeUnknown || !inFlight.isEmpty() ? why.withOutcomeUnknown() : why);
  }

  /** Fails the result on a thread that the caller's callbacks may block. */
  private void abort(Throwable why) {
    end();
    transport.executor().execute(() -> result.completeExceptionally(why));
  }

  /** Prevents further steps, and cancels the requests in flight. */
  private synchronized void end() {
    ended = true;
    for (Attempt attempt : inFlight) {
      if (!attempt.response().isDone()) {
        attempt.response().cancel(true);
      }
    }
  }
}
