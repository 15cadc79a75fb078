package io.tidemark.node.service;

import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Reads the audit log of changes. {@link EventScope} decides which tenants' events a caller reads.
 */
public interface Events {

  /** The maximum page size. */
  int PAGE_MAX = 5_000;

  /** The most events that one request examines, if it has a filter or reads the newest first. */
  int SCANNED_MAX = 20_000;

  /** The longest wait for an event. */
  Duration WAIT_MAX = Duration.ofSeconds(60);

  /** A value for {@code after} that skips all existing events. */
  String LATEST = "latest";

  /**
   * Returns the events after a given one, oldest first. Blocks, so call it from a virtual thread.
   *
   * @param after the id of the last event that the caller has; empty to start at the oldest
   * @param limit 1 to {@link #PAGE_MAX}
   * @param wait how long to wait if there is no event yet, at most {@link #WAIT_MAX}
   */
  Result<Page> after(
      RequestContext context, Optional<String> after, EventFilter filter, int limit, Duration wait);

  /**
   * Returns the events before a given one, newest first. Can block until the request deadline.
   *
   * @param before the previous page's {@link Page#last}; empty to start at the newest
   * @param limit 1 to {@link #PAGE_MAX}
   */
  Result<Page> before(
      RequestContext context, Optional<String> before, EventFilter filter, int limit);

  /**
   * Resolves a {@code person:...} pseudonym used in events. Can block until the request deadline.
   *
   * @return the principal, as it appears in a node's log
   */
  Result<String> person(RequestContext context, String name);

  /** Permanently erases the principal behind a pseudonym. Can block until the request deadline. */
  Result<Boolean> erase(RequestContext context, String name);

  /**
   * Signs a checkpoint that covers all events up to the given one. Can block until the request
   * deadline.
   *
   * @param event the event's id; empty for the newest
   */
  Result<Checkpoint> checkpoint(RequestContext context, Optional<String> event);

  /**
   * A page of events.
   *
   * @param missing why they don't directly follow the requested event; empty if they do
   * @param last the position to continue from, even if the caller could read none of the events
   * @param more whether events beyond {@code last} remain to be examined
   */
  record Page(Optional<Missing> missing, List<Event> events, String last, boolean more) {}

  /**
   * An event.
   *
   * @param line ASCII JSON, identical on every read
   */
  record Event(String id, String line) {}

  /**
   * Why the events after the requested one are unavailable.
   *
   * @param sort {@code lost} if the events in between are no longer retained; {@code forked} if
   *     this cluster never had the event, because it was restored from a backup
   * @param common for a fork, the last event that both histories share; empty if unknown
   */
  record Missing(String sort, String after, Optional<String> common) {}

  /**
   * A node's signed statement about the event hash chain.
   *
   * @param event the id of the last event covered
   * @param hash the SHA-256 of that event's line
   * @param signature a JWS that contains the other fields
   */
  record Checkpoint(String event, String hash, Instant time, String signature) {}
}
