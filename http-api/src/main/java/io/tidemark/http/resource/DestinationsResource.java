package io.tidemark.http.resource;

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
import io.tidemark.http.edge.Answers;
import io.tidemark.http.edge.Exchange;
import io.tidemark.http.edge.Exchanges;
import io.tidemark.http.edge.Needs;
import io.tidemark.http.edge.RefusedException;
import io.tidemark.http.edge.Requests;
import io.tidemark.http.json.JsonFields;
import io.tidemark.node.service.Answer;
import io.tidemark.node.service.Destinations;
import io.tidemark.node.service.Destinations.Destination;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** {@code /v1/destinations}: the URLs that compensations may call. */
@Controller(value = "/v1/destinations", consumes = MediaType.ALL, produces = MediaType.ALL)
final class DestinationsResource {

  private static final List<String> OFFERS = List.of(Answers.JSON);

  private final Services services;
  private final Exchanges exchanges;
  private final Answers responses;

  DestinationsResource(Services services, Exchanges exchanges, Answers responses) {
    this.services = services;
    this.exchanges = exchanges;
    this.responses = responses;
  }

  @Get
  @Needs(Permission.AUDIT)
  CompletionStage<HttpResponse<byte[]>> list(HttpRequest<?> request) {
    return exchanges.blocking(
        request,
        exchange -> {
          responses.negotiated(exchange, OFFERS);
          List<Destination> all = responses.granted(destinations().all(exchange.context()));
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
  @Needs(Permission.ROOT)
  CompletionStage<HttpResponse<byte[]>> put(
      HttpRequest<?> request, @PathVariable String destination) {
    return exchanges.withBody(
        request,
        (exchange, body) -> {
          responses.negotiated(exchange, OFFERS);
          JsonFields fields = Requests.fields(body);
          String url = fields.text("url").orElse("");
          CompensationBody.checkUrl(fields, url);
          if (url.indexOf('?') >= 0) {
            fields.fault(
                "url", "must not have a query; a destination allows every URL" + " below its path");
          }
          Optional<String> secret = fields.text("secret");
          if (secret.filter(text -> !WebhookSecret.isSecret(text)).isPresent()) {
            fields.fault(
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
  @Needs(Permission.ROOT)
  CompletionStage<HttpResponse<byte[]>> rotate(
      HttpRequest<?> request, @PathVariable String destination) {
    return exchanges.withBody(
        request,
        (exchange, body) -> {
          responses.negotiated(exchange, OFFERS);
          Requests.check(Requests.fields(body));
          return respond(
              exchange, destinations().rotate(exchange.context(), Requests.namespace(destination)));
        });
  }

  @Delete("/{destination}")
  @Needs(Permission.ROOT)
  CompletionStage<HttpResponse<byte[]>> delete(
      HttpRequest<?> request, @PathVariable String destination) {
    return exchanges.blocking(
        request,
        exchange -> {
          responses.negotiated(exchange, OFFERS);
          NamespaceName deleted =
              responses.granted(
                  destinations().delete(exchange.context(), Requests.namespace(destination)));
          return responses.json(
              exchange,
              json -> {
                json.writeStringField("name", deleted.value());
                json.writeBooleanField("deleted", true);
              });
        });
  }

  private HttpResponse<byte[]> respond(Exchange exchange, Answer<Destinations.Put> result)
      throws RefusedException {
    Destinations.Put put = responses.granted(result);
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

  private Destinations destinations() throws RefusedException {
    return services.open().destinations();
  }
}
