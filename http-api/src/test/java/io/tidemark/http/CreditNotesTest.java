package io.tidemark.http;

import static io.tidemark.http.ProblemAssertions.assertProblem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.access.Grant;
import io.tidemark.access.Grants;
import io.tidemark.access.NamePattern;
import io.tidemark.access.Role;
import io.tidemark.core.value.TenantId;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Documents that correct other documents. */
final class CreditNotesTest extends RegisterServer {

  private static final String OF_FIRST = "corrects=INV-001&corrects_namespace=invoices";
  private static final String ITEM =
      "{'namespace':'credits','corrects':'INV-001','corrects_namespace':'invoices'}";
  private static final String LINKS = "id corrects corrects_namespace corrected_by";
  private static final String[] KEYED = {"Idempotency-Key", "k"};

  @BeforeEach
  void issueAnInvoice() throws Exception {
    gapless("invoices", "INV-{seq:3}", "'retention':'30d'");
    gapless("credits", "CN-{seq:3}");
    ok(generate("invoices", "ref=a"));
  }

  @Test
  void bothDocumentsShowTheLink() throws Exception {
    ok(generate("invoices", "ref=b&corrects=INV-1"));
    ok(generate("credits", "ref=c&corrects=INV-002&corrects_namespace=invoices"));

    assertEquals(
        List.of("INV-001 null null [INV-002]", "INV-002 INV-001 null [CN-001]"),
        listed("invoices", LINKS));
    assertEquals(List.of("CN-001 INV-002 invoices []"), listed("credits", LINKS));
    assertEquals(
        "[{id:CN-001,namespace:credits,state:issued}]",
        fields(ok(server.get("/v1/namespaces/invoices/refs/b")), "corrections"));
    String export = server.get("/v1/namespaces/invoices/documents", "Accept", "text/csv").body();
    assertTrue(export.endsWith(",INV-001,,CN-001\r\n"), export);
  }

  @Test
  void aCancelledCreditNoteIsMarkedWhereverItCorrects() throws Exception {
    ok(generate("credits", "ref=c&" + OF_FIRST));
    ok(open("t", ITEM));
    ok(commit("t"));
    ok(generate("credits", "ref=d&" + OF_FIRST));
    ok(cancel("credits", "CN-001", "wrong amount"));
    ok(server.post("/v1/transactions/t/cancel", ""));
    String marked = "CN-001 (cancelled), CN-002 (cancelled), CN-003";

    assertEquals(
        List.of("CN-001 cancelled", "CN-002 cancelled", "CN-003 issued"),
        each(ok(server.get("/v1/namespaces/invoices/refs/a")).path("corrections"), "id state"));
    assertEquals(List.of("[CN-001,CN-002,CN-003]"), listed("invoices", "corrected_by"));
    String export = server.get("/v1/namespaces/invoices/documents", "Accept", "text/csv").body();
    assertTrue(export.endsWith(",\"" + marked + "\"\r\n"), export);
    String found = server.get("/v1/search?q=INV-001").body();
    assertTrue(found.contains("It is corrected by " + marked), found);
  }

  @Test
  void aRefusalUsesNoNumber() throws Exception {
    assertProblem(generate("invoices", "ref=b&corrects=INV-002"), 404, "document_not_found");
    assertProblem(generate("invoices", "ref=b&corrects=a"), 404, "document_not_found");
    assertProblem(
        generate("invoices", "ref=b&corrects=1&corrects_namespace=none"),
        404,
        "namespace_not_found");
    assertProblem(generate("invoices", "ref=b&corrects_namespace=credits"), 422, "request_invalid");
    assertProblem(
        open("t", "{'namespace':'invoices','number_at':'reserve','corrects':'INV-009'}"),
        404,
        "document_not_found");

    assertEquals("INV-002", id(generate("invoices", "ref=b")));
  }

  @Test
  void theRequestMustCreateADocument() throws Exception {
    createNamespace("plain", json("{'kind':'sequence'}"));

    assertProblem(generate("plain", OF_FIRST), 422, "request_invalid");
    assertProblem(generate("plain", OF_FIRST, KEYED), 422, "request_invalid");
    assertProblem(generate("credits", OF_FIRST), 422, "request_invalid");
    ok(generate("credits", "count=2&" + OF_FIRST, KEYED));
    assertEquals(List.of("[CN-001,CN-002]"), listed("invoices", "corrected_by"));
  }

  @Test
  void aRetryMustNameTheSameDocument() throws Exception {
    String ofSecond = OF_FIRST.replace("INV-001", id(generate("invoices", "ref=b")));
    ok(generate("credits", "ref=c&" + OF_FIRST));
    ok(generate("credits", OF_FIRST, KEYED));
    ok(open("t", ITEM));

    assertEquals("CN-001", id(generate("credits", "ref=c&" + OF_FIRST.replace("001", "1"))));
    assertProblem(generate("credits", "ref=c&" + ofSecond), 409, "ref_conflict");
    assertProblem(generate("credits", ofSecond, KEYED), 422, "idempotency_key_reused");
    assertEquals(4, open("t", ITEM.replace("001", "002")).status() / 100);
    assertEquals(List.of("[CN-001,CN-002]", "[]"), listed("invoices", "corrected_by"));
  }

