package io.tidemark.http.resource;

import io.micronaut.http.HttpResponse;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Delete;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.PathVariable;
import io.micronaut.http.annotation.QueryValue;
import io.swagger.v3.oas.annotations.headers.Header;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import io.tidemark.access.Permission;
import io.tidemark.http.annotation.Cost;
import io.tidemark.http.annotation.Errors;
import io.tidemark.http.annotation.Irreversible;
import io.tidemark.http.annotation.PerTenant;
import io.tidemark.http.annotation.RequiresPermission;
import io.tidemark.http.api.event.Checkpoint;
import io.tidemark.http.api.event.ErasedPerson;
import io.tidemark.http.api.event.Event;
import io.tidemark.http.api.event.Person;
import io.tidemark.http.edge.EmptyBody;
import io.tidemark.http.edge.Exchange;
import io.tidemark.http.edge.Requests;
import io.tidemark.http.edge.ResponseFactory;
import io.tidemark.http.problem.HttpProblems;
import io.tidemark.node.register.event.EventFilter;
import io.tidemark.node.register.event.EventScope;
import io.tidemark.node.register.event.EventService;
import io.tidemark.node.register.event.EventService.Missing;
import io.tidemark.node.register.event.EventService.Page;
import io.tidemark.node.service.request.Problem.Code;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** {@code /v1/events}: the audit log. */
@Controller(value = "/v1/events", consumes = MediaType.ALL, produces = MediaType.ALL)
@Tag(name = "Events")
final class EventsResource {

  private static final String LINES = "application/x-ndjson";
  private static final String STREAM = "text/event-stream";

  /** The position to resume from. A browser sends it back when it reconnects. */
  private static final String LAST_EVENT = "Last-Event-ID";

  /** A header, because existing readers take every line of the body for an event or a gap. */
  private static final String SCOPE = "Tidemark-Scope";

  /** Whether events remain to be examined. A page can be empty although they do. */
  private static final String MORE = "Tidemark-More";

  private static final String NEWEST = "newest";
  private static final String OLDEST = "oldest";

  /** A stream is a series of long polls. The client reconnects each time and misses no events. */
  private static final Duration STREAM_WAIT = Duration.ofSeconds(30);

  private static final String RETRY_FIELD = "retry: 100\n\n";

  private final Services services;
  private final ResponseFactory responses;

  EventsResource(Services services, ResponseFactory responses) {
    this.services = services;
    this.responses = responses;
  }

  /**
   * List audit events. Each action adds fields of its own. With a filter or {@code order=newest}, a
   * page can be short or empty before the end: continue from the header {@code Last-Event-ID} while
   * {@code Tidemark-More} is true.
   *
   * @param after the id of the last event received, or {@code latest}
   * @param wait how long to wait for a new event, such as 30s
   * @param limit the maximum number of items to return
   * @param order {@code oldest} or {@code newest} first
   * @param before with {@code order=newest}: the {@code Last-Event-ID} of the previous page
   * @param action only this action, or those of a group such as {@code transaction}. The group
   *     {@code document} includes cancelled transactions that have numbers
   * @param object only events about this object, such as a namespace, a document's or a
   *     transaction's ID or ref, or a key's name
   * @param principal only events caused by this principal, or by the keys of this name
   * @param requestId only events caused by this request
   * @param from the earliest time or UTC day, inclusive
   * @param to the latest time or UTC day, inclusive
   * @param includeIds whether to add the field {@code ids}. Such lines don't match the hash chain
   * @param lastEvent the event id to resume after
   */
  @Get
  @Cost(Cost.Size.LARGE)
  @RequiresPermission(Permission.AUDIT)
  @ApiResponse(
      responseCode = "200",
      description = "One `Event` per line",
      content = {
        @Content(mediaType = LINES, schema = @Schema(implementation = Event.class)),
        @Content(mediaType = STREAM, schema = @Schema(type = "string"))
      },
      headers = {
        @Header(
            name = LAST_EVENT,
            description = "The position to continue from, as `after` or, newest first, as `before`",
            schema = @Schema(type = "string")),
        @Header(
            name = MORE,
            description = "Whether events beyond that position remain to be examined",
            schema = @Schema(type = "boolean")),
        @Header(
            name = SCOPE,
            description = "Whose events the caller reads: `cluster` or `tenant:NAME`",
            schema = @Schema(type = "string"))
      })
  @Errors({Code.EVENT_NOT_FOUND, Code.TENANT_NOT_FOUND})
  HttpResponse<?> listEvents(
      Exchange exchange,
      @QueryValue @Nullable String after,
      @QueryValue @Nullable String wait,
      @QueryValue(defaultValue = "1000") @Min(1) @Max(EventService.PAGE_MAX) int limit,
      @QueryValue
          @Schema(
              type = "string",
              allowableValues = {OLDEST, NEWEST})
          @Nullable String order,
      @QueryValue @Nullable String before,
      @QueryValue @Nullable String action,
      @QueryValue @Nullable String object,
      @QueryValue @Nullable String principal,
      @QueryValue("request_id") @Nullable String requestId,
      @QueryValue @Nullable String from,
      @QueryValue @Nullable String to,
      @QueryValue(value = "include_ids", defaultValue = "false") boolean includeIds,
      @io.micronaut.http.annotation.Header(LAST_EVENT) @Nullable String lastEvent) {
    String type = responses.negotiate(exchange, List.of(LINES, STREAM));
    boolean stream = type.equals(STREAM);
    Optional<String> cursor =
        Optional.ofNullable(lastEvent == null ? after : lastEvent).filter(text -> !text.isEmpty());
    Duration timeout =
        Requests.wait(wait, EventService.WAIT_MAX).orElse(stream ? STREAM_WAIT : Duration.ZERO);
    // Released clients may tag their requests with from=my-service.
    boolean isTag =
        from != null
            && !from.isEmpty()
            && !Character.isDigit(from.charAt(0))
            && Stream.of(order, before, action, object, principal, requestId, to)
                .allMatch(Objects::isNull);
    EventFilter filter =
        new EventFilter(
            orEmpty(action),
            orEmpty(object),
            orEmpty(principal),
            orEmpty(requestId),
            time("from", isTag ? null : from, LocalTime.MIN),
            time("to", to, LocalTime.MAX));
    Optional<String> end = Optional.ofNullable(before).filter(text -> !text.isEmpty());
    boolean newest =
        isNewestFirst(
            orEmpty(order), end.isPresent(), cursor.isPresent() || wait != null || stream);
    Page stored =
        newest
            ? events().before(exchange.context(), end, filter, limit)
            : events().after(exchange.context(), cursor, filter, limit, timeout);
    Page page = includeIds ? events().withIds(exchange.context().caller(), stored) : stored;
    return responses
        .text(exchange, type + "; charset=utf-8", stream ? stream(page) : lines(page))
        .header(LAST_EVENT, page.last())
        .header(MORE, Boolean.toString(page.more()))
        .header(SCOPE, EventScope.of(exchange.context().caller()));
  }

