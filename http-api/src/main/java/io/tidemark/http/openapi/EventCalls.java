package io.tidemark.http.openapi;

import io.tidemark.node.service.Events;
import io.tidemark.node.service.Problem.Code;
import java.util.List;

/** The operations on the audit log. */
final class EventCalls {

  private static final Field LAST = Field.text("Last-Event-ID", "The event id to resume after");

  private static final String SCOPE = "Whose events the caller reads: `cluster` or `tenant:NAME`";

  private static final Model EVENT =
      Model.answer(
          "Event",
          Field.text("id", "The event id, from which a reader can resume").atTimes(),
          Field.text("prev", "SHA-256 of the previous line").atTimes(),
          Field.time("time", "When it happened").atTimes(),
          Field.text("tenant", "The tenant concerned").atTimes(),
          Field.text("principal", "The principal that acted").atTimes(),
          Field.text("action", "What was done, such as namespace.created").atTimes(),
          Field.text("object", "The object acted on").atTimes(),
          Field.text("outcome", "`done` or `refused`").atTimes(),
          Field.text("request_id", "The id of the request that caused it").atTimes(),
          Field.any(
                  "lost",
                  "Sent on its own if events after the requested one are no" + " longer retained")
              .atTimes(),
          Field.any(
                  "forked",
                  "Sent on its own if the requested event is not in this" + " cluster's history")
              .atTimes());

  static final List<Call> ALL =
      List.of(
          Call.of("GET /v1/events", "listEvents", "List audit events, oldest first")
              .note("Each action adds fields of its own.")
              .query(
                  Field.text("after", "The id of the last event received, or `latest`"),
                  Field.text("wait", "How long to wait for a new event, such as 30s"),
                  Usual.limit(Events.PAGE_MAX))
              .header(LAST)
              .givesLines(EVENT)
              .givesText("text/event-stream")
              .tells(LAST)
              .tells(Field.text("Tidemark-Scope", SCOPE))
              .refuses(Code.EVENT_NOT_FOUND),
          Call.of(
                  "GET /v1/events/checkpoint",
                  "getCheckpoint",
                  "Get a signed checkpoint of the events up to a given one")
              .query(Field.text("event", "The event id; defaults to the latest"))
              .gives(
                  Model.answer(
                      "Checkpoint",
                      Field.text("event", "The event id"),
                      Field.text("hash", "SHA-256 of its line"),
                      Field.time("time", "When this was signed"),
                      Field.text("signature", "A signed token that contains the same values"),
                      Field.text("scope", SCOPE).atTimes()))
              .refuses(Code.EVENT_NOT_FOUND),
          Call.of("GET /v1/events/persons/{name}", "getPerson", "Resolve a `person:...` pseudonym")
              .gives(
                  Model.answer(
                      "Person",
                      Field.text("name", "The pseudonym used in events"),
                      Field.text("principal", "The principal behind it")))
              .refuses(Code.PERSON_NOT_FOUND),
          Call.of(
                  "DELETE /v1/events/persons/{name}",
                  "erasePerson",
                  "Erase the identity behind a pseudonym")
              .query(Usual.TENANT)
              .gives(
                  Model.answer(
                      "ErasedPerson", Field.flag("erased", "Whether the identity was stored")))
              .refuses(Code.PERSON_NOT_FOUND));

  private EventCalls() {}
}
