package io.tidemark.client;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/** The documents and idempotency records of {@link FakeTidemark}, whose lock guards them. */
final class FakeRegister {
  private static final int COUNT_MAX = 10_000;
  private static final int KEYED_TIMESTAMPS_MAX = 100;

  private final FakeCounters counters;
  private final Map<String, Namespace> namespaces = new HashMap<>();
  private final Map<String, Replay> replays = new HashMap<>();

  private record Replay(JsonObject request, List<String> ids) {}

  /** Holds documents in the form of their responses. */
  private static final class Namespace {
    final Map<String, Map<String, Object>> byId = new LinkedHashMap<>();
    final Map<String, Map<String, Object>> byRef = new HashMap<>();
  }

  FakeRegister(FakeCounters counters) {
    this.counters = counters;
  }

  private Namespace namespace(String name) {
    return namespaces.computeIfAbsent(name, _ -> new Namespace());
  }

  private static String nameIn(JsonObject item) throws MalformedResponseException {
    return item.optionalText("namespace").orElse("default");
  }

  static long count(JsonObject item) throws MalformedResponseException {
    return item.fields().containsKey("count") ? item.number("count") : 1;
  }

  static String uuid7() {
    UUID random = UUID.randomUUID();
    long high =
        (System.currentTimeMillis() << 16) | 0x7000 | (random.getMostSignificantBits() & 0xfff);
    return new UUID(high, random.getLeastSignificantBits()).toString();
  }

  Object generate(JsonObject request, String key) throws MalformedResponseException {
    if (request.fields().containsKey("ref")) {
      return bind(request);
    }
    if (key.isEmpty()) {
      return Map.of("ids", issue(request));
    }
    Replay replay = replays.get(key);
    if (replay == null) {
      if (counters.isTimestamp(nameIn(request)) && count(request) > KEYED_TIMESTAMPS_MAX) {
        throw FakeProblem.of(422, "not_repeatable", "a key covers up to 100 timestamps");
      }
      replay = new Replay(request, issue(request));
      if (!counters.isUnprinted(nameIn(request))) {
        add(request, replay.ids(), "");
      }
      replays.put(key, replay);
    } else if (!replay.request().equals(request)) {
      throw FakeProblem.of(422, "idempotency_key_reused", "the key was used for another request");
    }
    return Map.of("ids", replay.ids());
  }

  private List<String> issue(JsonObject request) throws MalformedResponseException {
    if (request.fields().get("series") instanceof List) {
      return counters.nextInEach(nameIn(request), request.texts("series"));
    }
    check(request, !request.text("date").isEmpty() || !request.text("corrects").isEmpty());
    return take(request);
  }

  private Object bind(JsonObject request) throws MalformedResponseException {
    check(request, true);
    String ref = request.text("ref");
    if (ref.isEmpty() || count(request) != 1) {
      throw FakeProblem.invalid("a ref must not be empty, and gets exactly one ID");
    }
    if (!namespace(nameIn(request)).byRef.containsKey(ref)) {
      add(request, take(request), "");
    }
    Map<String, Object> document = byRef(nameIn(request), ref);
    for (String field : List.of("series", "corrects")) {
      boolean omitted = field.equals("corrects") && request.text(field).isEmpty();
      if (!omitted && !request.text(field).equals(document.getOrDefault(field, ""))) {
        throw FakeProblem.of(409, "ref_conflict", ref + " has a number with another " + field);
      }
    }
    return document;
  }

  /** Refuses a request or an item of a transaction before it takes any number. */
  void check(JsonObject item, boolean isDocument) throws MalformedResponseException {
    counters.check(nameIn(item), item.text("series"));
    if (isDocument && counters.isUnprinted(nameIn(item))) {
      throw FakeProblem.of(
          422, "wrong_kind", "unprinted series have no refs, dates or transactions");
    }
    if (counters.isTimestamp(nameIn(item)) && !item.text("date").isEmpty()) {
      throw FakeProblem.of(422, "wrong_kind", "a timestamp has no date");
    }
    if (count(item) < 1 || count(item) > COUNT_MAX) {
      throw FakeProblem.invalid("count must be an integer from 1 to " + COUNT_MAX);
    }
    if (!item.optionalText("format").orElse("uuid7").equals("uuid7")) {
      throw FakeProblem.unsupported("the format " + item.text("format"));
    }
    if (!item.text("corrects").isEmpty()) {
      corrected(item);
    }
  }