  /**
   * Get a signed checkpoint of the events up to a given one.
   *
   * @param event the event id; defaults to the latest
   */
  @Get("/checkpoint")
  @Cost(Cost.Size.SMALL)
  @RequiresPermission(Permission.AUDIT)
  @Errors(Code.EVENT_NOT_FOUND)
  Checkpoint getCheckpoint(Exchange exchange, @QueryValue @Nullable String event) {
    return Checkpoint.of(
        events().checkpoint(Optional.ofNullable(event)),
        EventScope.of(exchange.context().caller()));
  }

  /** Resolve the pseudonym of a person. Pseudonyms begin with {@code person:}. */
  @Get("/persons/{name}")
  @Cost(Cost.Size.SMALL)
  @RequiresPermission(Permission.AUDIT)
  @Errors(Code.PERSON_NOT_FOUND)
  Person getPerson(Exchange exchange, @PathVariable String name) {
    return new Person(name, events().person(exchange.context().caller(), name));
  }

  /**
   * Erase the identity behind a pseudonym.
   *
   * @param dryRun whether to only check the request
   */
  @Delete("/persons/{name}")
  @Cost(Cost.Size.SMALL)
  @RequiresPermission(Permission.ROOT)
  @PerTenant
  @EmptyBody
  @Errors(Code.PERSON_NOT_FOUND)
  @Irreversible("an erased identity can't be brought back")
  ErasedPerson erasePerson(
      Exchange exchange,
      @PathVariable String name,
      @QueryValue(value = "dry_run", defaultValue = "false") boolean dryRun) {
    return services.change(
        exchange,
        dryRun,
        context -> {
          events().erase(context, name);
          return new ErasedPerson(true);
        });
  }

  private static boolean isNewestFirst(String order, boolean hasBefore, boolean follows) {
    boolean newest = order.equals(NEWEST);
    if (!newest && !order.isEmpty() && !order.equals(OLDEST)) {
      throw HttpProblems.invalid("order", "must be oldest or newest");
    }
    if (newest && follows) {
      throw HttpProblems.invalid(
          "order",
          "must be oldest with after, wait or a stream; newest first, continue with before");
    }
    if (!newest && hasBefore) {
      throw HttpProblems.invalid("before", "needs order=newest");
    }
    return newest;
  }

  private static @Nullable Instant time(String parameter, @Nullable String text, LocalTime ofDay) {
    if (text == null || text.isEmpty()) {
      return null;
    }
    try {
      Instant time =
          text.contains("T")
              ? OffsetDateTime.parse(text).toInstant()
              : LocalDate.parse(text).atTime(ofDay).toInstant(ZoneOffset.UTC);
      return Instant.ofEpochMilli(time.toEpochMilli());
    } catch (DateTimeException | ArithmeticException e) {
      throw HttpProblems.invalid(
          parameter, "must be a time such as 2026-12-22T10:00:00Z, or a day such as 2026-12-22");
    }
  }

  private static String orEmpty(@Nullable String text) {
    return text == null ? "" : text;
  }

  private static String lines(Page page) {
    StringBuilder text = new StringBuilder();
    page.missing().ifPresent(missing -> text.append(notice(missing)).append('\n'));
    page.events().forEach(event -> text.append(event.line()).append('\n'));
    return text.toString();
  }

  private static String stream(Page page) {
    StringBuilder text = new StringBuilder(RETRY_FIELD);
    page.missing()
        .ifPresent(missing ->
            text.append("event: ")
                .append(missing.sort())
                .append("\ndata: ")
                .append(notice(missing))
                .append("\n\n"));
    for (EventService.Event event : page.events()) {
      text.append("id: ").append(event.id());
      text.append("\ndata: ").append(event.line()).append("\n\n");
    }
    return text.append("id: ").append(page.last()).append("\n\n").toString();
  }

  /** Formats a notice of missing events. Event ids need no JSON escaping. */
  private static String notice(Missing missing) {
    String common = missing.common().map(",\"common\":\"%s\""::formatted).orElse("");
    String lineage = missing.lineage().map(",\"lineage\":\"%s\""::formatted).orElse("");
    return "{\"%s\":{\"after\":\"%s\"%s}}"
        .formatted(missing.sort(), missing.after(), common + lineage);
  }

  private EventService events() {
    return services.open().events();
  }
}
