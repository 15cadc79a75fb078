package io.tidemark.node.event;

import io.tidemark.core.event.EventChain;
import io.tidemark.core.event.EventCommand;
import io.tidemark.core.event.EventOutcome;
import io.tidemark.core.event.EventRecord;
import io.tidemark.core.event.PersonRecord;
import io.tidemark.core.state.EventHead;
import io.tidemark.core.state.View;
import io.tidemark.node.log.ClientCommands;
import io.tidemark.node.log.LeaderTracker;
import io.tidemark.node.log.QuorumRead;
import io.tidemark.node.log.StateReader;
import io.tidemark.node.service.EventFilter;
import io.tidemark.node.service.Events;
import io.tidemark.node.service.Events.Checkpoint;
import io.tidemark.node.service.Events.Missing;
import io.tidemark.node.service.Transactions.Page;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;

/** Serves the events that this node has applied. */
public final class EventService implements Events {

  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  private final ClientCommands commands;
  private final StateReader state;
  private final QuorumRead quorumRead;
  private final LeaderTracker leaderTracker;
  private final CheckpointSigning signing;
  private final LongSupplier nanos;

  /**
   * Creates the service.
   *
   * @param nanos monotonic clock
   */
  public EventService(
      ClientCommands commands,
      StateReader state,
      QuorumRead quorumRead,
      LeaderTracker leaderTracker,
      CheckpointSigning signing,
      LongSupplier nanos) {
    this.commands = commands;
    this.state = state;
    this.quorumRead = quorumRead;
    this.leaderTracker = leaderTracker;
    this.signing = signing;
    this.nanos = nanos;
  }

  /** Signs checkpoints with a publicly verifiable key. */
  @FunctionalInterface
  public interface CheckpointSigning {

    /** Returns a JWS of the checkpoint's fields. */
    Result<String> sign(String event, String hash, Instant time);
  }

  /** The position to read from and, if it is not the requested one, why. */
  private record Position(long next, Optional<Missing> missing) {}

  @Override
  public Result<Page> after(
      RequestContext context,
      Optional<String> after,
      EventFilter filter,
      int limit,
      Duration wait) {
    if (isMalformed(after)) {
      return notAnId(after.get());
    }
    Position position = state.read(view -> position(view, after));
    if (position.missing().isPresent()) {
      // This node may just be behind the one that served the event.
      Problem readFailure = quorumRead.confirm(leaderTracker.deadlineNanos());
      if (readFailure != null) {
        return Result.failure(readFailure);
      }
      position = state.read(view -> position(view, after));
    }
    long end = nanos.getAsLong() + Math.min(wait.toNanos(), WAIT_MAX.toNanos());
    long next = position.next();
    // Readers without a filter take an empty page for the end.
    long budget = filter.equals(EventFilter.ALL) ? Long.MAX_VALUE : SCANNED_MAX;
    while (true) {
      long from = next;
      long scannedMax = budget;
      EventSelection.Scan scan =
          state.read(
              view ->
                  new EventSelection(view, context.caller(), filter)
                      .forwards(from, limit, scannedMax));
      next = scan.last() + 1;
      budget -= scan.scanned();
      if (!scan.events().isEmpty()
          || budget == 0
          || position.missing().isPresent()
          || nanos.getAsLong() - end >= 0
          || Thread.currentThread().isInterrupted()) {
        return Result.of(page(position.missing(), scan));
      }
      LockSupport.parkNanos(POLL_NANOS);
    }
  }

  @Override
  public Result<Page> before(
      RequestContext context, Optional<String> before, EventFilter filter, int limit) {
    if (isMalformed(before)) {
      return notAnId(before.get());
    }
    Optional<String> id = before.filter(text -> !text.equals(LATEST));
    if (id.isPresent() && !isInHistory(id.get())) {
      // This node may just be behind the one that served the event.
      Problem readFailure = quorumRead.confirm(leaderTracker.deadlineNanos());
      if (readFailure != null) {
        return Result.failure(readFailure);
      }
      if (!isInHistory(id.get())) {
        return Result.failure(
            Problem.refused(
                Problem.Code.EVENT_NOT_FOUND,
                "this cluster has no event '%s'; list the events again from the newest"
                    .formatted(id.get())));
      }
    }
    long number = id.map(EventService::numberOf).orElse(Long.MAX_VALUE);
    EventSelection.Scan scan =
        state.read(
            view ->
                new EventSelection(view, context.caller(), filter)
                    .backwards(number, limit, SCANNED_MAX));
    return Result.of(page(Optional.empty(), scan));
  }

  /** Returns whether an event is stored, or older than all that are. */
  private boolean isInHistory(String id) {
    long number = numberOf(id);
    return state.read(
        view -> {
          EventHead head = EventHead.of(view);
          return number < head.first() || (number < head.next() && idOf(view, number).equals(id));
        });
  }

