package io.tidemark.http.resource;

import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Delete;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.PathVariable;
import io.tidemark.access.Permission;
import io.tidemark.http.edge.Exchange;
import io.tidemark.http.edge.RequestRunner;
import io.tidemark.http.edge.Requests;
import io.tidemark.http.edge.RequiresPermission;
import io.tidemark.http.edge.ResponseFactory;
import io.tidemark.http.problem.ApiErrorException;
import io.tidemark.node.service.EventScope;
import io.tidemark.node.service.Events;
import io.tidemark.node.service.Events.Checkpoint;
import io.tidemark.node.service.Events.Event;
import io.tidemark.node.service.Events.Missing;
import io.tidemark.node.service.Events.Page;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** {@code /v1/events}: the audit log. */
@Controller(value = "/v1/events", consumes = MediaType.ALL, produces = MediaType.ALL)
final class EventsResource {

  private static final int LIMIT_DEFAULT = 1_000;
  private static final String LINES = "application/x-ndjson";
  private static final String STREAM = "text/event-stream";

  /** The position to resume from. A browser sends it back when it reconnects. */
  private static final String LAST_EVENT = "Last-Event-ID";

  /** A header, because existing readers take every line of the body for an event or a gap. */
  private static final String SCOPE = "Tidemark-Scope";

  /** A stream is a series of long polls. The client reconnects each time and misses no events. */
  private static final Duration STREAM_WAIT = Duration.ofSeconds(30);

  private static final String RETRY_FIELD = "retry: 100\n\n";

  private final Services services;
  private final RequestRunner exchanges;
  private final ResponseFactory responses;

  EventsResource(Services services, RequestRunner exchanges, ResponseFactory responses) {
    this.services = services;
    this.exchanges = exchanges;
    this.responses = responses;
  }

  @Get
  @RequiresPermission(Permission.AUDIT)
  CompletionStage<HttpResponse<byte[]>> get(HttpRequest<?> request) {
    return exchanges.blocking(request, this::get);
  }

  private HttpResponse<byte[]> get(Exchange exchange) throws ApiErrorException {
    boolean stream = responses.negotiate(exchange, List.of(LINES, STREAM)).equals(STREAM);
    Optional<String> after = exchange.parameter("after");
    Optional<String> cursor =
        Optional.ofNullable(exchange.request().getHeaders().get(LAST_EVENT))
            .or(() -> after)
            .filter(text -> !text.isEmpty());
    Duration wait =
        Requests.wait(exchange, Events.WAIT_MAX).orElse(stream ? STREAM_WAIT : Duration.ZERO);
    int limit = Requests.pageSize(exchange, LIMIT_DEFAULT, Events.PAGE_MAX);
    Page page =
        responses.valueOrThrow(
            services.open().events().after(exchange.context(), cursor, limit, wait));
    return responses
        .text(
            exchange,
            (stream ? STREAM : LINES) + "; charset=utf-8",
            stream ? stream(page) : lines(page))
        .header(LAST_EVENT, page.last())
        .header(SCOPE, EventScope.of(exchange.context().caller()));
  }

  private static String lines(Page page) {
    StringBuilder text = new StringBuilder();
    page.missing().ifPresent(missing -> text.append(notice(missing)).append('\n'));
    page.events().forEach(event -> text.append(event.line()).append('\n'));
    return text.toString();
  }

  private static String stream(Page page) {
    StringBuilder text = new StringBuilder(RETRY_FIELD);
    page.missing()
        .ifPresent(
            missing ->
                text.append("event: ")
                    .append(missing.sort())
                    .append("\ndata: ")
                    .append(notice(missing))
                    .append("\n\n"));
    for (Event event : page.events()) {
      text.append("id: ").append(event.id());
      text.append("\ndata: ").append(event.line()).append("\n\n");
    }
    return text.append("id: ").append(page.last()).append("\n\n").toString();
  }

  /** Formats a notice of missing events. Event ids need no JSON escaping. */
  private static String notice(Missing missing) {
    return missing
        .common()
        .map(id -> ",\"common\":\"%s\"".formatted(id))
        .map(
            common ->
                "{\"%s\":{\"after\":\"%s\"%s}}".formatted(missing.sort(), missing.after(), common))
        .orElseGet(() -> "{\"%s\":{\"after\":\"%s\"}}".formatted(missing.sort(), missing.after()));
  }

  @Get("/persons/{name}")
  @RequiresPermission(Permission.AUDIT)
  CompletionStage<HttpResponse<byte[]>> person(HttpRequest<?> request, @PathVariable String name) {
    return exchanges.blocking(
        request,
        exchange -> {
          responses.negotiate(exchange, List.of(ResponseFactory.JSON));
          String principal =
              responses.valueOrThrow(services.open().events().person(exchange.context(), name));
          return responses.json(
              exchange,
              json -> {
                json.writeStringField("name", name);
                json.writeStringField("principal", principal);
              });
        });
  }

  @Delete("/persons/{name}")
  @RequiresPermission(Permission.ROOT)
  CompletionStage<HttpResponse<byte[]>> erase(HttpRequest<?> request, @PathVariable String name) {
    return exchanges.withBody(
        request,
        (exchange, body) -> {
          responses.negotiate(exchange, List.of(ResponseFactory.JSON));
          Requests.check(Requests.fields(body));
          boolean erased =
              responses.valueOrThrow(services.open().events().erase(exchange.context(), name));
          return responses.json(exchange, json -> json.writeBooleanField("erased", erased));
        });
  }

  @Get("/checkpoint")
  @RequiresPermission(Permission.AUDIT)
  CompletionStage<HttpResponse<byte[]>> checkpoint(HttpRequest<?> request) {
    return exchanges.blocking(
        request,
        exchange -> {
          responses.negotiate(exchange, List.of(ResponseFactory.JSON));
          Checkpoint checkpoint =
              responses.valueOrThrow(
                  services
                      .open()
                      .events()
                      .checkpoint(exchange.context(), exchange.parameter("event")));
          return responses.json(
              exchange,
              json -> {
                json.writeStringField("event", checkpoint.event());
                json.writeStringField("hash", checkpoint.hash());
                json.writeStringField("time", checkpoint.time().toString());
                json.writeStringField("signature", checkpoint.signature());
                json.writeStringField("scope", EventScope.of(exchange.context().caller()));
              });
        });
  }
}
