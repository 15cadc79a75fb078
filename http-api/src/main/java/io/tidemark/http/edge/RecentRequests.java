package io.tidemark.http.edge;

import io.tidemark.access.Redaction;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.TenantId;
import io.tidemark.http.api.cluster.LoggedRequest;
import io.tidemark.http.json.ApiJson;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.RequestProgress;
import io.tidemark.node.service.request.RequestProgress.Wait;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The latest requests, in memory. Of the requests for IDs, it gets only failed and slow ones. Slow
 * ones have their own buffer, so that neither kind pushes out the other. Thread-safe.
 */
public final class RecentRequests {

  static final int SIZE = 10_000;
  static final int SLOW_SIZE = 1_000;

  private static final long SLOW_MICROS = 100_000;

  /** The process-wide instance. */
  public static final RecentRequests PROCESS = new RecentRequests();

  private final Ring others = new Ring(SIZE);
  private final Ring slow = new Ring(SLOW_SIZE);

  /**
   * What is known about a request for IDs, or a Redis command for a key.
   *
   * @param namespace null if it names none
   * @param waitMicros empty unless it is a request for IDs that has waited
   */
  public record Details(
      TenantId tenant, @Nullable NamespaceName namespace, Map<Wait, Long> waitMicros) {}

  /**
   * A completed request.
   *
   * @param micros the time from request to response; -1 if not measured
   * @param principal the caller; may be empty
   * @param details null for other requests
   */
  public record Request(
      Instant time,
      String id,
      String principal,
      String method,
      String path,
      int status,
      long micros,
      @Nullable Details details) {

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
          nanos / 1_000,
          null);
    }

    /**
     * Describes a request for IDs, or a Redis command, that has just completed.
     *
     * @param caller as it was known when the request began
     */
    public static Request now(
        String id,
        Caller caller,
        String method,
        String path,
        int status,
        @Nullable NamespaceName namespace,
        RequestProgress progress) {
      Caller sender = progress.callerOr(caller);
      boolean hasTenant = sender.open() || !sender.isAnonymous();
      return new Request(
          Instant.now().truncatedTo(ChronoUnit.MILLIS),
          id,
          sender.principal().text(),
          method,
          path,
          status,
          progress == RequestProgress.NONE ? -1 : progress.nanos() / 1_000,
          hasTenant ? new Details(sender.tenant(), namespace, progress.waitMicros()) : null);
    }

    /** Returns whether it is a request for IDs that took long. */
    public boolean isSlow() {
      return micros >= SLOW_MICROS && details != null && !details.waitMicros().isEmpty();
    }

    /** Returns whether it is a request for IDs of this namespace, or a Redis command for it. */
    public boolean isFor(NamespaceName namespace) {
      return details != null && namespace.equals(details.namespace());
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
          micros < 0 ? null : micros,
          details == null ? null : details.tenant().value(),
          details == null || details.namespace() == null
              ? null
              : Redaction.apply(details.namespace().value()),
          details == null || details.waitMicros().isEmpty() ? null : named(details.waitMicros()));
    }

    private static Map<String, Long> named(Map<Wait, Long> waits) {
      Map<String, Long> named = new LinkedHashMap<>();
      waits.forEach((wait, micros) -> named.put(wait.name().toLowerCase(Locale.ROOT), micros));
      return named;
    }
  }

  /** Returns whether a request for IDs is kept even if it succeeds. */
  public static boolean isSlow(RequestProgress progress) {
    return progress.nanos() >= SLOW_MICROS * 1_000;
  }

  /** Records a request. */
  public void add(Request request) {
    (request.isSlow() ? slow : others).add(request);
  }

  /** Returns up to {@code limit} matching requests, newest first. */
  public List<Request> latest(Predicate<Request> filter, int limit) {
    return Stream.of(others, slow)
        .flatMap(ring -> ring.latest(filter, limit).stream())
        .sorted(Comparator.comparing(Request::time).reversed())
        .limit(limit)
        .toList();
  }

  private static final class Ring {
    private final AtomicReferenceArray<Request> buffer;
    private final AtomicLong count = new AtomicLong();

    Ring(int size) {
      buffer = new AtomicReferenceArray<>(size);
    }

    void add(Request request) {
      buffer.set((int) (count.getAndIncrement() % buffer.length()), request);
    }

    List<Request> latest(Predicate<Request> filter, int limit) {
      List<Request> latest = new ArrayList<>();
      long end = count.get();
      for (long i = end - 1;
          i >= Math.max(0, end - buffer.length()) && latest.size() < limit;
          i--) {
        Request request = buffer.get((int) (i % buffer.length()));
        if (request != null && filter.test(request)) {
          latest.add(request);
        }
      }
      return latest;
    }
  }
}
