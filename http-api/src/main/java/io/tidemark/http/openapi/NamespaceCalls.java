package io.tidemark.http.openapi;

import io.micronaut.http.HttpStatus;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.layout.SnowflakeLayout.FieldOrder;
import io.tidemark.layout.SnowflakePreset;
import io.tidemark.layout.UuidRendering;
import io.tidemark.node.service.Namespaces;
import io.tidemark.node.service.Problem.Code;
import io.tidemark.period.Reset;
import java.util.List;
import java.util.stream.Stream;

/** The operations on namespaces, their rules and their gaps. */
final class NamespaceCalls {

  private static final Model LAYOUT =
      Model.answer(
          "SnowflakeLayout",
          Field.word("preset", SnowflakePreset.class, "A predefined layout").orNull().atTimes(),
          Field.time("epoch", "The origin of the timestamps").atTimes(),
          Field.number("time_unit_millis", "The length of a tick").atTimes(),
          Field.number("time_bits", "Width of the timestamp").atTimes(),
          Field.number("worker_bits", "Width of the worker number").atTimes(),
          Field.number("sequence_bits", "Width of the counter within a tick").atTimes(),
          Field.word("order", FieldOrder.class, "The order of the bit fields").atTimes());

  /** The fields of a rule, in both requests and responses. */
  private static final List<Field> RULE =
      List.of(
          Field.word("kind", Kind.class, "The kind of ID, by default `uuid7`"),
          Field.word("rendering", UuidRendering.class, "The text format of `uuid7` and `uuid4`")
              .atTimes(),
          Field.text("prefix", "The prefix; required for `typeid`").atTimes(),
          Field.object("layout", LAYOUT, "The bit layout of `snowflake` and `snowflake53`")
              .atTimes(),
          Field.word("mode", SequenceMode.class, "How a sequence is issued, by default `range`")
              .atTimes(),
          Field.value("start", "The first value, by default 1").atTimes(),
          Field.value("step", "The increment between values, by default 1").atTimes(),
          Field.value("max", "The last value; null for the 63-bit maximum").orNull().atTimes(),
          Field.value("range_size_min", "The smallest range that a busy node reserves").atTimes(),
          Field.value("range_size_max", "The largest range that a busy node reserves").atTimes(),
          Field.text("template", "The format of the IDs; null for plain decimal numbers")
              .orNull()
              .atTimes(),
          Field.word("reset", Reset.class, "How often the sequence resets").atTimes(),
          Field.text("year_starts", "The first day of the year, such as 04-01").atTimes(),
          Field.text("late", "How long a period stays open after its end, such as 5d").atTimes(),
          Field.text("zone", "The time zone of the periods").orNull().atTimes(),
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
      Model.answer(
          "Namespace",
          List.of(
              Field.text("name", "The namespace"),
              Field.number("generation", "Increases with every change; also sent as the `ETag`")),
          RULE,
          List.of(
              Field.flag(
                  "frozen",
                  "Whether the settings that could cause duplicates have" + " become immutable"),
              Field.time("changed_at", "When the rule last changed").orNull(),
              Field.time("exhausted_at", "When the namespace runs out of IDs").orNull().atTimes(),
              Field.value("high_water_mark", "The first value that was never reserved")
                  .orNull()
                  .atTimes(),
              Field.text("period", "The current period").orNull().atTimes(),
              Field.value("values_left", "Values left in the current period").atTimes()),
          Usual.IN_FORCE_AFTER_CHANGES);

  private static final Model PAGE =
      Model.answer(
          "NamespacePage",
          Field.objects("namespaces", NAMESPACE, "Sorted by name"),
          Usual.NEXT_PAGE_TOKEN);

  private static final Model GAP =
      Model.answer(
          "Gap",
          Field.text("first", "The first number, formatted"),
          Field.text("last", "The last number, formatted"),
          Field.value("count", "How many numbers the gap contains"),
          Field.word(
              "cause",
              "open, voided, expired, cancelled, raised, restored, unknown",
              "The cause of the gap"),
          Field.text("reason", "The reason given by the caller").orNull(),
          Field.time("time", "When the gap was recorded"),
          Field.text("by", "The principal that caused it; null for the cluster itself").orNull(),
          Field.text("transaction", "The transaction that held the numbers").orNull());

  private static final Model GAPS =
      Model.answer(
          "Gaps",
          Field.text("name", "The namespace"),
          Field.text("period", "Null if the sequence never resets").orNull(),
          Field.value("issued", "How many numbers are assigned to documents"),
          Field.value("explained", "How many numbers are in gaps, across all pages"),
          Field.flag("complete", "Whether the report is final"),
          Field.objects("gaps", GAP, "The numbers not assigned to any document"),
          Usual.NEXT_PAGE_TOKEN);

  private static final Field ETAG = Field.text("ETag", "The generation, for `If-Match`");
  private static final Field IF_MATCH =
      Field.text("If-Match", "Apply the change only if the current `ETag` is one of these");
  private static final Field IF_NONE_MATCH =
      Field.text("If-None-Match", "`*` to create the namespace only if it does not exist");

  static final List<Call> ALL =
      List.of(
          Call.of("GET /v1/namespaces", "listNamespaces", "List namespaces")
              .query(Usual.limit(Namespaces.PAGE_MAX), Usual.PAGE_TOKEN, Usual.CONSISTENCY)
              .gives(PAGE)
              .refuses(Code.PAGE_TOKEN_INVALID),
          Call.of("GET /v1/namespaces/{name}", "getNamespace", "Get a namespace's rule and status")
              .query(Usual.CONSISTENCY)
              .gives(NAMESPACE)
              .tells(ETAG)
              .refuses(Code.NAMESPACE_NOT_FOUND),
          Call.of(
                  "PUT /v1/namespaces/{name}",
                  "putNamespace",
                  "Create or replace a namespace's rule")
              .note("Omitted fields take their defaults.")
              .header(IF_MATCH, IF_NONE_MATCH)
              .takes(RULE_REQUEST)
              .gives(NAMESPACE)
              .gives(HttpStatus.CREATED, NAMESPACE)
              .tells(ETAG)
              .refuses(
                  Code.RULE_FROZEN,
                  Code.TRANSACTIONS_OPEN,
                  Code.PRECONDITION_FAILED,
                  Code.RULE_INVALID,
                  Code.STATE_FULL),
          Call.of(
                  "PATCH /v1/namespaces/{name}",
                  "patchNamespace",
                  "Update fields of a namespace's rule")
              .note("Omitted fields are unchanged; null restores the default (RFC 7396).")
              .header(IF_MATCH)
              .takes(RULE_REQUEST)
              .gives(NAMESPACE)
              .tells(ETAG)
              .refuses(
                  Code.NAMESPACE_NOT_FOUND,
                  Code.RULE_FROZEN,
                  Code.TRANSACTIONS_OPEN,
                  Code.PRECONDITION_FAILED,
                  Code.RULE_INVALID),
          Call.of("DELETE /v1/namespaces/{name}", "deleteNamespace", "Delete a namespace")
              .note("If recreated under the same name, it continues above its high-water marks.")
              .header(IF_MATCH)
              .gives(Usual.DELETED)
              .refuses(
                  Code.NAMESPACE_NOT_FOUND,
                  Code.NAMESPACE_PROTECTED,
                  Code.TRANSACTIONS_OPEN,
                  Code.PRECONDITION_FAILED),
          Call.of(
                  "POST /v1/namespaces/{name}/raise",
                  "raiseMark",
                  "Raise a sequence's high-water mark")
              .header(Usual.IDEMPOTENCY_KEY)
              .takes(
                  Model.request(
                      "RaiseRequest",
                      Field.value("to", "The next value that may be issued").needed(),
                      Field.text("period", "The period, for a sequence that resets")))
              .gives(
                  Model.answer(
                      "RaisedMark",
                      Field.text("name", "The namespace"),
                      Field.text("period", "The period as given").atTimes(),
                      Field.value("from", "The previous high-water mark"),
                      Field.value("to", "The new high-water mark")))
              .tells(Usual.REPLAYED)
              .refuses(
                  Code.NAMESPACE_NOT_FOUND,
                  Code.MARK_NOT_RAISED,
                  Code.TRANSACTIONS_OPEN,
                  Code.WRONG_KIND,
                  Code.IDEMPOTENCY_KEY_REUSED),
          Call.of("POST /v1/namespaces/{name}/preview", "previewIds", "Preview upcoming IDs")
              .note("Uses the rule in the body, or the namespace's rule if there is no body.")
              .takes(RULE_REQUEST)
              .gives(
                  Model.answer(
                      "Preview",
                      Field.text("name", "The namespace"),
                      Field.text("period", "The current period").orNull(),
                      Field.texts("examples", "Example IDs; they are not reserved"),
                      Field.texts("warnings", "Potential problems with such IDs")))
              .refuses(Code.NAMESPACE_NOT_FOUND, Code.RULE_INVALID),
          Call.of("GET /v1/namespaces/{name}/gaps", "listGaps", "List the gaps in a sequence")
              .query(
                  Field.text("period", "Defaults to the current period"),
                  Usual.limit(1_000),
                  Usual.PAGE_TOKEN)
              .gives(GAPS)
              .givesText("text/csv")
              .refuses(Code.NAMESPACE_NOT_FOUND, Code.WRONG_KIND, Code.PAGE_TOKEN_INVALID));

  private NamespaceCalls() {}
}
