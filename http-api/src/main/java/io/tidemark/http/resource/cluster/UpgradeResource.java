package io.tidemark.http.resource.cluster;

import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.Post;
import io.swagger.v3.oas.annotations.tags.Tag;
import io.tidemark.access.Permission;
import io.tidemark.http.annotation.Cost;
import io.tidemark.http.annotation.Errors;
import io.tidemark.http.annotation.Idempotent;
import io.tidemark.http.annotation.Irreversible;
import io.tidemark.http.annotation.RequiresPermission;
import io.tidemark.http.api.cluster.FinishedUpgrade;
import io.tidemark.http.api.cluster.Upgrade;
import io.tidemark.http.edge.EmptyBody;
import io.tidemark.http.edge.Exchange;
import io.tidemark.http.resource.Services;
import io.tidemark.node.service.request.Problem.Code;

/** {@code /v1/cluster/upgrade}: shows and finishes an upgrade. */
@Controller(value = "/v1/cluster/upgrade", consumes = MediaType.ALL, produces = MediaType.ALL)
@Tag(name = "Cluster")
final class UpgradeResource {

  private final Services services;

  UpgradeResource(Services services) {
    this.services = services;
  }

  /** Show the feature level and each member's version. */
  @Get
  @Cost(Cost.Size.SMALL)
  @RequiresPermission(Permission.MONITOR)
  Upgrade getUpgrade() {
    return Upgrade.of(services.operating().upgrades().progress());
  }

  /** Finish an upgrade. This raises the feature level, after which a rollback is impossible. */
  @Post("/finish")
  @Idempotent
  @Cost(Cost.Size.SMALL)
  @RequiresPermission(Permission.OPERATE)
  @EmptyBody
  @Errors(Code.MEMBER_UNFIT)
  @Irreversible("a version that doesn't support this feature level can't run in the cluster")
  FinishedUpgrade finishUpgrade(Exchange exchange) {
    return FinishedUpgrade.of(services.operating().upgrades().finish(exchange.context()));
  }
}
