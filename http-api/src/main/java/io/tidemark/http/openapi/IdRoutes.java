package io.tidemark.http.openapi;

import io.tidemark.core.namespace.Kind;
import io.tidemark.core.transaction.TransactionState;
import io.tidemark.http.edge.IdempotencyKey;
import io.tidemark.http.edge.Requests;
import io.tidemark.http.edge.ResponseFactory;
import io.tidemark.node.service.Idempotency;
import io.tidemark.node.service.IssueRequest;
import io.tidemark.node.service.request.Problem.Code;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The operations that issue and decode IDs. */
final class IdRoutes {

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
              .max(Idempotency.LENGTH_MAX));

  private static final Model GENERATED =
      Model.response(
          "Generated",
          Field.text("id", "The ID, if no `count` was given").optional(),
          Field.texts("ids", "The IDs, if `count` was given, even as 1").optional(),
          Field.text("first", "The first value, if `ids` are consecutive").optional(),
          Field.text("last", "The last value, if `ids` are consecutive").optional());

  private static final Model DOCUMENT =
      Model.response(
          "Document",
          Field.text("ref", "The document's reference"),
          Field.text("id", "The formatted number"),
          Field.value("value", "The sequence value"),
          Field.text("period", "The number's period; null if the sequence never resets").nullable(),
          Field.time("bound_at", "When the number was assigned"));

  private static final List<Field> READING =
      List.of(
          Field.word("kind", Kind.class, "The kind of ID").optional(),
          Field.text("read_as", "The normalized ID, if it differs from the input").optional(),
          Field.time("time", "The timestamp in the ID").optional(),
          Field.number("incarnation", "The incarnation of the node that issued it").optional(),
          Field.text("prefix", "The TypeID prefix").optional(),
          Field.number("worker", "The worker number").optional(),
          Field.number("counter", "The counter within the time unit").optional(),
          Field.value("value", "The sequence value").optional(),
          Field.object(
                  "range",
                  Model.response(
                      "ReservedRange",
                      Field.value("first", "The first value"),
                      Field.value("end", "The end of the range, exclusive"),
                      Field.value("step", "The increment between values")),
                  "The reserved range that contains the value")
              .optional(),
          Field.time("reserved_at", "When the range was reserved").optional(),
          Field.text("node", "The node that issued it").optional(),
          Field.text("ref", "The document that it is assigned to").optional(),
          Field.object(
                  "transaction",
                  Model.response(
                      "TransactionOfId",
                      Field.text("id", "The transaction id"),
                      Field.word("state", TransactionState.class, "The transaction's state")),
                  "The transaction that assigned it")
              .optional(),
          Field.text("namespace", "The namespace whose template matches").optional(),
          Field.text("period", "The period in the ID").optional(),
          Field.word("check", "valid, invalid", "Whether the check digits are correct").optional(),
          Field.text("printed_node", "The node in the formatted ID").optional(),
          Field.number("epoch", "The epoch in the formatted ID").optional());

  private static final Model DECODED =
      Model.response(
          "DecodedId",
          List.of(
              Field.text("id", "The ID as given"),
              Field.flag(
                  "ambiguous",
                  "Whether there are several interpretations, listed in" + " `candidates`"),
              Field.objects(
                      "candidates",
                      Model.response("IdReading", READING),
                      "The possible interpretations")
                  .optional()),
          READING);

  static final List<ApiOperation> ALL =
      List.of(
          generate("POST /generate", "generateIds", "Issue IDs"),
          generate("POST /v1/generate", "generateIdsV1", "Issue IDs (alias of `/generate`)"),
          ApiOperation.of(
                  "GET /v1/namespaces/{name}/refs/{ref}", "getDocument", "Get a document's number")
              .returns(DOCUMENT)
              .errors(Code.NAMESPACE_NOT_FOUND, Code.REF_NOT_FOUND),
          ApiOperation.of(
                  "DELETE /v1/namespaces/{name}/refs/{ref}",
                  "eraseDocumentName",
                  "Erase a document's reference; its number stays assigned")
              .returns(Model.response("ErasedDocumentName", Field.flag("erased", "Always true")))
              .errors(Code.NAMESPACE_NOT_FOUND, Code.REF_NOT_FOUND),
          ApiOperation.of("GET /v1/ids/{id}", "getId", "Decode an ID")
              .query(Field.text("namespace", "The namespace that issued the ID"))
              .returns(DECODED)
              .errors(Code.NAMESPACE_NOT_FOUND, Code.ID_INVALID),
          ApiOperation.of(
                  "POST /v1/ids/decode", "decodeId", "Decode an ID that can't be sent in a path")
              .requestBody(
                  Model.request(
                      "DecodeRequest",
                      Field.text("id", "The ID").required(),
                      Field.text("namespace", "The namespace that issued the ID")))
              .returns(DECODED)
              .errors(Code.NAMESPACE_NOT_FOUND, Code.ID_INVALID));

  private IdRoutes() {}

  private static ApiOperation generate(String route, String id, String summary) {
    return ApiOperation.of(route, id, summary)
        .description(
            "Each field can also be sent as a query parameter. Retrying is safe: IDs in a lost"
                + " response are skipped and never issued again.")
        .header(CommonSchemas.IDEMPOTENCY_KEY)
        .requestBody(GENERATE_REQUEST)
        .returns(GENERATED)
        .returnsText(ResponseFactory.PLAIN)
        .responseHeader(CommonSchemas.REPLAYED)
        .responseHeader(
            Field.time(IdempotencyKey.EXPIRES.toString(), "When the idempotency record expires"))
        .errors(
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
        .map(Requests::apiName)
        .collect(Collectors.joining(", "));
  }
}
