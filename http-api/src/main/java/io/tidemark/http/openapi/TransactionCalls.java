package io.tidemark.http.openapi;

import io.micronaut.http.HttpStatus;
import io.tidemark.core.compensation.CallAddress;
import io.tidemark.core.compensation.Compensation;
import io.tidemark.core.document.OnceCommand.BindRef;
import io.tidemark.core.transaction.TransactionCommand;
import io.tidemark.core.transaction.TransactionRecord;
import io.tidemark.core.transaction.TransactionState;
import io.tidemark.node.service.Compensations;
import io.tidemark.node.service.Compensations.Phase;
import io.tidemark.node.service.Problem.Code;
import io.tidemark.node.service.Transactions;
import java.util.List;

/** The operations on transactions, compensations and their destinations. */
final class TransactionCalls {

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
      Field.text("url", "The URL to call").needed().max(CallAddress.LENGTH_MAX);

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
                      Field.text("namespace", "The sequence's namespace").needed(),
                      Field.number("count", 1, TransactionCommand.COUNT_MAX, "How many numbers"),
                      Field.word("number_at", NUMBER_AT_VALUES, "When the numbers are assigned")),
                  "The numbers to reserve")
              .needed()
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
      Model.answer(
          "Transaction",
          Field.text("id", "The transaction id"),
          Field.word("state", TransactionState.class, "The transaction's state"),
          Field.text(
                  "attempt",
                  "Changes when the transaction is reopened; null if it was" + " never opened")
              .orNull(),
          Field.text("ref", "The caller's name for the document").orNull(),
          Field.time("opened_at", "When it was opened"),
          Field.time("expires_at", "When it expires, if it is open").orNull(),
          Field.time("ended_at", "When it ended").orNull(),
          Field.text("reason", "The reason given for ending it").orNull(),
          Field.text("by", "The principal that opened or ended it").orNull(),
          Field.objects(
              "reserved",
              Model.answer(
                  "ReservedNumbers",
                  Field.text("namespace", "The sequence's namespace"),
                  Field.number("count", "How many numbers"),
                  Field.word("number_at", NUMBER_AT_VALUES, "When the numbers are assigned"),
                  Field.text("period", "The period of the numbers").orNull(),
                  Field.texts("ids", "The numbers, once assigned").orNull()),
              "The reservations"));

  private static final Model COMPENSATION =
      Model.answer(
          "Compensation",
          Field.text("id", "The compensation id, which also identifies its webhook requests"),
          Field.text("transaction", "The transaction that it belongs to"),
          Field.number("step", "Its position; later steps are undone first"),
          Field.word("state", Phase.class, "The compensation's state"),
          Field.text("url", "The URL to call"),
          Field.text("body", "The request body to send"),
          Field.number("attempts", "Number of delivery attempts"),
          Field.time("next_attempt_at", "When the next attempt is due").orNull(),
          Field.number("last_status", "The HTTP status of the last attempt").orNull(),
          Field.text("reason", "Why the last attempt failed, or why it was dismissed").orNull(),
          Field.time("changed_at", "When it last changed"),
          Field.text("by", "The principal that retried or dismissed it").orNull());

  private static final Model DESTINATION =
      Model.answer(
          "Destination",
          Field.text("name", "The destination's name"),
          Field.text("url", "Compensations may call this URL and paths below it"),
          Field.time("changed_at", "When it last changed"),
          Field.time(
                  "former_secret_until",
                  "Until when requests are also signed with the previous secret")
              .orNull(),
          Field.text("secret", "The signing secret, returned only when it is new").atTimes());

  static final List<Call> ALL =
      List.of(
          Call.of("GET /v1/transactions", "listTransactions", "List transactions")
              .query(
                  Field.word("state", TransactionState.class, "Only transactions in this state"),
                  Field.text(
                      "namespace", "Only transactions that reserve numbers in this namespace"),
                  Usual.limit(Transactions.PAGE_MAX),
                  Usual.PAGE_TOKEN)
              .gives(
                  Model.answer(
                      "TransactionPage",
                      Field.objects("transactions", TRANSACTION, "One page of transactions"),
                      Usual.NEXT_PAGE_TOKEN))
              .refuses(Code.PAGE_TOKEN_INVALID),
          opening("POST /v1/transactions", "openTransaction", "Open a transaction")
              .note("The id is generated, or derived from the `Idempotency-Key`.")
              .header(Usual.IDEMPOTENCY_KEY),
          opening(
                  "PUT /v1/transactions/{id}",
                  "putTransaction",
                  "Open a transaction with a given id")
              .note("Repeating the request returns the same transaction."),
          Call.of("GET /v1/transactions/{id}", "getTransaction", "Get a transaction")
              .note(ALSO_FOR_ISSUERS)
              .gives(TRANSACTION)
              .refuses(Code.TRANSACTION_NOT_FOUND, Code.TRANSACTION_FORGOTTEN),
          ending("commit", "commitTransaction", "Commit a transaction and get its numbers")
              .takes(
                  Model.request(
                      "CommitRequest",
                      Field.flag(
                          "after_restore",
                          "Confirms, after a restore, that the document has no" + " numbers yet"),
                      ATTEMPT)),
          ending("void", "voidTransaction", "Void an open transaction")
              .takes(Model.request("VoidRequest", REASON, ATTEMPT)),
          ending("cancel", "cancelTransaction", "Cancel the document of a committed transaction")
              .takes(REASON_REQUEST),
          Call.of(
                  "POST /v1/transactions/{id}/compensations",
                  "addCompensation",
                  "Register how to undo a step, before performing it")
              .takes(Model.request("AddCompensationRequest", CALL_URL, CALL_BODY, ATTEMPT))
              .gives(COMPENSATION)
              .gives(HttpStatus.CREATED, COMPENSATION)
              .refuses(
                  Code.TRANSACTION_NOT_FOUND,
                  Code.TRANSACTION_ENDED,
                  Code.COMPENSATION_CONFLICT,
                  Code.DESTINATION_NOT_ALLOWED),
          Call.of("GET /v1/compensations", "listCompensations", "List compensations")
              .query(
                  Field.word("state", Phase.class, "Only compensations in this state"),
                  Field.text("transaction", "Only compensations of this transaction"),
                  Usual.limit(Compensations.PAGE_MAX),
                  Usual.PAGE_TOKEN)
              .gives(
                  Model.answer(
                      "CompensationPage",
                      Field.objects("compensations", COMPENSATION, "One page of compensations"),
                      Usual.NEXT_PAGE_TOKEN))
              .refuses(Code.PAGE_TOKEN_INVALID),
          Call.of("GET /v1/compensations/{id}", "getCompensation", "Get a compensation")
              .note(ALSO_FOR_ISSUERS)
              .gives(COMPENSATION)
              .refuses(Code.COMPENSATION_NOT_FOUND),
          Call.of(
                  "POST /v1/compensations/{id}/retry",
                  "retryCompensation",
                  "Retry a compensation now")
              .gives(COMPENSATION)
              .refuses(Code.COMPENSATION_NOT_FOUND, Code.COMPENSATION_CONFLICT),
          Call.of(
                  "POST /v1/compensations/{id}/dismiss",
                  "dismissCompensation",
                  "Dismiss a compensation that is no longer needed")
              .takes(REASON_REQUEST)
              .gives(COMPENSATION)
              .refuses(Code.COMPENSATION_NOT_FOUND, Code.COMPENSATION_CONFLICT),
          Call.of(
                  "GET /v1/destinations",
                  "listDestinations",
                  "List the allowed destinations of compensations")
              .gives(
                  Model.answer(
                      "Destinations",
                      Field.objects("destinations", DESTINATION, "All destinations"))),
          Call.of(
                  "PUT /v1/destinations/{destination}",
                  "putDestination",
                  "Allow a destination for compensations")
              .query(Usual.TENANT)
              .takes(
                  Model.request(
                      "DestinationRequest",
                      Field.text("url", "Allows this URL and all paths below it").needed(),
                      Field.text(
                          "secret", "The signing secret, `whsec_...`; generated if omitted")))
              .gives(DESTINATION)
              .gives(HttpStatus.CREATED, DESTINATION),
          Call.of(
                  "POST /v1/destinations/{destination}/rotate",
                  "rotateDestination",
                  "Rotate a destination's signing secret")
              .query(Usual.TENANT)
              .gives(DESTINATION)
              .refuses(Code.DESTINATION_NOT_FOUND),
          Call.of(
                  "DELETE /v1/destinations/{destination}",
                  "deleteDestination",
                  "Delete a destination")
              .query(Usual.TENANT)
              .gives(Usual.DELETED)
              .refuses(Code.DESTINATION_NOT_FOUND));

  private TransactionCalls() {}

  private static Call opening(String route, String id, String summary) {
    return Call.of(route, id, summary)
        .takes(TRANSACTION_REQUEST)
        .gives(TRANSACTION)
        .gives(HttpStatus.CREATED, TRANSACTION)
        .tells(Usual.REPLAYED)
        .refuses(
            Code.NAMESPACE_NOT_FOUND,
            Code.TRANSACTION_ENDED,
            Code.WRONG_KIND,
            Code.DESTINATION_NOT_ALLOWED,
            Code.SEQUENCE_EXHAUSTED);
  }

  private static Call ending(String end, String id, String summary) {
    return Call.of("POST /v1/transactions/{id}/" + end, id, summary)
        .gives(TRANSACTION)
        .tells(Usual.REPLAYED)
        .refuses(Code.TRANSACTION_NOT_FOUND, Code.TRANSACTION_ENDED, Code.TRANSACTION_FORGOTTEN);
  }
}
