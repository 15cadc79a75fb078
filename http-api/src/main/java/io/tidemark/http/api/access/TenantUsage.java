package io.tidemark.http.api.access;

import io.swagger.v3.oas.annotations.media.Schema;
import io.tidemark.core.tenant.DailyUsage;
import io.tidemark.http.json.ApiNames;
import io.tidemark.http.json.LongAsString;
import io.tidemark.node.tenant.TenantService;
import io.tidemark.node.tenant.TenantState;
import io.tidemark.node.tenant.TenantStatus;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * What a tenant has added to the register in the last 100 days. Retries don't count.
 *
 * @param tenant the tenant name
 * @param state whether the tenant is served
 * @param limits the tenant's quotas
 * @param days the days on which it used anything, oldest first
 */
public record TenantUsage(
    String tenant,
    @Schema(oneOf = TenantState.class) String state,
    TenantQuotas limits,
    List<Day> days) {

  /**
   * The usage of one day.
   *
   * @param date the day in UTC, such as 2026-12-31
   * @param documents new documents, by ref, by idempotency key in a gapless sequence, or by commit
   * @param imported imported documents
   * @param transactions opened transactions
   */
  @Schema(name = "DailyUsage")
  public record Day(
      String date,
      @LongAsString long documents,
      @LongAsString long imported,
      @LongAsString long transactions) {}

  /** Converts the node's result, with only the wanted days. */
  public static TenantUsage of(TenantService.Usage usage, Predicate<LocalDate> wanted) {
    TenantStatus tenant = usage.tenant();
    List<Day> days = new ArrayList<>();
    for (DailyUsage used : usage.days()) {
      LocalDate date = LocalDate.ofEpochDay(used.day());
      if (wanted.test(date)) {
        days.add(new Day(date.toString(), used.documents(), used.imported(), used.transactions()));
      }
    }
    return new TenantUsage(
        tenant.name().value(),
        ApiNames.of(tenant.state()),
        TenantQuotas.of(tenant.record().limits()),
        days);
  }
}
