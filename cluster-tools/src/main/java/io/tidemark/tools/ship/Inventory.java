package io.tidemark.tools.ship;

import io.tidemark.tools.event.EventFeed;
import java.time.Instant;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The set of events that a target has, indexed by their distance from its cursor. */
public final class Inventory {

  /** Far more events than a cluster keeps. */
  private static final int DEPTH_MAX = 1 << 27;

  private final long cursor;
  private final BitSet present = new BitSet();
  private final Map<String, Long> newestByCluster = new HashMap<>();
  private Instant since = Instant.MIN;

  /** Creates an empty inventory for a target whose cursor is the given event id. */
  public Inventory(String cursor) {
    this.cursor = EventFeed.numberOf(cursor);
  }

  /** Records an event that the target has. */
  public void add(ShippedEvent event) {
    newestByCluster.merge(
        EventFeed.clusterOf(event.id()), EventFeed.numberOf(event.id()), Math::max);
    long depth = cursor - EventFeed.numberOf(event.id());
    if (depth >= 0 && depth < DEPTH_MAX) {
      present.set((int) depth);
    }
  }

  /** Records that events before this time may have been shipped and later deleted or archived. */
  public void prunedBefore(Instant time) {
    since = time.isAfter(since) ? time : since;
  }

  /** Returns the id of each cluster's newest event. */
  List<String> newestOfEachCluster() {
    return newestByCluster.entrySet().stream()
        .map(newest -> newest.getKey() + "-" + newest.getValue())
        .sorted()
        .toList();
  }

  /** Returns whether an event at or before the cursor was never shipped. */
  boolean lacks(ShippedEvent event) {
    long depth = cursor - EventFeed.numberOf(event.id());
    return depth >= 0
        && depth < DEPTH_MAX
        && !present.get((int) depth)
        && !Instant.parse(event.time()).isBefore(since);
  }
}
