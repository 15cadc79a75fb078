package io.tidemark.http.resource.cluster;

import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.swagger.v3.oas.annotations.tags.Tag;
import io.tidemark.access.Permission;
import io.tidemark.findings.Diagnosis;
import io.tidemark.findings.HttpsCertificate;
import io.tidemark.http.annotation.Cost;
import io.tidemark.http.annotation.RequiresPermission;
import io.tidemark.http.api.cluster.Cluster;
import io.tidemark.http.api.cluster.EncryptionStatus;
import io.tidemark.http.api.cluster.Findings;
import io.tidemark.http.api.cluster.Traffic;
import io.tidemark.http.edge.Exchange;
import io.tidemark.node.NodeServices;
import io.tidemark.node.operate.ClusterObservation.Overview;
import io.tidemark.node.operate.StateReport;
import io.tidemark.node.recovery.archive.admin.ArchiveService;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.service.request.RequestContext;
import java.time.InstantSource;
import java.util.Optional;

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
    RequestContext context = exchange.context();
    Overview overview = node.overview();
    Diagnosis diagnosis =
        new Diagnosis(Cluster.of(overview), https.end().orElse(null), wall.instant());
    diagnosis.checkNodes(overview, node.traffic());
    Optional<StateReport> state = node.stateReport();
    state.ifPresent(report -> diagnosis.checkState(report, context.caller()));
    if (diagnosis.hasQuorum()) {
      try {
        diagnosis.checkRollback(node.serving().archive().history());
        ArchiveService archive = node.serving().archive();
        diagnosis.checkArchive(archive.appliedStatus(), archive.isConfigured());
        if (state.filter(StateReport::encrypted).isPresent()) {
          diagnosis.checkEncryption(EncryptionStatus.of(node.serving().encryption().status()));
        }
      } catch (ProblemException _) {
        // The quorum was just lost, or the node is stopping. The other findings still hold.
      }
    }
    return diagnosis.findings();
  }

  /** Get each node's counters of issued IDs and their latency. Needs no quorum. */
  @Get("/v1/cluster/traffic")
  @Cost(Cost.Size.SMALL)
  @RequiresPermission(Permission.MONITOR)
  Traffic getTraffic() {
    return Traffic.of(wall.instant(), node.traffic());
  }
}
