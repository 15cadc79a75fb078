package io.tidemark.http.resource.cluster;

import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Body;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Post;
import io.swagger.v3.oas.annotations.tags.Tag;
import io.tidemark.access.Permission;
import io.tidemark.core.value.NodeName;
import io.tidemark.http.annotation.Cost;
import io.tidemark.http.annotation.Errors;
import io.tidemark.http.annotation.Idempotent;
import io.tidemark.http.annotation.RequiresPermission;
import io.tidemark.http.api.cluster.CommittedEntry;
import io.tidemark.http.api.cluster.Transfer;
import io.tidemark.http.api.cluster.TransferRequest;
import io.tidemark.http.edge.EmptyBody;
import io.tidemark.http.edge.Exchange;
import io.tidemark.http.resource.Services;
import io.tidemark.node.service.request.Problem.Code;
import java.util.Optional;

/** {@code /v1/cluster}: no-op commits and leadership transfer. */
@Controller(value = "/v1/cluster", consumes = MediaType.ALL, produces = MediaType.ALL)
@Tag(name = "Cluster")
final class OperationsResource {

  private final Services services;

  OperationsResource(Services services) {
    this.services = services;
  }

  /** Commit a no-op log entry. */
  @Post("/commit")
  @Idempotent
  @Cost(Cost.Size.SMALL)
  @RequiresPermission(Permission.MONITOR)
  @EmptyBody
  CommittedEntry commitEntry(Exchange exchange) {
    return CommittedEntry.of(services.operating().operations().commit(exchange.context()));
  }

  /** Transfer leadership to another voter. */
  @Post("/transfer-leader")
  @Cost(Cost.Size.SMALL)
  @RequiresPermission(Permission.OPERATE)
  @Errors({Code.MEMBER_NOT_FOUND, Code.MEMBER_UNFIT})
  Transfer transferLeader(@Body TransferRequest body) {
    Optional<NodeName> to = Optional.ofNullable(body.to()).map(NodeName::new);
    return Transfer.of(services.operating().operations().transferLeadership(to));
  }
}
