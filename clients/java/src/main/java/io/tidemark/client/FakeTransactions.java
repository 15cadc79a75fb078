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
import java.util.UUID;
import java.util.stream.IntStream;

/** The transactions of {@link FakeTidemark}, whose lock guards them. */
final class FakeTransactions {
  private static final int ITEMS_MAX = 16;
  private static final int COUNT_MAX = 1_000;
  private static final int COMPENSATIONS_MAX = 16;
  private static final int TTL_DAYS_MAX = 30;

  private final FakeCounters counters;
  private final FakeRegister register;
  private final Map<String, Attempt> latest = new HashMap<>();
  private final Map<String, String> idsByKey = new HashMap<>();
  private long lastAttempt;

  private record Item(FakeItem request, List<String> ids) {}

  private static final class Attempt {
    final String id;

    /** Empty if the transaction was voided before it was opened. */
    final String number;

    final String ref;
    final Instant expiresAt;
    final List<Item> items = new ArrayList<>();
    final Map<Compensation, String> compensations = new LinkedHashMap<>();
    State state = State.OPEN;
    String reason = "";
    boolean shared;
    boolean reopened;

    Attempt(String id, String number, String ref, Duration timeToLive) {
      this.id = id;
      this.number = number;
      this.ref = ref;
      this.expiresAt = Instant.now().plus(timeToLive);
    }

    void expireIfOverdue() {
      if (state == State.OPEN && expiresAt.isBefore(Instant.now())) {
        state = State.EXPIRED;
      }
    }

    void require(State... allowed) {
      if (!List.of(allowed).contains(state)) {
        throw ended(id, "is " + state);
      }
    }

    Object json() {
      List<Object> reserved = new ArrayList<>();
      for (Item item : items) {
        FakeItem request = item.request();
        reserved.add(
            Map.of(
                "namespace",
                request.namespace(),
                "count",
                request.count(),
                "series",
                request.series(),
                "date",
                request.date(),
                "ids",
                item.ids()));
      }
      Map<String, Object> json = new HashMap<>();
      json.putAll(Map.of("id", id, "attempt", number, "ref", ref, "reason", reason));
      json.put("reserved", reserved);
      json.put("state", state.name().toLowerCase(Locale.ROOT));
      json.put("expires_at", state == State.OPEN ? expiresAt.toString() : Json.NULL);
      return json;
    }
  }

  FakeTransactions(FakeCounters counters, FakeRegister register) {
    this.counters = counters;
    this.register = register;
  }

  /** Returns the items of all open transactions. */
  List<FakeItem> pending() {
    latest.values().forEach(Attempt::expireIfOverdue);
    return latest.values().stream()
        .filter(attempt -> attempt.state == State.OPEN)
        .flatMap(attempt -> attempt.items.stream().map(Item::request))
        .toList();
  }

  private static TidemarkException ended(String id, String how) {
    return FakeProblem.of(409, "transaction_ended", "transaction " + id + " " + how);
  }

