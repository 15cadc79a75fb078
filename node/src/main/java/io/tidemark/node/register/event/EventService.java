package io.tidemark.node.register.event;

import io.tidemark.access.Permission;
import io.tidemark.clock.Ticker;
import io.tidemark.core.event.EventChain;
import io.tidemark.core.event.EventCommand;
import io.tidemark.core.event.EventOutcome;
import io.tidemark.core.event.EventRecord;
import io.tidemark.core.event.PersonRecord;
import io.tidemark.core.state.EventHead;
import io.tidemark.core.state.View;
import io.tidemark.node.issue.support.SequencePrinting;
import io.tidemark.node.log.ClientCommands;
import io.tidemark.node.log.ClusterState;
import io.tidemark.node.log.EventLines;
import io.tidemark.node.log.TenantCheck;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.support.schedule.PollPause;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Serves the audit log as this node has applied it. {@link EventScope} decides which tenants'
 * events a caller reads.
 */
public final class EventService {

  /** The maximum page size. */
  public static final int PAGE_MAX = 5_000;

  /** The most events that one request examines, if it has a filter or reads the newest first. */
  public static final int SCANNED_MAX = 20_000;

  /** The longest wait for an event. */
  public static final Duration WAIT_MAX = Duration.ofSeconds(60);

  /** A value for {@code after} that skips all existing events. */
  public static final String LATEST = "latest";

  private final ClientCommands commands;
  private final ClusterState state;
  private final CheckpointSigning signing;
  private final SequencePrinting printing;
  private final Ticker ticker;
  private final PollPause pause = new PollPause(Duration.ofMillis(50));

  /**
   * Creates the service.
   *
   * @param ticker monotonic clock
   */
  public EventService(
      ClientCommands commands,
      ClusterState state,
      CheckpointSigning signing,
      SequencePrinting printing,
      Ticker ticker) {
    this.commands = commands;
    this.state = state;
    this.signing = signing;
    this.printing = printing;
    this.ticker = ticker;
  }

  /** Signs checkpoints with a publicly verifiable key. */
  @FunctionalInterface
  public interface CheckpointSigning {

    /** Returns a JWS of the checkpoint's fields. */
    String sign(String event, String hash, Instant time);
  }

  /** The position to read from and, if it is not the requested one, why. */
  private record Position(long next, Optional<Missing> missing) {}

  /**
   * Returns the events after a given one, oldest first.
   *
   * @param after the id of the last event that the caller has; empty to start at the oldest
   * @param limit 1 to {@link #PAGE_MAX}
   * @param wait how long to wait if there is no event yet, at most {@link #WAIT_MAX}
   */
  public Page after(
      RequestContext context,
      Optional<String> after,
      EventFilter filter,
      int limit,
      Duration wait) {
    if (isMalformed(after)) {
      throw notAnId(after.get());
    }
    TenantCheck tenant = new TenantCheck(state, context.tenant());
    Position position = state.ungated().readLocal(view -> position(view, after));
    if (position.missing().isPresent()) {
      // This node may just be behind the one that served the event.
      position = state.during(context).ungated().read(view -> position(view, after));
    }
    long end = ticker.nanos() + Math.min(wait.toNanos(), WAIT_MAX.toNanos());
    long next = position.next();
    // Readers without a filter take an empty page for the end.
    long budget = filter.equals(EventFilter.ALL) ? Long.MAX_VALUE : SCANNED_MAX;
    while (true) {
      long from = next;
      long scannedMax = budget;
      EventSelection.Scan scan =
          state
              .ungated()
              .readLocal(view ->
                  selection(view, context.caller(), filter).forwards(from, limit, scannedMax));
      tenant.requireNotDeleted();
      next = scan.last() + 1;
      budget -= scan.scanned();
      if (!scan.events().isEmpty()
          || budget == 0
          || position.missing().isPresent()
          || ticker.nanos() - end >= 0
          || context.running().isUnwanted()
          || Thread.currentThread().isInterrupted()) {
        return page(position.missing(), scan);
      }
      context.running().endTurns(); // Further scans read only new events, and PollPause paces them.
      pause.park(context.tenant(), end - ticker.nanos());
    }
  }

