package io.tidemark.http.resource.cluster;

import io.micronaut.http.HttpResponse;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.PathVariable;
import io.micronaut.http.annotation.Post;
import io.micronaut.http.annotation.QueryValue;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import io.tidemark.access.Permission;
import io.tidemark.core.value.NodeName;
import io.tidemark.http.annotation.Cost;
import io.tidemark.http.annotation.Errors;
import io.tidemark.http.annotation.Idempotent;
import io.tidemark.http.annotation.RequiresPermission;
import io.tidemark.http.api.cluster.Snapshot;
import io.tidemark.http.edge.EmptyBody;
import io.tidemark.http.edge.Exchange;
import io.tidemark.http.edge.Requests;
import io.tidemark.http.edge.ResponseFactory;
import io.tidemark.http.resource.Services;
import io.tidemark.node.recovery.backup.BackupService.Backup;
import io.tidemark.node.service.request.Problem.Code;
import java.util.List;

/**
 * {@code GET /v1/cluster/snapshot} downloads a snapshot of the whole state. {@code POST
 * /v1/cluster/members/{name}/snapshot} makes a member take a local one.
 */
@Controller(consumes = MediaType.ALL, produces = MediaType.ALL)
@Tag(name = "Cluster")
final class SnapshotResource {

  private final Services services;
  private final ResponseFactory responses;

  SnapshotResource(Services services, ResponseFactory responses) {
    this.services = services;
    this.responses = responses;
  }

  /**
   * Download a snapshot of the whole state. The snapshot contains the cluster's secret. An
   * encrypted cluster encrypts it with its master key.
   *
   * @param plaintext Whether an encrypted cluster sends the snapshot without encryption.
   */
  @Get(uri = "/v1/cluster/snapshot", headRoute = false)
  @Cost(Cost.Size.QUEUED)
  @RequiresPermission(Permission.BACKUP)
  @ApiResponse(
      responseCode = "200",
      content =
          @Content(
              mediaType = MediaType.APPLICATION_OCTET_STREAM,
              schema = @Schema(type = "string", format = "binary")))
  @Errors(Code.BACKUP_FAILED)
  HttpResponse<?> downloadSnapshot(
      Exchange exchange, @QueryValue(defaultValue = "false") boolean plaintext) {
    responses.negotiate(exchange, List.of(MediaType.APPLICATION_OCTET_STREAM));
    Backup backup = services.operating().backups().backup(exchange.context(), plaintext);
    return responses.file(exchange, backup.name(), backup.sizeBytes(), backup.content());
  }

  /** Make a member take a local snapshot. */
  @Post("/v1/cluster/members/{name}/snapshot")
  @Idempotent
  @Cost(Cost.Size.SMALL)
  @RequiresPermission(Permission.OPERATE)
  @EmptyBody
  @Errors({Code.MEMBER_NOT_FOUND, Code.SNAPSHOT_RUNNING, Code.SNAPSHOT_FAILED})
  Snapshot takeSnapshot(@PathVariable String name) {
    NodeName member = Requests.member(name);
    return Snapshot.of(services.operating().operations().takeSnapshot(member));
  }
}
