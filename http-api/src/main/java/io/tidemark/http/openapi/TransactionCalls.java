package io.tidemark.http.openapi;

import io.micronaut.http.HttpStatus;
import io.tidemark.core.CallAddress;
import io.tidemark.core.Compensation;
import io.tidemark.core.OnceCommand.BindRef;
import io.tidemark.core.TransactionCommand;
import io.tidemark.core.TransactionRecord;
import io.tidemark.core.TransactionState;
import io.tidemark.node.service.Compensations;
import io.tidemark.node.service.Compensations.Phase;
import io.tidemark.node.service.Problem.Code;
import io.tidemark.node.service.Transactions;
import java.util.List;

/** Numbers that belong together, and what undoes them elsewhere. */
final class TransactionCalls {

  private static final String MOMENTS = "commit, reserve";

  private static final String ALSO_FOR_ISSUERS =
      "The permission `issue` is accepted instead of `read`.";

  private static final Field REASON =
      Field.text("reason", "For people").max(TransactionRecord.REASON_LENGTH_MAX);

  private static final Model REASONED = Model.request("Reason", REASON);

  private static final Field ATTEMPT =
      Field.text("attempt", "From the response that opened it; a stale one is refused with 409");

  private static final Field CALL_URL =
      Field.text("url", "What is called").needed().max(CallAddress.LENGTH_MAX);

  private static final Field CALL_BODY =
      Field.any("body", "Any JSON, sent without white space; a string is sent as it is");

  private static final Model COMPENSATION_REQUEST =
      Model.request("CompensationRequest", CALL_URL, CALL_BODY);

  private static final Model TRANSACTION_REQUEST =
      Model.request(
          "TransactionRequest",
          Field.objects(
                  "reserve",
                  Model.request(
                      "Reservation",
                      Field.text("namespace", "Whose numbers").needed(),
                      Field.number("count", 1, TransactionCommand.COUNT_MAX, "How many"),
                      Field.word("number_at", MOMENTS, "When they are given")),
                  "The numbers that it shall have")
              .needed()
              .max(TransactionCommand.ITEMS_MAX),
          Field.text("ref", "A note for people, such as the document's name")
              .max(BindRef.REF_LENGTH_MAX),
          Field.text("ttl", "How long it may stay open, such as 15m"),
          Field.objects("compensations", COMPENSATION_REQUEST, "Called if it comes to nothing")
              .max(Compensation.COUNT_MAX));

  private static final Model TRANSACTION =
      Model.answer(
          "Transaction",
          Field.text("id", "Its id"),
          Field.word("state", TransactionState.class, "How it stands"),
          Field.text("attempt", "Changes when it is opened again; null if it was never opened")
              .orNull(),
          Field.text("ref", "What the caller calls the document").orNull(),
          Field.time("opened_at", "When it was opened"),
          Field.time("expires_at", "When it expires, if it is open").orNull(),
          Field.time("ended_at", "When it ended").orNull(),
          Field.text("reason", "What somebody said of its end").orNull(),
          Field.text("by", "Who opened or ended it").orNull(),
          Field.objects(
              "reserved",
              Model.answer(
                  "ReservedNumbers",
                  Field.text("namespace", "Whose numbers"),
                  Field.number("count", "How many"),
                  Field.word("number_at", MOMENTS, "When they are given"),
                  Field.text("period", "Of the numbers").orNull(),
                  Field.texts("ids", "The numbers, once they are given").orNull()),
              "Its numbers"));

  private static final Model COMPENSATION =
      Model.answer(
          "Compensation",
          Field.text("id", "Its id, and the key of its calls"),
          Field.text("transaction", "What it belongs to"),
          Field.number("step", "Later steps are undone first"),
          Field.word("state", Phase.class, "How it stands"),
          Field.text("url", "What is called"),
          Field.text("body", "What is sent"),
          Field.number("attempts", "How often it was called"),
          Field.time("next_attempt_at", "When it is called next").orNull(),
          Field.number("last_status", "What the last call was answered with").orNull(),
          Field.text("reason", "Why the last call failed, or why it was dismissed").orNull(),
          Field.time("changed_at", "When it changed last"),
          Field.text("by", "Who retried or dismissed it").orNull());

  private static final Model DESTINATION =
      Model.answer(
          "Destination",
          Field.text("name", "Its name"),
          Field.text("url", "Calls may go there and below"),
          Field.time("changed_at", "When it changed last"),
          Field.time("former_secret_until", "Until when the secret before signs as well").orNull(),
          Field.text("secret", "What signs calls; told when it is new").atTimes());

