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
 * Requests IDs while a cluster is disrupted, and detects duplicates, refs that change their number,
 * and failed requests. The API key is in {@code TIDEMARK_API_KEY}. The arguments are one of:
 *
 * <ul>
 *   <li>{@code servers NAME=URL...}: each server has one client, which never retries. It is excused
 *       until its first {@code expect}.
 *   <li>{@code service URL}: each kind of request has two clients. One keeps its connection, and
 *       one connects for every request. A client retries once, on a new connection, after a 503 or
 *       if it got no response. It first waits for {@code Retry-After}, or else a second.
 * </ul>
 *
 * <p>Each command on standard input prints one line, which begins with {@code ok}, {@code failed}
 * or {@code MEASURED}. Without names, a command applies to all clients.
 *
 * <ul>
 *   <li>{@code excuse [NAME...]}: requests may fail from now on
 *   <li>{@code expect [NAME...]}: waits until the clients have recovered, and ends the excuse
 *   <li>{@code progress}: waits until every client has had another success
 *   <li>{@code key KEY}: uses this API key from now on
 *   <li>{@code reconnect}: replaces the connections that clients keep
 *   <li>{@code refs off}, {@code refs on}: whether new refs must keep their numbers
 *   <li>{@code report}: waits for recovery, and prints a verdict and the figures since the last one
 *   <li>{@code step NAME}: prints the figures since the last step at once
 *   <li>{@code end}: prints the totals, and exits with 1 after a fault or if no ID was issued
 * </ul>
 */
final class ContainerLoad {

  private static final Duration CONNECT_MAX = Duration.ofSeconds(2);
  private static final Duration RESPONSE_MAX = Duration.ofSeconds(10);
  private static final int FAULTS_SHOWN_MAX = 20;

  /** A client has recovered once it has had {@code successesInARow}. */
  private record Policy(
      boolean retries, Duration pause, int successesInARow, Duration recoveryMax) {}

  private static final Policy SERVERS =
      new Policy(false, Duration.ofMillis(20), 1, Duration.ofSeconds(30));

  /** After a restore from a backup, snowflakes are refused for two minutes. */
  private static final Policy SERVICE =
      new Policy(true, Duration.ofMillis(400), 10, Duration.ofSeconds(200));

  /** A request, and how many IDs it must return. IDs are unique within a name. */
  private record Kind(String name, String body, int count) {
    static Kind batch(String field, String name, int count) {
      return new Kind(name, "{\"%s\":\"%s\",\"count\":%d}".formatted(field, name, count), count);
    }
  }

  private static final Kind UUID7 = new Kind("uuid7", "{}", 1);
  private static final Kind ULIDS = Kind.batch("format", "ulid", 5);
  private static final Kind SNOWFLAKE = new Kind("snowflake", "{\"format\":\"snowflake\"}", 1);
  private static final Kind SNOWFLAKES = Kind.batch("format", "snowflake", 5);
  private static final Kind REF =
      new Kind("invoices", "{\"namespace\":\"invoices\",\"ref\":\"%s\"}", 1);

  private record Document(String ref, List<String> ids) {}

  /** The result of one attempt. The status is 0 if there was no response. */
  private record Attempt(int status, String text, Duration retryAfter) {}

  private final Policy policy;
  private final HttpClient reconnecting = newHttpClient();
  private final List<Client> clients = new ArrayList<>();
  private final Set<String> seen = ConcurrentHashMap.newKeySet();
  private final List<Document> documents = new CopyOnWriteArrayList<>();
  private volatile String key = System.getenv("TIDEMARK_API_KEY");
  private volatile boolean remembersRefs = true;

  // Guarded by this.
  private Figures figures = new Figures();
  private long failed;
  private long wrong;
  private long lastSuccessNanos = System.nanoTime();

  /** What happened since the last report or step. */
  private static final class Figures {
    long succeeded;
    long retried;
    long excused;
    long faults;
    long slowestNanos;
    long longestGapNanos;
  }

  private ContainerLoad(Policy policy) {
    this.policy = policy;
  }

