package io.tidemark.http.openapi;

import io.tidemark.core.namespace.Kind;
import io.tidemark.core.transaction.TransactionState;
import io.tidemark.http.edge.Answers;
import io.tidemark.http.edge.IdempotencyKey;
import io.tidemark.http.edge.Requests;
import io.tidemark.node.service.IssueRequest;
import io.tidemark.node.service.Problem.Code;
import io.tidemark.node.service.Repetition;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The operations that issue and decode IDs. */
final class IdCalls {

  private static final Model GENERATE_REQUEST =
      Model.request(
          "GenerateRequest",
          Field.text("namespace", "The namespace; `default` if neither this nor `format` is given"),
          Field.word("format", formats(), "A built-in kind of ID, instead of a namespace"),
          Field.number(
              "count",
              1,
              IssueRequest.COUNT_MAX,
              "Number of IDs; if given, the response has `ids` instead" + " of `id`"),
          Field.text(
              "date",
              "A date, such as 2026-11-30, that selects the period; the" + " period must be open"),
          Field.text(
                  "ref",
                  "The caller's reference to a document, which always gets the" + " same number")
              .max(Repetition.LENGTH_MAX));

  private static final Model GENERATED =
      Model.answer(
          "Generated",
          Field.text("id", "The ID, if no `count` was given").atTimes(),
          Field.texts("ids", "The IDs, if `count` was given, even as 1").atTimes(),
          Field.text("first", "The first value, if `ids` are consecutive").atTimes(),
          Field.text("last", "The last value, if `ids` are consecutive").atTimes());

  private static final Model DOCUMENT =
      Model.answer(
          "Document",
          Field.text("ref", "The document's reference"),
          Field.text("id", "The formatted number"),
          Field.value("value", "The sequence value"),
          Field.text("period", "The number's period; null if the sequence never resets").orNull(),
          Field.time("bound_at", "When the number was assigned"));

  private static final List<Field> READING =
      List.of(
          Field.word("kind", Kind.class, "The kind of ID").atTimes(),
          Field.text("read_as", "The normalized ID, if it differs from the input").atTimes(),
          Field.time("time", "The timestamp in the ID").atTimes(),
          Field.number("incarnation", "The incarnation of the node that issued it").atTimes(),
          Field.text("prefix", "The TypeID prefix").atTimes(),
          Field.number("worker", "The worker number").atTimes(),
          Field.number("counter", "The counter within the time unit").atTimes(),
          Field.value("value", "The sequence value").atTimes(),
          Field.object(
                  "range",
                  Model.answer(
                      "ReservedRange",
                      Field.value("first", "The first value"),
                      Field.value("end", "The end of the range, exclusive"),
                      Field.value("step", "The increment between values")),
                  "The reserved range that contains the value")
              .atTimes(),
          Field.time("reserved_at", "When the range was reserved").atTimes(),
          Field.text("node", "The node that issued it").atTimes(),
          Field.text("ref", "The document that it is assigned to").atTimes(),
          Field.object(
                  "transaction",
                  Model.answer(
                      "TransactionOfId",
                      Field.text("id", "The transaction id"),
                      Field.word("state", TransactionState.class, "The transaction's state")),
                  "The transaction that assigned it")
              .atTimes(),
          Field.text("namespace", "The namespace whose template matches").atTimes(),
          Field.text("period", "The period in the ID").atTimes(),
          Field.word("check", "valid, invalid", "Whether the check digits are correct").atTimes(),
          Field.text("printed_node", "The node in the formatted ID").atTimes(),
          Field.number("epoch", "The epoch in the formatted ID").atTimes());

  private static final Model DECODED =
      Model.answer(
          "DecodedId",
          List.of(
              Field.text("id", "The ID as given"),
              Field.flag(
                  "ambiguous",
                  "Whether there are several interpretations, listed in" + " `candidates`"),
              Field.objects(
                      "candidates",
                      Model.answer("IdReading", READING),
                      "The possible interpretations")
                  .atTimes()),
          READING);

  static final List<Call> ALL =
      List.of(
          generate("POST /generate", "generateIds", "Issue IDs"),
          generate("POST /v1/generate", "generateIdsV1", "Issue IDs (alias of `/generate`)"),
          Call.of("GET /v1/namespaces/{name}/refs/{ref}", "getDocument", "Get a document's number")
              .gives(DOCUMENT)
              .refuses(Code.NAMESPACE_NOT_FOUND, Code.REF_NOT_FOUND),
          Call.of(
                  "DELETE /v1/namespaces/{name}/refs/{ref}",
                  "eraseDocumentName",
                  "Erase a document's reference; its number stays assigned")
              .gives(Model.answer("ErasedDocumentName", Field.flag("erased", "Always true")))
              .refuses(Code.NAMESPACE_NOT_FOUND, Code.REF_NOT_FOUND),
          Call.of("GET /v1/ids/{id}", "getId", "Decode an ID")
              .query(Field.text("namespace", "The namespace that issued the ID"))
              .gives(DECODED)
              .refuses(Code.NAMESPACE_NOT_FOUND, Code.ID_INVALID),
          Call.of("POST /v1/ids/decode", "decodeId", "Decode an ID that can't be sent in a path")
              .takes(
                  Model.request(
                      "DecodeRequest",
                      Field.text("id", "The ID").needed(),
                      Field.text("namespace", "The namespace that issued the ID")))
              .gives(DECODED)
              .refuses(Code.NAMESPACE_NOT_FOUND, Code.ID_INVALID));

  private IdCalls() {}

  private static Call generate(String route, String id, String summary) {
    return Call.of(route, id, summary)
        .note(
            "Each field can also be sent as a query parameter. Retrying is safe: IDs in a lost"
                + " response are skipped and never issued again.")
        .header(Usual.IDEMPOTENCY_KEY)
        .takes(GENERATE_REQUEST)
        .gives(GENERATED)
        .givesText(Answers.PLAIN)
        .tells(Usual.REPLAYED)
        .tells(Field.time(IdempotencyKey.EXPIRES.toString(), "When the idempotency record expires"))
        .refuses(
            Code.IDEMPOTENCY_KEY_REQUIRED,
            Code.NAMESPACE_NOT_FOUND,
            Code.PERIOD_NOT_OPEN,
            Code.IDEMPOTENCY_KEY_REUSED,
            Code.NOT_REPEATABLE,
            Code.RANGE_EXHAUSTED,
            Code.CLOCK_OUT_OF_BOUNDS,
            Code.WORKERS_EXHAUSTED,
            Code.SEQUENCE_EXHAUSTED,
            Code.LAYOUT_EXHAUSTED);
  }

  private static String formats() {
    return Stream.of(Kind.values())
        .filter(Kind::isBuiltIn)
        .map(Requests::word)
        .collect(Collectors.joining(", "));
  }
}
