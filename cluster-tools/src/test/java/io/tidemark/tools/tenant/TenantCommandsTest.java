package io.tidemark.tools.tenant;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.server.FakeNode;
import io.tidemark.tools.CommandRun;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The states and the usage of tenants, against nodes with canned responses. */
final class TenantCommandsTest {
  private static final String USAGE =
      """
      {"tenant":"acme","state":"deleted","limits":{"ids_per_day":"500"},"days":[
       {"date":"2026-12-01","documents":"3","imported":"0","transactions":"1"},
       {"date":"2026-12-02","documents":"4","imported":"9","transactions":"0"}]}
      """;
  private static final String CSV =
      """
      tenant,date,documents,imported,transactions\r
      acme,2026-12-01,3,0,1\r
      acme,2026-12-02,4,9,0\r
      """;

  /** The first endpoint is always dead. */
  private static CommandRun run(FakeNode node, String command) {
    return CommandRun.run(
        "tenant %s --endpoints %s,%s"
            .formatted(command, FakeNode.nobody(), node.url())
            .split(" ", -1));
  }

  private static List<String> requests(FakeNode node) {
    return node.calls().stream().map(call -> call.replace(" application/json", "")).toList();
  }

  private static String tenant(String state) {
    return "{\"name\":\"acme\",\"limits\":{},\"state\":\"%s\",\"purged_rows\":\"7\"}"
        .formatted(state);
  }

  private static String caller(String permission) {
    return "{\"tenant\":\"acme\",\"access\":\"enforce\",\"permissions\":[{\"permission\":\"%s\"}]}"
        .formatted(permission);
  }

  private static String page(String item, @Nullable String next) {
    return "{\"tenants\":[%s],\"next_page_token\":%s}"
        .formatted(item, next == null ? "null" : '"' + next + '"');
  }

  @Test
  void putSendsNullOnlyForALimitThatItRemoves() {
    try (FakeNode node = FakeNode.answering(200, "{\"kept\":[\"namespaces\"]}")) {
      CommandRun run =
          CommandRun.run(
              "tenant", "put", "acme", "--ids-per-day=unlimited", "--endpoints", node.url());
      assertTrue(
          node.calls().getLast().endsWith("{\"limits\":{\"ids_per_day\":null}}"),
          node.calls()::toString);
      assertTrue(run.out().matches("(?s).*kept\\W+namespaces.*"), run::out);
      assertEquals(
          2,
          CommandRun.run("tenant", "put", "acme", "--namespaces=many", "--endpoints", node.url())
              .exit());
    }
  }

  @Test
  void suspendAndResumePrintTheState() {
    try (FakeNode node = FakeNode.answering(200, tenant("active")).first(tenant("suspended"))) {
      assertTrue(run(node, "suspend acme -o plain").out().contains("state\tsuspended"));
      assertTrue(run(node, "resume acme -o plain").out().contains("state\tactive"));
      assertEquals(
          List.of("POST /v1/tenants/acme/suspend", "POST /v1/tenants/acme/resume"), requests(node));
    }
  }

  @Test
  void listFollowsPagesAndKeepsItsPlainColumns() {
    try (FakeNode node =
        FakeNode.answering(200, page(tenant("suspended"), null)).first(page("", "ab"))) {
      assertTrue(run(node, "list --state suspended --search AC").out().endsWith(" suspended\n"));
      assertEquals(
          "GET /v1/tenants?page_size=1000&search=AC&state=suspended&limit=1000&page_token=ab",
          requests(node).getLast());
      assertEquals("acme\t-\t-\t-\t0\t-\n", run(node, "list -o plain").out());
      assertEquals(2, run(node, "list -o csv").exit());
    }
  }

  @Test
  void undeletePrintsTheCommandsThatBringTheNamespacesBack() {
    String body = "{\"state\":\"active\",\"deleted_namespaces\":{\"a\":{\"kind\":\"uuid7\"}}}";
    String command = "tidemark namespace undelete a --tenant acme\n";
    try (FakeNode node = FakeNode.answering(200, body)) {
      assertEquals(command, run(node, "undelete acme -o plain").out());
      assertTrue(run(node, "undelete acme").out().endsWith("run:\n  " + command));
    }
  }

