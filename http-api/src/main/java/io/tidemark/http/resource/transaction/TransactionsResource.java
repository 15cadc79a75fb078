package io.tidemark.http.resource.transaction;

import io.micronaut.http.HttpResponse;
import io.micronaut.http.HttpStatus;
import io.micronaut.http.MediaType;
import io.micronaut.http.MutableHttpResponse;
import io.micronaut.http.annotation.Body;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.PathVariable;
import io.micronaut.http.annotation.Post;
import io.micronaut.http.annotation.Put;
import io.micronaut.http.annotation.QueryValue;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.enums.ParameterIn;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.tags.Tag;
import io.tidemark.access.Permission;
import io.tidemark.core.transaction.TransactionKey;
import io.tidemark.core.transaction.TransactionState;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.http.annotation.Cost;
import io.tidemark.http.annotation.Errors;
import io.tidemark.http.annotation.Honours;
import io.tidemark.http.annotation.Honours.Guard;
import io.tidemark.http.annotation.Idempotent;
import io.tidemark.http.annotation.Irreversible;
import io.tidemark.http.annotation.MayCreate;
import io.tidemark.http.annotation.MayReplay;
import io.tidemark.http.annotation.RequiresPermission;
import io.tidemark.http.api.transaction.AddCompensationRequest;
import io.tidemark.http.api.transaction.CommitRequest;
import io.tidemark.http.api.transaction.CompensationResponse;
import io.tidemark.http.api.transaction.Reason;
import io.tidemark.http.api.transaction.Transaction;
import io.tidemark.http.api.transaction.TransactionPage;
import io.tidemark.http.api.transaction.TransactionRequest;
import io.tidemark.http.api.transaction.VoidRequest;
import io.tidemark.http.edge.Ending;
import io.tidemark.http.edge.Exchange;
import io.tidemark.http.edge.IdempotencyKey;
import io.tidemark.http.edge.Requests;
import io.tidemark.http.problem.HttpProblems;
import io.tidemark.http.resource.Services;
import io.tidemark.node.access.guard.GuardedCompensations;
import io.tidemark.node.access.guard.GuardedTransactions;
import io.tidemark.node.register.compensation.CompensationService.CompensationStatus;
import io.tidemark.node.register.transaction.OpenRequest.Name;
import io.tidemark.node.register.transaction.TransactionService;
import io.tidemark.node.register.transaction.TransactionStatus;
import io.tidemark.node.service.Idempotency;
import io.tidemark.node.service.request.Problem.Code;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** {@code /v1/transactions}: ties IDs to an outcome, such as that of a payment. */
@Controller(value = "/v1/transactions", consumes = MediaType.ALL, produces = MediaType.ALL)
@Tag(name = "Transactions")
final class TransactionsResource {

  private final Services services;

  TransactionsResource(Services services) {
    this.services = services;
  }

  /**
   * List transactions.
   *
   * @param state only transactions in this state
   * @param namespace only transactions that reserve numbers in this namespace
   * @param limit the maximum number of items to return
   * @param pageToken {@code next_page_token} of the previous page; omit for the first page
   */
  @Get
  @Cost(Cost.Size.LARGE)
  @RequiresPermission(Permission.READ)
  @Errors(Code.PAGE_TOKEN_INVALID)
  TransactionPage listTransactions(
      Exchange exchange,
      @QueryValue @Nullable TransactionState state,
      @QueryValue @Nullable String namespace,
      @QueryValue(defaultValue = "100") @Min(1) @Max(TransactionService.PAGE_MAX) int limit,
      @QueryValue("page_token") @Nullable String pageToken) {
    NamespaceName name = Requests.namespace("namespace", namespace).orElse(null);
    TransactionService.Page page =
        transactions().list(exchange.context(), state, name, limit, Optional.ofNullable(pageToken));
    return new TransactionPage(
        page.transactions().stream().map(Transaction::of).toList(),
        page.nextPageToken().orElse(null));
  }

