package io.tidemark.findings;

import io.tidemark.core.value.TenantId;
import io.tidemark.http.api.cluster.Findings.Severity;
import io.tidemark.node.operate.TenantReport;
import io.tidemark.node.operate.TenantReport.KeyExpiry;
import io.tidemark.node.operate.TenantReport.QuotaUse;
import io.tidemark.node.operate.meter.TenantMeters;
import io.tidemark.node.service.request.Caller;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.Predicate;

/** Warns of API keys that expire soon, and of quotas that are nearly used up. */
final class TenantFindings {

  private static final Duration KEY_NOTICE = Duration.ofDays(7);
  private static final double QUOTA_SHARE_MAX = 0.9;

  /** Each check reports its most urgent findings, as many as the gauges have series. */
  private static final int FINDINGS_MAX = TenantMeters.SERIES_MAX;

  private TenantFindings() {}

  static void add(FindingList found, TenantReport report, Caller caller, Instant now) {
    Predicate<TenantId> visible =
        tenant -> tenant.equals(caller.tenant()) || caller.monitorsAllTenants();
    List<KeyExpiry> keys =
        report.keys().stream().filter(key -> key.end().isBefore(now.plus(KEY_NOTICE))).toList();
    keys.stream()
        .filter(key -> visible.test(key.tenant()))
        .limit(FINDINGS_MAX)
        .forEach(key -> addKey(found, key, caller));
    if (!keys.stream().map(KeyExpiry::tenant).allMatch(visible)) {
      addUnnamed(found, "keys", "An API key of another tenant expires soon");
    }
    List<QuotaUse> quotas =
        report.quotas().stream().filter(use -> use.share() > QUOTA_SHARE_MAX).toList();
    quotas.stream()
        .filter(use -> visible.test(use.tenant()))
        .limit(FINDINGS_MAX)
        .forEach(use -> addQuota(found, use, caller));
    if (!quotas.stream().map(QuotaUse::tenant).allMatch(visible)) {
      addUnnamed(found, "quotas", "Another tenant has nearly used up a quota");
    }
  }

  private static void addUnnamed(FindingList found, String check, String message) {
    found.add(
        Severity.WARNING,
        check,
        null,
        message,
        Remedy.run("For its name, use a key with the role monitor", "tidemark cluster findings"));
  }

  private static void addKey(FindingList found, KeyExpiry key, Caller caller) {
    Subject subject = Subject.tenant(caller, key.tenant(), "");
    found.addAbout(
        subject,
        Severity.WARNING,
        Condition.KEY_ENDS,
        "An API key%s expires at %s"
            .formatted(subject.ofTenant(), key.end().truncatedTo(ChronoUnit.SECONDS)),
        found.needingQuorum(
            "Give its users a new key, and then revoke it. To find it",
            "tidemark key list" + subject.tenantOption()));
  }

  private static void addQuota(FindingList found, QuotaUse use, Caller caller) {
    found.addAbout(
        Subject.tenant(caller, use.tenant(), use.quota().word()),
        Severity.WARNING,
        Condition.QUOTA,
        "Tenant %s has used %d of its quota of %d (%s)"
            .formatted(use.tenant(), use.used(), use.max(), use.quota().word()),
        found.needingQuorum(
            "If it needs more, raise the quota with 'tidemark tenant put'. To see its quotas",
            "tidemark tenant get " + use.tenant()));
  }
}
