package io.tidemark.http.openapi;

import io.micronaut.http.HttpStatus;
import io.tidemark.core.compensation.CallAddress;
import io.tidemark.core.compensation.Compensation;
import io.tidemark.core.document.IdempotentCommand.BindRef;
import io.tidemark.core.transaction.TransactionCommand;
import io.tidemark.core.transaction.TransactionRecord;
import io.tidemark.core.transaction.TransactionState;
import io.tidemark.node.service.Compensations;
import io.tidemark.node.service.Compensations.Phase;
import io.tidemark.node.service.Transactions;
import io.tidemark.node.service.request.Problem.Code;
import java.util.List;

/** The operations on transactions, compensations and their destinations. */
final class TransactionRoutes {

  private static final String NUMBER_AT_VALUES = "commit, reserve";

  private static final String ALSO_FOR_ISSUERS =
      "The permission `issue` is accepted instead of `read`.";

  private static final Field REASON =
      Field.text("reason", "Free-form text").max(TransactionRecord.REASON_LENGTH_MAX);

  private static final Model REASON_REQUEST = Model.request("Reason", REASON);

  private static final Field ATTEMPT =
      Field.text(
          "attempt",
          "From the response that opened the transaction; a stale value" + " is rejected with 409");

  private static final Field CALL_URL =
      Field.text("url", "The URL to call").required().max(CallAddress.LENGTH_MAX);

  private static final Field CALL_BODY =
      Field.any("body", "Any JSON value, sent without whitespace; a string is sent verbatim");

  private static final Model COMPENSATION_REQUEST =
      Model.request("CompensationRequest", CALL_URL, CALL_BODY);

  private static final Model TRANSACTION_REQUEST =
      Model.request(
          "TransactionRequest",
          Field.objects(
                  "reserve",
                  Model.request(
                      "Reservation",
                      Field.text("namespace", "The sequence's namespace").required(),
                      Field.number("count", 1, TransactionCommand.COUNT_MAX, "How many numbers"),
                      Field.word("number_at", NUMBER_AT_VALUES, "When the numbers are assigned")),
                  "The numbers to reserve")
              .required()
              .max(TransactionCommand.ITEMS_MAX),
          Field.text("ref", "A free-form note, such as the document's name")
              .max(BindRef.REF_LENGTH_MAX),
          Field.text("ttl", "How long it may stay open, such as 15m"),
          Field.objects(
                  "compensations",
                  COMPENSATION_REQUEST,
                  "Webhooks to call if the transaction is aborted")
              .max(Compensation.COUNT_MAX));

  private static final Model TRANSACTION =
      Model.response(
          "Transaction",
          Field.text("id", "The transaction id"),
          Field.word("state", TransactionState.class, "The transaction's state"),
          Field.text(
                  "attempt",
                  "Changes when the transaction is reopened; null if it was" + " never opened")
              .nullable(),
          Field.text("ref", "The caller's name for the document").nullable(),
          Field.time("opened_at", "When it was opened"),
          Field.time("expires_at", "When it expires, if it is open").nullable(),
          Field.time("ended_at", "When it ended").nullable(),
          Field.text("reason", "The reason given for ending it").nullable(),
          Field.text("by", "The principal that opened or ended it").nullable(),
          Field.objects(
              "reserved",
              Model.response(
                  "ReservedNumbers",
                  Field.text("namespace", "The sequence's namespace"),
                  Field.number("count", "How many numbers"),
                  Field.word("number_at", NUMBER_AT_VALUES, "When the numbers are assigned"),
                  Field.text("period", "The period of the numbers").nullable(),
                  Field.texts("ids", "The numbers, once assigned").nullable()),
              "The reservations"));

  private static final Model COMPENSATION =
      Model.response(
          "Compensation",
          Field.text("id", "The compensation id, which also identifies its webhook requests"),
          Field.text("transaction", "The transaction that it belongs to"),
          Field.number("step", "Its position; later steps are undone first"),
          Field.word("state", Phase.class, "The compensation's state"),
          Field.text("url", "The URL to call"),
          Field.text("body", "The request body to send"),
          Field.number("attempts", "Number of delivery attempts"),
          Field.time("next_attempt_at", "When the next attempt is due").nullable(),
          Field.number("last_status", "The HTTP status of the last attempt").nullable(),
          Field.text("reason", "Why the last attempt failed, or why it was dismissed").nullable(),
          Field.time("changed_at", "When it last changed"),
          Field.text("by", "The principal that retried or dismissed it").nullable());

  private static final Model DESTINATION =
      Model.response(
          "Destination",
          Field.text("name", "The destination's name"),
          Field.text("url", "Compensations may call this URL and paths below it"),
          Field.time("changed_at", "When it last changed"),
          Field.time(
                  "former_secret_until",
                  "Until when requests are also signed with the previous secret")
              .nullable(),
          Field.text("secret", "The signing secret, returned only when it is new").optional());

