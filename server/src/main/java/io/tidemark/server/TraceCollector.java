package io.tidemark.server;

import io.tidemark.node.cluster.process.Build;
import io.tidemark.node.support.outbound.OutboundProxies;
import io.tidemark.node.support.outbound.OutboundTrust;
import io.tidemark.node.support.outbound.RequestFailure;
import io.tidemark.node.support.outbound.RetryAfter;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodySubscribers;
import java.net.http.HttpResponse.ResponseInfo;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Delivers batches to an OpenTelemetry collector, with the retries that OTLP/HTTP specifies. Used
 * by one thread.
 *
 * <p>Messages omit the headers, the URL's path and the response's body, which can all hold secrets.
 */
final class TraceCollector {

  private static final Logger LOG = LoggerFactory.getLogger(TraceCollector.class);

  private static final String PATH = "/v1/traces";
  private static final Set<Integer> RETRYABLE = Set.of(429, 502, 503, 504);
  private static final int SUCCESS_END = 300;
  private static final int ATTEMPTS_MAX = 10;
  private static final long FIRST_BACKOFF_MILLIS = 1_000;
  private static final long BACKOFF_MILLIS_MAX = 30_000;
  private static final long RETRY_AFTER_MILLIS_MAX = 300_000;
  private static final int RESPONSE_BYTES_MAX = 64 << 10;
  private static final Duration RESPONSE_MAX = Duration.ofSeconds(10);

  /** Waits between attempts. */
  @FunctionalInterface
  interface Sleeper {
    void sleep(long millis) throws InterruptedException;
  }

  private record Failure(String reason, boolean retryable, long retryAfterMillis) {}

  private final JsonMapper mapper = new JsonMapper();
  private final URI url;
  private final HttpRequest.Builder request;
  private final OutboundTrust trust;
  private final OutboundProxies proxies;
  private final Sleeper sleeper;
  private @Nullable HttpClient client;
  private String lastWarning = "";

  /**
   * @param url without a path, OTLP's default path is used
   */
  TraceCollector(
      URI url,
      Map<String, String> headers,
      OutboundTrust trust,
      OutboundProxies proxies,
      Sleeper sleeper) {
    boolean bare = url.getPath().isEmpty() || url.getPath().equals("/");
    this.url = url;
    this.proxies = proxies;
    this.trust = trust;
    this.sleeper = sleeper;
    this.request = HttpRequest.newBuilder(bare ? url.resolve(PATH) : url);
    request.setHeader("User-Agent", "Tidemark-OTLP-Exporter-Java/" + Build.current().version());
    headers.forEach(request::setHeader);
    request.setHeader("Content-Type", "application/json");
  }

  /** Sends a batch until it is accepted or dropped, and returns whether all of it was accepted. */
  boolean deliver(String batch) throws InterruptedException {
    for (int attempt = 1; ; attempt++) {
      Failure failure = post(batch);
      if (failure == null) {
        if (!lastWarning.isEmpty()) {
          LOG.info("{} accepts spans again", url.getAuthority());
        }
        lastWarning = "";
        return true;
      }
      if (!failure.retryable() || attempt == ATTEMPTS_MAX) {
        warn("dropped", failure);
        return false;
      }
      if (lastWarning.isEmpty()) {
        warn("delayed", failure);
      }
      long backoff = Math.min(FIRST_BACKOFF_MILLIS << (attempt - 1), BACKOFF_MILLIS_MAX);
      long jittered = ThreadLocalRandom.current().nextLong(backoff / 2, backoff);
      sleeper.sleep(Math.clamp(failure.retryAfterMillis(), jittered, RETRY_AFTER_MILLIS_MAX));
    }
  }

  private void warn(String effect, Failure failure) {
    String warning =
        "spans are %s: %s doesn't accept them: %s"
            .formatted(effect, url.getAuthority(), proxies.explain(failure.reason(), url));
    if (!warning.equals(lastWarning)) {
      LOG.warn("{}", warning);
    }
    lastWarning = warning;
  }

  private @Nullable Failure post(String batch) throws InterruptedException {
    AtomicReference<@Nullable ResponseInfo> head = new AtomicReference<>();
    Future<HttpResponse<String>> response =
        client()
            .sendAsync(
                request.copy().POST(HttpRequest.BodyPublishers.ofString(batch)).build(),
                received -> {
                  head.set(received);
                  return BodySubscribers.limiting(
                      BodySubscribers.ofString(StandardCharsets.UTF_8), RESPONSE_BYTES_MAX);
                });
    String body = "";
    String reason = "it did not respond within %d s".formatted(RESPONSE_MAX.toSeconds());
    try {
      // A request's own timeout doesn't cover the response's body.
      body = response.get(RESPONSE_MAX.toMillis(), TimeUnit.MILLISECONDS).body();
    } catch (ExecutionException e) {
      reason = RequestFailure.describe(Objects.requireNonNullElse(e.getCause(), e));
    } catch (TimeoutException _) {
      response.cancel(true);
    }
    ResponseInfo known = head.get();
    return known == null ? new Failure(reason, true, 0) : failureOf(known, body);
  }

  private @Nullable Failure failureOf(ResponseInfo head, String body) {
    if (head.statusCode() < SUCCESS_END) {
      return rejectsSome(body) ? new Failure("it rejected part of a batch", false, 0) : null;
    }
    return new Failure(
        "it responded with status " + head.statusCode(),
        RETRYABLE.contains(head.statusCode()),
        RetryAfter.millis(
            head.headers().firstValue("Retry-After").orElse(""),
            head.headers().firstValue("Date").orElse(""),
            Instant.now()));
  }

  private boolean rejectsSome(String body) {
    try {
      return mapper.readTree(body).at("/partialSuccess/rejectedSpans").asLong() > 0;
    } catch (JacksonException _) {
      return false;
    }
  }

  /** Returns the HTTP client, which is recreated whenever the trusted CAs change. */
  private HttpClient client() {
    SSLContext tls = trust.context();
    if (client == null || !client.sslContext().equals(tls)) {
      if (client != null) {
        client.shutdownNow();
      }
      client =
          proxies
              .configure(HttpClient.newBuilder(), url)
              .connectTimeout(RESPONSE_MAX)
              .sslContext(tls)
              .build();
    }
    return client;
  }
}