  private static ContainerLoad onServers(List<String> servers) {
    ContainerLoad load = new ContainerLoad(SERVERS);
    List<Kind> kinds = List.of(UUID7, ULIDS, SNOWFLAKE, Kind.batch("namespace", "orders", 3));
    for (String server : servers) {
      String[] nameAndUrl = server.split("=", 2);
      load.clients.add(load.new Client(nameAndUrl[0], nameAndUrl[1], kinds, true));
    }
    load.clients.forEach(client -> client.excused = true);
    return load;
  }

  private static ContainerLoad onService(String url) {
    System.setProperty("jdk.httpclient.disableRetryConnect", "true"); // No hidden second retry.
    System.setProperty("sun.net.inetaddr.ttl", "1"); // A reinstalled Service has a new address.
    ContainerLoad load = new ContainerLoad(SERVICE);
    Kind orders = Kind.batch("namespace", "orders", 20);
    for (Kind kind : List.of(UUID7, ULIDS, SNOWFLAKES, orders, REF)) {
      load.clients.add(load.new Client("service", url, List.of(kind), true));
      load.clients.add(load.new Client("service", url, List.of(kind), false));
    }
    return load;
  }

  public static void main(String[] args) throws IOException {
    System.setProperty("jdk.httpclient.allowRestrictedHeaders", "connection");
    ContainerLoad load =
        switch (args[0]) {
          case "servers" -> onServers(List.of(args).subList(1, args.length));
          case "service" -> onService(args[1]);
          default -> throw new IllegalArgumentException("unknown mode " + args[0]);
        };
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
      case "excuse" -> named(words).forEach(client -> client.excused = true);
      case "key" -> key = words[1];
      case "reconnect" -> clients.forEach(client -> client.persistent = newHttpClient());
      case "refs" -> remembersRefs = words[1].equals("on");
      case "progress" -> {
        return awaitSuccesses(clients, 1);
      }
      case "expect" -> {
        String result = awaitSuccesses(named(words), policy.successesInARow());
        named(words).forEach(client -> client.excused = false);
        return result;
      }
      case "report" -> {
        String result = awaitSuccesses(clients, policy.successesInARow());
        return result.equals("ok") ? report() : result;
      }
      case "step" -> {
        return step(words[1]);
      }
      case "end" -> System.exit(end() ? 0 : 1);
      default -> throw new IllegalArgumentException("unknown command " + words[0]);
    }
    return "ok";
  }

  private List<Client> named(String[] words) {
    List<String> names = List.of(words).subList(1, words.length);
    List<Client> named = clients.stream().filter(client -> names.contains(client.name)).toList();
    if (named.size() < names.size()) {
      throw new IllegalArgumentException("unknown server among " + names);
    }
    return names.isEmpty() ? clients : named;
  }

  /** Waits until each client has had this many successes in a row, all of them from now on. */
  private String awaitSuccesses(List<Client> awaited, int count) {
    long deadline = System.nanoTime() + policy.recoveryMax().toNanos();
    awaited.forEach(client -> client.successesInARow.set(0));
    for (Client client : awaited) {
      while (client.successesInARow.get() < count) {
        if (System.nanoTime() - deadline > 0) {
          return "failed to get IDs from %s: %s".formatted(client.name, client.lastError);
        }
        LockSupport.parkNanos(policy.pause().toNanos());
      }
    }
    return "ok";
  }

  private synchronized String report() {
    Figures past = figures;
    figures = new Figures();
    return ("%s requests=%d retried=%d failed=%d failed_in_outage=%d wrong_ids=%d"
            + " longest_gap_millis=%d ids_so_far=%d")
        .formatted(
            failed + wrong == 0 ? "ok" : "failed",
            past.succeeded + past.excused + failed,
            past.retried,
            failed,
            past.excused,
            wrong,
            past.longestGapNanos / 1_000_000,
            seen.size());
  }

  private synchronized String step(String name) {
    Figures past = figures;
    figures = new Figures();
    long slowestMillis = past.slowestNanos / 1_000_000;
    return ("MEASURED %1$s_calls=%2$d %1$s_failed=%3$d %1$s_excused=%4$d %1$s_slowest_millis=%5$d"
            + " ids_so_far=%6$d repeated_so_far=%7$d")
        .formatted(name, past.succeeded, failed, past.excused, slowestMillis, seen.size(), wrong);
  }

  private synchronized boolean end() {
    System.out.printf(
        "MEASURED all_ids=%d all_failed=%d all_repeated=%d%n", seen.size(), failed, wrong);
    return failed + wrong == 0 && !seen.isEmpty();
  }

  private synchronized void countSuccess(long tookNanos) {
    long now = System.nanoTime();
    figures.succeeded++;
    figures.slowestNanos = Math.max(figures.slowestNanos, tookNanos);
    figures.longestGapNanos = Math.max(figures.longestGapNanos, now - lastSuccessNanos);
    lastSuccessNanos = now;
  }

  private synchronized void countRetry() {
    figures.retried++;
  }

  private synchronized void countFailure(boolean excused, String error) {
    if (excused) {
      figures.excused++;
      return;
    }
    failed++;
    if (figures.faults++ < FAULTS_SHOWN_MAX) {
      System.err.println(LocalTime.now() + " " + error);
    }
  }

  /** Counts a wrong response, which nothing excuses. */
  private synchronized void countWrong(String error) {
    if (wrong++ < FAULTS_SHOWN_MAX) {
      System.err.println(LocalTime.now() + " " + error);
    }
  }

  /** One thread that sends its kinds of request in turn. */
  private final class Client {
    private final String name;
    private final URI address;
    private final List<Kind> kinds;
    private final boolean keepsConnection;
    private volatile HttpClient persistent = newHttpClient();
    private final AtomicInteger successesInARow = new AtomicInteger();
    private volatile boolean excused;
    private volatile String lastError = "";

    Client(String name, String url, List<Kind> kinds, boolean keepsConnection) {
      this.name = name;
      this.address = URI.create(url + "/generate");
      this.kinds = kinds;
      this.keepsConnection = keepsConnection;
    }

    void run() {
      while (true) {
        for (Kind kind : kinds) {
          if (kind.equals(REF)) {
            numberNewDocument();
            repeatEarlierDocument();
          } else {
            take(kind, request(kind, kind.body()));
          }
          LockSupport.parkNanos(policy.pause().toNanos());
        }
      }
    }

    private void numberNewDocument() {
      String ref = UUID.randomUUID().toString();
      List<String> ids = request(REF, REF.body().formatted(ref));
      take(REF, ids);
      if (!ids.isEmpty() && remembersRefs) {
        documents.add(new Document(ref, ids));
      }
    }

    private void repeatEarlierDocument() {
      if (documents.isEmpty()) {
        return;
      }
      Document earlier = documents.get(ThreadLocalRandom.current().nextInt(documents.size()));
      List<String> ids = request(REF, REF.body().formatted(earlier.ref()));
      if (!ids.isEmpty() && !ids.equals(earlier.ids())) {
        countWrong("ref %s had %s, and now has %s".formatted(earlier.ref(), earlier.ids(), ids));
      }
    }

    private void take(Kind kind, List<String> ids) {
      for (String id : ids) {
        if (!seen.add(kind.name() + " " + id)) {
          countWrong("issued twice: %s %s".formatted(kind.name(), id));
        }
      }
    }

    /** Returns the IDs, or none if the request failed. */
    private List<String> request(Kind kind, String body) {
      boolean beganExcused = excused;
      long begun = System.nanoTime();
      Attempt first = send(body, keepsConnection);
      Attempt last = first;
      if (policy.retries() && (first.status() == 0 || first.status() == 503)) {
        countRetry();
        LockSupport.parkNanos(first.retryAfter().toNanos());
        last = send(body, false);
      }
      long took = System.nanoTime() - begun;
      if (last.status() != 200) {
        successesInARow.set(0);
        lastError = "%s got %d %s".formatted(kind.name(), last.status(), last.text());
        // Without a retry, a request that began while excused may fail after the excuse has ended.
        countFailure(
            excused || (beganExcused && !policy.retries()),
            "%s failed after %d ms: %s; first attempt: %d %s"
                .formatted(name, took / 1_000_000, lastError, first.status(), first.text()));
        return List.of();
      }
      List<String> ids = last.text().lines().toList();
      if (ids.size() != kind.count()) {
        countWrong("%s got %s, not %d IDs".formatted(body, ids, kind.count()));
      }
      countSuccess(beganExcused ? 0 : took);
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
