package io.tidemark.http;

import static io.tidemark.http.ProblemAssertions.assertProblem;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.http.RunningServer.Reply;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** A tenant from its creation to its purge. */
final class TenantLifeTest extends RegisterServer {
  private static final String ACME = "/v1/tenants/acme";
  private static final String INVOICES = "/v1/namespaces/invoices";
  private static final String ONE_INVOICE = "{'reserve':[{'namespace':'invoices'}]}";

  private String root;
  private JsonNode key;

  @BeforeEach
  void createTenant() throws Exception {
    root = createRootKey();
    ok(byRoot("PUT", ACME, "{}"));
    createKey();
    ok(byTenant("PUT", INVOICES, GAPLESS));
  }

  @Test
  void aSuspendedTenantGetsNothingNewUntilItIsResumed() throws Exception {
    ok(byTenant("PUT", "/v1/namespaces/orders", "{'kind':'sequence'}"));
    ok(byTenant("POST", "/generate?namespace=orders", ""));
    List<Callable<Reply>> requests =
        List.of(
            () -> byTenant("POST", "/generate", ""),
            () -> byTenant("POST", "/generate?format=ulid", ""),
            () -> byTenant("POST", "/generate?namespace=orders", ""),
            () -> byRoot("POST", "/generate?tenant=acme", ""),
            () -> invoice("a"),
            () -> keyed(fields(key, "key"), "/generate"),
            () -> byTenant("PUT", "/v1/transactions/t", ONE_INVOICE),
            () -> importInvoice("2"),
            () -> byTenant("PUT", "/v1/leases/job", "{'holder':'h'}"),
            () -> byTenant("PUT", "/v1/worker-pools/p/leases/h", "{}"),
            () -> byTenant("PUT", "/v1/namespaces/more", "{}"),
            () -> byTenant("POST", "/v1/keys", "{'grants':[{'role':'reader'}]}"));

    assertEquals("suspended", fields(ok(byRoot("POST", ACME + "/suspend", "")), "state"));
    assertEquals(
        "suspended", fields(ok(byRoot("PUT", ACME, "{'limits':{'namespaces':9}}")), "state"));
    for (Callable<Reply> request : requests) {
      assertProblem(request.call(), 403, "tenant_suspended");
    }
    assertProblem(byTenant("POST", ACME + "/resume", ""), 403, "not_allowed");

    assertEquals("active", fields(ok(byRoot("POST", ACME + "/resume", "")), "state"));
    for (Callable<Reply> request : requests) {
      ok(request.call());
    }
    assertEquals(List.of("created", "suspended", "changed", "resumed"), auditedChanges());
  }

  @Test
  void aSuspendedTenantCanOnlyNarrowAKey() throws Exception {
    String reader = "{'grants':[{'role':'reader','namespaces':['a*']}],'expires_in':'1d'}";
    String path = "/v1/keys/" + fields(ok(byTenant("POST", "/v1/keys", reader)), "id");
    ok(byRoot("POST", ACME + "/suspend", ""));

    ok(byTenant("PATCH", path, "{'networks':['10.0.0.0/8'],'expires_in':'1h','description':'x'}"));
    for (String wider :
        List.of("{'grants':[{'role':'reader'}]}", "{'expires_in':'2h'}", "{'networks':null}")) {
      assertProblem(byTenant("PATCH", path, wider), 403, "tenant_suspended");
      ok(byRoot("PATCH", path + "?tenant=acme", wider));
    }
  }

  @Test
  void aSuspendedTenantRetriesRenewsFinishesAndReads() throws Exception {
    List<Callable<Reply>> requests =
        List.of(
            () -> invoice("a"),
            () -> importInvoice("2"),
            () -> keyed(fields(key, "key"), "/generate"),
            () -> byTenant("PUT", "/v1/transactions/t", ONE_INVOICE),
            () -> byTenant("PUT", "/v1/leases/job", "{'holder':'h'}"),
            () -> byTenant("PUT", "/v1/worker-pools/p/leases/h", "{}"),
            () -> byTenant("PUT", INVOICES, GAPLESS));
    for (Callable<Reply> request : requests) {
      ok(request.call());
    }
    ok(byRoot("POST", ACME + "/suspend", ""));

    for (Callable<Reply> request : requests) {
      ok(request.call());
    }
    ok(byTenant("POST", "/v1/transactions/t/commit", ""));
    createKey();
    assertEquals(List.of("1", "2", "3"), listed("invoices", "id", "X-API-Key", fields(key, "key")));
  }

  @Test
  void theDefaultTenantIsAlwaysActive() throws Exception {
    assertProblem(byRoot("POST", "/v1/tenants/default/suspend", ""), 409, "tenant_in_use");
    assertProblem(byRoot("POST", "/v1/tenants/default/purge", ""), 409, "tenant_in_use");
  }

