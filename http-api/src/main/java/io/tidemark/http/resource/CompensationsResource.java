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

/** {@code /v1/compensations}: what undoes the steps of transactions elsewhere. */
@Controller(value = "/v1/compensations", consumes = MediaType.ALL, produces = MediaType.ALL)
final class CompensationsResource {

  private static final int LIMIT_DEFAULT = 100;
  private static final List<String> OFFERS = List.of(Answers.JSON);

  private final Services services;
  private final Exchanges exchanges;
  private final Answers answers;

  CompensationsResource(Services services, Exchanges exchanges, Answers answers) {
    this.services = services;
    this.exchanges = exchanges;
    this.answers = answers;
  }

  @Get
  @Needs(Permission.READ)
  CompletionStage<HttpResponse<byte[]>> list(HttpRequest<?> request) {
    return exchanges.blocking(
        request,
        exchange -> {
          answers.negotiated(exchange, OFFERS);
          int limit = Requests.pageSize(exchange, LIMIT_DEFAULT, Compensations.PAGE_MAX);
          Page page =
              answers.granted(
                  compensations()
                      .list(
                          exchange.context(),
                          phase(exchange).orElse(null),
                          exchange.parameter("transaction").orElse(null),
                          limit,
                          exchange.parameter("page_token")));
          return answers.json(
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
          answers.negotiated(exchange, OFFERS);
          Standing compensation = answers.granted(compensations().get(exchange.context(), id));
          return answers.json(exchange, json -> CompensationWriting.write(json, compensation));
        });
  }

  @Post("/{id}/retry")
  @Needs(Permission.MANAGE)
  CompletionStage<HttpResponse<byte[]>> retry(HttpRequest<?> request, @PathVariable String id) {
    return exchanges.withBody(
        request,
        (exchange, body) -> {
          answers.negotiated(exchange, OFFERS);
          Requests.check(Requests.fields(body));
          Standing compensation = answers.granted(compensations().retry(exchange.context(), id));
          return answers.json(exchange, json -> CompensationWriting.write(json, compensation));
        });
  }

  @Post("/{id}/dismiss")
  @Needs(Permission.MANAGE)
  CompletionStage<HttpResponse<byte[]>> dismiss(HttpRequest<?> request, @PathVariable String id) {
    return exchanges.withBody(
        request,
        (exchange, body) -> {
          answers.negotiated(exchange, OFFERS);
          String reason = TransactionBody.reason(body);
          Standing compensation =
              answers.granted(compensations().dismiss(exchange.context(), id, reason));
          return answers.json(exchange, json -> CompensationWriting.write(json, compensation));
        });
  }

  private Compensations compensations() throws RefusedException {
    return services.open().compensations();
  }
}
