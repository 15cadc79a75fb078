package io.tidemark.http.resource.cluster;

import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.swagger.v3.oas.annotations.tags.Tag;
import io.tidemark.access.Permission;
import io.tidemark.http.annotation.RequiresPermission;
import io.tidemark.http.api.cluster.Cluster;
import io.tidemark.http.edge.Exchange;
import io.tidemark.node.service.NodeServices;

/** {@code GET /v1/cluster}: the status of the cluster and its members. */
@Controller(consumes = MediaType.ALL, produces = MediaType.ALL)
@Tag(name = "Cluster")
final class ClusterResource {

  private final NodeServices node;

  ClusterResource(NodeServices node) {
    this.node = node;
  }

  /** Get the status of the cluster and its members. */
  @Get("/v1/cluster")
  @RequiresPermission(Permission.MONITOR)
  Cluster getCluster(Exchange exchange) {
    return Cluster.of(node.overview(exchange.context()));
  }
}