  static final List<Call> ALL =
      List.of(
          Call.of("GET /v1/transactions", "listTransactions", "Lists transactions")
              .query(
                  Field.word("state", TransactionState.class, "How they stand"),
                  Field.text("namespace", "Of which they have numbers"),
                  Usual.limit(Transactions.PAGE_MAX),
                  Usual.PAGE_TOKEN)
              .gives(
                  Model.answer(
                      "TransactionPage",
                      Field.objects("transactions", TRANSACTION, "Some of them"),
                      Usual.NEXT_PAGE_TOKEN))
              .refuses(Code.PAGE_TOKEN_INVALID),
          opening("POST /v1/transactions", "openTransaction", "Opens a transaction")
              .note("Its id is made up, or follows from the `Idempotency-Key`.")
              .header(Usual.IDEMPOTENCY_KEY),
          opening("PUT /v1/transactions/{id}", "putTransaction", "Opens a transaction by your id")
              .note("If you ask again, it is the same transaction."),
          Call.of("GET /v1/transactions/{id}", "getTransaction", "Tells how a transaction stands")
              .note(ALSO_FOR_ISSUERS)
              .gives(TRANSACTION)
              .refuses(Code.TRANSACTION_NOT_FOUND, Code.TRANSACTION_FORGOTTEN),
          ending("commit", "commitTransaction", "Gives the numbers of a transaction")
              .takes(
                  Model.request(
                      "CommitRequest",
                      Field.flag(
                          "after_restore", "Somebody has looked: its document has no numbers yet"),
                      ATTEMPT)),
          ending("void", "voidTransaction", "Ends a transaction without a document")
              .takes(Model.request("VoidRequest", REASON, ATTEMPT)),
          ending("cancel", "cancelTransaction", "Says that a document is void").takes(REASONED),
          Call.of(
                  "POST /v1/transactions/{id}/compensations",
                  "addCompensation",
                  "Says how to undo a step, before it is taken")
              .takes(Model.request("AddCompensationRequest", CALL_URL, CALL_BODY, ATTEMPT))
              .gives(COMPENSATION)
              .gives(HttpStatus.CREATED, COMPENSATION)
              .refuses(
                  Code.TRANSACTION_NOT_FOUND,
                  Code.TRANSACTION_ENDED,
                  Code.COMPENSATION_CONFLICT,
                  Code.DESTINATION_NOT_ALLOWED),
          Call.of("GET /v1/compensations", "listCompensations", "Lists compensations")
              .query(
                  Field.word("state", Phase.class, "How they stand"),
                  Field.text("transaction", "What they belong to"),
                  Usual.limit(Compensations.PAGE_MAX),
                  Usual.PAGE_TOKEN)
              .gives(
                  Model.answer(
                      "CompensationPage",
                      Field.objects("compensations", COMPENSATION, "Some of them"),
                      Usual.NEXT_PAGE_TOKEN))
              .refuses(Code.PAGE_TOKEN_INVALID),
          Call.of(
                  "GET /v1/compensations/{id}",
                  "getCompensation",
                  "Tells how a compensation stands")
              .note(ALSO_FOR_ISSUERS)
              .gives(COMPENSATION)
              .refuses(Code.COMPENSATION_NOT_FOUND),
          Call.of("POST /v1/compensations/{id}/retry", "retryCompensation", "Calls it at once")
              .gives(COMPENSATION)
              .refuses(Code.COMPENSATION_NOT_FOUND, Code.COMPENSATION_CONFLICT),
          Call.of(
                  "POST /v1/compensations/{id}/dismiss",
                  "dismissCompensation",
                  "Says that it is not needed")
              .takes(REASONED)
              .gives(COMPENSATION)
              .refuses(Code.COMPENSATION_NOT_FOUND, Code.COMPENSATION_CONFLICT),
          Call.of("GET /v1/destinations", "listDestinations", "Lists where compensations may go")
              .gives(
                  Model.answer(
                      "Destinations", Field.objects("destinations", DESTINATION, "All of them"))),
          Call.of(
                  "PUT /v1/destinations/{destination}",
                  "putDestination",
                  "Lets compensations go somewhere")
              .query(Usual.TENANT)
              .takes(
                  Model.request(
                      "DestinationRequest",
                      Field.text("url", "This address and all below it").needed(),
                      Field.text("secret", "What signs calls, `whsec_...`; drawn if left out")))
              .gives(DESTINATION)
              .gives(HttpStatus.CREATED, DESTINATION),
          Call.of(
                  "POST /v1/destinations/{destination}/rotate",
                  "rotateDestination",
                  "Draws a new secret")
              .query(Usual.TENANT)
              .gives(DESTINATION)
              .refuses(Code.DESTINATION_NOT_FOUND),
          Call.of(
                  "DELETE /v1/destinations/{destination}",
                  "deleteDestination",
                  "Lets compensations go there no longer")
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
