package io.tidemark.core.value;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The clocks of a cluster's voters, read at about the same moment. Each voter counts once. */
public final class ClockReadings {

  /** How far apart the readings of correct clocks may be. */
  public static final long TOLERANCE_MILLIS = 1_000;

  /** UUIDv7 and ULID carry 48 bits of milliseconds; a later reading is invalid. */
  private static final long MILLIS_MAX = (1L << 48) - 1;

  private static final long UNKNOWN = -1;

  private final int majority;
  private final long[] ascending;

  /**
   * Combines a node's own clock with those that it read from others. Readings of nodes that don't
   * vote are ignored.
   */
  public ClockReadings(
      Set<NodeName> voters, NodeName self, long ownMillis, Map<NodeName, Long> otherMillis) {
    long[] readings = new long[voters.size()];
    int count = 0;
    for (NodeName voter : voters) {
      long millis = voter.equals(self) ? ownMillis : otherMillis.getOrDefault(voter, UNKNOWN);
      if (isValid(millis)) {
        readings[count++] = millis;
      }
    }
    this.majority = voters.size() / 2 + 1;
    this.ascending = Arrays.copyOf(readings, count);
    Arrays.sort(ascending);
  }

  /**
   * Returns the latest time that a majority of the voters' reported clocks has reached.
   *
   * @return Unix time in milliseconds; 0 if fewer than a majority have reported
   */
  public static long majorityMillis(Set<NodeName> voters, Iterable<Long> reportedMillis) {
    List<Long> latestFirst = new ArrayList<>();
    reportedMillis.forEach(latestFirst::add);
    latestFirst.sort((a, b) -> Long.compare(b, a));
    int majority = voters.size() / 2 + 1;
    return latestFirst.size() < majority ? 0 : latestFirst.get(majority - 1);
  }

  public static boolean isValid(long millis) {
    return millis >= 0 && millis <= MILLIS_MAX;
  }

  /**
   * Returns the latest time that a majority of the voters has reached, or 0 if too few were read.
   */
  public long majorityMillis() {
    return ascending.length < majority ? 0 : ascending[ascending.length - majority];
  }

  /**
   * Returns whether a majority of the voters' clocks agrees with this time, within the tolerance.
   */
  public boolean confirm(long millis) {
    int agreeing = 0;
    for (long read : ascending) {
      if (Math.abs(read - millis) <= TOLERANCE_MILLIS) {
        agreeing++;
      }
    }
    return agreeing >= majority;
  }
}