  static final List<ApiOperation> ALL =
      List.of(
          ApiOperation.of("GET /v1/transactions", "listTransactions", "List transactions")
              .query(
                  Field.word("state", TransactionState.class, "Only transactions in this state"),
                  Field.text(
                      "namespace", "Only transactions that reserve numbers in this namespace"),
                  CommonSchemas.limit(Transactions.PAGE_MAX),
                  CommonSchemas.PAGE_TOKEN)
              .returns(
                  Model.response(
                      "TransactionPage",
                      Field.objects("transactions", TRANSACTION, "One page of transactions"),
                      CommonSchemas.NEXT_PAGE_TOKEN))
              .errors(Code.PAGE_TOKEN_INVALID),
          opening("POST /v1/transactions", "openTransaction", "Open a transaction")
              .description("The id is generated, or derived from the `Idempotency-Key`.")
              .header(CommonSchemas.IDEMPOTENCY_KEY),
          opening(
                  "PUT /v1/transactions/{id}",
                  "putTransaction",
                  "Open a transaction with a given id")
              .description("Repeating the request returns the same transaction."),
          ApiOperation.of("GET /v1/transactions/{id}", "getTransaction", "Get a transaction")
              .description(ALSO_FOR_ISSUERS)
              .returns(TRANSACTION)
              .errors(Code.TRANSACTION_NOT_FOUND, Code.TRANSACTION_FORGOTTEN),
          ending("commit", "commitTransaction", "Commit a transaction and get its numbers")
              .requestBody(
                  Model.request(
                      "CommitRequest",
                      Field.flag(
                          "after_restore",
                          "Confirms, after a restore, that the document has no" + " numbers yet"),
                      ATTEMPT)),
          ending("void", "voidTransaction", "Void an open transaction")
              .requestBody(Model.request("VoidRequest", REASON, ATTEMPT)),
          ending("cancel", "cancelTransaction", "Cancel the document of a committed transaction")
              .requestBody(REASON_REQUEST),
          ApiOperation.of(
                  "POST /v1/transactions/{id}/compensations",
                  "addCompensation",
                  "Register how to undo a step, before performing it")
              .requestBody(Model.request("AddCompensationRequest", CALL_URL, CALL_BODY, ATTEMPT))
              .returns(COMPENSATION)
              .returns(HttpStatus.CREATED, COMPENSATION)
              .errors(
                  Code.TRANSACTION_NOT_FOUND,
                  Code.TRANSACTION_ENDED,
                  Code.COMPENSATION_CONFLICT,
                  Code.DESTINATION_NOT_ALLOWED),
          ApiOperation.of("GET /v1/compensations", "listCompensations", "List compensations")
              .query(
                  Field.word("state", Phase.class, "Only compensations in this state"),
                  Field.text("transaction", "Only compensations of this transaction"),
                  CommonSchemas.limit(Compensations.PAGE_MAX),
                  CommonSchemas.PAGE_TOKEN)
              .returns(
                  Model.response(
                      "CompensationPage",
                      Field.objects("compensations", COMPENSATION, "One page of compensations"),
                      CommonSchemas.NEXT_PAGE_TOKEN))
              .errors(Code.PAGE_TOKEN_INVALID),
          ApiOperation.of("GET /v1/compensations/{id}", "getCompensation", "Get a compensation")
              .description(ALSO_FOR_ISSUERS)
              .returns(COMPENSATION)
              .errors(Code.COMPENSATION_NOT_FOUND),
          ApiOperation.of(
                  "POST /v1/compensations/{id}/retry",
                  "retryCompensation",
                  "Retry a compensation now")
              .returns(COMPENSATION)
              .errors(Code.COMPENSATION_NOT_FOUND, Code.COMPENSATION_CONFLICT),
          ApiOperation.of(
                  "POST /v1/compensations/{id}/dismiss",
                  "dismissCompensation",
                  "Dismiss a compensation that is no longer needed")
              .requestBody(REASON_REQUEST)
              .returns(COMPENSATION)
              .errors(Code.COMPENSATION_NOT_FOUND, Code.COMPENSATION_CONFLICT),
          ApiOperation.of(
                  "GET /v1/destinations",
                  "listDestinations",
                  "List the allowed destinations of compensations")
              .returns(
                  Model.response(
                      "Destinations",
                      Field.objects("destinations", DESTINATION, "All destinations"))),
          ApiOperation.of(
                  "PUT /v1/destinations/{destination}",
                  "putDestination",
                  "Allow a destination for compensations")
              .query(CommonSchemas.TENANT)
              .requestBody(
                  Model.request(
                      "DestinationRequest",
                      Field.text("url", "Allows this URL and all paths below it").required(),
                      Field.text(
                          "secret", "The signing secret, `whsec_...`; generated if omitted")))
              .returns(DESTINATION)
              .returns(HttpStatus.CREATED, DESTINATION),
          ApiOperation.of(
                  "POST /v1/destinations/{destination}/rotate",
                  "rotateDestination",
                  "Rotate a destination's signing secret")
              .query(CommonSchemas.TENANT)
              .returns(DESTINATION)
              .errors(Code.DESTINATION_NOT_FOUND),
          ApiOperation.of(
                  "DELETE /v1/destinations/{destination}",
                  "deleteDestination",
                  "Delete a destination")
              .query(CommonSchemas.TENANT)
              .returns(CommonSchemas.DELETED)
              .errors(Code.DESTINATION_NOT_FOUND));

  private TransactionRoutes() {}

  private static ApiOperation opening(String route, String id, String summary) {
    return ApiOperation.of(route, id, summary)
        .requestBody(TRANSACTION_REQUEST)
        .returns(TRANSACTION)
        .returns(HttpStatus.CREATED, TRANSACTION)
        .responseHeader(CommonSchemas.REPLAYED)
        .errors(
            Code.NAMESPACE_NOT_FOUND,
            Code.TRANSACTION_ENDED,
            Code.WRONG_KIND,
            Code.DESTINATION_NOT_ALLOWED,
            Code.SEQUENCE_EXHAUSTED);
  }

  private static ApiOperation ending(String end, String id, String summary) {
    return ApiOperation.of("POST /v1/transactions/{id}/" + end, id, summary)
        .returns(TRANSACTION)
        .responseHeader(CommonSchemas.REPLAYED)
        .errors(Code.TRANSACTION_NOT_FOUND, Code.TRANSACTION_ENDED, Code.TRANSACTION_FORGOTTEN);
  }
}