  /**
   * Returns the events before a given one, newest first.
   *
   * @param before the previous page's {@link Page#last}; empty to start at the newest
   * @param limit 1 to {@link #PAGE_MAX}
   */
  public Page before(
      RequestContext context, Optional<String> before, EventFilter filter, int limit) {
    if (isMalformed(before)) {
      throw notAnId(before.get());
    }
    Optional<String> id = before.filter(text -> !text.equals(LATEST));
    if (id.isPresent() && !isInHistory(id.get())) {
      // This node may just be behind the one that served the event.
      state.during(context).catchUp();
      if (!isInHistory(id.get())) {
        throw ProblemException.refused(
            Problem.Code.EVENT_NOT_FOUND,
            "this cluster has no event '%s'; list the events again from the newest"
                .formatted(id.get()));
      }
    }
    long number = id.map(EventService::numberOf).orElse(Long.MAX_VALUE);
    EventSelection.Scan scan =
        state
            .ungated()
            .readLocal(view ->
                selection(view, context.caller(), filter).backwards(number, limit, SCANNED_MAX));
    return page(Optional.empty(), scan);
  }

  private EventSelection selection(View view, Caller caller, EventFilter filter) {
    return new EventSelection(view, caller, filter, new EventIds(view, caller, printing)::isAbout);
  }

  /**
   * Adds their printed IDs and refs to a page's events. Their lines then don't match the hashes.
   */
  public Page withIds(Caller caller, Page page) {
    List<Event> events =
        state.readLocal(view -> {
          EventSelection selection = new EventSelection(view, caller, EventFilter.ALL);
          EventIds ids = new EventIds(view, caller, printing);
          return page.events().stream()
              .map(event ->
                  Optional.ofNullable(view.table(EventRecord.TABLE).get(numberOf(event.id())))
                      .filter(selection::isOfTenant)
                      .map(ids::addTo)
                      .orElse(event))
              .toList();
        });
    return new Page(page.missing(), events, page.last(), page.more());
  }

  /** Returns whether an event is stored, or older than all that are. */
  private boolean isInHistory(String id) {
    long number = numberOf(id);
    return state
        .ungated()
        .readLocal(view -> {
          EventHead head = EventHead.of(view);
          return number < head.first() || (number < head.next() && idOf(view, number).equals(id));
        });
  }

  /** Its read is gated, which also covers the earlier reads that found the events. */
  private Page page(Optional<Missing> missing, EventSelection.Scan scan) {
    return new Page(
        missing, scan.events(), state.readLocal(view -> idOf(view, scan.last())), scan.more());
  }

  private static boolean isMalformed(Optional<String> position) {
    return position.filter(id -> !id.equals(LATEST) && numberOf(id) < 0).isPresent();
  }

  private static ProblemException notAnId(String text) {
    return ProblemException.refused(
        Problem.Code.PAGE_TOKEN_INVALID,
        "'%s' is not an event id; use the id of the last event that you received".formatted(text));
  }

  /**
   * Signs a checkpoint that covers all events up to the given one.
   *
   * @param event the event's id; empty for the newest
   */
  public Checkpoint checkpoint(Optional<String> event) {
    state.catchUp();
    long number =
        event.isPresent()
            ? Math.max(0, numberOf(event.get()))
            : state.readLocal(EventHead::of).next() - 1;
    Optional<EventRecord> found =
        state
            .findLocal(EventRecord.TABLE, number)
            .filter(row -> event.isEmpty() || idOf(row).equals(event.get()));
    if (found.isEmpty()) {
      throw ProblemException.refused(
          Problem.Code.EVENT_NOT_FOUND,
          event.isEmpty()
              ? "nothing was changed in this cluster yet"
              : "event '%s' does not exist, or is no longer retained".formatted(event.get()));
    }
    return signed(found.get());
  }