  @Test
  void purgeNeedsConsentButItsDryRunDoesNot() {
    try (FakeNode node = FakeNode.answering(200, tenant("purging"))) {
      assertEquals(2, run(node, "purge acme -o json").exit());
      CommandRun dry = run(node, "purge acme --dry-run");
      assertEquals(0, dry.exit());
      assertTrue(dry.err().contains("is final") && dry.err().contains("backups"), dry.err());
      assertEquals(List.of("POST /v1/tenants/acme/purge?dry_run=true"), requests(node));
    }
  }

  @Test
  void purgeWaitsThroughElectionsAndCanBeRepeated() {
    try (FakeNode node =
        FakeNode.answering(200, tenant("purged"))
            .first(503, "{\"outcome\":\"unknown\"}")
            .first(tenant("purging"))
            .first(503, "{}")) {
      CommandRun purge = run(node, "purge acme --yes -o json");
      assertEquals(tenant("purged") + "\n", purge.out(), purge.err());
      assertEquals(0, run(node, "purge acme --yes").exit());
      String begin = "POST /v1/tenants/acme/purge";
      String poll = "GET /v1/tenants/acme?include_deleted=true";
      assertEquals(List.of(begin, begin, poll, poll, begin), requests(node));
    }
  }

  @Test
  void aRefusedPurgeIsNotRetried() {
    try (FakeNode node = FakeNode.answering(409, "{\"code\":\"tenant_in_use\"}")) {
      assertEquals(6, run(node, "purge acme --yes").exit());
      assertEquals(1, node.calls().size());
    }
  }

  @Test
  void aPurgeWithoutProgressIsReportedAndThenGivenUp() {
    List<String> lines = new ArrayList<>();
    PurgeProgress progress = new PurgeProgress(lines::add);
    for (int second = 0; second < 60; second++) {
      progress.erased(Duration.ofSeconds(second), Math.min(second, 4));
    }
    assertEquals(
        List.of("purging: 0 rows erased", "purging: 4 rows erased", "no progress for 30 s"),
        lines.stream().map(line -> line.replaceAll(";.*", "")).toList());
    assertFalse(progress.isStuck(Duration.ofSeconds(603)));
    assertTrue(progress.isStuck(Duration.ofSeconds(604)));
  }

  @Test
  void anAdminSeesTheQuotasAndDaysOfItsOwnTenant() {
    try (FakeNode node = FakeNode.answering(200, USAGE).first(caller("audit"))) {
      assertEquals(
          """
          Tenant acme is deleted.
          Quotas: unlimited IDs a second, 500 IDs a day, unlimited namespaces.

          DATE        DOCUMENTS  IMPORTED  TRANSACTIONS
          2026-12-01  3          0         1
          2026-12-02  4          9         0
          total       7          9         1
          """,
          run(node, "usage --to 2026-12-31").out());
      assertEquals(
          "GET /v1/tenants/acme/usage?include_deleted=true&to=2026-12-31",
          requests(node).getLast());
    }
  }

  @Test
  void everySpellingOfCsvWorks() {
    try (FakeNode node = FakeNode.answering(200, USAGE)) {
      for (String option : List.of("--csv", "-o csv", "--output=CSV", "-ocsv", "--separator ,")) {
        assertEquals(CSV, run(node, "usage " + option + " acme").out(), option);
      }
    }
  }

  @Test
  void aClusterAuditorGetsAllPagesOfUsage() {
    try (FakeNode node = FakeNode.answering(200, page(USAGE, null))) {
      node.first(caller("cluster_audit")).first(page("", "ab"));
      assertEquals(CSV, run(node, "usage --csv --from 2026-12-01").out());
      assertEquals(
          "GET /v1/usage?limit=200&from=2026-12-01&page_token=ab", requests(node).getLast());
      node.first(caller("cluster_audit"));
      assertEquals("acme\t7\t9\t1\tdeleted\n", run(node, "usage -o plain").out());
    }
  }

  @Test
  void withAccessOffACallerWithoutAKeyGetsItsOwnUsage() {
    try (FakeNode node = FakeNode.answering(200, USAGE)) {
      node.first(caller("cluster_audit").replace("enforce", "off")).first(401, "{}");
      assertEquals(CSV, run(node, "usage --csv").out());
    }
  }
}
