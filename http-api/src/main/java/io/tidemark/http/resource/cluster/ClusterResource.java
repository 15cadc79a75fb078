package io.tidemark.http.resource.cluster;

import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.QueryValue;
import io.swagger.v3.oas.annotations.tags.Tag;
import io.tidemark.access.Permission;
import io.tidemark.findings.Diagnosis;
import io.tidemark.findings.HttpsCertificate;
import io.tidemark.http.annotation.Cost;
import io.tidemark.http.annotation.RequiresPermission;
import io.tidemark.http.api.cluster.Busiest;
import io.tidemark.http.api.cluster.Busiest.TrafficGrouping;
import io.tidemark.http.api.cluster.Busiest.TrafficShare;
import io.tidemark.http.api.cluster.Cluster;
import io.tidemark.http.api.cluster.Findings;
import io.tidemark.http.api.cluster.Traffic;
import io.tidemark.http.edge.Exchange;
import io.tidemark.node.NodeServices;
import io.tidemark.node.cluster.peer.RecentTraffic;
import io.tidemark.node.cluster.peer.RecentTraffic.Share;
import io.tidemark.node.operate.traffic.VisibleTraffic;
import io.tidemark.node.service.request.Caller;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** {@code GET /v1/cluster}: the status, the findings and the traffic of the cluster. */
@Controller(consumes = MediaType.ALL, produces = MediaType.ALL)
@Tag(name = "Cluster")
final class ClusterResource {

  private final NodeServices node;
  private final InstantSource wall;
  private final HttpsCertificate https;

  ClusterResource(NodeServices node, InstantSource wall, HttpsCertificate https) {
    this.https = https;
    this.wall = wall;
    this.node = node;
  }

  /** Get the status of the cluster and its members. */
  @Get("/v1/cluster")
  @Cost(Cost.Size.SMALL)
  @RequiresPermission(Permission.MONITOR)
  Cluster getCluster() {
    return Cluster.of(node.overview());
  }

  /** Get what is wrong with the cluster and what to do about it. Needs no quorum. */
  @Get("/v1/cluster/findings")
  @Cost(Cost.Size.SMALL)
  @RequiresPermission(Permission.MONITOR)
  Findings getFindings(Exchange exchange) {
    return Diagnosis.of(node, https, wall, exchange.context().caller()).findings();
  }

  /** Get each node's counters of issued IDs and their latency. Needs no quorum. */
  @Get("/v1/cluster/traffic")
  @Cost(Cost.Size.SMALL)
  @RequiresPermission(Permission.MONITOR)
  Traffic getTraffic() {
    return Traffic.of(wall.instant(), node.traffic());
  }

  /**
   * List the busiest namespaces or API keys of the last minute. Needs no quorum.
   *
   * @param by what to group the requests for IDs by
   */
  @Get("/v1/cluster/traffic/busiest")
  @Cost(Cost.Size.SMALL)
  @RequiresPermission(value = Permission.MONITOR, or = Permission.READ)
  Busiest listBusiest(
      Exchange exchange, @QueryValue(defaultValue = "namespace") TrafficGrouping by) {
    Caller caller = exchange.context().caller();
    List<RecentTraffic> reports =
        node.traffic().stream().flatMap(each -> Stream.ofNullable(each.counts().recent())).toList();
    VisibleTraffic visible = new VisibleTraffic(reports, caller);
    return new Busiest(
        wall.instant(),
        reports.size(),
        switch (by) {
          case NAMESPACE -> visible.namespaces().stream().map(TrafficShare::ofNamespace).toList();
          case KEY -> described(caller, visible.principals());
        });
  }

  private List<TrafficShare> described(Caller caller, List<Share> principals) {
    Map<String, String> names =
        node.serving().access().names(caller, principals.stream().map(Share::name).toList());
    return principals.stream()
        .map(each -> TrafficShare.ofPrincipal(each, names.get(each.name())))
        .toList();
  }
}
