import com.github.f4b6a3.tsid.Tsid;
import com.github.f4b6a3.tsid.TsidFactory;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * TSIDs of the library tsid-creator, with a worker number leased from the cluster. IDs are generated in this process, which only contacts the cluster every ten seconds to renew the lease.
 *
 * <p>usage: java -cp tsid-creator-5.2.6.jar LeasedTsids.java COUNT (a hundred a second;
 * TIDEMARK_ENDPOINTS names other nodes)
 */
final class LeasedTsids implements AutoCloseable {

  private static final Map<String, String> SETTINGS = System.getenv();
  private static final String KEY = SETTINGS.getOrDefault("TIDEMARK_API_KEY", "");
  private static final List<String> NODES =
      List.of(
          SETTINGS
              .getOrDefault("TIDEMARK_ENDPOINTS", "http://127.0.0.1:8080,http://127.0.0.1:8081")
              .split(","));

  private static final int WORKER_BITS = 10;
  private static final int RENEW_SECONDS = 10;
  private static final String ASKED = "{\"bits\":%d,\"ttl\":\"30s\"}".formatted(WORKER_BITS);

  /**
   * Use a JSON library in real code.
   */
  private static final Pattern LEASE =
      Pattern.compile("\"worker\":(\\d+),\"not_before\":\"([^\"]+)\",\"not_after\":\"([^\"]+)\"");

  /**
   * A worker number, and the time window in which it may be used.
   */
  private record Lease(int worker, long notBeforeMillis, long notAfterMillis, TsidFactory tsids) {}

  private final HttpClient client = HttpClient.newHttpClient();
  private final ScheduledExecutorService renewals = Executors.newSingleThreadScheduledExecutor();

  /**
   * Unique to this run, because the next run does not know which timestamps this one used.
   */
  private final String path;

  private volatile Lease lease;

  LeasedTsids(String pool) {
    path = "/v1/worker-pools/%s/leases/%s".formatted(pool, UUID.randomUUID());
    renew();
    renewals.scheduleWithFixedDelay(this::renew, RENEW_SECONDS, RENEW_SECONDS, TimeUnit.SECONDS);
  }

  /**
   * Returns the next ID.
   *
   * @throws IllegalStateException if the worker number is lost
   */
  Tsid next() {
    Lease by = lease;
    if (by != null) {
      Tsid id = by.tsids().create();
      // The library runs ahead of its clock if more IDs are requested than fit into a millisecond.
      if (id.getUnixMilliseconds() < by.notAfterMillis()) {
        return id;
      }
    }
    throw lost();
  }

  /**
   * Returns the time for the library, kept within the lease whatever the system clock reads.
   */
  private long millis() {
    long now = Math.max(System.currentTimeMillis(), lease.notBeforeMillis());
    if (now >= lease.notAfterMillis()) {
      throw lost();
    }
    return now;
  }

  private static IllegalStateException lost() {
    return new IllegalStateException("the worker number is lost: no node has renewed it in time");
  }

  /**
   * Tries each node until one responds. If none does, the next renewal tries again.
   */
  private void renew() {
    for (String node : NODES) {
      HttpRequest.Builder request =
          HttpRequest.newBuilder(URI.create(node + path))
              .timeout(Duration.ofSeconds(5))
              .PUT(BodyPublishers.ofString(ASKED));
      if (!KEY.isEmpty()) {
        request.header("Authorization", "Bearer " + KEY);
      }
      try {
        HttpResponse<String> response = client.send(request.build(), BodyHandlers.ofString());
        Matcher leased = LEASE.matcher(response.body());
        if (leased.find()) {
          take(
              Integer.parseInt(leased.group(1)),
              Instant.parse(leased.group(2)).toEpochMilli(),
              Instant.parse(leased.group(3)).toEpochMilli());
          return;
        }
        System.err.println(response.body());
      } catch (IOException e) {
        System.err.println(node + ": " + e);
      } catch (InterruptedException e) {
        return; // Closed.
      }
    }
  }

  /**
   * Keeps the factory while the worker number is unchanged, because it tracks its last timestamp.
   */
  private void take(int worker, long notBeforeMillis, long notAfterMillis) {
    TsidFactory tsids =
        lease != null && lease.worker() == worker
            ? lease.tsids()
            : TsidFactory.builder()
                .withNodeBits(WORKER_BITS)
                .withNode(worker)
                .withTimeFunction(this::millis)
                .build();
    lease = new Lease(worker, notBeforeMillis, notAfterMillis, tsids);
  }

  @Override
  public void close() {
    renewals.shutdownNow();
  }

  public static void main(String[] arguments) throws InterruptedException {
    try (LeasedTsids tsids = new LeasedTsids("orders")) {
      for (int i = 0; i < Integer.parseInt(arguments[0]); i++) {
        System.out.println(tsids.next().toLong());
        Thread.sleep(10);
      }
    }
  }
}
