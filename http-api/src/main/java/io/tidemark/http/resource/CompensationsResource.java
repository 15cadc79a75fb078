package io.tidemark.http.resource;

import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.PathVariable;
import io.micronaut.http.annotation.Post;
import io.tidemark.access.Permission;
import io.tidemark.http.edge.Answers;
import io.tidemark.http.edge.Exchange;
import io.tidemark.http.edge.Exchanges;
import io.tidemark.http.edge.Needs;
import io.tidemark.http.edge.Refusal;
import io.tidemark.http.edge.RefusedException;
import io.tidemark.http.edge.Requests;
import io.tidemark.node.service.Compensations;
import io.tidemark.node.service.Compensations.Page;
import io.tidemark.node.service.Compensations.Phase;
import io.tidemark.node.service.Compensations.Standing;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** {@code /v1/compensations}: the webhooks that undo a transaction's steps in other systems. */
@Controller(value = "/v1/compensations", consumes = MediaType.ALL, produces = MediaType.ALL)
final class CompensationsResource {

  private static final int LIMIT_DEFAULT = 100;
  private static final List<String> OFFERS = List.of(Answers.JSON);

  private final Services services;
  private final Exchanges exchanges;
  private final Answers responses;

  CompensationsResource(Services services, Exchanges exchanges, Answers responses) {
    this.services = services;
    this.exchanges = exchanges;
    this.responses = responses;
  }

  @Get
  @Needs(Permission.READ)
  CompletionStage<HttpResponse<byte[]>> list(HttpRequest<?> request) {
    return exchanges.blocking(
        request,
        exchange -> {
          responses.negotiated(exchange, OFFERS);
          int limit = Requests.pageSize(exchange, LIMIT_DEFAULT, Compensations.PAGE_MAX);
          Page page =
              responses.granted(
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
                for (Standing compensation : page.compensations()) {
                  json.writeStartObject();
                  CompensationWriting.write(json, compensation);
                  json.writeEndObject();
                }
                json.writeEndArray();
                json.writeStringField("next_page_token", page.nextPageToken().orElse(null));
              });
        });
  }

  private static Optional<Phase> phase(Exchange exchange) throws RefusedException {
    Optional<String> word = exchange.parameter("state");
    Optional<Phase> phase = word.flatMap(text -> Requests.constant(Phase.class, text));
    if (word.isPresent() && phase.isEmpty()) {
      throw Refusal.invalid("state", "must be one of " + Requests.words(Phase.class)).asException();
    }
    return phase;
  }

  @Get("/{id}")
  @Needs(value = Permission.READ, or = Permission.ISSUE)
  CompletionStage<HttpResponse<byte[]>> get(HttpRequest<?> request, @PathVariable String id) {
    return exchanges.blocking(
        request,
        exchange -> {
          responses.negotiated(exchange, OFFERS);
          Standing compensation = responses.granted(compensations().get(exchange.context(), id));
          return responses.json(exchange, json -> CompensationWriting.write(json, compensation));
        });
  }

  @Post("/{id}/retry")
  @Needs(Permission.MANAGE)
  CompletionStage<HttpResponse<byte[]>> retry(HttpRequest<?> request, @PathVariable String id) {
    return exchanges.withBody(
        request,
        (exchange, body) -> {
          responses.negotiated(exchange, OFFERS);
          Requests.check(Requests.fields(body));
          Standing compensation = responses.granted(compensations().retry(exchange.context(), id));
          return responses.json(exchange, json -> CompensationWriting.write(json, compensation));
        });
  }

  @Post("/{id}/dismiss")
  @Needs(Permission.MANAGE)
  CompletionStage<HttpResponse<byte[]>> dismiss(HttpRequest<?> request, @PathVariable String id) {
    return exchanges.withBody(
        request,
        (exchange, body) -> {
          responses.negotiated(exchange, OFFERS);
          String reason = TransactionBody.reason(body);
          Standing compensation =
              responses.granted(compensations().dismiss(exchange.context(), id, reason));
          return responses.json(exchange, json -> CompensationWriting.write(json, compensation));
        });
  }

  private Compensations compensations() throws RefusedException {
    return services.open().compensations();
  }
}
