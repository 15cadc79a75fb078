package io.tidemark.http.resource.cluster;

import static io.tidemark.core.limit.LimitCommand.SetLimits.UNCHANGED;
import static java.util.Objects.requireNonNullElse;

import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Body;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.Patch;
import io.swagger.v3.oas.annotations.tags.Tag;
import io.tidemark.access.Permission;
import io.tidemark.core.limit.LimitCommand;
import io.tidemark.http.annotation.Cost;
import io.tidemark.http.annotation.Idempotent;
import io.tidemark.http.annotation.RequiresPermission;
import io.tidemark.http.api.cluster.LimitsReport;
import io.tidemark.http.api.cluster.LimitsRequest;
import io.tidemark.http.edge.Exchange;
import io.tidemark.http.resource.Services;

/** {@code /v1/cluster/limits}: how far the history may grow. */
@Controller(value = "/v1/cluster/limits", consumes = MediaType.ALL, produces = MediaType.ALL)
@Tag(name = "Cluster")
final class LimitsResource {

  private final Services services;

  LimitsResource(Services services) {
    this.services = services;
  }

  /** Get the limits of documents, tenants and all other capped tables, and their use. */
  @Get
  @Cost(Cost.Size.SMALL)
  @RequiresPermission(Permission.MONITOR)
  LimitsReport getLimits() {
    return LimitsReport.of(services.open().limits().get());
  }

  /** Change the limits of documents, transactions or idempotency records. */
  @Patch
  @Idempotent
  @Cost(Cost.Size.SMALL)
  @RequiresPermission(Permission.OPERATE)
  LimitsReport setLimits(Exchange exchange, @Body LimitsRequest body) {
    LimitCommand.SetLimits change =
        new LimitCommand.SetLimits(
            requireNonNullElse(body.documents(), UNCHANGED),
            requireNonNullElse(body.transactions(), UNCHANGED),
            requireNonNullElse(body.idempotencyRecords(), UNCHANGED),
            Boolean.TRUE.equals(body.secondSpellings()));
    return LimitsReport.of(services.open().limits().set(exchange.context(), change));
  }
}
