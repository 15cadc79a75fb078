package io.tidemark.http.resource.cluster;

import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Controller;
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
import io.tidemark.node.service.ClusterOperations.Commit;
import io.tidemark.node.service.ClusterOperations.Transfer;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** {@code /v1/cluster}: no-op commits and leadership transfer. */
@Controller(value = "/v1/cluster", consumes = MediaType.ALL, produces = MediaType.ALL)
final class OperationsResource {

  private static final List<String> OFFERS = List.of(ResponseFactory.JSON);

  private final Services services;
  private final RequestRunner exchanges;
  private final ResponseFactory responses;

  OperationsResource(Services services, RequestRunner exchanges, ResponseFactory responses) {
    this.services = services;
    this.exchanges = exchanges;
    this.responses = responses;
  }

  @Post("/commit")
  @RequiresPermission(Permission.MONITOR)
  CompletionStage<HttpResponse<byte[]>> commit(HttpRequest<?> request) {
    return exchanges.withBody(request, (exchange, body) -> commit(exchange, body));
  }

  private HttpResponse<byte[]> commit(Exchange exchange, byte[] body) throws ApiErrorException {
    responses.negotiate(exchange, OFFERS);
    Requests.check(Requests.fields(body));
    Commit commit = responses.valueOrThrow(services.open().operations().commit(exchange.context()));
    return responses.json(
        exchange,
        json -> {
          json.writeNumberField("term", commit.position().term());
          json.writeNumberField("index", commit.position().index());
          json.writeStringField("leader", valueOf(commit.leader()));
          json.writeNumberField(
              "millis", BigDecimal.valueOf(commit.nanos(), 6).setScale(3, RoundingMode.HALF_UP));
        });
  }

  @Post("/transfer-leader")
  @RequiresPermission(Permission.OPERATE)
  CompletionStage<HttpResponse<byte[]>> transferLeader(HttpRequest<?> request) {
    return exchanges.withBody(request, (exchange, body) -> transferLeader(exchange, body));
  }

  private HttpResponse<byte[]> transferLeader(Exchange exchange, byte[] body)
      throws ApiErrorException {
    responses.negotiate(exchange, OFFERS);
    JsonFields fields = Requests.fields(body);
    Optional<String> to = fields.text("to");
    if (to.isPresent() && !NodeName.isValid(to.get())) {
      fields.addError("to", "is not the name of a node");
    }
    Requests.check(fields);
    Transfer transfer =
        responses.valueOrThrow(
            services
                .open()
                .operations()
                .transferLeadership(exchange.context(), to.map(NodeName::new)));
    return responses.json(
        exchange,
        json -> {
          json.writeStringField("from", valueOf(transfer.from()));
          json.writeStringField("leader", transfer.leader().value());
        });
  }

  private static @Nullable String valueOf(@Nullable NodeName name) {
    return name == null ? null : name.value();
  }
}
