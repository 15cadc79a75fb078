package io.tidemark.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/** Speaks the protocol of clients/conformance/README.md. */
final class ConformanceDriver {
  private final BufferedReader input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
  private final Map<String, Lease> leases = new HashMap<>();
  private @Nullable TidemarkClient client;

  private static final class BodyException extends Exception {
    private static final long serialVersionUID = 1;
  }

  public static void main(String[] arguments) throws Exception {
    ConformanceDriver driver = new ConformanceDriver();
    for (String line = driver.input.readLine(); line != null; line = driver.input.readLine()) {
      System.out.println(Json.write(driver.respond(JsonObject.of(line.getBytes(UTF_8)))));
    }
  }

  private Map<String, Object> respond(JsonObject request) throws Exception {
    try {
      return Map.of("ok", execute(request));
    } catch (BodyException e) {
      return Map.of("error", Map.of("kind", "body"));
    } catch (InterruptedException e) {
      return Map.of("error", Map.of("kind", "interrupted"));
    } catch (IllegalArgumentException e) {
      return Map.of("error", Map.of("kind", "invalid", "detail", e.toString()));
    } catch (TidemarkException e) {
      String kind =
          e.code().equals("request_invalid") ? "invalid" : word(e.kind()).replace("outcome_", "");
      return Map.of("error", Map.of("kind", kind, "code", e.code(), "detail", e.detail()));
    }
  }

  private Object execute(JsonObject request) throws Exception {
    String namespace = request.text("namespace");
    String name = request.text("name");
    String ref = request.text("ref");
    String id = request.text("id");
    String reason = request.text("reason");
    return switch (request.text("op")) {
      case "connect" -> connect(request);
      case "generate" -> client().generate(idRequest(request));
      case "generate_for" -> {
        Generated generated = client().generateWithState(idRequest(request).ref(ref));
        yield Map.of("id", generated.id(), "cancelled", generated.cancelled());
      }
      case "next_in_series", "next_in_each_series" -> nextInSeries(request);
      case "last_in_series" -> {
        Map<String, Object> last =
            new HashMap<>(client().series(namespace).last(request.texts("names")));
        yield request.texts("names").stream()
            .map(each -> last.getOrDefault(each, Json.NULL))
            .toList();
      }
      case "delete_series" -> {
        client().series(namespace).delete(name);
        yield Json.NULL;
      }
      case "peek" -> client().peek(namespace);
      case "time_of" -> Timestamps.timeOf(id).toEpochMilli();
      case "prefetch" -> prefetch(request);
      case "transaction" -> json(transaction(request));
      case "get_transaction" ->
          client().transaction(id).map(ConformanceDriver::json).orElse(Json.NULL);
      case "commit_transaction" -> json(client().commit(id));
      case "void_transaction" -> json(client().voidTransaction(id, reason));
      case "cancel_transaction" -> json(client().cancel(id, reason));
      case "find_document" ->
          client().documents(namespace).find(ref).map(ConformanceDriver::json).orElse(Json.NULL);
      case "cancel_document" -> {
        Documents documents = client().documents(namespace);
        yield json(id.isEmpty() ? documents.cancel(ref, reason) : documents.cancelById(id, reason));
      }
      case "decode" -> discarding(() -> client().decode(id, namespace));
      case "import_document" ->
          discarding(
              () -> client().documents(namespace).importAll(List.of(ImportedDocument.of(id))));
      case "continue_after" -> discarding(() -> client().documents(namespace).continueAfter(id));
      case "resume" -> discarding(() -> client().documents(namespace).resume(List.of(id)));
      case "list_documents" -> list(request);
      case "acquire_lease" -> {
        Lease lease = client().lease(name, Duration.ofSeconds(request.number("ttl_s")));
        leases.put(name, lease);
        yield Map.of("token", lease.token());
      }
      case "lease_held" -> requireNonNull(leases.get(name)).isHeld();
      case "release_lease" -> {
        requireNonNull(leases.get(name)).close();
        yield Json.NULL;
      }
      case "verify_webhook" ->
          WebhookVerifier.of(request.text("secret"))
              .isValid(
                  header -> (String) members(request, "headers").get(header),
                  request.text("body").getBytes(UTF_8));
      default -> throw new IllegalStateException("unknown op: " + request.text("op"));
    };
  }

