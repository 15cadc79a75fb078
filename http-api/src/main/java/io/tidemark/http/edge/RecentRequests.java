package io.tidemark.http.edge;

import io.tidemark.access.Redaction;
import io.tidemark.http.api.cluster.LoggedRequest;
import io.tidemark.http.json.ApiJson;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Predicate;

/**
 * An in-memory ring buffer of the latest requests. For {@code POST /generate} it records only
 * failures. Thread-safe.
 */
public final class RecentRequests {

  /** The capacity of the buffer. */
  static final int SIZE = 10_000;

  /** The process-wide instance. */
  public static final RecentRequests PROCESS = new RecentRequests();

  private final AtomicReferenceArray<Request> buffer = new AtomicReferenceArray<>(SIZE);
  private final AtomicLong count = new AtomicLong();

  /**
   * A completed request.
   *
   * @param micros the time from request to response; -1 if not measured
   * @param principal the caller; may be empty
   */
  public record Request(
      Instant time,
      String id,
      String principal,
      String method,
      String path,
      int status,
      long micros) {

    public Request {
      path = LoggedTargets.of(path);
    }

    /** Describes a request that has just completed. */
    public static Request now(
        String id, String principal, String method, String path, int status, long nanos) {
      return new Request(
          Instant.now().truncatedTo(ChronoUnit.MILLIS),
          id,
          principal,
          method,
          path,
          status,
          nanos / 1_000);
    }

    /**
     * Returns the path with secrets redacted, since a client may have sent a key in place of its
     * id. Redacting here is cheaper than on write, because reads are rare.
     */
    @Override
    public String path() {
      return Redaction.apply(path);
    }

    /** Returns the request as the API reports it. */
    public LoggedRequest logged() {
      return new LoggedRequest(
          time,
          id,
          ApiJson.emptyToNull(principal),
          method,
          path(),
          status,
          micros < 0 ? null : micros);
    }
  }

  /** Records a request. */
  public void add(Request request) {
    buffer.set((int) (count.getAndIncrement() % SIZE), request);
  }

  /** Returns up to {@code limit} matching requests, newest first. */
  public List<Request> latest(Predicate<Request> filter, int limit) {
    List<Request> latest = new ArrayList<>();
    long end = count.get();
    for (long i = end - 1; i >= Math.max(0, end - SIZE) && latest.size() < limit; i--) {
      Request request = buffer.get((int) (i % SIZE));
      if (request != null && filter.test(request)) {
        latest.add(request);
      }
    }
    return latest;
  }
}
