package io.tidemark.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.access.Grants;
import io.tidemark.core.value.TenantId;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** What a support person types, and the answer that comes first. */
final class SearchAnswersTest extends SharedServer {

  @BeforeEach
  void keepBooks() throws Exception {
    sequence("invoices", "'mode':'gapless','template':'INV-{date:yyyy}-{seq:6}','reset':'yearly'");
    sequence("credit-notes", "'mode':'gapless','template':'CN-{seq}'");
    sequence("receipts", "'mode':'gapless','template':'{series}-{seq}'");
    sequence("orders", "'start':10000");
    post(
        "/v1/namespaces/invoices/documents/import",
        "{'documents':[{'id':'INV-2025-000031','ref':'old-a','date':'2026-01-02'},{'id':'INV-2026-000031','ref':'old-b'},{'id':'INV-2026-000060','ref':'old-c'}]}");
    post("/generate", "{'namespace':'invoices','ref':'order-9004'}");
    post("/generate", "{'namespace':'receipts','ref':'till','series':'LIS'}");
    post("/generate", "{'namespace':'orders'}");
    post("/v1/namespaces/invoices/refs/order-9004/cancel", "{'reason':'wrong address'}");
    for (String id : List.of("order-9022", "order-9023")) {
      ok(
          server.put(
              "/v1/transactions/" + id,
              quoted("{'reserve':[{'namespace':'invoices','number_at':'reserve'}]}")));
    }
    post("/v1/transactions/order-9022/commit", "{}");
    post("/v1/transactions/order-9023/void", "{'reason':'card declined'}");
  }

  @Test
  void aNumberThatWasNeverIssuedComesWithTheLatestAndNoSnowflake() throws Exception {
    assertAnswer(
        "INV-2026-004711 was never issued. The latest is INV-2026-000062",
        "4711",
        "INV-2026-004711",
        "invoice 4711",
        "2026-4711");
    assertAnswer(
        "INV-2025-000032 was never issued here, nor imported. The latest is INV-2025-000031",
        "INV-2025-32",
        "invoice 32/2025");
    assertAnswer("CN-1 was never issued", "CN-1", "credit note 1");
    assertEquals("not_issued", search("4711").at("/matches/0/number/status").asString());
    assertFalse(search("4711").toString().contains("snowflake"));
  }

  @Test
  void aNumberOfAnUnprintedSeriesIsNotSaidToBeUnissued() throws Exception {
    sequence("inbox", "'series_counter':'unprinted'");
    post("/generate", "{'namespace':'inbox','series':'ann','count':5}");

    for (String text : List.of("3", "inbox 3")) {
      JsonNode matches = search(text).path("matches");
      assertEquals(
          List.of(),
          matches
              .valueStream()
              .filter(match ->
                  match.hasNonNull("number") && match.path("namespace").asString().equals("inbox"))
              .toList(),
          text);
    }
    assertAnswer("CN-3 was never issued", "credit note 3");
  }

  @Test
  void aDocumentIsFoundByWordsAndPartsTheNewestPeriodFirst() throws Exception {
    assertAnswer(
        "INV-2026-000031 was issued for old-b",
        "31",
        "invoice 31",
        "Invoice no. 31",
        "invoices #31",
        "inv31",
        "2026-000031",
        "31/2026",
        "invoice INV-2026-000031");
    assertAnswer("INV-2025-000031 was issued for old-a", "2025-31");
    assertAnswer("LIS-1 was issued for till", "lis-1", "receipt 1", "receipt lis 1");
    assertEquals(1, search("2026-000031").path("matches").size());
    assertTrue(search("invoice 31").at("/matches/0/approximate").asBoolean());
  }

  @Test
  void aNumberIsFoundWithTheDigitsThatItsTemplateJoinsToIt() throws Exception {
    sequence("bills", "'mode':'gapless','template':'RE-{date:yyyy}{seq:4}','reset':'yearly'");
    sequence(
        "slips",
        "'mode':'gapless','template':'S-{date:yyyy}-{seq:4}{check:luhn}','reset':'yearly','start':202");
    post("/generate", "{'namespace':'bills','ref':'a'}");
    String slip = ok(server.post("/generate?namespace=slips&ref=b", "")).path("id").asString();

    assertAnswer("RE-20260001 was issued for a", "20260001", "bill 20260001", "bill 1");
    assertAnswer("RE-20260002 was never issued. The latest is RE-20260001", "bill 20260002");
    assertAnswer(slip + " was issued for b", "slip " + slip.substring("S-2026-".length()));
    assertEquals("not_issued", search("slip 2026").at("/matches/0/number/status").asString());
  }

  @Test
  void theReadingHasTheDateThatAnImportStated() throws Exception {
    assertEquals("2026-01-02", search("old-a").at("/matches/0/reading/date").asString());
  }

