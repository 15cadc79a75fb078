package io.tidemark.integration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.client.CsvFormat;
import io.tidemark.client.DecodedId;
import io.tidemark.client.Document;
import io.tidemark.client.DocumentFilter;
import io.tidemark.client.Documents;
import io.tidemark.client.Generated;
import io.tidemark.client.IdRequest;
import io.tidemark.client.ImportResult;
import io.tidemark.client.ImportedDocument;
import io.tidemark.client.OrderedIds;
import io.tidemark.client.PrefetchedIds;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkException;
import io.tidemark.client.Transaction;
import io.tidemark.client.TransactionRequest;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** The Java client hides node failures from applications. */
@UsesSharedCluster
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("release")
final class ClientLibraryIT {
  private static final int MORE = 5_000;
  private static final long PAUSE_NANOS = 100_000;

  private final RealCluster cluster = SharedCluster.get();

  @AutoClose
  private final TidemarkClient client =
      TidemarkClient.builder()
          .urls(cluster.nodes().stream().map(n -> "http://127.0.0.1:" + n.httpPort()).toList())
          .build();

  @BeforeAll
  void putNamespaces() {
    cluster.put("orders", "{\"kind\":\"sequence\"}");
    cluster.put("tickets", "{\"kind\":\"sequence\",\"mode\":\"monotonic\"}");
    cluster.put("receipts", "{\"kind\":\"sequence\",\"mode\":\"gapless\"}");
  }

