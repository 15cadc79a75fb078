package io.tidemark.core.event;

import io.tidemark.core.fault.BrokenInvariantException;
import io.tidemark.core.state.EventHead;
import io.tidemark.core.state.Transition;
import io.tidemark.core.value.Sha256;
import io.tidemark.core.value.TenantId;
import java.time.Instant;
import java.util.HexFormat;

/**
 * Tells what was changed, in the log's order and with the same bytes on every node.
 *
 * <ol>
 *   <li>Numbers rise by one, and each line holds the hash of the one before: what is missing or was
 *       changed shows.
 *   <li>The oldest events leave a few at a time, once there are too many or they are too old. Who
 *       needs them for longer fetches them in time; no reader can hold the cluster up.
 * </ol>
 */
public final class EventChain {

  /** How much is kept. */
  static final long CHARACTERS_MAX = 200_000_000;

  /** How long anything is kept at most. */
  static final long KEPT_MILLIS_MAX = 90 * 86_400_000L;

  /** How many one event makes leave, so that more leave than come. */
  private static final int FORGOTTEN_MAX = 3;

  /** How many a report of a clock makes leave. */
  public static final int FORGOTTEN_BY_CLOCK_MAX = 100;

  private static final String DONE = "done";

  private EventChain() {}

  /**
   * Who did something.
   *
   * @param tenant whose it is
   * @param principal as the log tells it
   * @param requestId empty for what no request asked for
   */
  public record Actor(TenantId tenant, String principal, String requestId, long clockMillis) {}

  /** Adds an event of something that was done. */
  public static void add(
      Transition transition, Actor actor, String action, String object, EventText facts) {
    add(transition, actor, action, object, DONE, facts);
  }

  /** Adds an event. */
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
    forgetSome(transition, FORGOTTEN_MAX);
  }

  /** Forgets the oldest events, if there are too many or they are too old. */
  public static void forgetSome(Transition transition, int countMax) {
    if (transition.featureLevel() < EventRecord.TABLE.featureLevel()) {
      return;
    }
    for (int i = 0; i < countMax && isTooLong(transition); i++) {
      forgetFirst(transition);
    }
  }

  /** What an event is called, wherever it is told. */
  public static String id(String clusterId, long number) {
    return clusterId + "-" + number;
  }

  /** SHA-256 of a text, such as a line without its end, in hexadecimal. */
  public static String hash(String text) {

    return HexFormat.of().formatHex(Sha256.of(text));
  }

  private static boolean isTooLong(Transition transition) {
    EventHead head = transition.events();
    boolean full = head.characters() > CHARACTERS_MAX || transition.isNearlyFull(EventRecord.TABLE);
    boolean old = head.firstMillis() < transition.replicatedTimeMillis() - KEPT_MILLIS_MAX;
    return head.first() < head.next() - 1 && (full || old);
  }

  /** Never the last event, whose hash the next one holds. */
  private static void forgetFirst(Transition transition) {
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
