package io.tidemark.http.resource.transaction;

import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.HttpStatus;
import io.micronaut.http.MediaType;
import io.micronaut.http.MutableHttpResponse;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.PathVariable;
import io.micronaut.http.annotation.Post;
import io.micronaut.http.annotation.Put;
import io.tidemark.access.Permission;
import io.tidemark.core.compensation.Compensation;
import io.tidemark.core.transaction.TransactionKey;
import io.tidemark.core.transaction.TransactionState;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.http.edge.Exchange;
import io.tidemark.http.edge.IdempotencyKey;
import io.tidemark.http.edge.RequestRunner;
import io.tidemark.http.edge.Requests;
import io.tidemark.http.edge.RequiresPermission;
import io.tidemark.http.edge.ResponseFactory;
import io.tidemark.http.json.JsonFields;
import io.tidemark.http.problem.ApiError;
import io.tidemark.http.problem.ApiErrorException;
import io.tidemark.http.resource.Services;
import io.tidemark.node.service.Compensations;
import io.tidemark.node.service.Idempotency;
import io.tidemark.node.service.Transactions;
import io.tidemark.node.service.Transactions.Name;
import io.tidemark.node.service.Transactions.OpenRequest;
import io.tidemark.node.service.Transactions.Page;
import io.tidemark.node.service.Transactions.TransactionStatus;
import io.tidemark.node.service.request.Result;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** {@code /v1/transactions}: assigns several numbers to a document atomically. */
@Controller(value = "/v1/transactions", consumes = MediaType.ALL, produces = MediaType.ALL)
final class TransactionsResource {

  private static final int LIMIT_DEFAULT = 100;
  private static final List<String> OFFERS = List.of(ResponseFactory.JSON);

  private final Services services;
  private final RequestRunner exchanges;
  private final ResponseFactory responses;

