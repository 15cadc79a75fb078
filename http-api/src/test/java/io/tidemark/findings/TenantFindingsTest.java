package io.tidemark.findings;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.tidemark.access.Grant;
import io.tidemark.access.Grants;
import io.tidemark.access.Principal;
import io.tidemark.access.Role;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.operate.TenantReport;
import io.tidemark.node.operate.TenantReport.KeyExpiry;
import io.tidemark.node.operate.TenantReport.Quota;
import io.tidemark.node.operate.TenantReport.QuotaUse;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.IdQuota;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class TenantFindingsTest {

  private static final Caller MONITOR =
      new Caller(
          new Principal("monitor"),
          TenantId.DEFAULT,
          new Grants(List.of(new Grant(Role.MONITOR))),
          false,
          "",
          "",
          IdQuota.UNLIMITED);

  @Test
  void onlyKeysAndQuotasNearTheirEndAreReported() {
    assertEquals(
        List.of(
            List.of(
                "An API key of tenant bakery expires at 2026-01-03T00:00:00Z",
                "tidemark key list --tenant bakery"),
            List.of(
                "Tenant bakery has used 91 of its quota of 100 (ids_per_day)",
                "tidemark tenant get bakery")),
        shownTo(MONITOR));
  }

  @Test
  void withoutAKeyOtherTenantsAreNotNamed() {
    assertEquals(
        List.of(
            List.of("An API key of another tenant expires soon", "tidemark cluster findings"),
            List.of("Another tenant has nearly used up a quota", "tidemark cluster findings")),
        shownTo(Caller.ANYONE));
  }

  @Test
  void theMonitorOfOneTenantIsNotToldOfAnother() {
    assertEquals(shownTo(Caller.ANYONE), shownTo(MONITOR.in(new TenantId("shop"))));
  }

  @Test
  void asManyTenantsAreReportedAsTheGaugesCover() {
    List<TenantId> tenants = IntStream.range(0, 201).mapToObj(i -> new TenantId("t" + i)).toList();
    TenantReport report =
        new TenantReport(
            tenants.stream().map(each -> new QuotaUse(each, Quota.NAMESPACES, 10, 10)).toList(),
            tenants.stream().map(each -> new KeyExpiry(each, Instant.EPOCH)).toList());
    FindingList found = new FindingList(true);

    TenantFindings.add(found, report, MONITOR, Instant.EPOCH);

    for (String check : List.of("keys", "quotas")) {
      assertEquals(
          200,
          found.toFindings().findings().stream().filter(each -> each.check().equals(check)).count(),
          check);
    }
  }

  /** Returns each finding's message and command. */
  private static List<List<String>> shownTo(Caller caller) {
    TenantId bakery = new TenantId("bakery");
    TenantReport report =
        new TenantReport(
            List.of(
                new QuotaUse(bakery, Quota.IDS_PER_DAY, 91, 100),
                new QuotaUse(bakery, Quota.NAMESPACES, 9, 10)),
            List.of(
                new KeyExpiry(bakery, Instant.parse("2026-01-03T00:00:00Z")),
                new KeyExpiry(TenantId.DEFAULT, Instant.parse("2026-01-09T00:00:00Z"))));
    FindingList found = new FindingList(true);

    TenantFindings.add(found, report, caller, Instant.parse("2026-01-01T00:00:00Z"));

    return found.toFindings().findings().stream()
        .map(each -> List.of(each.message(), String.valueOf(each.command())))
        .toList();
  }
}
