package io.tidemark.core.event;

import io.tidemark.core.fault.BrokenInvariantException;
import io.tidemark.core.state.EventHead;
import io.tidemark.core.state.Transition;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.FieldChange;
import io.tidemark.core.value.Sha256;
import io.tidemark.core.value.TenantId;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;

/**
 * Appends events in log order, with identical bytes on every node.
 *
 * <ol>
 *   <li>Events are numbered consecutively, and each contains the hash of the previous one, so a
 *       missing or altered event is detectable.
 *   <li>The oldest events are deleted a few at a time when there are too many or they are too old.
 *       Consumers must fetch them before that; a slow consumer never blocks the cluster.
 * </ol>
 */
public final class EventChain {

  /** The maximum total length of the retained events. */
  static final long CHARACTERS_MAX = 200_000_000;

  /** The maximum age of a retained event. */
  static final long KEPT_MILLIS_MAX = 90 * 86_400_000L;

  /** How many events each new one may delete, so that deletion outpaces growth. */
  private static final int DELETED_MAX = 3;

  /** How many events a clock report may delete. */
  public static final int DELETED_BY_CLOCK_MAX = 100;

  private static final String DONE = "done";

  private EventChain() {}

  /**
   * The originator of an event.
   *
   * @param tenant the tenant that owns the event
   * @param principal the caller as stored in events
   * @param requestId empty if no request caused the event
   */
  public record Actor(TenantId tenant, String principal, String requestId, long clockMillis) {}

  /** Appends an event with the outcome {@code done}. */
  public static void add(
      Transition transition, Actor actor, String action, String object, EventText facts) {
    add(transition, actor, action, object, DONE, facts);
  }

  /**
   * Appends the event of a change, with the former and the new value of each field. If no field has
   * changed, there is no event.
   */
  public static void addChange(
      Transition transition,
      Actor actor,
      String action,
      String object,
      EventText facts,
      List<FieldChange> changes) {
    if (transition.featureLevel() < FeatureLevel.DESCRIBED_CHANGES) {
      add(transition, actor, action, object, facts);
    } else if (!changes.isEmpty()) {
      add(
          transition,
          actor,
          action,
          object,
          facts.put("changes", changes.stream().map(EventChain::text).toList()));
    }
  }

  private static EventText text(FieldChange change) {
    EventText text = new EventText().put("field", change.field());
    if (change.from() != null) {
      text.put("from", change.from());
    }
    return change.to() == null ? text : text.put("to", change.to());
  }

  /** Appends an event. */
  static void add(
      Transition transition,
      Actor actor,
      String action,
      String object,
      String outcome,
      EventText facts) {
    if (transition.featureLevel() < EventRecord.TABLE.featureLevel()) {
      return;
    }
    EventHead head = transition.events();
    long time = Math.max(head.timeMillis(), actor.clockMillis());
    String line =
        new EventText()
            .put("id", id(transition.cluster().clusterId(), head.next()))
            .put("prev", head.hash())
            .put("time", Instant.ofEpochMilli(time).toString())
            .put("tenant", actor.tenant().value())
            .put("principal", actor.principal())
            .put("action", action)
            .put("object", object)
            .put("outcome", outcome)
            .put("request_id", actor.requestId())
            .putAll(facts)
            .toString();
    transition.put(EventRecord.TABLE, head.next(), new EventRecord(actor.tenant(), time, line));
    transition.putEvents(
        new EventHead(
            head.next() + 1,
            hash(line),
            head.first(),
            head.characters() == 0 ? time : head.firstMillis(),
            head.characters() + line.length(),
            time));
    trim(transition, DELETED_MAX);
  }

  /** Deletes the oldest events if there are too many or they are too old. */
  public static void trim(Transition transition, int countMax) {
    if (transition.featureLevel() < EventRecord.TABLE.featureLevel()) {
      return;
    }
    for (int i = 0; i < countMax && isTooLong(transition); i++) {
      deleteOldest(transition);
    }
  }

  /** Returns the globally unique id of an event. */
  public static String id(String clusterId, long number) {
    return clusterId + "-" + number;
  }

  /** Returns the SHA-256 of a text in hex. Event lines are hashed without a line terminator. */
  public static String hash(String text) {

    return HexFormat.of().formatHex(Sha256.of(text));
  }

  private static boolean isTooLong(Transition transition) {
    EventHead head = transition.events();
    boolean full = head.characters() > CHARACTERS_MAX || transition.isNearlyFull(EventRecord.TABLE);
    boolean old = head.firstMillis() < transition.replicatedTimeMillis() - KEPT_MILLIS_MAX;
    return head.first() < head.next() - 1 && (full || old);
  }

  /**
   * Deletes the oldest event. It must not be the newest one, whose hash the next event contains.
   */
  private static void deleteOldest(Transition transition) {
    EventHead head = transition.events();
    EventRecord first = stored(transition, head.first());
    transition.delete(EventRecord.TABLE, head.first(), first);
    transition.putEvents(
        new EventHead(
            head.next(),
            head.hash(),
            head.first() + 1,
            stored(transition, head.first() + 1).timeMillis(),
            head.characters() - first.line().length(),
            head.timeMillis()));
  }

  private static EventRecord stored(Transition transition, long number) {
    EventRecord event = transition.view().table(EventRecord.TABLE).get(number);
    if (event == null) {
      throw new BrokenInvariantException("event %d is missing".formatted(number));
    }
    return event;
  }
}
