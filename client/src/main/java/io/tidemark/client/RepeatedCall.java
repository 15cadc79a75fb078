package io.tidemark.client;

import java.net.ConnectException;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpResponse;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * One call on its way from node to node, until one grants it, one refuses it for good, or time is
 * up. Its attempts follow one another, so that one thread at a time is here.
 */
final class RepeatedCall<T> {
  private static final long PAUSE_MILLIS_MIN = 50;
  private static final long PAUSE_MILLIS_MAX = 1_000;

  /** What part of the time left a single node may use up. */
  private static final int PATIENCE = 3;

  /** Reads a granted answer. */
  interface Reader<T> {
    T read(JsonObject answer) throws MalformedAnswerException;
  }

  private final Transport transport;
  private final Nodes nodes;
  private final Call call;
  private final Reader<T> reader;
  private final long endNanos;
  private final CompletableFuture<T> result = new CompletableFuture<>();

  private final Set<Node> tried = new HashSet<>();
  private long pauseMillis = PAUSE_MILLIS_MIN;
  private @Nullable TidemarkException problem;

  /** Whether any request so far may have taken effect. A later refusal doesn't change that. */
  private boolean openEnded;

  private RepeatedCall(
      Transport transport, Nodes nodes, Call call, long millisMax, Reader<T> reader) {
    this.transport = transport;
    this.nodes = nodes;
    this.call = call;
    this.reader = reader;
    this.endNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millisMax);
  }

  static <T> CompletableFuture<T> send(
      Transport transport, Nodes nodes, Call call, long millisMax, Reader<T> reader) {
    RepeatedCall<T> repeated = new RepeatedCall<>(transport, nodes, call, millisMax, reader);
    repeated.attempt();
    return repeated.result;
  }

  private long millisLeft() {
    return TimeUnit.NANOSECONDS.toMillis(endNanos - System.nanoTime());
  }

  private void attempt() {
    if (result.isDone()) {
      return; // Its caller has given up.
    }
    if (nodes.isClosed()) {
      fail(TidemarkException.refused(TidemarkException.CLOSED, "the client was closed"));
      return;
    }
    Node node = nodes.choose(tried);
    if (node == null) {
      attemptAfter(pauseMillis);
      pauseMillis = Math.min(2 * pauseMillis, PAUSE_MILLIS_MAX);
      return;
    }
    tried.add(node);
    var unused =
        transport
            .send(node, call, Math.max(1, millisLeft() / PATIENCE))
            .handle(
                (answer, failure) -> {
                  judge(node, answer, failure);
                  return node;
                })
            .exceptionally(
                fault -> {
                  result.completeExceptionally(fault);
                  return node;
                });
  }

  /** Begins again with all nodes. */
  private void attemptAfter(long millisMin) {
    TidemarkException last = problem;
    long asked = last == null ? 0 : last.retryAfter().map(after -> after.toMillis()).orElse(0L);
    long millis = Math.max(millisMin, asked);
    if (last != null && millis >= millisLeft()) {
      fail(last);
      return;
    }
    tried.clear();
    problem = null;
    transport.later(millis, this::attempt);
  }

  private void judge(
      Node node, @Nullable HttpResponse<byte[]> answer, @Nullable Throwable failure) {
    if (answer == null) {
      Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
      openEnded |=
          !(cause instanceof ConnectException || cause instanceof HttpConnectTimeoutException);
      leave(node, unanswered(node, cause instanceof TimeoutException ? "no answer yet" : cause));
      return;
    }
    int status = answer.statusCode();
    if (status >= 200 && status < 300) {
      T value;
      try {
        value = reader.read(JsonObject.of(answer.body()));
      } catch (MalformedAnswerException e) {
        openEnded = true;
        leave(node, unanswered(node, e.getMessage()));
        return;
      }
      result.complete(value);
      return;
    }
    Refusal refusal = Refusal.of(answer);
    openEnded |= refusal.problem().isOutcomeUnknown();
    switch (refusal.advice()) {
      case ASK_ANOTHER -> leave(node, refusal.problem());
      case ASK_LATER -> {
        problem = refusal.problem();
        attemptAfter(pauseMillis);
      }
      case GIVE_UP -> fail(refusal.problem());
    }
  }

  private TidemarkException unanswered(Node node, @Nullable Object why) {
    return TidemarkException.refused(
        TidemarkException.NO_ANSWER, "%s at %s: %s".formatted(call, node, why));
  }

  /** Goes to the next node. What a node said tells more than silence. */
  private void leave(Node node, TidemarkException why) {
    nodes.leave(node);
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

  /** On a thread that the caller's code may block. */
  private void fail(TidemarkException why) {
    TidemarkException told = openEnded ? why.withOutcomeUnknown() : why;
    transport.executor().execute(() -> result.completeExceptionally(told));
  }
}