  @Test
  void killingEachNodeFailsNoRequestAndRepeatsNoId() throws Exception {
    PrefetchedIds prefetched = client.ids("orders");
    Set<String> ids = ConcurrentHashMap.newKeySet();
    AtomicBoolean enough = new AtomicBoolean();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      List<Future<?>> callers = new ArrayList<>();
      for (Supplier<String> source :
          List.<Supplier<String>>of(
              prefetched::next, prefetched::next, () -> client.generate("orders"))) {
        callers.add(threads.submit(() -> takeUntil(enough, source, ids)));
      }
      for (RealNode victim : cluster.nodes()) {
        awaitMore(ids);
        victim.kill();
        awaitMore(ids);
        cluster.start(victim);
        victim.awaitReady(RealCluster.PATIENCE);
      }
      enough.set(true);
      for (Future<?> caller : callers) {
        caller.get();
      }
    }
  }

  private static void takeUntil(AtomicBoolean enough, Supplier<String> source, Set<String> ids) {
    while (!enough.get()) {
      String id = source.get();
      assertTrue(ids.add(id), () -> id + " was issued twice");
      LockSupport.parkNanos(PAUSE_NANOS); // Prefetched IDs would otherwise arrive by the million.
    }
  }

  private static void awaitMore(Set<String> ids) {
    int before = ids.size();
    Awaitility.await().atMost(RealCluster.PATIENCE).until(() -> ids.size() > before + MORE);
  }

  @Test
  void aRefMapsToTheSameNumberInEveryMethod() {
    String number = client.generateFor("receipts", "order-1 ä/ö");
    assertEquals(number, client.generateFor("receipts", "order-1 ä/ö"));
    assertEquals(Optional.of(number), client.find("receipts", "order-1 ä/ö"));
    assertEquals(Optional.empty(), client.find("receipts", "order-2"));
    assertEquals(
        Optional.of("order-1 ä/ö"), client.decode(number, "receipts").readings().get(0).ref());
    IdRequest once = IdRequest.of("orders").count(3).once();
    assertEquals(client.generate(once), client.generate(once));
  }

  @Test
  void aTransactionHasOnlyOneOutcome() {
    TransactionRequest request = TransactionRequest.unnamed().numbers("receipts", 2);
    Transaction open = client.reserve(request);
    assertEquals(open.id(), client.reserve(request).id());
    assertEquals(List.of(), open.ids("receipts"));

    assertEquals(
        "transaction_ended",
        assertThrows(TidemarkException.class, () -> client.commit(open.id(), "1")).code());
    Transaction committed = client.commit(open);
    assertEquals(2, committed.ids("receipts").size());
    assertEquals(committed.ids("receipts"), client.commit(open.id()).ids("receipts"));
    TidemarkException refused =
        assertThrows(TidemarkException.class, () -> client.voidTransaction(open.id(), "too late"));
    assertEquals("transaction_ended", refused.code());
    assertEquals(409, refused.status());
    assertEquals(Transaction.State.CANCELLED, client.cancel(open.id(), "returned").state());

    client.reserve(TransactionRequest.named("order-3").numbersAtOnce("receipts", 1));
    assertEquals(Transaction.State.VOIDED, client.voidTransaction("order-3", "no payment").state());
    assertEquals(Optional.of("no payment"), client.transaction("order-3").map(Transaction::reason));
    assertEquals(Optional.empty(), client.transaction("order-4"));
  }

  @Test
  void documentsOfEveryKindAreIssuedImportedCancelledAndExported() throws Exception {
    String payment = client.commit(client.begin()).id();
    assertEquals(7, UUID.fromString(payment).version());
    assertEquals(
        Optional.of(Transaction.State.COMMITTED),
        client.decode(payment).readings().get(0).transactionState());

    cluster.put("client-payments", "{\"kind\":\"uuid7\"}");
    String uuid = client.generateFor("client-payments", "order-1");
    assertEquals(uuid, client.documents("client-payments").cancel("order-1", "").id());
    DecodedId.Reading reading = client.decode(uuid).readings().get(0);
    assertEquals(Optional.of("order-1"), reading.ref());
    assertEquals(Optional.of(Document.State.CANCELLED), reading.documentState());

    String name = "client-branches";
    cluster.put(
        name, "{\"kind\":\"sequence\",\"mode\":\"gapless\",\"template\":\"B/{series}/{seq:3}\"}");
    Documents documents = client.documents(name);
    List<ImportedDocument> books = List.of(ImportedDocument.of("B/x/010").ref("old"));
    assertEquals(new ImportResult(1, 0), documents.checkImport(books));
    assertEquals(new ImportResult(1, 0), documents.importAll(books));
    IdRequest request = IdRequest.of(name).series("x").ref("a/b ä");
    assertEquals(new Generated(List.of("B/x/011"), false), client.generateWithState(request));
    documents.cancel("a/b ä", "sent twice");
    assertEquals(new Generated(List.of("B/x/011"), true), client.generateWithState(request));
    assertEquals(Optional.of("x"), documents.find("a/b ä").flatMap(Document::series));
    Transaction order =
        client.commit(
            client.reserve(
                TransactionRequest.unnamed().item(TransactionRequest.Item.of(name).series("y"))));
    assertEquals(Optional.of("y"), order.items().get(0).series());

    List<String> listed = new ArrayList<>();
    documents.list(DocumentFilter.all().pageSize(1)).forEach(each -> listed.add(each.id()));
    assertEquals(List.of("B/x/010", "B/x/011", "B/y/001"), listed);
    assertExportsLikeTheServer(name);

    documents.continueAfter("B/z/041");
    assertEquals(List.of("B/z/042"), client.generate(request.series("z").ref("next")));
  }

  @Test
  void creditNotesNameTheDocumentThatTheyCorrect() throws Exception {
    String sales = "client-sales";
    String credits = "client-credits";
    cluster.put(sales, "{\"kind\":\"sequence\",\"mode\":\"gapless\"}");
    cluster.put(credits, "{\"kind\":\"sequence\",\"mode\":\"gapless\",\"template\":\"C{seq:2}\"}");
    String invoice = client.generateFor(sales, "order-1");
    client
        .documents(credits)
        .importAll(
            List.of(ImportedDocument.of("C01").corrects(sales, invoice).cancelled("a typo")));
    client.generate(IdRequest.of(credits).ref("return-1").corrects(sales, invoice));
    client.commit(
        client.reserve(
            TransactionRequest.unnamed()
                .item(TransactionRequest.Item.of(credits).corrects(sales, invoice))));

    Document cancelled = client.documents(sales).cancelById(invoice, "all returned");
    assertEquals(Optional.of("all returned"), cancelled.reason());
    assertEquals(List.of("C01", "C02", "C03"), cancelled.correctedBy());
    Document oldest =
        client
            .documents(credits)
            .page(DocumentFilter.all().newestFirst(), "")
            .documents()
            .getLast();
    assertEquals(Optional.of(invoice), oldest.corrects());
    assertEquals(Optional.of(sales), oldest.correctsNamespace());
    assertEquals(Optional.of("a typo"), oldest.reason());
    assertEquals(Optional.empty(), oldest.date());
    assertExportsLikeTheServer(sales);
    assertExportsLikeTheServer(credits);
  }

  private void assertExportsLikeTheServer(String name) throws Exception {
    ByteArrayOutputStream csv = new ByteArrayOutputStream();
    client.documents(name).export(DocumentFilter.all(), CsvFormat.EXCEL, csv);
    String path = "/v1/namespaces/" + name + "/documents?excel=true";
    assertEquals(
        cluster.nodes().getFirst().call("GET", path, Map.of("Accept", "text/csv"), null).body(),
        csv.toString(StandardCharsets.UTF_8));
  }

  @Test
  void prefetchingAndOrderingAreRejectedWhereTheNamespaceLacksThem() {
    OrderedIds tickets = client.orderedIds("tickets");
    assertTrue(Long.parseLong(tickets.next()) < Long.parseLong(tickets.next()));
    assertEquals(
        "not_ordered",
        assertThrows(TidemarkException.class, () -> client.orderedIds("orders").next()).code());
    assertEquals(
        "idempotency_key_required",
        assertThrows(TidemarkException.class, () -> client.ids("receipts").next()).code());
  }
}
