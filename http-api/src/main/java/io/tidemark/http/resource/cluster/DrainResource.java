package io.tidemark.http.resource.cluster;

import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.PathVariable;
import io.micronaut.http.annotation.Post;
import io.tidemark.access.Permission;
import io.tidemark.core.value.NodeName;
import io.tidemark.http.edge.Exchange;
import io.tidemark.http.edge.RequestRunner;
import io.tidemark.http.edge.Requests;
import io.tidemark.http.edge.RequiresPermission;
import io.tidemark.http.edge.ResponseFactory;
import io.tidemark.http.json.JsonFields;
import io.tidemark.http.problem.ApiErrorException;
import io.tidemark.http.resource.Services;
import io.tidemark.node.service.ClusterOperations.DrainChange;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** {@code POST /v1/cluster/members/{name}/drain} and {@code undrain}. */
@Controller(
    value = "/v1/cluster/members/{name}",
    consumes = MediaType.ALL,
    produces = MediaType.ALL)
final class DrainResource {

  private final Services services;
  private final RequestRunner exchanges;
  private final ResponseFactory responses;

  DrainResource(Services services, RequestRunner exchanges, ResponseFactory responses) {
    this.services = services;
    this.exchanges = exchanges;
    this.responses = responses;
  }

  @Post("/drain")
  @RequiresPermission(Permission.OPERATE)
  CompletionStage<HttpResponse<byte[]>> drain(HttpRequest<?> request, @PathVariable String name) {
    return exchanges.withBody(request, (exchange, body) -> change(exchange, name, true, body));
  }

  @Post("/undrain")
  @RequiresPermission(Permission.OPERATE)
  CompletionStage<HttpResponse<byte[]>> undrain(HttpRequest<?> request, @PathVariable String name) {
    return exchanges.withBody(request, (exchange, body) -> change(exchange, name, false, body));
  }

  private HttpResponse<byte[]> change(Exchange exchange, String name, boolean drained, byte[] body)
      throws ApiErrorException {
    responses.negotiate(exchange, List.of(ResponseFactory.JSON));
    NodeName member = Requests.member(name);
    JsonFields fields = Requests.fields(body);
    boolean force = drained && fields.flag("force");
    Requests.check(fields);
    DrainChange change =
        responses.valueOrThrow(
            services.open().operations().drain(exchange.context(), member, drained, force));
    return responses.json(
        exchange,
        json -> {
          json.writeStringField("node", change.member().value());
          json.writeBooleanField("draining", change.drained());
          json.writeStringField("leader", change.leader() == null ? null : change.leader().value());
          json.writeStringField("detail", change.detail().isEmpty() ? null : change.detail());
        });
  }
}
