package io.tidemark.tools.bench;

import io.tidemark.clock.Ticker;
import io.tidemark.tools.client.ApiResult;
import io.tidemark.tools.client.Endpoint;
import java.io.IOException;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;
import org.HdrHistogram.Histogram;

/**
 * One benchmark run. Each connection is a virtual thread that sends a request at its scheduled time
 * and waits for the response. At a fixed rate, latency is measured from the scheduled time, so the
 * delay that a slow response causes to later requests is included (no coordinated omission).
 * Requests are never retried.
 */
final class BenchRun {
  private static final Duration CONNECT_MAX = Duration.ofSeconds(2);
  private static final Duration RESPONSE_MAX = Duration.ofSeconds(10);
  private static final long REFUSED_PAUSE_NANOS = 10_000_000;
  private static final long PROGRESS_MILLIS = 1_000;

  private final BenchPlan plan;
  private final Ticker ticker;
  private final Consumer<String> progress;
  private final BenchTally tally;
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final HttpClient http;
  private final BenchSchedule schedule;
  private final long measuredFrom;
  private volatile boolean full;

  /**
   * Creates a run whose schedule starts now.
   *
   * @param progress receives one line per second
   */
  BenchRun(BenchPlan plan, Ticker ticker, Consumer<String> progress) {
    this.plan = plan;
    this.http = client(threads, plan); // Slow, so do it before the clock starts.
    this.ticker = ticker;
    this.progress = progress;
    this.tally = new BenchTally(new IdLedger(plan.idsMax()));
    this.schedule =
        new BenchSchedule(ticker, plan.warmUp().plus(plan.duration()).toNanos(), plan.rate());
    this.measuredFrom = schedule.startNanos() + plan.warmUp().toNanos();
  }

  BenchTally tally() {
    return tally;
  }

  /** Returns whether the run ended early because the duplicate check was full. */
  boolean isFull() {
    return full;
  }

  /** Runs the benchmark and returns the measured time in nanoseconds. Call only once. */
  long run() throws InterruptedException {
    CountDownLatch running = new CountDownLatch(plan.connections());
    try (threads;
        http) {
      for (HttpRequest request : requests()) {
        threads.execute(() -> {
          try {
            connection(request);
          } finally {
            running.countDown();
          }
        });
      }
      long last = ticker.nanos();
      while (!running.await(PROGRESS_MILLIS, TimeUnit.MILLISECONDS)) {
        last = reportProgress(last);
      }
    }
    long end = ticker.nanos();
    tally.takeInterval();
    return Math.max(0, end - measuredFrom);
  }

  private static HttpClient client(ExecutorService threads, BenchPlan plan) {
    HttpClient.Builder client =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(CONNECT_MAX)
            .executor(threads);
    SSLContext trust = plan.endpoints().getFirst().trust();
    return (trust == null ? client : client.sslContext(trust)).build();
  }

  /** Builds one request per connection. */
  private List<HttpRequest> requests() {
    List<HttpRequest> requests = new ArrayList<>();
    for (int i = 0; i < plan.connections(); i++) {
      Endpoint endpoint = plan.endpoints().get(i % plan.endpoints().size());
      HttpRequest.Builder request =
          HttpRequest.newBuilder(endpoint.base().resolve("/generate"))
              .timeout(RESPONSE_MAX)
              .header("Accept", "text/plain")
              .header("Content-Type", "application/json")
              .POST(BodyPublishers.ofString(plan.body()));
      endpoint.credentials().forEach(request::header);
      requests.add(request.build());
    }
    return requests;
  }

  private void connection(HttpRequest request) {
    for (long at = schedule.nextNanos();
        at != BenchSchedule.END && !full;
        at = schedule.nextNanos()) {
      for (long left = at - ticker.nanos(); left > 0; left = at - ticker.nanos()) {
        LockSupport.parkNanos(left);
      }
      try {
        record(http.send(request, BodyHandlers.ofString()), at);
      } catch (HttpTimeoutException e) {
        tally.failed("timeout");
      } catch (ConnectException e) {
        tally.failed("not connected");
        LockSupport.parkNanos(REFUSED_PAUSE_NANOS);
      } catch (IOException e) {
        tally.failed("broken connection");
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return;
      }
    }
  }

  private void record(HttpResponse<String> response, long at) {
    long done = ticker.nanos();
    if (response.statusCode() != 200) {
      tally.failed("status " + response.statusCode() + reasonOfDenial(response));
      return;
    }
    int count = 0;
    for (String id : response.body().lines().toList()) {
      count++;
      if (!tally.check(id)) {
        full = true;
        return;
      }
    }
    if (count != plan.count()) {
      tally.failed("%d IDs instead of %d".formatted(count, plan.count()));
    } else if (at >= measuredFrom) {
      tally.succeeded(done - at, count);
    }
  }

  /**
   * Returns the reason for a 401 or 403. Other errors are grouped by status only, because their
   * text may differ for each response.
   */
  private String reasonOfDenial(HttpResponse<String> response) {
    int status = response.statusCode();
    if (status != HttpURLConnection.HTTP_UNAUTHORIZED
        && status != HttpURLConnection.HTTP_FORBIDDEN) {
      return "";
    }
    return ": "
        + new ApiResult.Response(plan.endpoints().getFirst(), status, response.body()).why();
  }

  private long reportProgress(long lastNanos) {
    long now = ticker.nanos();
    long seconds = (now - schedule.startNanos()) / 1_000_000_000;
    Histogram interval = tally.takeInterval();
    progress.accept(
        now < measuredFrom
            ? "%d s: warming up, %d IDs, %d failed"
                .formatted(seconds, tally.checked(), tally.failed())
            : "%d s: %.0f calls/s, p99 %.1f ms, %d IDs, %d repeated, %d failed"
                .formatted(
                    seconds,
                    interval.getTotalCount() * 1e9 / (now - lastNanos),
                    interval.getValueAtPercentile(99) / 1e3,
                    tally.checked(),
                    tally.repeated(),
                    tally.failed()));
    return now;
  }
}
