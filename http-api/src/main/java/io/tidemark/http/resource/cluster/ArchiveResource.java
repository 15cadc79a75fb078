package io.tidemark.http.resource.cluster;

import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Body;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.Post;
import io.swagger.v3.oas.annotations.tags.Tag;
import io.tidemark.access.Permission;
import io.tidemark.core.archive.ArchiveMode;
import io.tidemark.http.annotation.Cost;
import io.tidemark.http.annotation.Errors;
import io.tidemark.http.annotation.Idempotent;
import io.tidemark.http.annotation.RequiresPermission;
import io.tidemark.http.api.archive.ArchiveModeRequest;
import io.tidemark.http.api.archive.ArchiveReport;
import io.tidemark.http.api.archive.DisableArchiveRequest;
import io.tidemark.http.api.archive.EnableArchiveRequest;
import io.tidemark.http.edge.Exchange;
import io.tidemark.http.json.ApiNames;
import io.tidemark.http.resource.Services;
import io.tidemark.node.recovery.archive.admin.ArchiveService;
import io.tidemark.node.service.request.Problem.Code;
import org.jspecify.annotations.Nullable;

/** {@code /v1/cluster/archive}: the continuous archive. */
@Controller(value = "/v1/cluster/archive", consumes = MediaType.ALL, produces = MediaType.ALL)
@Tag(name = "Cluster")
final class ArchiveResource {
  private final Services services;

  ArchiveResource(Services services) {
    this.services = services;
  }

  /** Show the archive's mode, its lag and its last base backup. */
  @Get
  @Cost(Cost.Size.SMALL)
  @RequiresPermission(Permission.MONITOR)
  ArchiveReport getArchive() {
    return ArchiveReport.of(archive().status());
  }

  /**
   * Enable the archive. It stays in async mode until its first base backup is written, so repeat
   * the request until it is restorable in the requested mode.
   */
  @Post("/enable")
  @Idempotent
  @Cost(Cost.Size.SMALL)
  @RequiresPermission(Permission.OPERATE)
  @Errors({Code.UNKNOWN_FEATURE, Code.ARCHIVE_CONFLICT, Code.PRECONDITION_FAILED})
  ArchiveReport enableArchive(Exchange exchange, @Body EnableArchiveRequest request) {
    ArchiveMode mode = ApiNames.find(ArchiveMode.class, request.mode()).orElse(null);
    return ArchiveReport.of(archive().enable(exchange.context(), mode));
  }

  /** Change the archive's mode. Leaving sync mode is pending until the archive knows of it. */
  @Post("/mode")
  @Idempotent
  @Cost(Cost.Size.SMALL)
  @RequiresPermission(Permission.OPERATE)
  @Errors({Code.ARCHIVE_CONFLICT, Code.PRECONDITION_FAILED})
  ArchiveReport setArchiveMode(Exchange exchange, @Body ArchiveModeRequest request) {
    return change(
        exchange, ApiNames.find(ArchiveMode.class, request.mode()).orElseThrow(), request.force());
  }

  /**
   * Disable the archive, and keep its objects. The change is pending until the archive knows of it.
   */
  @Post("/disable")
  @Idempotent
  @Cost(Cost.Size.SMALL)
  @RequiresPermission(Permission.OPERATE)
  ArchiveReport disableArchive(Exchange exchange, @Body DisableArchiveRequest request) {
    return change(exchange, ArchiveMode.OFF, request.force());
  }

  private ArchiveReport change(Exchange exchange, ArchiveMode mode, @Nullable Boolean force) {
    return ArchiveReport.of(
        archive().setMode(exchange.context(), mode, Boolean.TRUE.equals(force)));
  }

  private ArchiveService archive() {
    return services.operating().archive();
  }
}