  /**
   * Open a transaction. The id is generated, or derived from the {@code Idempotency-Key}. If the
   * transaction reserves nothing, the generated id is a UUIDv7.
   */
  @Post
  @Cost(Cost.Size.QUEUED)
  @RequiresPermission(Permission.ISSUE)
  @Honours(Guard.IDEMPOTENCY_KEY)
  @MayCreate
  @MayReplay
  @Errors({
    Code.NAMESPACE_NOT_FOUND,
    Code.DOCUMENT_NOT_FOUND,
    Code.TRANSACTION_ENDED,
    Code.NAMESPACE_HELD,
    Code.BOOKS_CLOSED,
    Code.PERIOD_NOT_OPEN,
    Code.DATE_OUT_OF_ORDER,
    Code.UNKNOWN_FEATURE,
    Code.SERIES_INVALID,
    Code.NOT_REPEATABLE,
    Code.CLOCK_OUT_OF_BOUNDS,
    Code.WRONG_KIND,
    Code.DESTINATION_NOT_ALLOWED,
    Code.SEQUENCE_EXHAUSTED,
    Code.DISK_FULL
  })
  HttpResponse<Transaction> openTransaction(Exchange exchange, @Body TransactionRequest body) {
    Idempotency.ByKey key =
        IdempotencyKey.of(exchange.request().getHeaders().getAll(IdempotencyKey.NAME));
    Name name = key == null ? new Name.Generated() : new Name.ByKey(key.key());
    return respond(
        HttpStatus.CREATED, transactions().reserve(exchange.context(), body.toOpenRequest(name)));
  }

  /** Open a transaction with a given id. Repeating the request returns the same transaction. */
  @Put("/{id}")
  @Cost(Cost.Size.QUEUED)
  @RequiresPermission(Permission.ISSUE)
  @MayCreate
  @MayReplay
  @Errors({
    Code.NAMESPACE_NOT_FOUND,
    Code.DOCUMENT_NOT_FOUND,
    Code.TRANSACTION_ENDED,
    Code.NAMESPACE_HELD,
    Code.BOOKS_CLOSED,
    Code.PERIOD_NOT_OPEN,
    Code.DATE_OUT_OF_ORDER,
    Code.UNKNOWN_FEATURE,
    Code.SERIES_INVALID,
    Code.NOT_REPEATABLE,
    Code.CLOCK_OUT_OF_BOUNDS,
    Code.WRONG_KIND,
    Code.DESTINATION_NOT_ALLOWED,
    Code.SEQUENCE_EXHAUSTED,
    Code.DISK_FULL
  })
  HttpResponse<Transaction> putTransaction(
      Exchange exchange, @PathVariable String id, @Body TransactionRequest body) {
    Name name = new Name.Given(validId(id));
    return respond(
        HttpStatus.CREATED, transactions().reserve(exchange.context(), body.toOpenRequest(name)));
  }

  /** Get a transaction. The permission {@code issue} is accepted instead of {@code read}. */
  @Get("/{id}")
  @Cost(Cost.Size.SMALL)
  @RequiresPermission(value = Permission.READ, or = Permission.ISSUE)
  @Errors({Code.TRANSACTION_NOT_FOUND, Code.TRANSACTION_FORGOTTEN})
  Transaction getTransaction(Exchange exchange, @PathVariable String id) {
    return Transaction.of(transactions().get(exchange.context(), validId(id)));
  }

  /** Commit a transaction and get its numbers. */
  @Post("/{id}/commit")
  @Idempotent
  @Cost(Cost.Size.QUEUED)
  @RequiresPermission(Permission.ISSUE)
  @MayReplay
  @Errors({
    Code.TRANSACTION_NOT_FOUND,
    Code.TRANSACTION_ENDED,
    Code.TRANSACTION_FORGOTTEN,
    Code.NAMESPACE_HELD,
    Code.BOOKS_CLOSED,
    Code.PERIOD_NOT_OPEN,
    Code.DATE_OUT_OF_ORDER,
    Code.NOT_REPEATABLE
  })
  HttpResponse<Transaction> commitTransaction(
      Exchange exchange, @PathVariable String id, @Body CommitRequest body) {
    boolean afterRestore = Boolean.TRUE.equals(body.afterRestore());
    return respond(
        HttpStatus.OK,
        transactions().commit(exchange.context(), validId(id), afterRestore, body.attemptNumber()));
  }

