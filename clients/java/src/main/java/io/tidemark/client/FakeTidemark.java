package io.tidemark.client;

import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Stream;

/**
 * An in-memory stand-in for a cluster, for an application's tests. Thread-safe.
 *
 * <p>Every namespace exists and counts "1", "2", and so on; {@code default} returns UUIDs. If its
 * first request has a series, each series counts separately, as in "berlin-1". Unprinted series and
 * timestamps must be declared. There are no other templates, no periods or permissions, and no
 * webhook is called. Decoding, imports, {@code continueAfter} and {@code resume} fail with the code
 * {@code unsupported}.
 *
 * <pre>{@code TidemarkClient client = new FakeTidemark().client();}</pre>
 */
public final class FakeTidemark {
  private final FakeCounters counters = new FakeCounters();
  private final FakeRegister register = new FakeRegister(counters);
  private final FakeTransactions transactions = new FakeTransactions(counters, register);
  private final Map<String, Grant> leases = new HashMap<>();
  private long lastToken;

  /** A webhook that a cluster would call if its transaction were voided or expired. */
  public record Compensation(String url, String body) {}

  private record Grant(String holder, String token, Instant expiresAt) {}

  /** Creates a fake that has issued nothing. */
  public FakeTidemark() {}

  /**
   * Gives a namespace {@linkplain SeriesCounters unprinted series}, and returns this fake.
   *
   * @throws IllegalStateException if it has issued IDs of another kind
   */
  public synchronized FakeTidemark withUnprintedSeries(String namespace) {
    counters.declare(namespace, FakeCounters.Kind.UNPRINTED_SERIES);
    return this;
  }

  /**
   * Gives a namespace the kind {@code timestamp}, and returns this fake.
   *
   * @throws IllegalStateException if it has issued IDs of another kind
   */
  public synchronized FakeTidemark withTimestamps(String namespace) {
    counters.declare(namespace, FakeCounters.Kind.TIMESTAMP);
    return this;
  }

  /** Returns a new client that opens no connections. All clients of a fake share its state. */
  public TidemarkClient client() {
    return TidemarkClient.builder()
        .urls("http://fake.invalid")
        .build(new Transport(Credentials.NONE, this::sender));
  }

  /** Returns the compensations of a transaction's latest attempt, in the order of registration. */
  public synchronized List<Compensation> compensations(String transactionId) {
    return transactions.compensations(transactionId);
  }

  private Sender sender(Executor executor) {
    return (node, call, credential) -> CompletableFuture.supplyAsync(() -> respond(call), executor);
  }

  private synchronized ClientResponse respond(ClientRequest call) {
    try {
      return new ClientResponse(200, Json.write(route(call)), "", "");
    } catch (TidemarkException e) {
      return refusal(e);
    } catch (MalformedResponseException e) {
      return refusal(FakeProblem.invalid(String.valueOf(e.getMessage())));
    }
  }

  private static ClientResponse refusal(TidemarkException problem) {
    String body =
        Json.write(
            Map.of("code", problem.code(), "detail", problem.detail(), "outcome", "refused"));
    return new ClientResponse(problem.status(), body, "", "");
  }

