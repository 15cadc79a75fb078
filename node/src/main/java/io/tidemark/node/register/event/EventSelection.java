package io.tidemark.node.register.event;

import io.tidemark.access.Permission;
import io.tidemark.access.Principal;
import io.tidemark.core.access.TenantRecord;
import io.tidemark.core.event.EventRecord;
import io.tidemark.core.event.PersonRecord;
import io.tidemark.core.state.EventHead;
import io.tidemark.core.state.View;
import io.tidemark.node.log.EventLines;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.PrincipalNames;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/** The events that a caller may read and that pass a filter, within one read of the state. */
public final class EventSelection {

  /** Tables scan only forwards, so reading backwards takes this many events at a time. */
  private static final int CHUNK = 500;

  private final View view;
  private final Caller caller;
  private final boolean allTenants;
  private final long tenantCreatedMillis;
  private final long tenantFirstEvent;
  private final List<Predicate<EventRecord>> conditions = new ArrayList<>();
  private final Map<String, String> keyNames = new HashMap<>();

  /** The numbers in the filter's time span: {@code first} inclusive, {@code end} exclusive. */
  private final long first;

  private final long end;

  /**
   * The result of a scan.
   *
   * @param last the number of the event to continue from
   * @param scanned how many events were examined
   * @param more whether the time span has events beyond {@code last}
   */
  public record Scan(List<EventService.Event> events, long last, long scanned, boolean more) {}

  /** Creates a selection whose filter names no document. */
  public EventSelection(View view, Caller caller, EventFilter filter) {
    this(view, caller, filter, (_, _) -> false);
  }

  /**
   * Creates a selection.
   *
   * @param isAbout whether an event of the caller's tenant is about an ID or a ref
   */
  EventSelection(
      View view, Caller caller, EventFilter filter, BiPredicate<EventRecord, String> isAbout) {
    this.view = view;
    this.caller = caller;
    this.allTenants = EventScope.isCluster(caller);
    TenantRecord tenant = TenantRecord.of(view, caller.tenant());
    // An earlier tenant may have had the same name. A deleted tenant sees nothing.
    this.tenantCreatedMillis = tenant == null ? Long.MAX_VALUE : tenant.createdMillis();
    this.tenantFirstEvent = tenant == null ? 0 : tenant.predecessor().nextEvent();
    EventHead head = EventHead.of(view);
    this.first =
        filter.from() == null
            ? head.first()
            : EventLines.firstFrom(view, filter.from().toEpochMilli());
    this.end =
        filter.to() == null
            ? head.next()
            : EventLines.firstFrom(view, filter.to().toEpochMilli() + 1);
    String action = filter.action();
    require(
        "action",
        action,
        event ->
            (!action.contains(".") && EventLines.value(event, "action").startsWith(action + "."))
                || (action.equals("document") && cancelsDocuments(event)));
    require("request_id", filter.requestId(), _ -> false);
    require(
        "principal",
        stored(view, filter.principal()),
        event -> isKeyNamed(EventLines.value(event, "principal"), filter.principal()));
    String object = filter.object();
    require(
        "object",
        object,
        event ->
            EventLines.value(event, "action").startsWith("key.")
                ? isKeyNamed("key:" + EventLines.value(event, "object"), object)
                : isOfTenant(event) && isAbout.test(event, object));
  }

  /** Selects the events whose field has a value, or that match it in another way. */
  private void require(String name, String value, Predicate<EventRecord> otherwise) {
    if (!value.isEmpty()) {
      String field = EventLines.field(name, value);
      conditions.add(event -> event.line().contains(field) || otherwise.test(event));
    }
  }

  /** A document that a transaction numbered is cancelled with it, and has no event of its own. */
  private static boolean cancelsDocuments(EventRecord event) {
    return EventLines.value(event, "action").equals("transaction.cancelled")
        && !EventLines.value(event, "namespace").isEmpty();
  }

  private boolean isKeyNamed(String principal, String name) {
    return keyNames
        .computeIfAbsent(
            principal, _ -> PrincipalNames.of(view, caller, new Principal(principal)).orElse(""))
        .equalsIgnoreCase(name);
  }

  /** Returns a principal's name in events. An erased identity doesn't lead to its pseudonym. */
  private static String stored(View view, String principal) {
    if (principal.isEmpty()) {
      return principal;
    }
    String pseudonym = PersonRecord.nameOf(view.cluster(), principal);
    return view.table(PersonRecord.TABLE).get(pseudonym) == null ? principal : pseudonym;
  }

  /** Returns whether an event belongs to the caller's own tenant, and the caller may see it. */
  public boolean isOfTenant(EventRecord event) {
    return event.tenant().equals(caller.tenant())
        && (caller.grants().allow(Permission.AUDIT, null) || !isAboutOtherTenants(event))
        && event.timeMillis() >= tenantCreatedMillis
        && (tenantFirstEvent == 0
            || EventService.numberOf(EventLines.value(event, "id")) >= tenantFirstEvent);
  }

  /** The default tenant records how all are managed, which open access must not reveal. */
  private static boolean isAboutOtherTenants(EventRecord event) {
    String action = EventLines.value(event, "action");
    return action.startsWith("tenant.") || action.startsWith("token_issuer.");
  }

  private boolean selects(EventRecord event) {
    return conditions.stream().allMatch(each -> each.test(event))
        && (allTenants || isOfTenant(event));
  }

  /** Reads the events from a number on, oldest first. */
  Scan forwards(long from, int limit, long scannedMax) {
    long start = Math.max(from, first);
    List<EventService.Event> events = new ArrayList<>();
    long[] next = {start};
    if (start < end) {
      view.table(EventRecord.TABLE)
          .scan(
              start,
              (number, event) -> {
                if (selects(event)) {
                  events.add(EventService.Event.of(event));
                }
                next[0] = number + 1;
                return events.size() < limit && next[0] < end && next[0] - start < scannedMax;
              });
    }
    return new Scan(events, next[0] - 1, next[0] - start, next[0] < end);
  }

  /** Reads the events before a number, newest first. */
  public Scan backwards(long before, int limit, long scannedMax) {
    long start = Math.min(before, end);
    long lowest = Math.max(first, start - scannedMax);
    List<EventService.Event> events = new ArrayList<>();
    long last = start;
    while (last > lowest && events.size() < limit) {
      for (EventRecord event : between(Math.max(lowest, last - CHUNK), last).reversed()) {
        last--;
        if (selects(event) && events.add(EventService.Event.of(event)) && events.size() == limit) {
          break;
        }
      }
    }
    // If nothing was examined, the position may be that of an event that doesn't exist yet.
    return new Scan(
        events, Math.min(last, EventHead.of(view).next() - 1), start - last, last > first);
  }

  private List<EventRecord> between(long from, long to) {
    List<EventRecord> chunk = new ArrayList<>();
    view.table(EventRecord.TABLE)
        .scan(from, (number, event) -> chunk.add(event) && number + 1 < to);
    if (chunk.size() != to - from) {
      throw new IllegalStateException("an event between %d and %d is missing".formatted(from, to));
    }
    return chunk;
  }
}