  @Test
  void aRetrySucceedsAfterTheInvoiceHasExpiredOrItsNamespaceIsDeleted() throws Exception {
    server.node.real().advance(Duration.ofDays(30).minusHours(1));
    requestThreeCreditNotes();
    server.node.real().advance(Duration.ofHours(2));

    assertProblem(generate("credits", "ref=new&" + OF_FIRST), 404, "document_not_found");
    requestThreeCreditNotes();
    assertEquals(2, server.delete("/v1/namespaces/invoices").status() / 100);
    requestThreeCreditNotes();
    assertEquals(List.of("INV-001", "INV-001", "INV-001"), listed("credits", "corrects"));
  }

  private static void requestThreeCreditNotes() throws Exception {
    assertEquals("CN-001", id(generate("credits", "ref=c&" + OF_FIRST)));
    assertEquals("CN-002", id(generate("credits", OF_FIRST, KEYED)));
    ok(open("t", ITEM));
    assertEquals(List.of("[CN-003]"), each(ok(commit("t")).path("reserved"), "ids"));
  }

  @Test
  void theLinkOfATransactionAppearsAtItsCommit() throws Exception {
    assertEquals(
        List.of("INV-001 invoices"),
        each(ok(open("t", ITEM)).path("reserved"), "corrects corrects_namespace"));
    ok(open("early", ITEM.replace("}", ",'number_at':'reserve'}")));
    ok(server.post("/v1/transactions/early/void", ""));
    assertEquals(List.of("[]"), listed("invoices", "corrected_by"));

    ok(commit("t"));
    ok(commit("t"));
    assertEquals(List.of("[CN-002]"), listed("invoices", "corrected_by"));
  }

  @Test
  void otherKindsCorrectAndAreCorrected() throws Exception {
    createNamespace("payments", json("{'kind':'uuid7'}"));
    String payment = id(generate("payments", "ref=p&" + OF_FIRST));
    ok(open("t", "{'namespace':'payments','corrects':'%s'}".formatted(payment)));
    String refund = ok(commit("t")).at("/reserved/0/ids/0").asString();

    assertEquals(
        List.of("INV-001 [" + refund + "]", payment + " []"),
        listed("payments", "corrects corrected_by"));
  }

  @Test
  void aLinkSurvivesAChangeOfTheTemplate() throws Exception {
    gapless("invoices", "R-{seq:5}", "'retention':'30d'");

    assertProblem(generate("invoices", "ref=b&corrects=R-00001"), 404, "document_not_found");
    ok(generate("invoices", "ref=b&corrects=INV-001"));
    assertEquals(
        List.of("INV-001 null null [R-00002]", "R-00002 INV-001 null []"),
        listed("invoices", LINKS));
  }

  @Test
  void importsLinkInAnyOrderAndLater() throws Exception {
    String link = "{'id':'CN-00%d','corrects':'INV-2','corrects_namespace':'invoices'}";
    ok(importRows("credits", link.formatted(1) + ",{'id':'CN-002'}"));
    ok(importRows("invoices", "{'id':'INV-002'}"));
    ok(importRows("credits", link.formatted(2), "update"));

    assertEquals(List.of("[]", "[CN-001,CN-002]"), listed("invoices", "corrected_by"));
    assertProblem(
        importRows("credits", "{'id':'CN-002','corrects':'CN-001'}", "update"),
        409,
        "import_conflict");
    assertProblem(importRows("credits", "{'id':'CN-003','corrects':'CN-3'}"), 422, "id_invalid");
  }

  @Test
  void aScopedKeyNeitherMakesNorSeesLinksToOtherNamespaces() throws Exception {
    ok(generate("credits", "ref=c&" + OF_FIRST));
    ok(open("known", ITEM));
    String[] credits = key("credits", grant(Role.ADMIN, "credits"));
    String[] invoices = key("books", grant(Role.READER, "invoices"));
    String[] both = key("both", grant(Role.ISSUER, "credits"), grant(Role.READER, "invoices"));
    String rows =
        json(
            "{'documents':[{'id':'CN-002','corrects':'INV-001','corrects_namespace':'invoices'}]}");

    assertProblem(generate("credits", "ref=d&" + OF_FIRST, credits), 403, "not_allowed");
    assertProblem(open("t", ITEM, credits), 403, "not_allowed");
    assertProblem(
        server.post("/v1/namespaces/credits/documents/import", rows, credits), 403, "not_allowed");
    assertEquals(List.of("CN-001 null null []"), listed("credits", LINKS, credits));
    assertEquals(
        List.of("null"),
        each(ok(server.get("/v1/transactions/known", credits)).path("reserved"), "corrects"));
    assertEquals(List.of("[]"), listed("invoices", "corrected_by", invoices));
    assertEquals("CN-002", id(generate("credits", "ref=d&" + OF_FIRST, both)));
  }

  @Test
  void cancellingByIdShowsTheRefOnlyToAKeyThatMayRead() throws Exception {
    ok(generate("credits", "ref=ann&" + OF_FIRST));
    String[] till = key("till", grant(Role.ISSUER, "credits"));
    String[] admin = key("credits", grant(Role.ADMIN, "credits"));
    String route = "/v1/namespaces/credits/documents/cancel";
    String body = json("{'id':'CN-001'}");

    assertEquals("null", fields(ok(server.post(route, body, till)), "ref"));
    assertEquals("ann", ok(server.post(route, body, admin)).path("ref").asString());
  }

  private static Grant grant(Role role, String namespace) {
    return new Grant(role, List.of(new NamePattern(namespace)));
  }

  /** Creates a key, and returns the header that presents it. */
  private static String[] key(String name, Grant... grants) {
    server.node.keys.create(name, TenantId.DEFAULT, new Grants(List.of(grants)));
    return new String[] {"X-API-Key", name};
  }
}
