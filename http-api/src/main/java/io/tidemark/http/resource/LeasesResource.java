package io.tidemark.http.resource;

import com.fasterxml.jackson.core.JsonGenerator;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Delete;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.PathVariable;
import io.micronaut.http.annotation.Put;
import io.tidemark.access.Permission;
import io.tidemark.core.lease.LeaseCommand;
import io.tidemark.core.lease.PoolRecord;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.http.edge.Exchange;
import io.tidemark.http.edge.RequestRunner;
import io.tidemark.http.edge.Requests;
import io.tidemark.http.edge.RequiresPermission;
import io.tidemark.http.edge.ResponseFactory;
import io.tidemark.http.json.JsonFields;
import io.tidemark.http.problem.ApiError;
import io.tidemark.http.problem.ApiErrorException;
import io.tidemark.node.service.Leases;
import io.tidemark.node.service.Leases.Held;
import io.tidemark.node.service.Leases.WorkerNumber;
import io.tidemark.node.service.request.Problem;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** {@code /v1/leases} and {@code /v1/worker-pools}: leases on names and on worker numbers. */
@Controller(consumes = MediaType.ALL, produces = MediaType.ALL)
final class LeasesResource {

  private static final Duration TTL_DEFAULT = Duration.ofSeconds(30);
  private static final Duration POOL_TTL_DEFAULT = Duration.ofSeconds(60);
  private static final int BITS_DEFAULT = 10;
  private static final String POOLS = "/v1/worker-pools/";
  private static final String OF_POOL = "/leases/";
  private static final List<String> OFFERS = List.of(ResponseFactory.JSON);

  private final Services services;
  private final RequestRunner exchanges;
  private final ResponseFactory responses;

  LeasesResource(Services services, RequestRunner exchanges, ResponseFactory responses) {
    this.services = services;
    this.exchanges = exchanges;
    this.responses = responses;
  }

  /**
   * Returns the holder. With {@code wait}, blocks until the holder of {@code token} loses the
   * lease.
   */
  @Get("/v1/leases/{name}")
  @RequiresPermission(Permission.ISSUE)
  CompletionStage<HttpResponse<byte[]>> get(HttpRequest<?> request, @PathVariable String name) {
    return exchanges.blocking(
        request,
        exchange -> {
          responses.negotiate(exchange, OFFERS);
          NamespaceName lease = Requests.namespace(name);
          Optional<Duration> wait = Requests.wait(exchange, Leases.WAIT_MAX);
          Held held =
              responses
                  .valueOrThrow(
                      wait.isPresent()
                          ? leases().watch(exchange.context(), lease, token(exchange), wait.get())
                          : leases().holder(exchange.context(), lease))
                  .orElseThrow(
                      () ->
                          ApiError.of(
                                  Problem.refused(
                                      Problem.Code.LEASE_NOT_FOUND,
                                      "nobody holds lease %s".formatted(name)))
                              .asException());
          return responses.json(exchange, json -> write(json, held));
        });
  }

  @Put("/v1/leases/{name}")
  @RequiresPermission(Permission.ISSUE)
  CompletionStage<HttpResponse<byte[]>> acquire(HttpRequest<?> request, @PathVariable String name) {
    return exchanges.withBody(
        request,
        (exchange, body) -> {
          responses.negotiate(exchange, OFFERS);
          JsonFields fields = Requests.fields(body);
          String holder = fields.text("holder").orElse("");
          checkHolder(fields, "holder", holder);
          Duration ttl = ttl(fields, TTL_DEFAULT);
          Requests.check(fields);
          Held held =
              responses.valueOrThrow(
                  leases().acquire(exchange.context(), Requests.namespace(name), holder, ttl));
          return responses.json(exchange, json -> write(json, held));
        });
  }

  @Delete("/v1/leases/{name}")
  @RequiresPermission(Permission.ISSUE)
  CompletionStage<HttpResponse<byte[]>> release(HttpRequest<?> request, @PathVariable String name) {
    return exchanges.withBody(
        request,
        (exchange, body) -> {
          responses.negotiate(exchange, OFFERS);
          JsonFields fields = Requests.fields(body);
          Optional<String> inQuery = exchange.parameter("token");
          inQuery.ifPresent(text -> fields.addText("token", text));
          if (!fields.has("token")) {
            fields.addError("token", "is required: the holder's fencing token");
          }
          long token = fields.wideInteger("token", 0);
          Requests.check(fields);
          boolean released =
              responses.valueOrThrow(
                  leases().release(exchange.context(), Requests.namespace(name), token));
          return responses.json(exchange, json -> json.writeBooleanField("released", released));
        });
  }

  @Put(POOLS + "{name}" + OF_POOL + "{holder}")
  @RequiresPermission(Permission.ISSUE)
  CompletionStage<HttpResponse<byte[]>> claim(HttpRequest<?> request, @PathVariable String name) {
    // Read the raw path, because Micronaut decodes a plus as a space, as in form data.
    String path = request.getUri().getPath();
    String holder = path.substring(path.indexOf(OF_POOL, POOLS.length() + 1) + OF_POOL.length());
    return exchanges.withBody(
        request,
        (exchange, body) -> {
          responses.negotiate(exchange, OFFERS);
          JsonFields fields = Requests.fields(body);
          int bits = (int) fields.integer("bits", 1, PoolRecord.BITS_MAX).orElse(BITS_DEFAULT);
          Duration ttl = ttl(fields, POOL_TTL_DEFAULT);
          checkHolder(fields, "holder", holder);
          Requests.check(fields);
          WorkerNumber number =
              responses.valueOrThrow(
                  leases()
                      .claimNumber(
                          exchange.context(), Requests.namespace(name), holder, bits, ttl));
          return responses.json(
              exchange,
              json -> {
                json.writeNumberField("worker", number.worker());
                json.writeStringField("not_before", number.notBefore().toString());
                json.writeStringField("not_after", number.notAfter().toString());
                json.writeStringField("token", Long.toString(number.token()));
              });
        });
  }

  private static void write(JsonGenerator json, Held held) throws IOException {
    json.writeStringField("holder", held.holder());
    json.writeStringField("token", Long.toString(held.token()));
    json.writeNumberField("ttl_remaining_millis", held.left().toMillis());
  }

  private static Duration ttl(JsonFields fields, Duration defaultValue) {
    Duration ttl = Requests.duration(fields, "ttl").orElse(defaultValue);
    if (ttl.toMillis() > LeaseCommand.TTL_MILLIS_MAX) {
      fields.addError("ttl", "must not be longer than a day");
    }
    return ttl;
  }

  private static void checkHolder(JsonFields fields, String field, String holder) {
    if (holder.isEmpty() || holder.length() > LeaseCommand.HOLDER_LENGTH_MAX) {
      fields.addError(
          field, "must have 1 to %d characters".formatted(LeaseCommand.HOLDER_LENGTH_MAX));
    }
    if (holder.codePoints().anyMatch(Character::isISOControl)) {
      fields.addError(field, "must not have control characters, such as tabs and line breaks");
    }
  }

  private static long token(Exchange exchange) throws ApiErrorException {
    String text = exchange.parameter("token").orElse("");
    if (!text.matches("[0-9]{1,18}")) {
      throw ApiError.invalid(
              "token", "is required with wait: the fencing token of the holder" + " to watch")
          .asException();
    }
    return Long.parseLong(text);
  }

  private Leases leases() throws ApiErrorException {
    return services.open().leases();
  }
}
