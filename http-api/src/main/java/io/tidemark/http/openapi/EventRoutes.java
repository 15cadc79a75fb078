package io.tidemark.http.openapi;

import io.tidemark.node.service.Events;
import io.tidemark.node.service.request.Problem.Code;
import java.util.List;

/** The operations on the audit log. */
final class EventRoutes {

  private static final Field LAST = Field.text("Last-Event-ID", "The event id to resume after");

  private static final String SCOPE = "Whose events the caller reads: `cluster` or `tenant:NAME`";

  private static final Model EVENT =
      Model.response(
          "Event",
          Field.text("id", "The event id, from which a reader can resume").optional(),
          Field.text("prev", "SHA-256 of the previous line").optional(),
          Field.time("time", "When it happened").optional(),
          Field.text("tenant", "The tenant concerned").optional(),
          Field.text("principal", "The principal that acted").optional(),
          Field.text("action", "What was done, such as namespace.created").optional(),
          Field.text("object", "The object acted on").optional(),
          Field.text("outcome", "`done` or `refused`").optional(),
          Field.text("request_id", "The id of the request that caused it").optional(),
          Field.any(
                  "lost",
                  "Sent on its own if events after the requested one are no" + " longer retained")
              .optional(),
          Field.any(
                  "forked",
                  "Sent on its own if the requested event is not in this" + " cluster's history")
              .optional());

  static final List<ApiOperation> ALL =
      List.of(
          ApiOperation.of("GET /v1/events", "listEvents", "List audit events, oldest first")
              .description("Each action adds fields of its own.")
              .query(
                  Field.text("after", "The id of the last event received, or `latest`"),
                  Field.text("wait", "How long to wait for a new event, such as 30s"),
                  CommonSchemas.limit(Events.PAGE_MAX))
              .header(LAST)
              .returnsLines(EVENT)
              .returnsText("text/event-stream")
              .responseHeader(LAST)
              .responseHeader(Field.text("Tidemark-Scope", SCOPE))
              .errors(Code.EVENT_NOT_FOUND),
          ApiOperation.of(
                  "GET /v1/events/checkpoint",
                  "getCheckpoint",
                  "Get a signed checkpoint of the events up to a given one")
              .query(Field.text("event", "The event id; defaults to the latest"))
              .returns(
                  Model.response(
                      "Checkpoint",
                      Field.text("event", "The event id"),
                      Field.text("hash", "SHA-256 of its line"),
                      Field.time("time", "When this was signed"),
                      Field.text("signature", "A signed token that contains the same values"),
                      Field.text("scope", SCOPE).optional()))
              .errors(Code.EVENT_NOT_FOUND),
          ApiOperation.of(
                  "GET /v1/events/persons/{name}", "getPerson", "Resolve a `person:...` pseudonym")
              .returns(
                  Model.response(
                      "Person",
                      Field.text("name", "The pseudonym used in events"),
                      Field.text("principal", "The principal behind it")))
              .errors(Code.PERSON_NOT_FOUND),
          ApiOperation.of(
                  "DELETE /v1/events/persons/{name}",
                  "erasePerson",
                  "Erase the identity behind a pseudonym")
              .query(CommonSchemas.TENANT)
              .returns(
                  Model.response(
                      "ErasedPerson", Field.flag("erased", "Whether the identity was stored")))
              .errors(Code.PERSON_NOT_FOUND));

  private EventRoutes() {}
}
