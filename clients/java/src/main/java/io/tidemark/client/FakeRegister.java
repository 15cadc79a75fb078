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
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The documents and idempotency records of {@link FakeTidemark}, whose lock guards them. {@code
 * pending} are the items of open transactions, whose corrections count already.
 */
final class FakeRegister {
  private static final int COUNT_MAX = 10_000;
  private static final int CORRECTIONS_MAX = 100;
  private static final int PAGE_MAX = 1_000;

  private final FakeCounters counters;
  private final Map<String, Namespace> namespaces = new HashMap<>();
  private final Map<String, Replay> replays = new HashMap<>();

  private record Replay(FakeItem item, List<String> names, List<String> ids) {}

  private static final class Namespace {
    final Map<String, Entry> byId = new LinkedHashMap<>();
    final Map<String, Entry> byRef = new HashMap<>();
  }

  /** A document. Text that it lacks is empty. */
  static final class Entry {
    final String transaction;
    private final String id;
    private final String ref;
    private final FakeItem item;
    private final Instant issuedAt = Instant.now();
    private final List<Entry> corrections = new ArrayList<>();
    private String state = "issued";
    private String reason = "";

    private Entry(String id, FakeItem item, String ref, String transaction) {
      this.id = id;
      this.item = item;
      this.ref = ref;
      this.transaction = transaction;
    }

    boolean isCancelled() {
      return state.equals("cancelled");
    }

    void cancel(String why) {
      if (!isCancelled()) {
        state = "cancelled";
        reason = why;
      }
    }

    private String date() {
      return item.date().isEmpty()
          ? LocalDate.ofInstant(issuedAt, ZoneOffset.UTC).toString()
          : item.date();
    }

    Object json() {
      Map<String, Object> json = new HashMap<>();
      json.putAll(Map.of("id", id, "ref", ref, "transaction", transaction, "state", state));
      json.putAll(Map.of("series", item.series(), "date", date(), "reason", reason));
      json.put("issued_at", issuedAt.toString());
      json.put("corrected_by", corrections.stream().map(each -> each.id).toList());
      json.put(
          "corrections",
          corrections.stream().map(each -> Map.of("id", each.id, "state", each.state)).toList());
      item.corrects().ifPresent(target -> json.put("corrects", target.id()));
      item.corrects()
          .filter(target -> !target.namespace().equals(item.namespace()))
          .ifPresent(target -> json.put("corrects_namespace", target.namespace()));
      return json;
    }
  }

  FakeRegister(FakeCounters counters) {
    this.counters = counters;
  }

  private Namespace namespace(String name) {
    return namespaces.computeIfAbsent(name, _ -> new Namespace());
  }

  Object generate(JsonObject request, String key, List<FakeItem> pending)
      throws MalformedResponseException {
    FakeItem item = FakeItem.read(request, COUNT_MAX);
    checkFormat(request);
    if ("".equals(request.fields().get("series"))) {
      throw FakeProblem.of(422, "series_invalid", "series must not be empty");
    }
    if (FakeItem.has(request, "ref")) {
      return bind(item, request.text("ref"), pending).json();
    }
    FakeFields.checkKey(key);
    boolean listed = request.fields().get("series") instanceof List;
    List<String> names = listed ? request.texts("series") : List.of();
    Replay first = replays.get(key);
    if (first == null) {
      List<String> ids =
          listed
              ? counters.nextInEach(item.namespace(), names)
              : issue(item, !key.isEmpty(), pending);
      first = new Replay(item, names, ids);
      if (!key.isEmpty()) {
        replays.put(key, first);
      }
    } else if (!first.item().equals(item) || !first.names().equals(names)) {
      throw FakeProblem.of(422, "idempotency_key_reused", "the key was used for another request");
    }
    return Map.of("ids", first.ids());
  }

  private static void checkFormat(JsonObject request) throws MalformedResponseException {
    if (!FakeItem.has(request, "format")) {
      return;
    }
    FakeFields.require(
        Stream.of("ref", "date", "series", "corrects")
            .noneMatch(field -> FakeItem.has(request, field)),
        "a format has no ref, date, series or corrects; use a namespace");
    if (!request.text("format").matches("uuid7?")) {
      throw FakeProblem.unsupported("the format " + request.text("format"));
    }
  }

  private List<String> issue(FakeItem item, boolean keyed, List<FakeItem> pending) {
    checkCorrects(item, pending);
    if (!item.date().isEmpty() || item.corrects().isPresent()) {
      counters.checkDocuments(item.namespace());
    }
    boolean sequence = counters.isSequence(item.namespace());
    // As in a gapless sequence, the numbers for a key are documents.
    boolean recorded = keyed && sequence && !counters.isUnprinted(item.namespace());
    FakeFields.require(
        recorded || item.corrects().isEmpty(),
        "corrects needs a ref, or an idempotency key in a sequence");
    counters.check(item.namespace(), item.series(), item.date());
    if (keyed && !sequence && item.count() > FakeCounters.KEPT_IDS_MAX) {
      throw FakeProblem.of(422, "not_repeatable", "a key covers up to 100 IDs of this kind");
    }
    List<String> ids = take(item);
    if (recorded) {
      ids.forEach(id -> add(id, item, "", ""));
    }
    return ids;
  }