  @Test
  void refsAndTransactionsAreFoundInOtherSpellings() throws Exception {
    String cancelled = "INV-2026-000061 was issued for order-9004, and cancelled (wrong address)";
    assertAnswer(cancelled, "order-9004", "ORDER-9004", "order 9004", "Order #9004", "9004");
    assertAnswer("The text may be cut off. " + cancelled, "order-900");
    assertAnswer(
        "Transaction order-9022 is committed. Its number is INV-2026-000062",
        "order-9022",
        "ORDER 9022",
        "9022");
    assertTrue(search("9004").at("/matches/0/document").hasNonNull("cancelled_at"));
  }

  @Test
  void aMissingNumberComesWithItsGap() throws Exception {
    for (int number = 32; number < 60; number++) {
      assertAnswer(
          "INV-2026-0000%d is missing: an import skipped it, and nobody has given a reason"
              .formatted(number),
          "INV-2026-" + number);
    }
    assertAnswer(
        "INV-2026-000063 is missing: transaction order-9023 was voided (card declined)",
        "63",
        "invoice 63");
    assertEquals("INV-2026-000032", search("57").at("/matches/0/number/gap/first").asString());
  }

  @Test
  void whatIsNotRecordedIsNotDenied() throws Exception {
    assertAnswer(
        "Number 10000 of orders may have been issued, but no document is on record for it",
        "10000",
        "order 10000");
    for (String kind : List.of("snowflake", "snowflake53")) {
      String id = ok(server.post("/generate?format=" + kind, "")).path("id").asString();
      assertEquals(kind, search(id).at("/matches/0/reading/kind").asString());
    }
  }

  @Test
  void aCreditNoteAndItsInvoiceNameEachOther() throws Exception {
    post(
        "/generate",
        "{'namespace':'credit-notes','ref':'old-b','corrects':'INV-2026-000031','corrects_namespace':'invoices'}");

    assertAnswer(
        "INV-2026-000031 was issued for old-b. It is corrected by CN-1", "invoice 31", "old-b");
    assertAnswer("CN-1 was issued for old-b. It corrects INV-2026-000031", "credit note 1");
  }

  @Test
  void namespacesAndKeysAreFoundAndPrincipalsNamed() throws Exception {
    assertAnswer("credit-notes is a namespace", "credit-notes", "Credit note");
    server.node.keys.create("desk", TenantId.DEFAULT, Grants.ROOT);
    String[] desk = {"X-API-Key", "desk"};
    String id = NamedKeys.key("desk").id().value();
    ok(server.post("/v1/namespaces/invoices/refs/old-c/cancel", "", desk));

    assertEquals("desk", search(id, desk).at("/matches/0/key/name").asString());
    JsonNode found = search("old-c", desk);
    assertEquals(
        "desk",
        found
            .path("names")
            .path(found.at("/matches/0/document/cancelled_by").asString())
            .asString());
  }

  @Test
  void aSnowflakeComesWithItsLayoutAndNode() throws Exception {
    createNamespace("tweets", quoted("{'kind':'snowflake','layout':{'preset':'twitter'}}"));
    String id = ok(server.post("/generate?namespace=tweets", "")).path("id").asString();

    assertAnswer(
        "The text is a snowflake in the layout of tweets. If this cluster issued it, it is from"
            + " node n1",
        id);
    assertEquals("n1", search(id).at("/matches/0/reading/node").asString());
    assertEquals("tweets", search(id).at("/matches/0/reading/namespace").asString());
  }

  @Test
  void oddTextsAreNoError() throws Exception {
    for (String text :
        List.of(
            "0",
            "-",
            "no",
            "9".repeat(18),
            "9".repeat(40),
            "invoice " + "9".repeat(18),
            "INV-0000-1",
            "INV-9999-1",
            "1 ".repeat(250),
            "счёт 31",
            "key:")) {
      assertTrue(search(text).path("complete").asBoolean(), text);
    }
  }

  private static void assertAnswer(String summary, String... texts) throws Exception {
    for (String text : texts) {
      assertEquals(summary, search(text).at("/matches/0/summary").asString(), text);
    }
  }

  private static JsonNode search(String text, String... headers) throws Exception {
    return ok(
        server.get("/v1/search?q=" + URLEncoder.encode(text, StandardCharsets.UTF_8), headers));
  }

  private static void sequence(String name, String fields) throws Exception {
    createNamespace(name, quoted("{'kind':'sequence'," + fields + "}"));
  }

  private static void post(String path, String body) throws Exception {
    ok(server.post(path, quoted(body)));
  }

  private static String quoted(String json) {
    return json.replace("'", "\"");
  }
}