  TransactionsResource(Services services, RequestRunner exchanges, ResponseFactory responses) {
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
          int limit = Requests.pageSize(exchange, LIMIT_DEFAULT, Transactions.PAGE_MAX);
          Optional<NamespaceName> namespace = Requests.namespaceParameter(exchange);
          Page page =
              responses.valueOrThrow(
                  transactions()
                      .list(
                          exchange.context(),
                          state(exchange).orElse(null),
                          namespace.orElse(null),
                          limit,
                          exchange.parameter("page_token")));
          return responses.json(
              exchange,
              json -> {
                json.writeArrayFieldStart("transactions");
                for (TransactionStatus transaction : page.transactions()) {
                  json.writeStartObject();
                  TransactionJson.write(json, transaction);
                  json.writeEndObject();
                }
                json.writeEndArray();
                json.writeStringField("next_page_token", page.nextPageToken().orElse(null));
              });
        });
  }

  private static Optional<TransactionState> state(Exchange exchange) throws ApiErrorException {
    Optional<String> word = exchange.parameter("state");
    Optional<TransactionState> state =
        word.flatMap(text -> Requests.constant(TransactionState.class, text));
    if (word.isPresent() && state.isEmpty()) {
      throw ApiError.invalid("state", "must be one of " + Requests.apiNames(TransactionState.class))
          .asException();
    }
    return state;
  }

  /** Opens a transaction with a generated id, or one derived from the {@code Idempotency-Key}. */
  @Post
  @RequiresPermission(Permission.ISSUE)
  CompletionStage<HttpResponse<byte[]>> open(HttpRequest<?> request) {
    return exchanges.withBody(
        request,
        (exchange, body) -> {
          Idempotency.ByKey key =
              IdempotencyKey.of(exchange.request().getHeaders().getAll(IdempotencyKey.NAME));
          return open(
              exchange, key == null ? new Name.Generated() : new Name.ByKey(key.key()), body);
        });
  }

  @Put("/{id}")
  @RequiresPermission(Permission.ISSUE)
  CompletionStage<HttpResponse<byte[]>> open(HttpRequest<?> request, @PathVariable String id) {
    return exchanges.withBody(
        request, (exchange, body) -> open(exchange, new Name.Given(id(id)), body));
  }

  private HttpResponse<byte[]> open(Exchange exchange, Name name, byte[] body)
      throws ApiErrorException {
    responses.negotiate(exchange, OFFERS);
    TransactionBody parsed = TransactionBody.read(body);
    return respond(
        exchange,
        HttpStatus.CREATED,
        transactions()
            .reserve(
                exchange.context(),
                new OpenRequest(
                    name, parsed.items(), parsed.ref(), parsed.life(), parsed.compensations())));
  }

  @Get("/{id}")
  @RequiresPermission(value = Permission.READ, or = Permission.ISSUE)
  CompletionStage<HttpResponse<byte[]>> get(HttpRequest<?> request, @PathVariable String id) {
    return exchanges.blocking(
        request,
        exchange -> {
          responses.negotiate(exchange, OFFERS);
          TransactionStatus transaction =
              responses.valueOrThrow(transactions().get(exchange.context(), id(id)));
          return responses.json(exchange, json -> TransactionJson.write(json, transaction));
        });
  }

  @Post("/{id}/commit")
  @RequiresPermission(Permission.ISSUE)
  CompletionStage<HttpResponse<byte[]>> commit(HttpRequest<?> request, @PathVariable String id) {
    return exchanges.withBody(
        request,
        (exchange, body) -> {
          JsonFields fields = Requests.fields(body);
          boolean afterRestore = fields.flag("after_restore");
          long attempt = TransactionBody.attempt(fields);
          Requests.check(fields);
          return respond(
              exchange,
              HttpStatus.OK,
              transactions().commit(exchange.context(), id(id), afterRestore, attempt));
        });
  }

  @Post("/{id}/void")
  @RequiresPermission(Permission.ISSUE)
  CompletionStage<HttpResponse<byte[]>> annul(HttpRequest<?> request, @PathVariable String id) {
    return exchanges.withBody(
        request,
        (exchange, body) -> {
          JsonFields fields = Requests.fields(body);
          String reason = TransactionBody.reason(fields);
          long attempt = TransactionBody.attempt(fields);
          Requests.check(fields);
          return respond(
              exchange,
              HttpStatus.OK,
              transactions().annul(exchange.context(), id(id), reason, attempt));
        });
  }

  @Post("/{id}/cancel")
  @RequiresPermission(Permission.ISSUE)
  CompletionStage<HttpResponse<byte[]>> cancel(HttpRequest<?> request, @PathVariable String id) {
    return exchanges.withBody(
        request,
        (exchange, body) -> {
          String reason = TransactionBody.reason(body);
          return respond(
              exchange, HttpStatus.OK, transactions().cancel(exchange.context(), id(id), reason));
        });
  }

  /** Registers the webhook that undoes a step, before the step is performed. */
  @Post("/{id}/compensations")
  @RequiresPermission(Permission.ISSUE)
  CompletionStage<HttpResponse<byte[]>> compensate(
      HttpRequest<?> request, @PathVariable String id) {
    return exchanges.withBody(
        request,
        (exchange, body) -> {
          responses.negotiate(exchange, OFFERS);
          JsonFields fields = Requests.fields(body);
          Compensation call = CompensationBody.read(fields);
          long attempt = TransactionBody.attempt(fields);
          Requests.check(fields);
          Compensations.CompensationStatus added =
              responses.valueOrThrow(
                  services
                      .open()
                      .compensations()
                      .register(exchange.context(), id(id), call, attempt));
          return responses.json(
              exchange,
              added.replayed() ? HttpStatus.OK : HttpStatus.CREATED,
              json -> CompensationJson.write(json, added));
        });
  }

  /**
   * Returns the transaction's state after a change.
   *
   * @param status the HTTP status; a replayed request gets 200 instead
   */
  private HttpResponse<byte[]> respond(
      Exchange exchange, HttpStatus status, Result<TransactionStatus> result)
      throws ApiErrorException {
    responses.negotiate(exchange, OFFERS);
    TransactionStatus transaction = responses.valueOrThrow(result);
    MutableHttpResponse<byte[]> response =
        responses.json(
            exchange,
            transaction.replayed() ? HttpStatus.OK : status,
            json -> TransactionJson.write(json, transaction));
    return transaction.replayed()
        ? response.header(IdempotencyKey.REPLAYED.toString(), "true")
        : response;
  }

  private Transactions transactions() throws ApiErrorException {
    return services.open().transactions();
  }

  private static String id(String text) throws ApiErrorException {
    if (!TransactionKey.isId(text)) {
      throw ApiError.invalid(
              "id",
              ("is not a valid transaction id: use 1 to %d letters, digits, dots, dashes or"
                      + " underscores")
                  .formatted(TransactionKey.ID_LENGTH_MAX))
          .asException();
    }
    return text;
  }
}
