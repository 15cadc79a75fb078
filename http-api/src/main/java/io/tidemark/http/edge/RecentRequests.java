package io.tidemark.http.edge;

import io.tidemark.access.Redaction;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Predicate;

/**
 * The latest answers of this process, in memory: all but those to {@code POST /generate}, of which
 * it keeps the refusals. Safe for use by many threads.
 */
public final class RecentRequests {

  /** How many are kept. */
  static final int SIZE = 10_000;

  /** Those of the process. */
  public static final RecentRequests PROCESS = new RecentRequests();

  private final AtomicReferenceArray<Request> kept = new AtomicReferenceArray<>(SIZE);
  private final AtomicLong count = new AtomicLong();

  /**
   * An answered request.
   *
   * @param micros from the request to the answer; -1 if nobody measured it
   * @param principal who asked; may be empty
   */
  public record Request(
      Instant time,
      String id,
      String principal,
      String method,
      String path,
      int status,
      long micros) {

    /** Redacts when it is read, which is rare: a caller may have put a key where its id belongs. */
    @Override
    public String path() {
      return Redaction.apply(path);
    }
  }

  /** Takes note of an answer. */
  public void note(Request request) {
    kept.set((int) (count.getAndIncrement() % SIZE), request);
  }

  /** Some of them, the latest first. */
  public List<Request> latest(Predicate<Request> wanted, int limit) {
    List<Request> latest = new ArrayList<>();
    long end = count.get();
    for (long i = end - 1; i >= Math.max(0, end - SIZE) && latest.size() < limit; i--) {
      Request request = kept.get((int) (i % SIZE));
      if (request != null && wanted.test(request)) {
        latest.add(request);
      }
    }
    return latest;
  }
}