  private Map<String, Object> corrected(JsonObject item) throws MalformedResponseException {
    return byId(
        item.optionalText("corrects_namespace").orElse(nameIn(item)), item.text("corrects"));
  }

  List<String> take(JsonObject item) throws MalformedResponseException {
    String name = nameIn(item);
    List<String> ids = new ArrayList<>();
    while (ids.size() < count(item)) {
      ids.add(counters.next(name, item.text("series")));
    }
    return ids;
  }

  /** Records a document for each ID. {@code transaction} is empty if there is none. */
  void add(JsonObject item, List<String> ids, String transaction)
      throws MalformedResponseException {
    Namespace namespace = namespace(nameIn(item));
    for (String id : ids) {
      Map<String, Object> document = new HashMap<>(item.fields());
      document.putAll(Map.of("id", id, "state", "issued", "transaction", transaction));
      document.put("issued_at", Instant.now().toString());
      document.putIfAbsent("date", LocalDate.now(ZoneOffset.UTC).toString());
      namespace.byId.put(id, document);
      item.optionalText("ref").ifPresent(ref -> namespace.byRef.put(ref, document));
    }
    if (!item.text("corrects").isEmpty()) {
      Map<String, Object> original = corrected(item);
      List<String> corrections = new ArrayList<>(new JsonObject(original).texts("corrected_by"));
      corrections.addAll(ids);
      original.put("corrected_by", corrections);
    }
  }

  Map<String, Object> byRef(String name, String ref) {
    return Optional.ofNullable(namespace(name).byRef.get(ref))
        .orElseThrow(() -> FakeProblem.of(404, "ref_not_found", ref + " has no number"));
  }

  Map<String, Object> byId(String name, String id) {
    return Optional.ofNullable(namespace(name).byId.get(id))
        .orElseThrow(
            () -> FakeProblem.of(404, "document_not_found", "no document has the ID " + id));
  }

  static Object cancel(Map<String, Object> document, String reason) {
    document.put("state", "cancelled");
    document.putIfAbsent("reason", reason);
    return document;
  }

  /** A page token is the ID to start at, so that changes between pages skip nothing. */
  Object page(String name, Map<String, String> query) {
    if (query.containsKey("period")) {
      throw FakeProblem.unsupported("periods");
    }
    int limit = Integer.parseInt(query.getOrDefault("limit", "1000"));
    if (limit < 1) {
      throw FakeProblem.invalid("limit must be at least 1");
    }
    List<String> ids = new ArrayList<>(namespace(name).byId.keySet());
    if (query.containsKey("order")) {
      Collections.reverse(ids);
    }
    int start = Math.max(0, ids.indexOf(query.getOrDefault("page_token", "")));
    List<Object> page = new ArrayList<>();
    for (String id : ids.subList(start, ids.size())) {
      if (page.size() == limit) {
        return Map.of("documents", page, "next_page_token", id);
      }
      if (matches(byId(name, id), query)) {
        page.add(byId(name, id));
      }
    }
    return Map.of("documents", page);
  }

  private static boolean matches(Map<String, Object> document, Map<String, String> query) {
    String date = String.valueOf(document.get("date"));
    return date.compareTo(query.getOrDefault("from", date)) >= 0
        && date.compareTo(query.getOrDefault("to", date)) <= 0
        && Stream.of("state", "series")
            .filter(query::containsKey)
            .allMatch(field -> Objects.equals(query.get(field), document.get(field)));
  }
}