  @Test
  void anUndeletedTenantGetsItsQuotasAndDocumentsBack() throws Exception {
    JsonNode limits = ok(byRoot("PUT", ACME, "{'limits':{'namespaces':9}}")).path("limits");
    ok(invoice("a"));
    deleteTenant();
    assertProblem(byRoot("GET", ACME, ""), 404, "tenant_not_found");
    assertEquals(List.of("default"), names(""));
    assertEquals(List.of("acme"), names("?state=deleted"));

    JsonNode back = ok(byRoot("POST", ACME + "/undelete", ""));
    createKey();
    ok(byTenant("PUT", INVOICES, back.at("/deleted_namespaces/invoices").toString()));

    assertEquals(limits, back.path("limits"));
    assertEquals("2", id(invoice("b")));
    assertEquals("1", id(invoice("a")));
    assertEquals("undeleted", auditedChanges().getLast());
  }

  @Test
  void theKeyOfTheLastTenantIsNotTakenForAnAnonymousRequest() throws Exception {
    deleteTenant();

    assertProblem(byTenant("POST", "/generate", ""), 401, "credentials_invalid");
  }

  @Test
  void onlyADeletedTenantIsPurgedAndItsNameIsRetired() throws Exception {
    ok(invoice("order-to-forget"));
    assertProblem(byRoot("POST", ACME + "/purge", ""), 409, "tenant_in_use");
    assertProblem(byRoot("POST", "/v1/tenants/acne/purge", ""), 404, "tenant_not_found");
    deleteTenant();
    ok(byRoot("POST", ACME + "/purge?dry_run=true", ""));
    assertEquals("deleted", state());

    assertEquals("purging", fields(ok(byRoot("POST", ACME + "/purge", "")), "state"));
    await().until(this::state, "purged"::equals);

    assertEquals("purged", fields(ok(byRoot("POST", ACME + "/purge", "")), "state"));
    assertProblem(byRoot("PUT", ACME, "{}"), 409, "tenant_in_use");
    assertProblem(byRoot("POST", ACME + "/undelete", ""), 409, "tenant_in_use");
    assertEquals(List.of("created", "deleted", "purge_started", "purged"), auditedChanges());
  }

  @Test
  void aReusedNameShowsNothingOfTheFormerTenant() throws Exception {
    ok(byTenant("PUT", "/v1/transactions/t", "{}"));
    String token = fields(ok(byTenant("PUT", "/v1/leases/job", "{'holder':'h'}")), "token");
    ok(byTenant("DELETE", "/v1/leases/job?token=" + token, ""));
    String former = id(keyed(root, "/generate?tenant=acme"));
    deleteTenant();

    ok(byRoot("PUT", ACME, "{}"));
    createKey();

    assertProblem(byTenant("GET", "/v1/transactions/t", ""), 404, "transaction_not_found");
    assertEquals(1, byTenant("GET", "/v1/events", "").body().lines().count());
    assertEquals(List.of(), usage());
    String own = id(keyed(root, "/generate?tenant=acme"));
    assertNotEquals(former, own);
    assertEquals(own, id(keyed(root, "/generate?tenant=acme")));
  }

  @Test
  void retriesUseNoneOfTheDailyQuotaAndAreServedBeyondIt() throws Exception {
    ok(byRoot("PUT", ACME, "{'limits':{'ids_per_day':'3'}}"));
    for (int i = 0; i < 4; i++) {
      assertEquals("1", id(invoice("a")));
      assertEquals("1", id(invoice("a")));
      ok(keyed(fields(key, "key"), "/generate"));
      ok(byTenant("PUT", "/v1/transactions/t", ONE_INVOICE));
      assertProblem(invoice("b"), 429, "limit_reached");
    }
  }

  @Test
  void aRefusedBatchIsNamedAndIsRetryableOnlyIfItFitsIntoADay() throws Exception {
    ok(byRoot("PUT", ACME, "{'limits':{'ids_per_day':'100'}}"));
    ok(byTenant("POST", "/generate", "{'count':60}"));

    for (int count : List.of(500, 50, 70, 101)) {
      Reply refused = byTenant("POST", "/generate", "{'count':" + count + "}");
      assertProblem(refused, 429, "limit_reached");
      assertTrue(refused.body().contains("a batch of " + count), refused::body);
      assertEquals(count <= 100, refused.json().path("retryable").asBoolean());
    }
  }

  @Test
  void aLoweredQuotaCountsOnlyWhatWasIssued() throws Exception {
    ok(byRoot("PUT", ACME, "{'limits':{'ids_per_day':'1000000'}}"));
    ok(invoice("a"));
    ok(byRoot("PUT", ACME, "{'limits':{'ids_per_day':'2'}}"));

    ok(invoice("b"));
    assertProblem(invoice("c"), 429, "limit_reached");
  }

