package io.tidemark.node.operate.search;

import static io.tidemark.node.log.EventLines.field;
import static io.tidemark.node.log.EventLines.value;

import io.tidemark.core.event.EventRecord;
import io.tidemark.core.event.PersonRecord;
import io.tidemark.core.state.EventHead;
import io.tidemark.core.state.View;
import io.tidemark.core.transaction.TransactionKey;
import io.tidemark.core.transaction.TransactionRecord;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.node.log.EventLines;
import io.tidemark.node.namespace.decode.Reading;
import io.tidemark.node.namespace.decode.Reading.Origin;
import io.tidemark.node.namespace.decode.Reading.Owner;
import io.tidemark.node.register.document.DocumentService;
import io.tidemark.node.register.event.EventFilter;
import io.tidemark.node.register.event.EventSelection;
import io.tidemark.node.register.event.EventService;
import io.tidemark.node.service.request.Caller;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/**
 * Collects the events of matches. Events have no index, so it reads those that follow the times
 * that a match knows, and the newest ones. Used by one thread, within one read.
 */
final class EventSearch {

  private static final int FOUND_MAX = 200;
  private static final int SCANNED_MAX = 100_000;

  /** How many events are read from each point in time. */
  private static final int WINDOW = 10_000;

  private static final long MINUTE_MILLIS = 60_000;

  private final View view;
  private final Caller caller;
  private final EventHead head;
  private final EventSelection selection;
  private final Effort scanned = new Effort(SCANNED_MAX);
  private final NavigableMap<Long, EventService.Event> found = new TreeMap<>();

  /** For a summary, the first event after the issue that it reports, up to a minute late. */
  private final Map<Long, Long> belongsBefore = new HashMap<>();

  private final Set<String> transactions = new HashSet<>();
  private boolean skipped;

  /** Prepares a search for a caller that may read events. */
  EventSearch(View view, Caller caller) {
    this.view = view;
    this.caller = caller;
    this.head = EventHead.of(view);
    this.selection = new EventSelection(view, caller, EventFilter.ALL);
  }

  /** Returns the events in the order in which things happened, newest first. */
  List<EventService.Event> events() {
    Comparator<Long> oldestFirst =
        Comparator.comparing((Long number) -> belongsBefore.getOrDefault(number, number))
            .thenComparing(number -> !belongsBefore.containsKey(number));
    return found.descendingMap().entrySet().stream()
        .sorted(Map.Entry.comparingByKey(oldestFirst.reversed()))
        .map(Map.Entry::getValue)
        .limit(FOUND_MAX)
        .toList();
  }

  boolean isComplete() {
    return !skipped && !scanned.isExceeded() && found.size() <= FOUND_MAX;
  }

  /** Adds the recent events that a request caused, and returns whether there are any. */
  boolean addRequest(String id) {
    EventSelection.Scan scan =
        new EventSelection(view, caller, new EventFilter("", "", "", id, null, null))
            .backwards(head.next(), FOUND_MAX, SCANNED_MAX);
    scan.events()
        .forEach(event ->
            found.put(Long.valueOf(event.id().substring(event.id().lastIndexOf('-') + 1)), event));
    skipped |= scan.more();
    return !scan.events().isEmpty();
  }

  /** Adds the events of a transaction and of its compensations. */
  void addTransaction(String id) {
    TransactionRecord row =
        TransactionKey.isId(id) && transactions.add(id)
            ? view.table(TransactionRecord.TABLE).get(new TransactionKey(caller.tenant(), id))
            : null;
    if (row == null) {
      return;
    }
    String object = field("object", id);
    String compensation = field("transaction", id);
    addAll(
        LongStream.of(row.opening().millis(), row.committed().millis(), row.ending().millis())
            .filter(millis -> millis > 0),
        event ->
            event.line().contains(compensation)
                || (event.line().contains(object)
                    && value(event, "action").startsWith("transaction.")));
  }

