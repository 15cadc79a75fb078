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
import io.tidemark.core.Compensation;
import io.tidemark.core.NamespaceName;
import io.tidemark.core.TransactionKey;
import io.tidemark.core.TransactionState;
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

/** {@code /v1/transactions}: numbers that are a document's all together, or nobody's. */
@Controller(value = "/v1/transactions", consumes = MediaType.ALL, produces = MediaType.ALL)
final class TransactionsResource {

  private static final int LIMIT_DEFAULT = 100;
  private static final List<String> OFFERS = List.of(Answers.JSON);

  private final Services services;
  private final Exchanges exchanges;
  private final Answers answers;

  TransactionsResource(Services services, Exchanges exchanges, Answers answers) {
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
          int limit = Requests.pageSize(exchange, LIMIT_DEFAULT, Transactions.PAGE_MAX);
          Optional<NamespaceName> namespace = Requests.namespaceParameter(exchange);
          Page page =
              answers.granted(
                  transactions()
                      .list(
                          exchange.context(),
                          state(exchange).orElse(null),
                          namespace.orElse(null),
                          limit,
                          exchange.parameter("page_token")));
          return answers.json(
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

  /** Under an id of the node's making, or one that follows from the {@code Idempotency-Key}. */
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
    answers.negotiated(exchange, OFFERS);
    TransactionBody asked = TransactionBody.read(body);
    return told(
        exchange,
        HttpStatus.CREATED,
        transactions()
            .reserve(
                exchange.context(),
                new Opening(
                    name, asked.items(), asked.ref(), asked.life(), asked.compensations())));
  }

  @Get("/{id}")
  @Needs(value = Permission.READ, or = Permission.ISSUE)
  CompletionStage<HttpResponse<byte[]>> get(HttpRequest<?> request, @PathVariable String id) {
    return exchanges.blocking(
        request,
        exchange -> {
          answers.negotiated(exchange, OFFERS);
          Standing transaction = answers.granted(transactions().get(exchange.context(), id(id)));
          return answers.json(exchange, json -> TransactionWriting.write(json, transaction));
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
          return told(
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
          return told(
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
          return told(
              exchange, HttpStatus.OK, transactions().cancel(exchange.context(), id(id), reason));
        });
  }

  /** Adds a call that undoes a step, before the step is taken. */
  @Post("/{id}/compensations")
  @Needs(Permission.ISSUE)
  CompletionStage<HttpResponse<byte[]>> compensate(
      HttpRequest<?> request, @PathVariable String id) {
    return exchanges.withBody(
        request,
        (exchange, body) -> {
          answers.negotiated(exchange, OFFERS);
          JsonFields fields = Requests.fields(body);
          Compensation call = CompensationBody.read(fields);
          long attempt = TransactionBody.attempt(fields);
          Requests.check(fields);
          Compensations.Standing added =
              answers.granted(
                  services
                      .open()
                      .compensations()
                      .register(exchange.context(), id(id), call, attempt));
          return answers.json(
              exchange,
              added.again() ? HttpStatus.OK : HttpStatus.CREATED,
              json -> CompensationWriting.write(json, added));
        });
  }

  /**
   * Tells how a transaction stands after a call.
   *
   * @param status if it did not stand so before
   */
  private HttpResponse<byte[]> told(Exchange exchange, HttpStatus status, Answer<Standing> answer)
      throws RefusedException {
    answers.negotiated(exchange, OFFERS);
    Standing transaction = answers.granted(answer);
    MutableHttpResponse<byte[]> response =
        answers.json(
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
              "is no id of a transaction: it has 1 to %d letters, digits, dots, dashes or underscores"
                  .formatted(TransactionKey.ID_LENGTH_MAX))
          .asException();
    }
    return text;
  }
}