  /**
   * Void an open transaction.
   *
   * @param dryRun whether to only check the request
   */
  @Post("/{id}/void")
  @Idempotent
  @Cost(Cost.Size.QUEUED)
  @RequiresPermission(Permission.ISSUE)
  @Parameter(
      name = VoidRequest.HEADER,
      in = ParameterIn.HEADER,
      description = "`unless-shared` leaves an attempt that was opened more than once as it is",
      schema = @Schema(implementation = String.class))
  @MayReplay
  @Errors({Code.TRANSACTION_NOT_FOUND, Code.TRANSACTION_ENDED, Code.TRANSACTION_FORGOTTEN})
  @Irreversible("a voided transaction can't be committed, and its compensations are called")
  HttpResponse<Transaction> voidTransaction(
      Exchange exchange,
      @PathVariable String id,
      @QueryValue(value = "dry_run", defaultValue = "false") boolean dryRun,
      @Body VoidRequest body) {
    String reason = Objects.requireNonNullElse(body.reason(), "");
    return services.change(
        exchange,
        dryRun,
        context ->
            ended(
                exchange,
                reason,
                sparesSharedAttempt(exchange)
                    ? transactions()
                        .voidUnlessShared(context, validId(id), reason, body.attemptNumber())
                    : transactions()
                        .voidTransaction(context, validId(id), reason, body.attemptNumber())));
  }

  /** Refuses other values, because a misspelled condition would void the order for good. */
  private static boolean sparesSharedAttempt(Exchange exchange) {
    List<String> values = exchange.request().getHeaders().getAll(VoidRequest.HEADER);
    if (!values.stream().allMatch(VoidRequest.UNLESS_SHARED::equals)) {
      throw HttpProblems.invalid(
          VoidRequest.HEADER, "must be " + VoidRequest.UNLESS_SHARED + ", or be omitted");
    }
    return !values.isEmpty();
  }

  /**
   * Cancel the document of a committed transaction.
   *
   * @param dryRun whether to only check the request
   */
  @Post("/{id}/cancel")
  @Idempotent
  @Cost(Cost.Size.QUEUED)
  @RequiresPermission(Permission.ISSUE)
  @MayReplay
  @Errors({
    Code.TRANSACTION_NOT_FOUND,
    Code.TRANSACTION_ENDED,
    Code.TRANSACTION_FORGOTTEN,
    Code.BOOKS_CLOSED
  })
  @Irreversible("its documents stay cancelled; a replacement needs a new transaction id")
  HttpResponse<Transaction> cancelTransaction(
      Exchange exchange,
      @PathVariable String id,
      @QueryValue(value = "dry_run", defaultValue = "false") boolean dryRun,
      @Body Reason body) {
    String reason = Objects.requireNonNullElse(body.reason(), "");
    return services.change(
        exchange,
        dryRun,
        context -> ended(exchange, reason, transactions().cancel(context, validId(id), reason)));
  }

  /** Register how to undo a step, before performing it. */
  @Post("/{id}/compensations")
  @Idempotent
  @Cost(Cost.Size.SMALL)
  @RequiresPermission(Permission.ISSUE)
  @MayCreate
  @Errors({
    Code.TRANSACTION_NOT_FOUND,
    Code.TRANSACTION_ENDED,
    Code.COMPENSATION_CONFLICT,
    Code.DESTINATION_NOT_ALLOWED
  })
  HttpResponse<CompensationResponse> addCompensation(
      Exchange exchange, @PathVariable String id, @Body AddCompensationRequest body) {
    GuardedCompensations compensations = services.open().compensations();
    CompensationStatus added =
        compensations.register(
            exchange.context(), validId(id), body.toCompensation(), body.attemptNumber());
    return HttpResponse.status(added.replayed() ? HttpStatus.OK : HttpStatus.CREATED)
        .body(CompensationResponse.of(added));
  }

  /**
   * Returns the transaction's state after a change.
   *
   * @param status the HTTP status; a replayed request gets 200 instead
   */
  private static HttpResponse<Transaction> ended(
      Exchange exchange, String reason, TransactionStatus status) {
    Transaction ended = Transaction.of(status);
    if (status.replayed() && ended.endedAt() != null) {
      new Ending(ended.state(), ended.reason(), ended.endedAt(), ended.by())
          .warnIfEarlier(exchange, reason);
    }
    return respond(HttpStatus.OK, status);
  }

  private static HttpResponse<Transaction> respond(
      HttpStatus status, TransactionStatus transaction) {
    MutableHttpResponse<Transaction> response = HttpResponse.ok(Transaction.of(transaction));
    return transaction.replayed()
        ? response.header(IdempotencyKey.REPLAYED.toString(), "true")
        : response.status(status);
  }

  private GuardedTransactions transactions() {
    return services.open().transactions();
  }

  private static String validId(String text) {
    if (!TransactionKey.isId(text)) {
      throw HttpProblems.invalid(
          "id",
          "is not a valid transaction id: use 1 to %d letters, digits, dots, dashes or underscores"
              .formatted(TransactionKey.ID_LENGTH_MAX));
    }
    return text;
  }
}