  @Test
  void usageCountsEverythingOnce() throws Exception {
    for (int i = 0; i < 2; i++) {
      ok(importInvoice("1"));
      ok(invoice("a"));
      ok(keyed(fields(key, "key"), "/generate?namespace=invoices&count=3"));
      ok(byTenant("PUT", "/v1/transactions/paid", ONE_INVOICE));
      ok(byTenant("POST", "/v1/transactions/paid/commit", ""));
      ok(byTenant("PUT", "/v1/transactions/open", ONE_INVOICE));
      ok(byTenant("POST", "/generate", ""));
    }

    assertEquals(List.of("5 1 2"), usage());
    assertEquals(0, ok(byTenant("GET", ACME + "/usage?to=2001-01-01", "")).path("days").size());
    ok(byTenant("POST", "/v1/transactions/open/void", ""));
    deleteTenant();
    JsonNode page = ok(byRoot("GET", "/v1/usage?limit=1", ""));
    assertEquals("acme deleted", fields(page.at("/tenants/0"), "tenant state"));
    assertEquals("5", page.at("/tenants/0/days/0/documents").asString());
    assertEquals("acme", fields(page, "next_page_token"));
  }

  @Test
  void usageOfOtherTenantsNeedsAKeyOfTheClusterEvenIfAccessIsOff() throws Exception {
    for (String path :
        List.of("/v1/usage", "/v1/tenants/default/usage", "/v1/tenants/none/usage")) {
      assertProblem(byTenant("GET", path, ""), 403, "not_allowed");
    }
    assertProblem(server.get("/v1/usage"), 401, "credentials_required");
    assertProblem(server.get(ACME + "/usage"), 401, "credentials_required");
  }

  @Test
  void tenantsArePagedAndSearched() throws Exception {
    for (String name : List.of("bolt", "echo", "zeta")) {
      ok(byRoot("PUT", "/v1/tenants/" + name, "{}"));
    }
    ok(byRoot("POST", "/v1/tenants/echo/suspend", ""));

    assertEquals(List.of("acme", "bolt", "default", "echo", "zeta"), names(""));
    assertEquals(names(""), names("?limit=2"));
    assertEquals(
        "bolt", fields(ok(byRoot("GET", "/v1/tenants?page_size=2", "")), "next_page_token"));
    assertEquals(List.of("default", "echo"), names("?page_size=2&page_token=bolt"));
    assertEquals(List.of("bolt", "default"), names("?search=LT"));
    assertEquals(List.of("echo"), names("?state=suspended&page_size=1"));
  }

  private void createKey() throws Exception {
    key = ok(byRoot("POST", "/v1/keys?tenant=acme", "{'grants':[{'role':'admin'}]}"));
  }

  private void deleteTenant() throws Exception {
    ok(byTenant("DELETE", INVOICES, ""));
    ok(byRoot("DELETE", "/v1/keys/%s?tenant=acme".formatted(fields(key, "id")), ""));
    ok(byRoot("DELETE", ACME, ""));
  }

  private String state() throws Exception {
    return fields(ok(byRoot("GET", ACME + "?include_deleted=true", "")), "state");
  }

  private List<String> names(String query) throws Exception {
    return each(ok(byRoot("GET", "/v1/tenants" + query, "")).path("tenants"), "name");
  }

  private List<String> usage() throws Exception {
    return each(
        ok(byTenant("GET", ACME + "/usage", "")).path("days"), "documents imported transactions");
  }

  private List<String> auditedChanges() throws Exception {
    return Pattern.compile("tenant\\.(\\w+)")
        .matcher(byRoot("GET", "/v1/events", "").body())
        .results()
        .map(action -> action.group(1))
        .toList();
  }

  private Reply invoice(String ref) throws Exception {
    return byTenant("POST", "/generate?namespace=invoices&ref=" + ref, "");
  }

  private Reply importInvoice(String id) throws Exception {
    return byTenant(
        "POST",
        INVOICES + "/documents/import",
        "{'documents':[{'id':'%s','ref':'old'}]}".formatted(id));
  }

  private static Reply keyed(String secret, String path) throws Exception {
    return server.post(path, "", "X-API-Key", secret, "Idempotency-Key", "order-1");
  }

  private Reply byRoot(String method, String path, String body) throws Exception {
    return server.send(method, path, BodyPublishers.ofString(json(body)), "X-API-Key", root);
  }

  private Reply byTenant(String method, String path, String body) throws Exception {
    return server.send(
        method, path, BodyPublishers.ofString(json(body)), "X-API-Key", fields(key, "key"));
  }
}
