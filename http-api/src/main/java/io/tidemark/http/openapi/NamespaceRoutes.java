package io.tidemark.http.openapi;

import io.micronaut.http.HttpStatus;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.layout.SnowflakeLayout.FieldOrder;
import io.tidemark.layout.SnowflakePreset;
import io.tidemark.layout.UuidRendering;
import io.tidemark.node.service.Namespaces;
import io.tidemark.node.service.request.Problem.Code;
import io.tidemark.period.Reset;
import java.util.List;
import java.util.stream.Stream;

/** The operations on namespaces, their rules and their gaps. */
final class NamespaceRoutes {

  private static final Model LAYOUT =
      Model.response(
          "SnowflakeLayout",
          Field.word("preset", SnowflakePreset.class, "A predefined layout").nullable().optional(),
          Field.time("epoch", "The origin of the timestamps").optional(),
          Field.number("time_unit_millis", "The length of a tick").optional(),
          Field.number("time_bits", "Width of the timestamp").optional(),
          Field.number("worker_bits", "Width of the worker number").optional(),
          Field.number("sequence_bits", "Width of the counter within a tick").optional(),
          Field.word("order", FieldOrder.class, "The order of the bit fields").optional());

  /** The fields of a rule, in both requests and responses. */
  private static final List<Field> RULE =
      List.of(
          Field.word("kind", Kind.class, "The kind of ID, by default `uuid7`"),
          Field.word("rendering", UuidRendering.class, "The text format of `uuid7` and `uuid4`")
              .optional(),
          Field.text("prefix", "The prefix; required for `typeid`").optional(),
          Field.object("layout", LAYOUT, "The bit layout of `snowflake` and `snowflake53`")
              .optional(),
          Field.word("mode", SequenceMode.class, "How a sequence is issued, by default `range`")
              .optional(),
          Field.value("start", "The first value, by default 1").optional(),
          Field.value("step", "The increment between values, by default 1").optional(),
          Field.value("max", "The last value; null for the 63-bit maximum").nullable().optional(),
          Field.value("range_size_min", "The smallest range that a busy node reserves").optional(),
          Field.value("range_size_max", "The largest range that a busy node reserves").optional(),
          Field.text("template", "The format of the IDs; null for plain decimal numbers")
              .nullable()
              .optional(),
          Field.word("reset", Reset.class, "How often the sequence resets").optional(),
          Field.text("year_starts", "The first day of the year, such as 04-01").optional(),
          Field.text("late", "How long a period stays open after its end, such as 5d").optional(),
          Field.text("zone", "The time zone of the periods").nullable().optional(),
          Field.text("description", "Free-form text").max(NamespaceRule.TEXT_LENGTH_MAX),
          Field.map("labels", "Free-form key-value labels"));

  private static final Model RULE_REQUEST =
      Model.request(
          "NamespaceRule",
          Stream.concat(
                  RULE.stream(),
                  Stream.of(
                      Field.text("name", "Must match the name in the path"),
                      Field.flag(
                          "never_issued",
                          "Confirms that no IDs were issued under this name before a restore")))
              .toList());

  private static final Model NAMESPACE =
      Model.response(
          "Namespace",
          List.of(
              Field.text("name", "The namespace"),
              Field.number("generation", "Increases with every change; also sent as the `ETag`")),
          RULE,
          List.of(
              Field.flag(
                  "frozen",
                  "Whether the settings that could cause duplicates have" + " become immutable"),
              Field.time("changed_at", "When the rule last changed").nullable(),
              Field.time("exhausted_at", "When the namespace runs out of IDs")
                  .nullable()
                  .optional(),
              Field.value("high_water_mark", "The first value that was never reserved")
                  .nullable()
                  .optional(),
              Field.text("period", "The current period").nullable().optional(),
              Field.value("values_left", "Values left in the current period").optional()),
          CommonSchemas.IN_FORCE_AFTER_CHANGES);

  private static final Model PAGE =
      Model.response(
          "NamespacePage",
          Field.objects("namespaces", NAMESPACE, "Sorted by name"),
          CommonSchemas.NEXT_PAGE_TOKEN);

  private static final Model GAP =
      Model.response(
          "Gap",
          Field.text("first", "The first number, formatted"),
          Field.text("last", "The last number, formatted"),
          Field.value("count", "How many numbers the gap contains"),
          Field.word(
              "cause",
              "open, voided, expired, cancelled, raised, restored, unknown",
              "The cause of the gap"),
          Field.text("reason", "The reason given by the caller").nullable(),
          Field.time("time", "When the gap was recorded"),
          Field.text("by", "The principal that caused it; null for the cluster itself").nullable(),
          Field.text("transaction", "The transaction that held the numbers").nullable());

  private static final Model GAPS =
      Model.response(
          "Gaps",
          Field.text("name", "The namespace"),
          Field.text("period", "Null if the sequence never resets").nullable(),
          Field.value("issued", "How many numbers are assigned to documents"),
          Field.value("explained", "How many numbers are in gaps, across all pages"),
          Field.flag("complete", "Whether the report is final"),
          Field.objects("gaps", GAP, "The numbers not assigned to any document"),
          CommonSchemas.NEXT_PAGE_TOKEN);

