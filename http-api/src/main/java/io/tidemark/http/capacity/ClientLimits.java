package io.tidemark.http.capacity;

import com.sun.management.UnixOperatingSystemMXBean;
import java.lang.management.ManagementFactory;

/**
 * What all clients of one port may hold together.
 *
 * @param blockingMax requests that wait for the node on a thread
 * @param longPollsMax requests that wait for a lease or an event
 * @param bufferedBytesMax the memory of unsent responses and incomplete requests
 */
public record ClientLimits(
    int blockingMax, int longPollsMax, int connectionsMax, long bufferedBytesMax) {

  /** For the history, the log, snapshots and peers. */
  private static final long OWN_FILES = 20_000;

  // Each is two to four times the heap that one of them occupies.
  private static final int HEAP_BYTES_PER_CONNECTION = 32 << 10;
  private static final int HEAP_BYTES_PER_THREAD = 48 << 10;

  /** Room for the files that may be uploaded at once. */
  private static final long BUFFERED_BYTES_MIN = 36 << 20;

  /** The same as Redis's default. */
  private static final int REDIS_CONNECTIONS_MAX = 10_000;

  /** Each occupies a connection to a voter. */
  private static final int FORWARDED_LONG_POLLS_MAX = 1_536;

  /** Returns the limit of the bodies of running requests. Parsing takes several times as much. */
  public int bodyBytesMax() {
    return (int) Math.min(bufferedBytesMax / 4, Integer.MAX_VALUE);
  }

  /**
   * What a process has, from which the limits of its ports follow.
   *
   * @param heapBytes also the JVM's default limit of direct memory
   * @param files the limit of open files
   * @param waitersMax the setting {@code limits.waiters_max}
   */
  public record Resources(
      long heapBytes, long files, int waitersMax, boolean issuer, boolean servesRedis) {

    /** Reads the limits of this process. */
    public static Resources ofProcess(int waitersMax, boolean issuer, boolean servesRedis) {
      long files =
          ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
              ? unix.getMaxFileDescriptorCount()
              : -1;
      return new Resources(
          Runtime.getRuntime().maxMemory(),
          files > 0 ? files : Integer.MAX_VALUE,
          waitersMax,
          issuer,
          servesRedis);
    }

    /** Returns the limits of the HTTP port. */
    public ClientLimits http() {
      long sockets = clientFiles() - (servesRedis ? redis().connectionsMax() : 0);
      int connections = (int) Math.min(sockets, heapBytes / HEAP_BYTES_PER_CONNECTION);
      // With HTTP/1.1, every long poll occupies a connection.
      int longPolls = Math.min(threads(), connections - connections / 8);
      return new ClientLimits(
          threads(),
          issuer ? Math.min(longPolls, FORWARDED_LONG_POLLS_MAX) : longPolls,
          connections,
          Math.max(BUFFERED_BYTES_MIN, heapBytes / 4));
    }

    /** Returns the limits of the Redis port. */
    public ClientLimits redis() {
      int connections = (int) Math.min(REDIS_CONNECTIONS_MAX, clientFiles() / 2);
      return new ClientLimits(threads(), 0, connections, heapBytes / 8);
    }

    private int threads() {
      return (int) Math.min(waitersMax, heapBytes / HEAP_BYTES_PER_THREAD);
    }

    /** An issuer may need a connection to a voter for each one from a client. */
    private long clientFiles() {
      return Math.max(files - OWN_FILES, files / (issuer ? 3 : 2));
    }
  }
}
