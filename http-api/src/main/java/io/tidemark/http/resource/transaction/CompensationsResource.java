package io.tidemark.http.resource.transaction;

import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.PathVariable;
import io.micronaut.http.annotation.Post;
import io.tidemark.access.Permission;
import io.tidemark.http.edge.Exchange;
import io.tidemark.http.edge.RequestRunner;
import io.tidemark.http.edge.Requests;
import io.tidemark.http.edge.RequiresPermission;
import io.tidemark.http.edge.ResponseFactory;
import io.tidemark.http.problem.ApiError;
import io.tidemark.http.problem.ApiErrorException;
import io.tidemark.http.resource.Services;
import io.tidemark.node.service.Compensations;
import io.tidemark.node.service.Compensations.CompensationStatus;
import io.tidemark.node.service.Compensations.Page;
import io.tidemark.node.service.Compensations.Phase;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** {@code /v1/compensations}: the webhooks that undo a transaction's steps in other systems. */
@Controller(value = "/v1/compensations", consumes = MediaType.ALL, produces = MediaType.ALL)
final class CompensationsResource {

  private static final int LIMIT_DEFAULT = 100;
  private static final List<String> OFFERS = List.of(ResponseFactory.JSON);

  private final Services services;
  private final RequestRunner exchanges;
  private final ResponseFactory responses;

  CompensationsResource(Services services, RequestRunner exchanges, ResponseFactory responses) {
    this.services = services;
    this.exchanges = exchanges;
    this.responses = responses;
  }

  @Get
  @RequiresPermission(Permission.READ)
  CompletionStage<HttpResponse<byte[]>> list(HttpRequest<?> request) {
    return exchanges.blocking(
        request,
        exchange -> {
          responses.negotiate(exchange, OFFERS);
          int limit = Requests.pageSize(exchange, LIMIT_DEFAULT, Compensations.PAGE_MAX);
          Page page =
              responses.valueOrThrow(
                  compensations()
                      .list(
                          exchange.context(),
                          phase(exchange).orElse(null),
                          exchange.parameter("transaction").orElse(null),
                          limit,
                          exchange.parameter("page_token")));
          return responses.json(
              exchange,
              json -> {
                json.writeArrayFieldStart("compensations");
                for (CompensationStatus compensation : page.compensations()) {
                  json.writeStartObject();
                  CompensationJson.write(json, compensation);
                  json.writeEndObject();
                }
                json.writeEndArray();
                json.writeStringField("next_page_token", page.nextPageToken().orElse(null));
              });
        });
  }

  private static Optional<Phase> phase(Exchange exchange) throws ApiErrorException {
    Optional<String> word = exchange.parameter("state");
    Optional<Phase> phase = word.flatMap(text -> Requests.constant(Phase.class, text));
    if (word.isPresent() && phase.isEmpty()) {
      throw ApiError.invalid("state", "must be one of " + Requests.apiNames(Phase.class))
          .asException();
    }
    return phase;
  }

  @Get("/{id}")
  @RequiresPermission(value = Permission.READ, or = Permission.ISSUE)
  CompletionStage<HttpResponse<byte[]>> get(HttpRequest<?> request, @PathVariable String id) {
    return exchanges.blocking(
        request,
        exchange -> {
          responses.negotiate(exchange, OFFERS);
          CompensationStatus compensation =
              responses.valueOrThrow(compensations().get(exchange.context(), id));
          return responses.json(exchange, json -> CompensationJson.write(json, compensation));
        });
  }

  @Post("/{id}/retry")
  @RequiresPermission(Permission.MANAGE)
  CompletionStage<HttpResponse<byte[]>> retry(HttpRequest<?> request, @PathVariable String id) {
    return exchanges.withBody(
        request,
        (exchange, body) -> {
          responses.negotiate(exchange, OFFERS);
          Requests.check(Requests.fields(body));
          CompensationStatus compensation =
              responses.valueOrThrow(compensations().retry(exchange.context(), id));
          return responses.json(exchange, json -> CompensationJson.write(json, compensation));
        });
  }

  @Post("/{id}/dismiss")
  @RequiresPermission(Permission.MANAGE)
  CompletionStage<HttpResponse<byte[]>> dismiss(HttpRequest<?> request, @PathVariable String id) {
    return exchanges.withBody(
        request,
        (exchange, body) -> {
          responses.negotiate(exchange, OFFERS);
          String reason = TransactionBody.reason(body);
          CompensationStatus compensation =
              responses.valueOrThrow(compensations().dismiss(exchange.context(), id, reason));
          return responses.json(exchange, json -> CompensationJson.write(json, compensation));
        });
  }

  private Compensations compensations() throws ApiErrorException {
    return services.open().compensations();
  }
}
