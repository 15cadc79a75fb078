package io.tidemark.client;

import java.net.ConnectException;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.util.HashSet;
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
 * deadline. Attempts are sequential, so only one thread at a time uses an instance.
 */
final class RetryingCall<T> {
  private static final long PAUSE_MILLIS_MIN = 50;
  private static final long PAUSE_MILLIS_MAX = 1_000;

  /** With less time, a round would only time out, and so make the outcome unknown. */
  private static final long ROUND_MILLIS_MIN = 50;

  /** One attempt may use the remaining time divided by this number. */
  private static final int ATTEMPT_TIME_DIVISOR = 3;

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
  private long attemptStartNanos;
  private long pauseMillis = PAUSE_MILLIS_MIN;
  private @Nullable TidemarkException problem;

  /** Whether this attempt went to the presumed leader instead of the usual node. */
  private boolean diverted;

  /** Whether any attempt so far may have taken effect. A later rejection doesn't change that. */
  private boolean outcomeUnknown;

  /** Why the latest attempt failed that did not simply time out. */
  private @Nullable Throwable lastFailure;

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
    retrying.attempt();
    return retrying.result;
  }

  private long millisLeft() {
    return TimeUnit.NANOSECONDS.toMillis(endNanos - System.nanoTime());
  }

  private void attempt() {
    if (result.isDone()) {
      return; // The caller has cancelled.
    }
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
    diverted = !node.equals(usual);
    attemptStartNanos = System.nanoTime();
    var unused =
        transport
            .send(node, call, Math.max(1, millisLeft() / ATTEMPT_TIME_DIVISOR))
            .handle(
                (response, failure) -> {
                  handleResponse(node, response, failure);
                  return node;
                })
            .exceptionally(
                fault -> {
                  result.completeExceptionally(fault);
                  return node;
                });
  }

  /** Starts a new round over all nodes after a delay. */
  private void pause() {
    TidemarkException last = problem;
    long retryAfterMillis =
        last == null ? 0 : last.retryAfter().map(after -> after.toMillis()).orElse(0L);
    long jitterMillis = ThreadLocalRandom.current().nextLong(pauseMillis / 4);
    long millis = Math.max(pauseMillis, retryAfterMillis) + jitterMillis;
    if (last != null && millis + ROUND_MILLIS_MIN > millisLeft()) {
      fail(last.asTemporary());
      return;
    }
    pauseMillis = Math.min(2 * pauseMillis, PAUSE_MILLIS_MAX);
    tried.clear();
    problem = null;
    transport.later(millis, this::attempt);
  }

  private void handleResponse(
      Node node, @Nullable HttpResponse<byte[]> response, @Nullable Throwable failure) {
    if (response == null) {
      Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
      outcomeUnknown |=
          !(cause instanceof ConnectException
              || cause instanceof HttpConnectTimeoutException
              || cause instanceof SSLHandshakeException);
      leave(node, noResponse(node, describe(cause)));
      return;
    }
    int status = response.statusCode();
    if (status >= 200 && status < 300) {
      T value;
      try {
        value = reader.read(JsonObject.of(response.body()));
      } catch (MalformedResponseException e) {
        outcomeUnknown = true;
        leave(node, noResponse(node, e.getMessage()));
        return;
      }
      if (call.durable()) {
        String leads = response.headers().firstValue(LeaderGuess.HEADER).orElse("");
        nodes.leader().observe(node, leads, attemptStartNanos);
      }
      result.complete(value);
      return;
    }
    ErrorResponse refusal = ErrorResponse.of(response);
    outcomeUnknown |= refusal.problem().isOutcomeUnknown();
    switch (refusal.advice()) {
      case ASK_ANOTHER -> leave(node, refusal.problem());
      case ASK_LATER -> {
        problem = refusal.problem();
        nodes.leader().observe(node, "", attemptStartNanos);
        if (diverted && status == 429) {
          attempt(); // Rate quotas are per node.
        } else {
          pause();
        }
      }
      case GIVE_UP -> fail(refusal.problem());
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
    lastFailure = failure;
    return String.valueOf(failure);
  }

  private TidemarkException noResponse(Node node, @Nullable Object why) {
    return TidemarkException.refused(
        TidemarkException.NO_ANSWER, "%s at %s: %s".formatted(call, node, why));
  }

  /** Fails over to the next node. For reporting, an error response is preferred to no response. */
  private void leave(Node node, TidemarkException why) {
    nodes.markDown(node);
    nodes.leader().observe(node, "", attemptStartNanos);
    TidemarkException last = problem;
    if (last == null || last.status() == 0 || sooner(why, last)) {
      problem = why;
    }
    attempt();
  }

  private static boolean sooner(TidemarkException one, TidemarkException other) {
    return one.status() != 0
        && one.retryAfter().isPresent()
        && other.retryAfter().map(one.retryAfter().get()::compareTo).orElse(-1) < 0;
  }

  /** Fails the result on a thread that the caller's callbacks may block. */
  private void fail(TidemarkException why) {
    TidemarkException reported = outcomeUnknown ? why.withOutcomeUnknown() : why;
    transport.executor().execute(() -> result.completeExceptionally(reported));
  }
}