  private Attempt find(String id) {
    Attempt attempt = latest.get(id);
    if (attempt == null) {
      throw FakeProblem.of(404, "transaction_not_found", "there is no transaction " + id);
    }
    attempt.expireIfOverdue();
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

  Object status(String id) {
    return find(id).json();
  }

  Object openUnnamed(String key, JsonObject request) throws MalformedResponseException {
    FakeFields.checkKey(key);
    String fresh = UUID.randomUUID().toString();
    return open(key.isEmpty() ? fresh : idsByKey.computeIfAbsent(key, _ -> fresh), request);
  }

  Object open(String id, JsonObject request) throws MalformedResponseException {
    Duration timeToLive = FakeFields.timeToLive(request, TTL_DAYS_MAX);
    List<FakeItem> items = readItems(request.objects("reserve"));
    items.forEach(counters::checkItem);
    if (latest.containsKey(id) && find(id).state != State.EXPIRED) {
      return join(find(id), items, request.text("ref"));
    }
    List<FakeItem> pending = new ArrayList<>(pending());
    for (FakeItem item : items) {
      register.checkCorrects(item, pending);
      pending.add(item);
    }
    Attempt attempt =
        new Attempt(id, Long.toString(++lastAttempt), request.text("ref"), timeToLive);
    for (FakeItem item : items) {
      attempt.items.add(new Item(item, item.early() ? register.take(item) : new ArrayList<>()));
    }
    attempt.reopened = latest.put(id, attempt) != null;
    return attempt.json();
  }

  private static List<FakeItem> readItems(List<JsonObject> reserve)
      throws MalformedResponseException {
    FakeFields.require(
        reserve.size() <= ITEMS_MAX, "a transaction has at most " + ITEMS_MAX + " items");
    List<FakeItem> items = new ArrayList<>();
    for (JsonObject item : reserve) {
      if (FakeItem.has(item, "series")) {
        FakeFields.checkForm("series", item.text("series"), FakeFields.LABEL);
      }
      items.add(FakeItem.read(item, COUNT_MAX));
    }
    return items;
  }

  private static Object join(Attempt attempt, List<FakeItem> items, String ref) {
    if (attempt.number.isEmpty()) {
      throw ended(attempt.id, "was voided before it was opened");
    }
    boolean same =
        ref.equals(attempt.ref)
            && items.size() == attempt.items.size()
            && IntStream.range(0, items.size())
                .allMatch(i -> items.get(i).repeats(attempt.items.get(i).request()));
    if (!same) {
      throw FakeProblem.of(
          422, "idempotency_key_reused", attempt.id + " has other items or another ref");
    }
    attempt.shared = true;
    return attempt.json();
  }

  Object commit(String id, JsonObject request) throws MalformedResponseException {
    Attempt attempt = findOwn(id, request);
    attempt.require(State.OPEN, State.COMMITTED);
    if (attempt.state == State.OPEN) {
      for (Item item : attempt.items) {
        if (item.ids().isEmpty()) {
          item.ids().addAll(register.take(item.request()));
        }
        item.ids().forEach(each -> register.add(each, item.request(), "", id));
      }
      attempt.state = State.COMMITTED;
    }
    return attempt.json();
  }

  Object abort(String id, JsonObject request, boolean unlessShared)
      throws MalformedResponseException {
    if (request.text("attempt").isEmpty()) {
      latest.putIfAbsent(id, new Attempt(id, "", "", Duration.ZERO));
    }
    Attempt attempt = findOwn(id, request);
    attempt.require(State.OPEN, State.EXPIRED, State.VOIDED);
    if (attempt.state != State.VOIDED && !(unlessShared && attempt.shared)) {
      attempt.state = State.VOIDED;
      attempt.reason = request.text("reason");
    }
    return attempt.json();
  }

  Object cancel(String id, String reason) {
    Attempt attempt = find(id);
    attempt.require(State.COMMITTED, State.CANCELLED);
    if (attempt.state == State.COMMITTED) {
      attempt.state = State.CANCELLED;
      attempt.reason = reason;
      for (Item item : attempt.items) {
        item.ids().forEach(each -> register.byId(item.request().namespace(), each).cancel(reason));
      }
    }
    return attempt.json();
  }

  Object cancelDocument(FakeRegister.Entry document, String reason) {
    String id = document.transaction;
    if (!id.isEmpty() && !document.isCancelled()) {
      if (find(id).items.stream().mapToInt(item -> item.ids().size()).sum() > 1) {
        throw FakeProblem.of(409, "part_of_transaction", "cancel transaction " + id + " instead");
      }
      cancel(id, reason);
    }
    document.cancel(reason);
    return document.json();
  }

  Object addCompensation(String id, JsonObject request) throws MalformedResponseException {
    Compensation added = new Compensation(request.text("url"), request.text("body"));
    FakeFields.checkCompensation(added.url(), added.body());
    Attempt attempt = findOwn(id, request);
    attempt.require(State.OPEN);
    Map<Compensation, String> ids = attempt.compensations;
    if (ids.size() == COMPENSATIONS_MAX && !ids.containsKey(added)) {
      throw FakeProblem.of(
          429, "limit_reached", "a transaction has up to " + COMPENSATIONS_MAX + " compensations");
    }
    return Map.of("id", ids.computeIfAbsent(added, _ -> "cp_" + UUID.randomUUID()));
  }

  List<Compensation> compensations(String id) {
    return List.copyOf(find(id).compensations.keySet());
  }
}
