package io.tidemark.http.resource;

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
import io.tidemark.http.edge.Answers;
import io.tidemark.http.edge.Exchange;
import io.tidemark.http.edge.Exchanges;
import io.tidemark.http.edge.IdempotencyKey;
import io.tidemark.http.edge.Needs;
import io.tidemark.http.edge.Refusal;
import io.tidemark.http.edge.RefusedException;
import io.tidemark.http.edge.Requests;
import io.tidemark.http.json.JsonFields;
import io.tidemark.node.service.Answer;
import io.tidemark.node.service.Compensations;
import io.tidemark.node.service.Repetition;
import io.tidemark.node.service.Transactions;
import io.tidemark.node.service.Transactions.Name;
import io.tidemark.node.service.Transactions.Opening;
import io.tidemark.node.service.Transactions.Page;
import io.tidemark.node.service.Transactions.Standing;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** {@code /v1/transactions}: assigns several numbers to a document atomically. */
@Controller(value = "/v1/transactions", consumes = MediaType.ALL, produces = MediaType.ALL)
final class TransactionsResource {

  private static final int LIMIT_DEFAULT = 100;
  private static final List<String> OFFERS = List.of(Answers.JSON);

  private final Services services;
  private final Exchanges exchanges;
  private final Answers responses;

  TransactionsResource(Services services, Exchanges exchanges, Answers responses) {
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
          int limit = Requests.pageSize(exchange, LIMIT_DEFAULT, Transactions.PAGE_MAX);
          Optional<NamespaceName> namespace = Requests.namespaceParameter(exchange);
          Page page =
              responses.granted(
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
                for (Standing transaction : page.transactions()) {
                  json.writeStartObject();
                  TransactionWriting.write(json, transaction);
                  json.writeEndObject();
                }
                json.writeEndArray();
                json.writeStringField("next_page_token", page.nextPageToken().orElse(null));
              });
        });
  }

  private static Optional<TransactionState> state(Exchange exchange) throws RefusedException {
    Optional<String> word = exchange.parameter("state");
    Optional<TransactionState> state =
        word.flatMap(text -> Requests.constant(TransactionState.class, text));
    if (word.isPresent() && state.isEmpty()) {
      throw Refusal.invalid("state", "must be one of " + Requests.words(TransactionState.class))
          .asException();
    }
    return state;
  }

  /** Opens a transaction with a generated id, or one derived from the {@code Idempotency-Key}. */
  @Post
  @Needs(Permission.ISSUE)
  CompletionStage<HttpResponse<byte[]>> open(HttpRequest<?> request) {
    return exchanges.withBody(
        request,
        (exchange, body) -> {
          Repetition.ByKey key =
              IdempotencyKey.of(exchange.request().getHeaders().getAll(IdempotencyKey.NAME));
          return open(exchange, key == null ? new Name.Drawn() : new Name.ByKey(key.key()), body);
        });
  }

  @Put("/{id}")
  @Needs(Permission.ISSUE)
  CompletionStage<HttpResponse<byte[]>> open(HttpRequest<?> request, @PathVariable String id) {
    return exchanges.withBody(
        request, (exchange, body) -> open(exchange, new Name.Given(id(id)), body));
  }

  private HttpResponse<byte[]> open(Exchange exchange, Name name, byte[] body)
      throws RefusedException {
    responses.negotiated(exchange, OFFERS);
    TransactionBody parsed = TransactionBody.read(body);
    return respond(
        exchange,
        HttpStatus.CREATED,
        transactions()
            .reserve(
                exchange.context(),
                new Opening(
                    name, parsed.items(), parsed.ref(), parsed.life(), parsed.compensations())));
  }

  @Get("/{id}")
  @Needs(value = Permission.READ, or = Permission.ISSUE)
  CompletionStage<HttpResponse<byte[]>> get(HttpRequest<?> request, @PathVariable String id) {
    return exchanges.blocking(
        request,
        exchange -> {
          responses.negotiated(exchange, OFFERS);
          Standing transaction = responses.granted(transactions().get(exchange.context(), id(id)));
          return responses.json(exchange, json -> TransactionWriting.write(json, transaction));
        });
  }

  @Post("/{id}/commit")
  @Needs(Permission.ISSUE)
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
  @Needs(Permission.ISSUE)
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
  @Needs(Permission.ISSUE)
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
  @Needs(Permission.ISSUE)
  CompletionStage<HttpResponse<byte[]>> compensate(
      HttpRequest<?> request, @PathVariable String id) {
    return exchanges.withBody(
        request,
        (exchange, body) -> {
          responses.negotiated(exchange, OFFERS);
          JsonFields fields = Requests.fields(body);
          Compensation call = CompensationBody.read(fields);
          long attempt = TransactionBody.attempt(fields);
          Requests.check(fields);
          Compensations.Standing added =
              responses.granted(
                  services
                      .open()
                      .compensations()
                      .register(exchange.context(), id(id), call, attempt));
          return responses.json(
              exchange,
              added.again() ? HttpStatus.OK : HttpStatus.CREATED,
              json -> CompensationWriting.write(json, added));
        });
  }

  /**
   * Returns the transaction's state after a change.
   *
   * @param status the HTTP status; a replayed request gets 200 instead
   */
  private HttpResponse<byte[]> respond(
      Exchange exchange, HttpStatus status, Answer<Standing> result) throws RefusedException {
    responses.negotiated(exchange, OFFERS);
    Standing transaction = responses.granted(result);
    MutableHttpResponse<byte[]> response =
        responses.json(
            exchange,
            transaction.again() ? HttpStatus.OK : status,
            json -> TransactionWriting.write(json, transaction));
    return transaction.again()
        ? response.header(IdempotencyKey.REPLAYED.toString(), "true")
        : response;
  }

  private Transactions transactions() throws RefusedException {
    return services.open().transactions();
  }

  private static String id(String text) throws RefusedException {
    if (!TransactionKey.isId(text)) {
      throw Refusal.invalid(
              "id",
              ("is not a valid transaction id: use 1 to %d letters, digits, dots, dashes or"
                      + " underscores")
                  .formatted(TransactionKey.ID_LENGTH_MAX))
          .asException();
    }
    return text;
  }
}