  void addDocument(NamespaceName namespace, DocumentService.Document document) {
    if (!document.transaction().isEmpty()) {
      addTransaction(document.transaction());
      return;
    }
    long issued = document.issued().toEpochMilli();
    OptionalLong number = document.value();
    Predicate<EventRecord> ofLine = ofLine(namespace, document.series(), document.period());
    long minuteEnd = minuteOf(issued) + MINUTE_MILLIS;
    addSummary(
        issued,
        ofLine.and(event ->
            isAny(event, "ids.issued", "documents.imported")
                && (document.by().isEmpty()
                    || PersonRecord.resolve(view, value(event, "principal")).equals(document.by()))
                && (number.isPresent()
                    ? covers(event, number.getAsLong())
                    : minuteOf(event.timeMillis()) == minuteEnd)));
    if (document.state() == DocumentService.State.CANCELLED || document.ref().isEmpty()) {
      String named =
          number.isPresent()
              ? field("number", Long.toString(number.getAsLong()))
              : field("id", document.id());
      addAll(
          LongStream.of(issued),
          ofLine.and(event ->
              event.line().contains(named) && isAny(event, "document.cancelled", "ref.erased")));
    }
  }

  /** Adds the events of an ID that is not a document. */
  void addId(NamespaceName namespace, ReadingParts id) {
    Owner owner = id.owner();
    Reading.Value number = id.number();
    if (owner != null) {
      owner.transaction().ifPresent(transaction -> addTransaction(transaction.id()));
    } else if (number != null && id.origin().isPresent()) {
      Origin origin = id.origin().get();
      addSummary(
          origin.reserved().toEpochMilli(),
          ofLine(namespace, id.series(), id.period())
              .and(event ->
                  isAny(event, "ids.reserved", "ids.issued")
                      && covers(event, number.value())
                      // The summaries of two principals can interleave, and then say nothing
                      // about one value.
                      && (isAny(event, "ids.reserved")
                          || isContiguous(event, origin.range().step()))));
    }
  }

  private static Predicate<EventRecord> ofLine(
      NamespaceName namespace, String series, String period) {
    String object = field("object", namespace.value());
    // The summary of a shared counter names no series.
    return event ->
        event.line().contains(object)
            && value(event, "period").equals(period)
            && (value(event, "series").isEmpty() || value(event, "series").equals(series));
  }

  private static boolean isAny(EventRecord event, String... actions) {
    return List.of(actions).contains(value(event, "action"));
  }

  private static boolean covers(EventRecord summary, long number) {
    return !value(summary, "first").isEmpty()
        && number(summary, "first") <= number
        && number <= number(summary, "last");
  }

  private static boolean isContiguous(EventRecord summary, long step) {
    return (number(summary, "last") - number(summary, "first")) / step + 1
        == number(summary, "count");
  }

  private static long number(EventRecord event, String name) {
    return Long.parseLong(value(event, name));
  }

  private static long minuteOf(long millis) {
    return millis - Math.floorMod(millis, MINUTE_MILLIS);
  }

  /** Adds the one event that reports an issue, which is written at once or when its minute ends. */
  private void addSummary(long millis, Predicate<EventRecord> wanted) {
    long minuteEnd = minuteOf(millis) + MINUTE_MILLIS;
    boolean mayBeRetained = head.first() == 1 || minuteEnd + MINUTE_MILLIS >= head.firstMillis();
    if (mayBeRetained) {
      scan(starts(LongStream.of(millis, minuteEnd)), wanted, true);
    }
  }

  /** Adds the events that follow the given times, or are among the newest. */
  private void addAll(LongStream times, Predicate<EventRecord> wanted) {
    List<Long> starts = new ArrayList<>(starts(times));
    starts.add(Math.max(starts.isEmpty() ? head.first() : starts.getLast(), head.next() - WINDOW));
    scan(starts, wanted, false);
  }

  private List<Long> starts(LongStream times) {
    return times.sorted().mapToObj(millis -> EventLines.firstFrom(view, millis)).toList();
  }

  /** Reads a window from each start, in ascending order, and notes if any events lie outside. */
  private void scan(List<Long> starts, Predicate<EventRecord> wanted, boolean isSummary) {
    long next = starts.getFirst();
    boolean hasGap = false;
    boolean[] done = {false};
    for (long start : starts) {
      hasGap |= start > next;
      long end = start + WINDOW;
      view.table(EventRecord.TABLE)
          .scanGroup(
              Math.max(start, next),
              number -> number < end,
              (number, event) -> {
                if (selection.isOfTenant(event) && wanted.test(event)) {
                  found.put(number, EventService.Event.of(event));
                  done[0] = isSummary;
                  if (isSummary) {
                    belongsBefore.merge(number, starts.getFirst(), Math::min);
                  }
                }
                return !done[0] && scanned.take();
              });
      if (done[0]) {
        return;
      }
      next = end;
    }
    skipped |= hasGap || next < head.next();
  }
}
