package io.tidemark.http.resource.access;

import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.QueryValue;
import io.swagger.v3.oas.annotations.tags.Tag;
import io.tidemark.access.Permission;
import io.tidemark.http.annotation.Cost;
import io.tidemark.http.annotation.RequiresPermission;
import io.tidemark.http.api.access.NamedPrincipal;
import io.tidemark.http.api.access.PrincipalList;
import io.tidemark.http.edge.Exchange;
import io.tidemark.http.problem.HttpProblems;
import io.tidemark.http.resource.Services;
import java.util.List;

/** {@code GET /v1/principals}: the names behind the principals in documents and events. */
@Controller(consumes = MediaType.ALL, produces = MediaType.ALL)
@Tag(name = "Access")
final class PrincipalsResource {

  private static final int PRINCIPALS_MAX = 100;

  private final Services services;

  PrincipalsResource(Services services) {
    this.services = services;
  }

  /**
   * Get the names of principals. Any role gets its own name, and the permission {@code read} also
   * those of the tenant's keys.
   *
   * @param principal a principal, such as {@code key:4k2j9x0s7dq1mzbe}; repeat it for up to 100
   */
  @Get("/v1/principals")
  @Cost(Cost.Size.SMALL)
  @RequiresPermission(
      value = Permission.READ,
      or = {Permission.ISSUE, Permission.MONITOR, Permission.BACKUP, Permission.CONFIG_READ})
  PrincipalList getPrincipals(Exchange exchange, @QueryValue List<String> principal) {
    if (principal.size() > PRINCIPALS_MAX) {
      throw HttpProblems.invalid(
          "principal", "may be given at most %d times".formatted(PRINCIPALS_MAX));
    }
    return new PrincipalList(
        services.open().access().names(exchange.context().caller(), principal).entrySet().stream()
            .map(each -> new NamedPrincipal(each.getKey(), each.getValue()))
            .toList());
  }
}