  private static Object discarding(Runnable call) {
    call.run();
    return Json.NULL;
  }

  private TidemarkClient client() {
    return requireNonNull(client, "connect first");
  }

  private Object connect(JsonObject request) throws Exception {
    if (client != null) {
      client.close();
    }
    if (request.flag("fake")) {
      FakeTidemark fake = new FakeTidemark();
      for (String namespace : request.texts("unprinted_series")) {
        fake = fake.withUnprintedSeries(namespace);
      }
      for (String namespace : request.texts("timestamps")) {
        fake = fake.withTimestamps(namespace);
      }
      client = fake.client();
      return Json.NULL;
    }
    TidemarkClient.Builder builder =
        TidemarkClient.builder()
            .urls(request.texts("urls"))
            .apiKey(request.text("api_key"))
            .deadline(Duration.ofMillis(request.number("deadline_ms")));
    if (!request.text("ca_file").isEmpty()) {
      builder.sslContext(trusting(Path.of(request.text("ca_file"))));
    }
    List<String> tokens = request.texts("tokens");
    if (!tokens.isEmpty()) {
      AtomicInteger calls = new AtomicInteger();
      builder.credentials(() -> tokens.get(Math.min(calls.getAndIncrement(), tokens.size() - 1)));
    }
    client = builder.build();
    return Json.NULL;
  }

  private static SSLContext trusting(Path ca) throws IOException, GeneralSecurityException {
    KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
    store.load(null, null);
    try (InputStream in = Files.newInputStream(ca)) {
      store.setCertificateEntry(
          "ca", CertificateFactory.getInstance("X.509").generateCertificate(in));
    }
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(store);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(null, trust.getTrustManagers(), null);
    return context;
  }

  private static IdRequest idRequest(JsonObject request) throws MalformedResponseException {
    IdRequest ids =
        request
            .optionalText("format")
            .map(IdRequest::ofFormat)
            .orElse(IdRequest.of(request.text("namespace")));
    for (String field : request.fields().keySet()) {
      ids =
          switch (field) {
            case "count" -> ids.count((int) request.number(field));
            case "once" -> ids.once();
            case "idempotency_key" -> ids.once(request.text(field));
            case "series" -> ids.series(request.text(field));
            case "date" -> ids.date(LocalDate.parse(request.text(field)));
            case "corrects" -> ids.corrects(request.text(field));
            case "corrects_namespace" ->
                ids.corrects(request.text(field), request.text("corrects"));
            default -> ids;
          };
    }
    return ids;
  }

  private Object nextInSeries(JsonObject request) throws MalformedResponseException {
    SeriesCounters series = client().series(request.text("namespace"));
    boolean keyed = request.fields().containsKey("idempotency_key");
    String key = request.text("idempotency_key");
    if (request.fields().containsKey("names")) {
      List<String> names = request.texts("names");
      return keyed ? series.nextInEach(names, key) : series.nextInEach(names);
    }
    return keyed ? series.next(request.text("name"), key) : series.next(request.text("name"));
  }

  private List<String> prefetch(JsonObject request) throws MalformedResponseException {
    long workers = request.number("workers");
    long count = request.number("count");
    long ageMillis = request.number("max_age_ms");
    String namespace = request.text("namespace");
    PrefetchedIds source =
        ageMillis == 0
            ? client().ids(namespace)
            : client()
                .ids(namespace, PrefetchSettings.defaults().ageMax(Duration.ofMillis(ageMillis)));
    List<CompletableFuture<List<String>>> taken = new ArrayList<>();
    for (long i = 0; i < workers; i++) {
      taken.add(
          CompletableFuture.supplyAsync(
              () -> Stream.generate(source::next).limit(count).toList(),
              task -> new Thread(task).start()));
    }
    return taken.stream().flatMap(ids -> Waiting.await(ids).stream()).toList();
  }

