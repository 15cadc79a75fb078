package io.tidemark.node.issue.sequence;

import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Counts the IDs needed by the requests that wait for a reservation.
 *
 * <p>Thread-safe. Serving a request and removing it is one atomic step; otherwise its values could
 * be reserved a second time.
 */
final class AwaitedValues {

  private final TreeMap<Integer, Integer> requestsByCount = new TreeMap<>();
  private long total;

  /**
   * The holdings compared with the waiting requests.
   *
   * @param missing how many more values all requests need together
   * @param fewestMissing how many more the smallest request needs; 0 if it can be served
   * @param spare how many values are held beyond the total need
   */
  record Balance(long missing, long fewestMissing, long spare) {}

  /** A request that waits until it is served or cancelled. Used by one thread. */
  final class Request {
    private final int count;
    private boolean waits = true;

    private Request(int count) {
      this.count = count;
    }

    int count() {
      return count;
    }

    /**
     * Serves the request if possible.
     *
     * @param taking takes the requested values, or returns null
     */
    <T> @Nullable T serve(Supplier<@Nullable T> taking) {
      synchronized (AwaitedValues.this) {
        T taken = taking.get();
        if (taken != null) {
          end();
        }
        return taken;
      }
    }

    /** Removes the request from the counts. */
    void end() {
      synchronized (AwaitedValues.this) {
        if (waits) {
          waits = false;
          total -= count;
          requestsByCount.computeIfPresent(
              count, (same, requests) -> requests == 1 ? null : requests - 1);
        }
      }
    }
  }

  /** Registers a waiting request. */
  synchronized Request begin(int count) {
    requestsByCount.merge(count, 1, Integer::sum);
    total += count;
    return new Request(count);
  }

  /** Returns how many requests are waiting. */
  synchronized int requests() {
    return requestsByCount.values().stream().mapToInt(Integer::intValue).sum();
  }

  /**
   * Compares the waiting requests with the holdings.
   *
   * @param held how many IDs are held
   */
  synchronized Balance against(LongSupplier held) {
    long now = held.getAsLong();
    long fewest = requestsByCount.isEmpty() ? 0 : requestsByCount.firstKey();
    return new Balance(
        Math.max(0, total - now), Math.max(0, fewest - now), Math.max(0, now - total));
  }
}
