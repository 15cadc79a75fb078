package io.tidemark.http.openapi;

import io.tidemark.node.service.Events;
import io.tidemark.node.service.Problem.Code;
import java.util.List;

/** Who changed what. */
final class EventCalls {

  private static final Field LAST = Field.text("Last-Event-ID", "What to go on from");

  private static final String SCOPE = "Whose events the caller reads: `cluster` or `tenant:NAME`";

  private static final Model EVENT =
      Model.answer(
          "Event",
          Field.text("id", "What to go on from").atTimes(),
          Field.text("prev", "SHA-256 of the line before").atTimes(),
          Field.time("time", "When it happened").atTimes(),
          Field.text("tenant", "Whose it is").atTimes(),
          Field.text("principal", "Who did it").atTimes(),
          Field.text("action", "What was done, such as namespace.created").atTimes(),
          Field.text("object", "With what").atTimes(),
          Field.text("outcome", "`done` or `refused`").atTimes(),
          Field.text("request_id", "By which request").atTimes(),
          Field.any("lost", "Only this, if events behind yours are kept no longer").atTimes(),
          Field.any("forked", "Only this, if the cluster never had your event").atTimes());

  static final List<Call> ALL =
      List.of(
          Call.of("GET /v1/events", "listEvents", "Tells what was changed, the oldest first")
              .note("Each action has further fields of its own.")
              .query(
                  Field.text("after", "The last event that you have, or `latest`"),
                  Field.text("wait", "How long to wait if there is none, such as 30s"),
                  Usual.limit(Events.PAGE_MAX))
              .header(LAST)
              .givesLines(EVENT)
              .givesText("text/event-stream")
              .tells(LAST)
              .tells(Field.text("Tidemark-Scope", SCOPE))
              .refuses(Code.EVENT_NOT_FOUND),
          Call.of("GET /v1/events/checkpoint", "getCheckpoint", "Vouches for all events up to one")
              .query(Field.text("event", "The last one if left out"))
              .gives(
                  Model.answer(
                      "Checkpoint",
                      Field.text("event", "Its id"),
                      Field.text("hash", "SHA-256 of its line"),
                      Field.time("time", "When this was signed"),
                      Field.text("signature", "A token that holds the same"),
                      Field.text("scope", SCOPE).atTimes()))
              .refuses(Code.EVENT_NOT_FOUND),
          Call.of("GET /v1/events/persons/{name}", "getPerson", "Tells who a `person:...` is")
              .gives(
                  Model.answer(
                      "Person",
                      Field.text("name", "As in events"),
                      Field.text("principal", "Who it is")))
              .refuses(Code.PERSON_NOT_FOUND),
          Call.of("DELETE /v1/events/persons/{name}", "erasePerson", "Forgets who that is")
              .query(Usual.TENANT)
              .gives(Model.answer("ErasedPerson", Field.flag("erased", "Whether it was known")))
              .refuses(Code.PERSON_NOT_FOUND));

  private EventCalls() {}
}