  private Entry bind(FakeItem item, String ref, List<FakeItem> pending) {
    FakeFields.require(
        !ref.isEmpty() && item.count() == 1, "a ref must not be empty, and gets exactly one ID");
    counters.checkDocuments(item.namespace());
    counters.check(item.namespace(), item.series(), item.date());
    if (!namespace(item.namespace()).byRef.containsKey(ref)) {
      checkCorrects(item, pending);
      add(take(item).getFirst(), item, ref, "");
    }
    Entry document = byRef(item.namespace(), ref);
    if (!item.repeats(document.item)) {
      throw FakeProblem.of(409, "ref_conflict", ref + " has another series or corrects another ID");
    }
    return document;
  }

  void checkCorrects(FakeItem item, List<FakeItem> pending) {
    if (item.corrects().isEmpty()) {
      return;
    }
    FakeItem.Target target = item.corrects().get();
    long known =
        byId(target.namespace(), target.id()).corrections.size()
            + pending.stream()
                .filter(each -> each.corrects().equals(item.corrects()))
                .mapToLong(FakeItem::count)
                .sum();
    if (known + item.count() > CORRECTIONS_MAX) {
      throw FakeProblem.of(
          429,
          "limit_reached",
          "%s can have %d corrections, and has %d".formatted(target.id(), CORRECTIONS_MAX, known));
    }
  }

  List<String> take(FakeItem item) {
    return Stream.generate(() -> counters.next(item.namespace(), item.series()))
        .limit(item.count())
        .toList();
  }

  /** Records a document. {@code ref} and {@code transaction} are empty if it has none. */
  void add(String id, FakeItem item, String ref, String transaction) {
    Entry document = new Entry(id, item, ref, transaction);
    namespace(item.namespace()).byId.put(id, document);
    if (!ref.isEmpty()) {
      namespace(item.namespace()).byRef.put(ref, document);
    }
    item.corrects()
        .ifPresent(target -> byId(target.namespace(), target.id()).corrections.add(document));
  }

  Entry byRef(String name, String ref) {
    return Optional.ofNullable(namespace(name).byRef.get(ref))
        .orElseThrow(() -> FakeProblem.of(404, "ref_not_found", ref + " has no number"));
  }

  Entry byId(String name, String id) {
    return Optional.ofNullable(namespace(name).byId.get(id))
        .orElseThrow(
            () -> FakeProblem.of(404, "document_not_found", "no document has the ID " + id));
  }

  /** A page token is the ID to start at, so that changes between pages skip nothing. */
  Object page(String name, Map<String, String> query) {
    long limit =
        FakeFields.inRange("limit", Long.parseLong(query.getOrDefault("limit", "100")), PAGE_MAX);
    checkFilter(name, query);
    List<String> ids = new ArrayList<>(namespace(name).byId.keySet());
    if (query.containsKey("order")) {
      Collections.reverse(ids);
    }
    int start = query.containsKey("page_token") ? ids.indexOf(query.get("page_token")) : 0;
    if (start < 0) {
      throw FakeProblem.of(422, "page_token_invalid", "that is not a page token of this list");
    }
    List<Object> page = new ArrayList<>();
    for (String id : ids.subList(start, ids.size())) {
      if (page.size() == limit) {
        return Map.of("documents", page, "next_page_token", id);
      }
      if (matches(byId(name, id), query)) {
        page.add(byId(name, id).json());
      }
    }
    return Map.of("documents", page);
  }

  private void checkFilter(String name, Map<String, String> query) {
    FakeFields.checkForm("state", query.getOrDefault("state", "issued"), "issued|cancelled");
    String from = query.getOrDefault("from", "");
    FakeFields.require(
        from.compareTo(query.getOrDefault("to", from)) <= 0, "to must not be earlier than from");
    if (query.containsKey("period")) {
      throw FakeProblem.unsupported("periods");
    }
    if (query.containsKey("series")) {
      counters.checkDocuments(name);
      counters.check(name, query.get("series"), "");
    }
  }

  private static boolean matches(Entry document, Map<String, String> query) {
    String date = document.date();
    String series = document.item.series();
    return date.compareTo(query.getOrDefault("from", date)) >= 0
        && date.compareTo(query.getOrDefault("to", date)) <= 0
        && query.getOrDefault("state", document.state).equals(document.state)
        && query.getOrDefault("series", series).equals(series);
  }
}