  private static final Field ETAG = Field.text("ETag", "The generation, for `If-Match`");
  private static final Field IF_MATCH =
      Field.text("If-Match", "Apply the change only if the current `ETag` is one of these");
  private static final Field IF_NONE_MATCH =
      Field.text("If-None-Match", "`*` to create the namespace only if it does not exist");

  static final List<ApiOperation> ALL =
      List.of(
          ApiOperation.of("GET /v1/namespaces", "listNamespaces", "List namespaces")
              .query(
                  CommonSchemas.limit(Namespaces.PAGE_MAX),
                  CommonSchemas.PAGE_TOKEN,
                  CommonSchemas.CONSISTENCY)
              .returns(PAGE)
              .errors(Code.PAGE_TOKEN_INVALID),
          ApiOperation.of(
                  "GET /v1/namespaces/{name}", "getNamespace", "Get a namespace's rule and status")
              .query(CommonSchemas.CONSISTENCY)
              .returns(NAMESPACE)
              .responseHeader(ETAG)
              .errors(Code.NAMESPACE_NOT_FOUND),
          ApiOperation.of(
                  "PUT /v1/namespaces/{name}",
                  "putNamespace",
                  "Create or replace a namespace's rule")
              .description("Omitted fields take their defaults.")
              .header(IF_MATCH, IF_NONE_MATCH)
              .requestBody(RULE_REQUEST)
              .returns(NAMESPACE)
              .returns(HttpStatus.CREATED, NAMESPACE)
              .responseHeader(ETAG)
              .errors(
                  Code.RULE_FROZEN,
                  Code.TRANSACTIONS_OPEN,
                  Code.PRECONDITION_FAILED,
                  Code.RULE_INVALID,
                  Code.STATE_FULL),
          ApiOperation.of(
                  "PATCH /v1/namespaces/{name}",
                  "patchNamespace",
                  "Update fields of a namespace's rule")
              .description("Omitted fields are unchanged; null restores the default (RFC 7396).")
              .header(IF_MATCH)
              .requestBody(RULE_REQUEST)
              .returns(NAMESPACE)
              .responseHeader(ETAG)
              .errors(
                  Code.NAMESPACE_NOT_FOUND,
                  Code.RULE_FROZEN,
                  Code.TRANSACTIONS_OPEN,
                  Code.PRECONDITION_FAILED,
                  Code.RULE_INVALID),
          ApiOperation.of("DELETE /v1/namespaces/{name}", "deleteNamespace", "Delete a namespace")
              .description(
                  "If recreated under the same name, it continues above its high-water marks.")
              .header(IF_MATCH)
              .returns(CommonSchemas.DELETED)
              .errors(
                  Code.NAMESPACE_NOT_FOUND,
                  Code.NAMESPACE_PROTECTED,
                  Code.TRANSACTIONS_OPEN,
                  Code.PRECONDITION_FAILED),
          ApiOperation.of(
                  "POST /v1/namespaces/{name}/raise",
                  "raiseMark",
                  "Raise a sequence's high-water mark")
              .header(CommonSchemas.IDEMPOTENCY_KEY)
              .requestBody(
                  Model.request(
                      "RaiseRequest",
                      Field.value("to", "The next value that may be issued").required(),
                      Field.text("period", "The period, for a sequence that resets")))
              .returns(
                  Model.response(
                      "RaisedMark",
                      Field.text("name", "The namespace"),
                      Field.text("period", "The period as given").optional(),
                      Field.value("from", "The previous high-water mark"),
                      Field.value("to", "The new high-water mark")))
              .responseHeader(CommonSchemas.REPLAYED)
              .errors(
                  Code.NAMESPACE_NOT_FOUND,
                  Code.MARK_NOT_RAISED,
                  Code.TRANSACTIONS_OPEN,
                  Code.WRONG_KIND,
                  Code.IDEMPOTENCY_KEY_REUSED),
          ApiOperation.of(
                  "POST /v1/namespaces/{name}/preview", "previewIds", "Preview upcoming IDs")
              .description(
                  "Uses the rule in the body, or the namespace's rule if there is no body.")
              .requestBody(RULE_REQUEST)
              .returns(
                  Model.response(
                      "Preview",
                      Field.text("name", "The namespace"),
                      Field.text("period", "The current period").nullable(),
                      Field.texts("examples", "Example IDs; they are not reserved"),
                      Field.texts("warnings", "Potential problems with such IDs")))
              .errors(Code.NAMESPACE_NOT_FOUND, Code.RULE_INVALID),
          ApiOperation.of(
                  "GET /v1/namespaces/{name}/gaps", "listGaps", "List the gaps in a sequence")
              .query(
                  Field.text("period", "Defaults to the current period"),
                  CommonSchemas.limit(1_000),
                  CommonSchemas.PAGE_TOKEN)
              .returns(GAPS)
              .returnsText("text/csv")
              .errors(Code.NAMESPACE_NOT_FOUND, Code.WRONG_KIND, Code.PAGE_TOKEN_INVALID));

  private NamespaceRoutes() {}
}
