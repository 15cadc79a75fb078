package io.tidemark.http.resource.register;

import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Body;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.PathVariable;
import io.micronaut.http.annotation.Post;
import io.swagger.v3.oas.annotations.tags.Tag;
import io.tidemark.access.Permission;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.http.annotation.Cost;
import io.tidemark.http.annotation.Errors;
import io.tidemark.http.annotation.Idempotent;
import io.tidemark.http.annotation.RequiresPermission;
import io.tidemark.http.api.register.ImportRequest;
import io.tidemark.http.api.register.ImportResult;
import io.tidemark.http.edge.Exchange;
import io.tidemark.http.edge.Requests;
import io.tidemark.http.resource.Services;
import io.tidemark.node.ServiceSet;
import io.tidemark.node.register.imports.ImportService;
import io.tidemark.node.service.request.Problem.Code;
import io.tidemark.node.service.request.RequestContext;
import java.util.List;

/** Imports the documents of another system. */
@Controller(value = "/v1/namespaces", consumes = MediaType.ALL, produces = MediaType.ALL)
@Tag(name = "IDs")
final class ImportResource {

  private final Services services;

  ImportResource(Services services) {
    this.services = services;
  }

  /** Import documents that another system numbered. Atomic, and safe to repeat. */
  @Post("/{name}/documents/import")
  @Idempotent
  @Cost(Cost.Size.LARGE)
  @RequiresPermission(Permission.MANAGE)
  @Errors({
    Code.NAMESPACE_NOT_FOUND,
    Code.WRONG_KIND,
    Code.ID_INVALID,
    Code.IMPORT_CONFLICT,
    Code.LIMIT_REACHED,
    Code.STATE_FULL,
    Code.DISK_FULL,
    Code.BOOKS_CLOSED
  })
  ImportResult importDocuments(
      Exchange exchange, @PathVariable String name, @Body ImportRequest body) {
    return importBatch(services.open(), exchange.context(), Requests.namespace(name), body);
  }

  static ImportResult importBatch(
      ServiceSet node, RequestContext context, NamespaceName name, ImportRequest body) {
    boolean dryRun = Boolean.TRUE.equals(body.dryRun());

    List<ImportService.Row> rows =
        body.documents().stream().map(ImportRequest.ImportRow::toRow).toList();

    return ImportResult.of(
        node.imports().importDocuments(context, name, rows, dryRun, modeOf(body)), dryRun);
  }

  private static ImportService.Mode modeOf(ImportRequest body) {
    if (Boolean.TRUE.equals(body.overwrite())) {
      return ImportService.Mode.OVERWRITE;
    }
    return Boolean.TRUE.equals(body.update()) ? ImportService.Mode.UPDATE : ImportService.Mode.ADD;
  }
}
