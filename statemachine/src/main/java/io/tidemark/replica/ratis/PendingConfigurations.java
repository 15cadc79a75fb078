package io.tidemark.replica.ratis;

import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.Membership;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/**
 * Holds the configurations that Ratis has reported until the apply thread reaches them. Ratis can
 * report one during a snapshot installation while another thread applies entries, so only log order
 * determines when it takes effect. Configurations at or before the applied position are removed.
 * The rest are bounded by the few that one installation brings.
 */
final class PendingConfigurations {

  private final ConcurrentSkipListMap<Long, Seen> byIndex = new ConcurrentSkipListMap<>();

  private record Seen(LogPosition position, Membership members) {}

  void add(LogPosition position, Membership members) {
    byIndex.put(position.index(), new Seen(position, members));
  }

  /** Returns the entry's membership, or null if the entry is not a configuration. */
  @Nullable Membership take(LogPosition position) {
    Seen seen = byIndex.get(position.index());
    byIndex.headMap(position.index(), true).clear();
    return seen != null && seen.position().equals(position) ? seen.members() : null;
  }
}