  private Page page(Optional<Missing> missing, EventSelection.Scan scan) {
    return new Page(
        missing, scan.events(), state.read(view -> idOf(view, scan.last())), scan.more());
  }

  private static boolean isMalformed(Optional<String> position) {
    return position.filter(id -> !id.equals(LATEST) && numberOf(id) < 0).isPresent();
  }

  private static Result<Page> notAnId(String text) {
    return Result.failure(
        Problem.refused(
            Problem.Code.PAGE_TOKEN_INVALID,
            "'%s' is not an event id; use the id of the last event that you received"
                .formatted(text)));
  }

  @Override
  public Result<Checkpoint> checkpoint(RequestContext context, Optional<String> event) {
    Problem readFailure = quorumRead.confirm(leaderTracker.deadlineNanos());
    if (readFailure != null) {
      return Result.failure(readFailure);
    }
    long number =
        event.isPresent()
            ? Math.max(0, numberOf(event.get()))
            : state.read(EventHead::of).next() - 1;
    Optional<EventRecord> found =
        state
            .read(view -> Optional.ofNullable(view.table(EventRecord.TABLE).get(number)))
            .filter(row -> event.isEmpty() || idOf(row).equals(event.get()));
    return found.isEmpty()
        ? Result.failure(
            Problem.refused(
                Problem.Code.EVENT_NOT_FOUND,
                event.isEmpty()
                    ? "nothing was changed in this cluster yet"
                    : "event '%s' does not exist, or is no longer retained".formatted(event.get())))
        : signed(found.get());
  }

  private Result<Checkpoint> signed(EventRecord event) {
    String id = idOf(event);
    String hash = EventChain.hash(event.line());
    Instant time = Instant.ofEpochMilli(event.timeMillis());
    return switch (signing.sign(id, hash, time)) {
      case Result.Failure<String>(Problem problem) -> Result.failure(problem);
      case Result.Success<String>(String signature) ->
          Result.of(new Checkpoint(id, hash, time, signature));
    };
  }

  @Override
  public Result<String> person(RequestContext context, String name) {
    Problem readFailure = quorumRead.confirm(leaderTracker.deadlineNanos());
    if (readFailure != null) {
      return Result.failure(readFailure);
    }
    return state
        .read(
            view ->
                PersonRecord.isName(name)
                    ? Optional.ofNullable(view.table(PersonRecord.TABLE).get(name))
                    : Optional.<PersonRecord>empty())
        .map(person -> Result.of(person.principal()))
        .orElseGet(
            () ->
                Result.failure(
                    Problem.refused(
                        Problem.Code.PERSON_NOT_FOUND,
                        "no principal is known as '%s'".formatted(name))));
  }

  @Override
  public Result<Boolean> erase(RequestContext context, String name) {
    return commands.untilDecided(
        context,
        new EventCommand.ErasePerson(name),
        (outcome, position) -> outcome instanceof EventOutcome.Recorded ? true : null);
  }

  private static Position position(View view, Optional<String> after) {
    EventHead head = EventHead.of(view);
    if (after.isEmpty()) {
      return new Position(head.first(), Optional.empty());
    }
    String id = after.get();
    if (id.equals(LATEST)) {
      return new Position(head.next(), Optional.empty());
    }
    long number = numberOf(id);
    EventRecord known = view.table(EventRecord.TABLE).get(number);
    if (known != null && idOf(known).equals(id)) {
      return new Position(number + 1, Optional.empty());
    }
    if (number < head.first()) {
      Missing lost = new Missing("lost", id, Optional.empty());
      return new Position(
          head.first(), number + 1 == head.first() ? Optional.empty() : Optional.of(lost));
    }
    return fork(view, head, id);
  }

  /** Finds the fork point. This cluster shares the other cluster's events up to the backup. */
  private static Position fork(View view, EventHead head, String id) {
    String cluster = id.substring(0, id.lastIndexOf('-') + 1);
    long[] common = {head.first() - 1};
    view.table(EventRecord.TABLE)
        .scanAll(
            (number, event) -> {
              if (idOf(event).startsWith(cluster)) {
                common[0] = number;
              }
              return number < numberOf(id);
            });
    EventRecord last = view.table(EventRecord.TABLE).get(common[0]);
    return new Position(
        common[0] + 1,
        Optional.of(new Missing("forked", id, Optional.ofNullable(last).map(EventService::idOf))));
  }

  /** Returns the id of an event number, even if the event is not stored. */
  private static String idOf(View view, long number) {
    EventRecord event = view.table(EventRecord.TABLE).get(number);
    return event == null ? EventChain.id(view.cluster().clusterId(), number) : idOf(event);
  }

  private static String idOf(EventRecord event) {
    return EventLines.value(event, "id");
  }

  /** Returns the number in an event id, or -1 if the id is malformed. */
  private static long numberOf(String id) {
    String number = id.substring(id.lastIndexOf('-') + 1);
    return id.matches("[0-9a-f-]{36}-[0-9]{1,18}") ? Long.parseLong(number) : -1;
  }
}
