package io.tidemark.node.operate.traffic;

import io.tidemark.node.cluster.peer.RecentTraffic.Share;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Adds up the requests of the most frequent names, with the Space-Saving algorithm of Metwally,
 * Agrawal and El Abbadi. Not thread-safe.
 *
 * <ol>
 *   <li>It keeps at most {@link #NAMES_MAX} names.
 *   <li>It keeps every name that has more than 1 / {@link #NAMES_MAX} of the requests.
 *   <li>A name's counts cover only the time since it was last admitted, so they are never too high.
 * </ol>
 */
final class HeavyHitters {
  static final int NAMES_MAX = 256;

  private final Map<Name, Counted> counted = new HashMap<>();

  private record Name(String tenant, String name) {}

  /**
   * @param inherited the rank of the name that this one has replaced
   */
  private record Counted(Share share, long inherited) {
    long rank() {
      return inherited + share.requests();
    }
  }

  void add(Share share) {
    Name name = new Name(share.tenant(), share.name());
    Counted known = counted.get(name);
    counted.put(
        name,
        known == null
            ? new Counted(share, makeRoom())
            : new Counted(known.share().plus(share), known.inherited()));
  }

  /** Returns the rank of the name that was removed, or 0 if there was room. */
  private long makeRoom() {
    if (counted.size() < NAMES_MAX) {
      return 0;
    }
    var lowest =
        Collections.min(
            counted.entrySet(), Comparator.comparingLong(each -> each.getValue().rank()));
    long rank = lowest.getValue().rank();
    counted.remove(lowest.getKey());
    return rank;
  }

  Stream<Share> shares() {
    return counted.values().stream().map(Counted::share);
  }
}