  private Transaction transaction(JsonObject request) throws Exception {
    TransactionRequest order =
        request.fields().containsKey("id")
            ? TransactionRequest.named(request.text("id"))
            : TransactionRequest.unnamed();
    for (Map.Entry<?, ?> item : members(request, "reserve").entrySet()) {
      int count = ((Long) item.getValue()).intValue();
      var numbers = TransactionRequest.Item.of((String) item.getKey()).count(count);
      String date = request.text("date");
      order = order.item(date.isEmpty() ? numbers : numbers.date(LocalDate.parse(date)));
    }
    for (JsonObject item : request.objects("items")) {
      order = order.item(item(item));
    }
    if (!request.text("ref").isEmpty()) {
      order = order.ref(request.text("ref"));
    }
    if (request.number("ttl_s") > 0) {
      order = order.timeToLive(Duration.ofSeconds(request.number("ttl_s")));
    }
    return client().inTransaction(order, opened -> body(opened, request.objects("compensations")));
  }

  private static TransactionRequest.Item item(JsonObject json) throws MalformedResponseException {
    var item = TransactionRequest.Item.of(json.text("namespace"));
    for (String field : json.fields().keySet()) {
      item =
          switch (field) {
            case "count" -> item.count((int) json.number(field));
            case "number_at" -> item.atOnce();
            case "series" -> item.series(json.text(field));
            case "date" -> item.date(LocalDate.parse(json.text(field)));
            case "corrects" -> item.corrects(json.text(field));
            default -> item;
          };
    }
    return item;
  }

  private void body(Transaction opened, List<JsonObject> compensations) throws Exception {
    for (JsonObject each : compensations) {
      String body = each.optionalText("raw_body").orElse(Json.write(members(each, "body")));
      client().addCompensation(opened, each.text("url"), body);
    }
    System.out.println(Json.write(Map.of("body", opened.id())));
    String op = JsonObject.parse(input.readLine()).text("op");
    if (op.equals("interrupt")) {
      throw new InterruptedException();
    }
    if (op.equals("throw")) {
      throw new BodyException();
    }
  }

  private List<Object> list(JsonObject request) throws MalformedResponseException {
    DocumentFilter filter = DocumentFilter.all();
    for (String field : request.fields().keySet()) {
      filter =
          switch (field) {
            case "page_size" -> filter.pageSize((int) request.number(field));
            case "state" -> filter.state(Document.State.of(request.text(field)));
            case "series" -> filter.series(request.text(field));
            case "period" -> filter.period(request.text(field));
            case "from" -> filter.from(LocalDate.parse(request.text(field)));
            case "to" -> filter.to(LocalDate.parse(request.text(field)));
            default -> filter;
          };
    }
    List<Object> documents = new ArrayList<>();
    for (Document document : client().documents(request.text("namespace")).list(filter)) {
      documents.add(json(document));
    }
    return documents;
  }

  private static Map<?, ?> members(JsonObject json, String name) {
    return (Map<?, ?>) json.fields().getOrDefault(name, Map.of());
  }

  private static Object json(Transaction transaction) {
    List<String> ids = transaction.numbers().stream().flatMap(item -> item.ids().stream()).toList();
    return Map.of(
        "id",
        transaction.id(),
        "state",
        word(transaction.state()),
        "ids",
        ids,
        "reason",
        transaction.reason(),
        "expires",
        transaction.expiresAt().isPresent());
  }

  private static Object json(Document document) {
    return Map.of(
        "id",
        document.id(),
        "ref",
        document.ref().orElse(""),
        "state",
        word(document.state()),
        "reason",
        document.reason().orElse(""),
        "corrects",
        document.corrects().orElse(""),
        "corrects_namespace",
        document.correctsNamespace().orElse(""),
        "corrected_by",
        document.correctedBy());
  }

  private static String word(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }
}
