import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/**
 * Requests IDs through a Service, and detects duplicates, refs that change their number, and failed
 * requests. Its argument is the Service's URL, and the API key is in {@code TIDEMARK_API_KEY}.
 *
 * <p>Each kind of request has two clients: one keeps its connection, and one connects for every
 * request. A client retries once, on a new connection, after a 503 or if it got no response. It
 * first waits for {@code Retry-After}, or else a second. A request has failed if the retry fails
 * too, or if the response is any other error.
 *
 * <p>Each command on standard input prints one line, which begins with {@code ok} or {@code
 * failed}:
 *
 * <ul>
 *   <li>{@code outage}: requests may fail from now on
 *   <li>{@code recovered}: waits until every client succeeds again, and ends the outage
 *   <li>{@code progress}: waits until every client has had another success
 *   <li>{@code key KEY}: uses this API key from now on
 *   <li>{@code reconnect}: replaces the connections that clients keep
 *   <li>{@code refs off}, {@code refs on}: whether new refs must keep their numbers
 *   <li>{@code report}: prints the results since the last report
 * </ul>
 */
final class ServiceLoad {

  private static final Duration CONNECT_MAX = Duration.ofSeconds(2);
  private static final Duration RESPONSE_MAX = Duration.ofSeconds(10);
  private static final Duration PAUSE = Duration.ofMillis(400);

  /** After a restore, snowflakes are refused for two minutes. */
  private static final Duration RECOVERY_MAX = Duration.ofSeconds(200);

  private static final int SUCCESSES_IN_A_ROW = 10;
  private static final int FAULTS_SHOWN_MAX = 20;

  private enum Kind {
    UUID7("{}", 1),
    ULID("{\"format\":\"ulid\",\"count\":5}", 5),
    SNOWFLAKE("{\"format\":\"snowflake\",\"count\":5}", 5),
    SEQUENCE("{\"namespace\":\"orders\",\"count\":20}", 20),
    REF("{\"namespace\":\"invoices\",\"ref\":\"%s\"}", 1);

    private final String body;
    private final int count;

    Kind(String body, int count) {
      this.body = body;
      this.count = count;
    }
  }

  private record Document(String ref, List<String> ids) {}

  /** The result of one attempt. The status is 0 if there was no response. */
  private record Attempt(int status, String text, Duration retryAfter) {}

  private final URI address;
  private final HttpClient reconnecting = newHttpClient();
  private final List<Client> clients = new ArrayList<>();
  private final Set<String> seen = ConcurrentHashMap.newKeySet();
  private final List<Document> documents = new CopyOnWriteArrayList<>();
  private volatile String key = System.getenv("TIDEMARK_API_KEY");
  private volatile boolean inOutage;
  private volatile boolean remembersRefs = true;

  // Guarded by this, and reset by each report.
  private long requests;
  private long retried;
  private long failed;
  private long failedInOutage;
  private long wrong;
  private long longestGapNanos;
  private long lastSuccessNanos = System.nanoTime();

  private ServiceLoad(String url) {
    address = URI.create(url + "/generate");
  }

  public static void main(String[] args) throws IOException {
    System.setProperty("jdk.httpclient.allowRestrictedHeaders", "connection");
    System.setProperty("jdk.httpclient.disableRetryConnect", "true"); // No hidden second retry.
    System.setProperty("sun.net.inetaddr.ttl", "1"); // A reinstalled Service has a new address.
    ServiceLoad load = new ServiceLoad(args[0]);
    for (Kind kind : Kind.values()) {
      load.clients.add(load.new Client(kind, true));
      load.clients.add(load.new Client(kind, false));
    }
    load.clients.forEach(client -> Thread.ofPlatform().daemon().start(client::run));
    BufferedReader in =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    for (String line = in.readLine(); line != null; line = in.readLine()) {
      System.out.println(load.execute(line.split(" ")));
    }
  }

  private static HttpClient newHttpClient() {
    return HttpClient.newBuilder()
        .version(HttpClient.Version.HTTP_1_1)
        .connectTimeout(CONNECT_MAX)
        .build();
  }

  private String execute(String[] words) {
    switch (words[0]) {
      case "outage" -> inOutage = true;
      case "key" -> key = words[1];
      case "reconnect" -> clients.forEach(client -> client.persistent = newHttpClient());
      case "refs" -> remembersRefs = words[1].equals("on");
      case "progress" -> {
        return awaitSuccesses(1);
      }
      case "recovered" -> {
        String result = awaitSuccesses(SUCCESSES_IN_A_ROW);
        inOutage = false;
        return result;
      }
      case "report" -> {
        String result = awaitSuccesses(SUCCESSES_IN_A_ROW);
        return result.equals("ok") ? report() : result;
      }
      default -> throw new IllegalArgumentException("unknown command " + words[0]);
    }
    return "ok";
  }

