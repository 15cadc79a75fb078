package io.tidemark.http;

import io.tidemark.node.service.EventFilter;
import io.tidemark.node.service.Events;
import io.tidemark.node.service.Events.Missing;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Holds two events. A cursor from another cluster is reported as a fork. */
final class FakeEvents implements Events {

  static final Event FIRST = new Event("c-1", "{\"id\":\"c-1\",\"action\":\"namespace.created\"}");
  static final Event SECOND = new Event("c-2", "{\"id\":\"c-2\",\"action\":\"namespace.changed\"}");

  private final Function<RequestContext, @Nullable Problem> denial;

  volatile EventFilter lastFilter = EventFilter.ALL;

  FakeEvents(Function<RequestContext, @Nullable Problem> denial) {
    this.denial = denial;
  }

  private <T> Result<T> respond(RequestContext context, T value) {
    Problem problem = denial.apply(context);
    return problem == null ? Result.of(value) : Result.failure(problem);
  }

  @Override
  public Result<Page> after(
      RequestContext context,
      Optional<String> after,
      EventFilter filter,
      int limit,
      Duration wait) {
    lastFilter = filter;
    return respond(
        context,
        switch (after.orElse("")) {
          case "" ->
              new Page(
                  Optional.empty(),
                  List.of(FIRST, SECOND).subList(0, Math.min(2, limit)),
                  "c-2",
                  false);
          case "c-1" -> new Page(Optional.empty(), List.of(SECOND), "c-2", false);
          case "c-2" -> new Page(Optional.empty(), List.of(), "c-2", false);
          default ->
              new Page(
                  Optional.of(new Missing("forked", after.get(), Optional.of("c-1"))),
                  List.of(SECOND),
                  "c-2",
                  false);
        });
  }

  @Override
  public Result<Page> before(
      RequestContext context, Optional<String> before, EventFilter filter, int limit) {
    lastFilter = filter;
    Event event = before.isEmpty() ? SECOND : FIRST;
    return respond(
        context, new Page(Optional.empty(), List.of(event), event.id(), before.isEmpty()));
  }

  @Override
  public Result<String> person(RequestContext context, String name) {
    return respond(context, "token:corp:ann");
  }

  @Override
  public Result<Boolean> erase(RequestContext context, String name) {
    return respond(context, true);
  }

  @Override
  public Result<Checkpoint> checkpoint(RequestContext context, Optional<String> event) {
    return respond(
        context, new Checkpoint("c-2", "ab", Instant.parse("2026-12-22T10:00:00Z"), "eyJ.eyJ.sig"));
  }
}