  private Object route(ClientRequest call) throws MalformedResponseException {
    URI uri = URI.create(call.path());
    List<String> path =
        Stream.of(uri.getRawPath().split("/", -1)).skip(2).map(FakeTidemark::decode).toList();
    String name = path.size() > 1 ? path.get(1) : "";
    JsonObject body = JsonObject.parse(call.body().isEmpty() ? "{}" : call.body());
    FakeFields.checkBody(body);
    if (name.contains("/")) {
      throw FakeProblem.of(404, "path_not_found", "a name can't contain a slash");
    }
    if (!name.isEmpty()) {
      boolean isId = path.getFirst().equals("transactions");
      FakeFields.checkForm("the name", name, isId ? FakeFields.LABEL : FakeFields.NAME);
    }
    String reason = body.text("reason");
    String route =
        uri.getRawPath()
            .replaceFirst("^(/v1/\\w+)/[^/]+", "$1/*")
            .replaceFirst("/refs/[^/]+", "/refs/*");
    return switch (call.method() + " " + route) {
      case "POST /v1/generate" ->
          register.generate(body, call.idempotencyKey(), transactions.pending());
      case "GET /v1/namespaces/*" -> counters.rule(name);
      case "GET /v1/namespaces/*/counter" -> counters.counter(name);
      case "POST /v1/namespaces/*/series/read" -> counters.read(name, body.texts("series"));
      case "POST /v1/namespaces/*/series/delete" -> counters.delete(name, body.texts("series"));
      case "GET /v1/namespaces/*/refs/*" -> register.byRef(name, path.get(3)).json();
      case "POST /v1/namespaces/*/refs/*/cancel" ->
          transactions.cancelDocument(register.byRef(name, path.get(3)), reason);
      case "POST /v1/namespaces/*/documents/cancel" ->
          transactions.cancelDocument(
              register.byId(name, FakeFields.printedId("id", body.text("id"))), reason);
      case "GET /v1/namespaces/*/documents" -> register.page(name, query(uri));
      case "POST /v1/transactions" -> transactions.openUnnamed(call.idempotencyKey(), body);
      case "PUT /v1/transactions/*" -> transactions.open(name, body);
      case "GET /v1/transactions/*" -> transactions.status(name);
      case "POST /v1/transactions/*/commit" -> transactions.commit(name, body);
      case "POST /v1/transactions/*/void" -> transactions.abort(name, body, call.unlessShared());
      case "POST /v1/transactions/*/cancel" -> transactions.cancel(name, reason);
      case "POST /v1/transactions/*/compensations" -> transactions.addCompensation(name, body);
      case "PUT /v1/leases/*" -> acquire(name, body);
      case "DELETE /v1/leases/*" -> release(name, query(uri).getOrDefault("token", ""));
      case "POST /v1/ids/*" -> throw FakeProblem.unsupported("decoding");
      case "POST /v1/namespaces/*/documents/import" -> throw FakeProblem.unsupported("imports");
      case "POST /v1/namespaces/*/continue" -> throw FakeProblem.unsupported("continueAfter");
      case "POST /v1/namespaces/*/resume" -> throw FakeProblem.unsupported("resume");
      default -> throw FakeProblem.unsupported(call);
    };
  }

  private static String decode(String text) {
    return URLDecoder.decode(text, StandardCharsets.UTF_8);
  }

  /** A node ignores empty parameters. */
  private static Map<String, String> query(URI uri) {
    Map<String, String> parameters = new HashMap<>();
    for (String parameter : uri.getRawQuery().split("&", -1)) {
      String[] parts = parameter.split("=", 2);
      if (!parts[1].isEmpty()) {
        parameters.put(parts[0], decode(parts[1]));
      }
    }
    return parameters;
  }

  private Object acquire(String name, JsonObject body) throws MalformedResponseException {
    Duration ttl = FakeFields.timeToLive(body, 1);
    Instant now = Instant.now();
    leases.values().removeIf(grant -> grant.expiresAt().isBefore(now));
    Grant held = leases.get(name);
    if (held != null && !held.holder().equals(body.text("holder"))) {
      throw FakeProblem.of(409, "lease_held", name + " has another holder");
    }
    String token = held == null ? Long.toString(++lastToken) : held.token();
    leases.put(name, new Grant(body.text("holder"), token, now.plus(ttl)));
    return Map.of("token", token, "ttl_remaining_millis", ttl.toMillis());
  }

  private Object release(String name, String token) {
    Grant held = leases.get(name);
    if (held != null && held.token().equals(token)) {
      leases.remove(name);
    }
    return Map.of();
  }
}