  private Checkpoint signed(EventRecord event) {
    String id = idOf(event);
    String hash = EventChain.hash(event.line());
    Instant time = Instant.ofEpochMilli(event.timeMillis());
    return new Checkpoint(id, hash, time, signing.sign(id, hash, time));
  }

  /**
   * Resolves a {@code person:...} pseudonym used in events.
   *
   * @return the principal, as it appears in a node's log
   */
  public String person(Caller caller, String name) {
    return state
        .read(view ->
            PersonRecord.isName(name)
                ? Optional.ofNullable(view.table(PersonRecord.TABLE).get(name))
                : Optional.<PersonRecord>empty())
        .filter(person -> caller.maySee(person.tenant(), Permission.AUDIT))
        .map(PersonRecord::principal)
        .orElseThrow(() ->
            ProblemException.refused(
                Problem.Code.PERSON_NOT_FOUND, "no principal is known as '%s'".formatted(name)));
  }

  /** Permanently erases the principal behind a pseudonym. */
  public void erase(RequestContext context, String name) {
    commands.untilDecided(context, new EventCommand.ErasePerson(name), EventOutcome.Recorded.class);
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
      Missing lost = new Missing("lost", id, Optional.empty(), lineage(view));
      boolean foreign = number > 0 && lost.lineage().isEmpty() && !id.equals(idOf(view, number));
      return new Position(
          head.first(),
          number + 1 == head.first() && !foreign ? Optional.empty() : Optional.of(lost));
    }
    return fork(view, head, id);
  }

  /** Finds the fork point. This cluster shares the other cluster's events up to the backup. */
  private static Position fork(View view, EventHead head, String id) {
    String cluster = id.substring(0, id.lastIndexOf('-') + 1);
    long[] common = {head.first() - 1};
    view.table(EventRecord.TABLE)
        .scanAll((number, event) -> {
          if (idOf(event).startsWith(cluster)) {
            common[0] = number;
          }
          return number < numberOf(id);
        });
    EventRecord last = view.table(EventRecord.TABLE).get(common[0]);
    return new Position(
        common[0] + 1,
        Optional.of(
            last == null
                ? new Missing("forked", id, Optional.empty(), lineage(view))
                : new Missing("forked", id, Optional.of(idOf(last)), Optional.empty())));
  }

  /** Returns the id of the original cluster, if this one was restored. */
  private static Optional<String> lineage(View view) {
    return Optional.of(view.cluster().lineage())
        .filter(id -> !id.equals(view.cluster().clusterId()));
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
  static long numberOf(String id) {
    String number = id.substring(id.lastIndexOf('-') + 1);
    return id.matches("[0-9a-f-]{36}-[0-9]{1,18}") ? Long.parseLong(number) : -1;
  }

  /**
   * A page of events.
   *
   * @param missing why they don't directly follow the requested event; empty if they do
   * @param last the position to continue from, even if the caller could read none of the events
   * @param more whether events beyond {@code last} remain to be examined
   */
  public record Page(Optional<Missing> missing, List<Event> events, String last, boolean more) {}

  /**
   * An event.
   *
   * @param line ASCII JSON, identical on every read
   */
  public record Event(String id, String line) {
    /** Converts a stored event. */
    public static Event of(EventRecord event) {
      return new Event(EventLines.value(event, "id"), event.line());
    }
  }

  /**
   * Why the events after the requested one are unavailable.
   *
   * @param sort {@code lost} if the events in between are no longer retained; {@code forked} if
   *     this cluster never had the event, because it was restored from a backup
   * @param common for a fork, the last event that both histories share; empty if unknown
   * @param lineage the original cluster, if this one was restored and {@code common} is empty
   */
  public record Missing(
      String sort, String after, Optional<String> common, Optional<String> lineage) {}

  /**
   * A node's signed statement about the event hash chain.
   *
   * @param event the id of the last event covered
   * @param hash the SHA-256 of that event's line
   * @param signature a JWS that contains the other fields
   */
  public record Checkpoint(String event, String hash, Instant time, String signature) {}
}
