package io.tidemark.client;

import io.tidemark.client.FakeTidemark.Compensation;
import io.tidemark.client.Transaction.State;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The transactions of {@link FakeTidemark}, whose lock guards them. */
final class FakeTransactions {
  private static final int ITEMS_MAX = 16;

  private final FakeRegister register;
  private final Map<String, Attempt> latest = new HashMap<>();
  private final Map<String, String> idsByKey = new HashMap<>();
  private long lastAttempt;

  private record Item(JsonObject request, List<String> ids) {}

  private static final class Attempt {
    final String id;

    /** Empty if the transaction was voided before it was opened. */
    final String number;

    final JsonObject request;
    final Instant expiresAt;
    final List<Item> items = new ArrayList<>();
    final Map<Compensation, String> compensations = new LinkedHashMap<>();
    State state = State.OPEN;
    String reason = "";
    boolean shared;
    boolean reopened;

    Attempt(String id, String number, JsonObject request) throws MalformedResponseException {
      this.id = id;
      this.number = number;
      this.request = request;
      this.expiresAt = Instant.now().plus(timeToLive(request));
    }

    void require(State... allowed) {
      if (!List.of(allowed).contains(state)) {
        throw ended(id, "is " + state);
      }
    }

    Object json() throws MalformedResponseException {
      List<Object> reserved = new ArrayList<>();
      for (Item item : items) {
        Map<String, Object> fields = new HashMap<>(item.request().fields());
        fields.putAll(Map.of("count", FakeRegister.count(item.request()), "ids", item.ids()));
        reserved.add(fields);
      }
      Map<String, Object> json = new HashMap<>(request.fields());
      json.putAll(Map.of("id", id, "attempt", number, "reason", reason, "reserved", reserved));
      json.put("state", state.name().toLowerCase(Locale.ROOT));
      json.put("expires_at", expiresAt.toString());
      return json;
    }
  }

  FakeTransactions(FakeRegister register) {
    this.register = register;
  }

  static Duration timeToLive(JsonObject request) throws MalformedResponseException {
    return Duration.parse("PT" + request.optionalText("ttl").orElse("15m"));
  }

  private static TidemarkException ended(String id, String how) {
    return FakeProblem.of(409, "transaction_ended", "transaction " + id + " " + how);
  }

  private Attempt find(String id) {
    Attempt attempt = latest.get(id);
    if (attempt == null) {
      throw FakeProblem.of(404, "transaction_not_found", "there is no transaction " + id);
    }
    if (attempt.state == State.OPEN && attempt.expiresAt.isBefore(Instant.now())) {
      attempt.state = State.EXPIRED;
    }
    return attempt;
  }

  /** Returns the latest attempt. The request must name it, unless it is the first. */
  private Attempt findOwn(String id, JsonObject request) throws MalformedResponseException {
    Attempt attempt = find(id);
    String named = request.text("attempt");
    if (named.isEmpty() ? attempt.reopened : !named.equals(attempt.number)) {
      throw ended(id, "has expired and was opened again; send the attempt of your own opening");
    }
    return attempt;
  }

  Object status(String id) throws MalformedResponseException {
    return find(id).json();
  }

  Object openUnnamed(String key, JsonObject request) throws MalformedResponseException {
    String fresh = FakeRegister.uuid7();
    return open(key.isEmpty() ? fresh : idsByKey.computeIfAbsent(key, _ -> fresh), request);
  }

  Object open(String id, JsonObject request) throws MalformedResponseException {
    if (!id.matches("[\\w.-]{1,64}")) {
      throw FakeProblem.invalid("an id has 1 to 64 letters, digits, dots, dashes or underscores");
    }
    if (latest.containsKey(id) && find(id).state != State.EXPIRED) {
      return join(find(id), request);
    }
    if (request.objects("reserve").size() > ITEMS_MAX) {
      throw FakeProblem.invalid("a transaction has at most " + ITEMS_MAX + " items");
    }
    for (JsonObject item : request.objects("reserve")) {
      register.check(item, true);
    }
    Attempt attempt = new Attempt(id, Long.toString(++lastAttempt), request);
    for (JsonObject item : request.objects("reserve")) {
      boolean atOnce = item.text("number_at").equals("reserve");
      attempt.items.add(new Item(item, atOnce ? register.take(item) : new ArrayList<>()));
    }
    attempt.reopened = latest.put(id, attempt) != null;
    return attempt.json();
  }

  private static Object join(Attempt attempt, JsonObject request)
      throws MalformedResponseException {
    if (attempt.number.isEmpty()) {
      throw ended(attempt.id, "was voided before it was opened");
    }
    if (!repeats(attempt.request.objects("reserve"), request.objects("reserve"))) {
      throw FakeProblem.of(
          422, "idempotency_key_reused", attempt.id + " was opened with other items");
    }
    attempt.shared = true;
    return attempt.json();
  }

  /** A retry may have other dates, and may leave out what a document corrects. */
  private static boolean repeats(List<JsonObject> first, List<JsonObject> retry) {
    boolean same = first.size() == retry.size();
    for (int i = 0; same && i < first.size(); i++) {
      Map<String, Object> before = new HashMap<>(first.get(i).fields());
      Map<String, Object> after = new HashMap<>(retry.get(i).fields());
      before.remove("date");
      after.remove("date");
      if (!after.containsKey("corrects")) {
        before.remove("corrects");
        before.remove("corrects_namespace");
      }
      same = before.equals(after);
    }
    return same;
  }

  Object commit(String id, JsonObject request) throws MalformedResponseException {
    Attempt attempt = findOwn(id, request);
    attempt.require(State.OPEN, State.COMMITTED);
    if (attempt.state == State.OPEN) {
      for (Item item : attempt.items) {
        if (item.ids().isEmpty()) {
          item.ids().addAll(register.take(item.request()));
        }
        register.add(item.request(), item.ids(), id);
      }
      attempt.state = State.COMMITTED;
    }
    return attempt.json();
  }

  Object abort(String id, JsonObject request, boolean unlessShared)
      throws MalformedResponseException {
    if (request.text("attempt").isEmpty()) {
      latest.putIfAbsent(id, new Attempt(id, "", request));
    }
    Attempt attempt = findOwn(id, request);
    attempt.require(State.OPEN, State.EXPIRED, State.VOIDED);
    if (attempt.state != State.VOIDED && !(unlessShared && attempt.shared)) {
      attempt.state = State.VOIDED;
      attempt.reason = request.text("reason");
    }
    return attempt.json();
  }

  Object cancel(String id, JsonObject request) throws MalformedResponseException {
    Attempt attempt = find(id);
    attempt.require(State.COMMITTED, State.CANCELLED);
    if (attempt.state == State.COMMITTED) {
      attempt.state = State.CANCELLED;
      attempt.reason = request.text("reason");
      for (Item item : attempt.items) {
        String namespace = item.request().text("namespace");
        item.ids()
            .forEach(each -> FakeRegister.cancel(register.byId(namespace, each), attempt.reason));
      }
    }
    return attempt.json();
  }

  Object addCompensation(String id, JsonObject request) throws MalformedResponseException {
    Attempt attempt = findOwn(id, request);
    attempt.require(State.OPEN);
    Compensation added = new Compensation(request.text("url"), request.text("body"));
    return Map.of("id", attempt.compensations.computeIfAbsent(added, _ -> FakeRegister.uuid7()));
  }

  List<Compensation> compensations(String id) {
    return List.copyOf(find(id).compensations.keySet());
  }
}
