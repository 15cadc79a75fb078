package io.tidemark.node.service;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Tells what people and programs have changed. {@link EventScope} says whose events a caller reads.
 */
public interface Events {

  /** The most events of a page. */
  int PAGE_MAX = 5_000;

  /** The longest wait for an event. */
  Duration WAIT_MAX = Duration.ofSeconds(60);

  /** In the place of an event's id: from the next one on. */
  String LATEST = "latest";

  /**
   * Tells what follows an event, the oldest first. Blocks: call it from a virtual thread.
   *
   * @param after the id of the last event that is known; empty from the oldest one on
   * @param limit 1 to {@link #PAGE_MAX}
   * @param wait how long to wait for an event if there is none, at most {@link #WAIT_MAX}
   */
  Answer<Page> after(RequestContext context, Optional<String> after, int limit, Duration wait);

  /**
   * Who somebody is whom events call {@code person:...}. Blocks, up to the node's deadline.
   *
   * @return as the log of a node tells principals
   */
  Answer<String> person(RequestContext context, String name);

  /** Forgets who that is, for ever. Blocks, up to the node's deadline. */
  Answer<Boolean> erase(RequestContext context, String name);

  /**
   * Vouches for all events up to one. Blocks, up to the node's deadline.
   *
   * @param event its id; empty for the last one
   */
  Answer<Checkpoint> checkpoint(RequestContext context, Optional<String> event);

  /**
   * Some events.
   *
   * @param missing why they don't follow the event that was named; empty if they do
   * @param last what to go on from, also if there were none that the caller may read
   */
  record Page(Optional<Missing> missing, List<Event> events, String last) {}

  /**
   * An event.
   *
   * @param line JSON in ASCII, always the same
   */
  record Event(String id, String line) {}

  /**
   * Why no event follows the one that was named.
   *
   * @param sort {@code lost} if those in between are kept no longer; {@code forked} if this cluster
   *     never had the event, because it was restored from a backup
   * @param common the last event that both have, of a fork; empty if it is not known
   */
  record Missing(String sort, String after, Optional<String> common) {}

  /**
   * A node's word for the chain of events.
   *
   * @param event the id of the last one that it is about
   * @param hash SHA-256 of its line
   * @param signature a JWS that holds all of that
   */
  record Checkpoint(String event, String hash, Instant time, String signature) {}
}
