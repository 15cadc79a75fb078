package io.tidemark.http.resource.transaction;

import com.fasterxml.jackson.core.JsonGenerator;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.HttpStatus;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Delete;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.PathVariable;
import io.micronaut.http.annotation.Post;
import io.micronaut.http.annotation.Put;
import io.tidemark.access.Permission;
import io.tidemark.core.compensation.WebhookSecret;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.http.edge.Exchange;
import io.tidemark.http.edge.RequestRunner;
import io.tidemark.http.edge.Requests;
import io.tidemark.http.edge.RequiresPermission;
import io.tidemark.http.edge.ResponseFactory;
import io.tidemark.http.json.JsonFields;
import io.tidemark.http.problem.ApiErrorException;
import io.tidemark.http.resource.Services;
import io.tidemark.node.service.Destinations;
import io.tidemark.node.service.Destinations.Destination;
import io.tidemark.node.service.request.Result;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** {@code /v1/destinations}: the URLs that compensations may call. */
@Controller(value = "/v1/destinations", consumes = MediaType.ALL, produces = MediaType.ALL)
final class DestinationsResource {

  private static final List<String> OFFERS = List.of(ResponseFactory.JSON);

  private final Services services;
  private final RequestRunner exchanges;
  private final ResponseFactory responses;

  DestinationsResource(Services services, RequestRunner exchanges, ResponseFactory responses) {
    this.services = services;
    this.exchanges = exchanges;
    this.responses = responses;
  }

  @Get
  @RequiresPermission(Permission.AUDIT)
  CompletionStage<HttpResponse<byte[]>> list(HttpRequest<?> request) {
    return exchanges.blocking(
        request,
        exchange -> {
          responses.negotiate(exchange, OFFERS);
          List<Destination> all = responses.valueOrThrow(destinations().all(exchange.context()));
          return responses.json(
              exchange,
              json -> {
                json.writeArrayFieldStart("destinations");
                for (Destination destination : all) {
                  json.writeStartObject();
                  write(json, destination);
                  json.writeEndObject();
                }
                json.writeEndArray();
              });
        });
  }

  /**
   * Creates or updates a destination. An existing signing secret is kept unless the body has one.
   */
  @Put("/{destination}")
  @RequiresPermission(Permission.ROOT)
  CompletionStage<HttpResponse<byte[]>> put(
      HttpRequest<?> request, @PathVariable String destination) {
    return exchanges.withBody(
        request,
        (exchange, body) -> {
          responses.negotiate(exchange, OFFERS);
          JsonFields fields = Requests.fields(body);
          String url = fields.text("url").orElse("");
          CompensationBody.checkUrl(fields, url);
          if (url.indexOf('?') >= 0) {
            fields.addError(
                "url", "must not have a query; a destination allows every URL" + " below its path");
          }
          Optional<String> secret = fields.text("secret");
          if (secret.filter(text -> !WebhookSecret.isSecret(text)).isPresent()) {
            fields.addError(
                "secret",
                "must be whsec_ and %d to %d bytes in Base64; omit it to have one generated"
                    .formatted(WebhookSecret.BYTES_MIN, WebhookSecret.BYTES_MAX));
          }
          Requests.check(fields);
          return respond(
              exchange,
              destinations()
                  .put(
                      exchange.context(),
                      Requests.namespace(destination),
                      url,
                      secret.map(WebhookSecret::new)));
        });
  }

  @Post("/{destination}/rotate")
  @RequiresPermission(Permission.ROOT)
  CompletionStage<HttpResponse<byte[]>> rotate(
      HttpRequest<?> request, @PathVariable String destination) {
    return exchanges.withBody(
        request,
        (exchange, body) -> {
          responses.negotiate(exchange, OFFERS);
          Requests.check(Requests.fields(body));
          return respond(
              exchange, destinations().rotate(exchange.context(), Requests.namespace(destination)));
        });
  }

  @Delete("/{destination}")
  @RequiresPermission(Permission.ROOT)
  CompletionStage<HttpResponse<byte[]>> delete(
      HttpRequest<?> request, @PathVariable String destination) {
    return exchanges.blocking(
        request,
        exchange -> {
          responses.negotiate(exchange, OFFERS);
          NamespaceName deleted =
              responses.valueOrThrow(
                  destinations().delete(exchange.context(), Requests.namespace(destination)));
          return responses.json(
              exchange,
              json -> {
                json.writeStringField("name", deleted.value());
                json.writeBooleanField("deleted", true);
              });
        });
  }

  private HttpResponse<byte[]> respond(Exchange exchange, Result<Destinations.Put> result)
      throws ApiErrorException {
    Destinations.Put put = responses.valueOrThrow(result);
    return responses.json(
        exchange,
        put.created() ? HttpStatus.CREATED : HttpStatus.OK,
        json -> {
          write(json, put.destination());
          if (put.secret().isPresent()) {
            json.writeStringField("secret", put.secret().get().text());
          }
        });
  }

  private static void write(JsonGenerator json, Destination destination) throws IOException {
    json.writeStringField("name", destination.name().value());
    json.writeStringField("url", destination.url());
    json.writeStringField("changed_at", destination.changed().toString());
    json.writeStringField(
        "former_secret_until", destination.formerSignsUntil().map(Instant::toString).orElse(null));
  }

  private Destinations destinations() throws ApiErrorException {
    return services.open().destinations();
  }
}
