package io.tidemark.http.resource.cluster;

import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.PathVariable;
import io.micronaut.http.annotation.Post;
import io.tidemark.access.Permission;
import io.tidemark.core.value.NodeName;
import io.tidemark.http.edge.Exchange;
import io.tidemark.http.edge.RequestRunner;
import io.tidemark.http.edge.Requests;
import io.tidemark.http.edge.RequiresPermission;
import io.tidemark.http.edge.ResponseFactory;
import io.tidemark.http.problem.ApiErrorException;
import io.tidemark.http.resource.Services;
import io.tidemark.node.service.Backups.Backup;
import io.tidemark.node.service.ClusterOperations.Snapshot;
import java.util.List;
import java.util.concurrent.CompletionStage;

/**
 * {@code GET /v1/cluster/snapshot} downloads a snapshot of the whole state. {@code POST
 * /v1/cluster/members/{name}/snapshot} makes a member take a local one.
 */
@Controller(consumes = MediaType.ALL, produces = MediaType.ALL)
final class SnapshotResource {

  private final Services services;
  private final RequestRunner exchanges;
  private final ResponseFactory responses;

  SnapshotResource(Services services, RequestRunner exchanges, ResponseFactory responses) {
    this.services = services;
    this.exchanges = exchanges;
    this.responses = responses;
  }

  @Get(uri = "/v1/cluster/snapshot", headRoute = false)
  @RequiresPermission(Permission.BACKUP)
  CompletionStage<HttpResponse<?>> snapshot(HttpRequest<?> request) {
    return exchanges.streamed(
        request,
        exchange -> {
          responses.negotiate(exchange, List.of(MediaType.APPLICATION_OCTET_STREAM));
          Backup backup =
              responses.valueOrThrow(services.open().backups().backup(exchange.context()));
          return responses.file(
              exchange, backup.name(), backup.summary().sizeBytes(), backup.content());
        });
  }

  @Post("/v1/cluster/members/{name}/snapshot")
  @RequiresPermission(Permission.OPERATE)
  CompletionStage<HttpResponse<byte[]>> take(HttpRequest<?> request, @PathVariable String name) {
    return exchanges.withBody(request, (exchange, body) -> take(exchange, name, body));
  }

  private HttpResponse<byte[]> take(Exchange exchange, String name, byte[] body)
      throws ApiErrorException {
    responses.negotiate(exchange, List.of(ResponseFactory.JSON));
    NodeName member = Requests.member(name);
    Requests.check(Requests.fields(body));
    Snapshot snapshot =
        responses.valueOrThrow(
            services.open().operations().takeSnapshot(exchange.context(), member));
    return responses.json(
        exchange,
        json -> {
          json.writeStringField("node", snapshot.member().value());
          json.writeBooleanField("taken", snapshot.taken());
          json.writeNumberField("term", snapshot.end().term());
          json.writeNumberField("index", snapshot.end().index());
          json.writeNumberField("size_bytes", snapshot.sizeBytes());
          json.writeNumberField("millis", snapshot.tookMillis());
        });
  }
}