  /** Waits until each client has had this many successes in a row, all of them from now on. */
  private String awaitSuccesses(int count) {
    long deadline = System.nanoTime() + RECOVERY_MAX.toNanos();
    clients.forEach(client -> client.successesInARow.set(0));
    for (Client client : clients) {
      while (client.successesInARow.get() < count) {
        if (System.nanoTime() - deadline > 0) {
          return "failed to get IDs of kind %s: %s".formatted(client.kind, client.lastError);
        }
        LockSupport.parkNanos(PAUSE.toNanos());
      }
    }
    return "ok";
  }

  private synchronized String report() {
    String line =
        ("%s requests=%d retried=%d failed=%d failed_in_outage=%d wrong_ids=%d"
                + " longest_gap_millis=%d ids_so_far=%d")
            .formatted(
                failed + wrong == 0 ? "ok" : "failed",
                requests,
                retried,
                failed,
                failedInOutage,
                wrong,
                Duration.ofNanos(longestGapNanos).toMillis(),
                seen.size());
    requests = retried = failed = failedInOutage = wrong = longestGapNanos = 0;
    return line;
  }

  private synchronized void countSuccess() {
    long now = System.nanoTime();
    requests++;
    longestGapNanos = Math.max(longestGapNanos, now - lastSuccessNanos);
    lastSuccessNanos = now;
  }

  private synchronized void countRetry() {
    retried++;
  }

  private synchronized void countFailure(String error) {
    requests++;
    if (inOutage) {
      failedInOutage++;
    } else if (failed++ < FAULTS_SHOWN_MAX) {
      System.err.println(LocalTime.now() + " " + error);
    }
  }

  /** Counts a wrong response, which no outage excuses. */
  private synchronized void countWrong(String error) {
    if (wrong++ < FAULTS_SHOWN_MAX) {
      System.err.println(LocalTime.now() + " " + error);
    }
  }

  /** One thread that sends one kind of request. */
  private final class Client {
    private final Kind kind;
    private final boolean keepsConnection;
    private volatile HttpClient persistent = newHttpClient();
    private final AtomicInteger successesInARow = new AtomicInteger();
    private volatile String lastError = "";

    Client(Kind kind, boolean keepsConnection) {
      this.kind = kind;
      this.keepsConnection = keepsConnection;
    }

    void run() {
      while (true) {
        if (kind == Kind.REF) {
          numberNewDocument();
          repeatEarlierDocument();
        } else {
          take(request(kind.body));
        }
        LockSupport.parkNanos(PAUSE.toNanos());
      }
    }

    private void numberNewDocument() {
      String ref = UUID.randomUUID().toString();
      List<String> ids = request(kind.body.formatted(ref));
      take(ids);
      if (!ids.isEmpty() && remembersRefs) {
        documents.add(new Document(ref, ids));
      }
    }

    private void repeatEarlierDocument() {
      if (documents.isEmpty()) {
        return;
      }
      Document earlier = documents.get(ThreadLocalRandom.current().nextInt(documents.size()));
      List<String> ids = request(kind.body.formatted(earlier.ref()));
      if (!ids.isEmpty() && !ids.equals(earlier.ids())) {
        countWrong("ref %s had %s, and now has %s".formatted(earlier.ref(), earlier.ids(), ids));
      }
    }

    private void take(List<String> ids) {
      for (String id : ids) {
        if (!seen.add(kind + " " + id)) {
          countWrong("issued twice: %s %s".formatted(kind, id));
        }
      }
    }

    /** Returns the IDs, or none if the request failed. */
    private List<String> request(String body) {
      Attempt first = send(body, keepsConnection);
      Attempt last = first;
      if (first.status() == 0 || first.status() == 503) {
        countRetry();
        LockSupport.parkNanos(first.retryAfter().toNanos());
        last = send(body, false);
      }
      if (last.status() != 200) {
        successesInARow.set(0);
        lastError = last.status() + " " + last.text();
        countFailure(
            "%s failed: %s; first attempt: %d %s"
                .formatted(kind, lastError, first.status(), first.text()));
        return List.of();
      }
      List<String> ids = last.text().lines().toList();
      if (ids.size() != kind.count) {
        countWrong("%s got %s, not %d IDs".formatted(body, ids, kind.count));
      }
      countSuccess();
      successesInARow.incrementAndGet();
      return ids;
    }

    private Attempt send(String body, boolean keepConnection) {
      HttpRequest request =
          HttpRequest.newBuilder(address)
              .timeout(RESPONSE_MAX)
              .header("Accept", "text/plain")
              .header("Authorization", "Bearer " + key)
              .header("Connection", keepConnection ? "keep-alive" : "close")
              .POST(HttpRequest.BodyPublishers.ofString(body))
              .build();
      try {
        HttpResponse<String> response =
            (keepConnection ? persistent : reconnecting)
                .send(request, HttpResponse.BodyHandlers.ofString());
        long seconds = response.headers().firstValueAsLong("Retry-After").orElse(1);
        return new Attempt(response.statusCode(), response.body(), Duration.ofSeconds(seconds));
      } catch (IOException e) {
        return new Attempt(0, e.toString(), Duration.ofSeconds(1));
      } catch (InterruptedException e) {
        throw new IllegalStateException("nothing interrupts a client", e);
      }
    }
  }
}
