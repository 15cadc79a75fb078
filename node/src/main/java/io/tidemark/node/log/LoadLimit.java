package io.tidemark.node.log;

/**
 * Decides how much one tenant may have in flight, in units of {@link CommandWeights#costOf}.
 *
 * <p>Nothing overtakes an entry in the log, so a backlog must wait outside it. A fixed limit would
 * leave fast machines idle, and those with distant peers. So the limit grows while entries return
 * within a target time, and shrinks when they don't.
 *
 * <p>Guarded by the {@link Proposer}'s lock.
 */
final class LoadLimit {

  /**
   * Below this, the fixed cost of each entry would lower the total rate. It lets one full import be
   * in flight.
   */
  static final int MIN = 128;

  /** A quiet tenant's request waits about this long for the entries ahead of it. */
  private static final long TARGET_MILLIS_MIN = 12;

  /** An import can't be split, and the log idles between imports unless they may overlap. */
  private static final long IMPORT_TARGET_MILLIS_MIN = 25;

  /** The limit changes by about one part in this many per round trip. */
  private static final int STEP_PARTS = 4;

  /**
   * Once late entries in a row at the lowest limit add up to this, the log itself has become
   * slower.
   */
  static final int LATE_MILLIS_MAX = 20_000;

  private long limit = MIN;
  private long term;
  private boolean archived;

  /** The shortest time of an entry. An average would rise with the limit, and raise it further. */
  private long roundTripMillis = Long.MAX_VALUE;

  private long lateMillis;

  long get() {
    return limit;
  }

  /** Starts over if entries now go to another leader, or begin or cease to wait for the archive. */
  void route(long leaderTerm, boolean waitsForArchive) {
    if (leaderTerm != term || waitsForArchive != archived) {
      term = leaderTerm;
      archived = waitsForArchive;
      startOver();
    }
  }

  /**
   * Adapts the limit to a committed entry.
   *
   * @param cost of all its commands
   * @param load the highest among its tenants when it was sent
   */
  void committed(int commands, long cost, long load, long millis) {
    roundTripMillis = Math.min(roundTripMillis, millis);
    long targetMin = cost / commands >= MIN / 2 ? IMPORT_TARGET_MILLIS_MIN : TARGET_MILLIS_MIN;
    // One entry is applied while the next is replicated. It may also wait for the previous put.
    long targetMillis = Math.max(targetMin, (archived ? 4 : 2) * roundTripMillis);
    // The load exceeds the limit if a single command does.
    long step = Math.min(cost, Math.max(limit, load)) / STEP_PARTS;
    if (millis <= targetMillis) {
      lateMillis = 0;
      if (load >= limit - limit / STEP_PARTS) {
        limit += step;
      }
    } else if (limit > MIN) {
      limit = Math.max(MIN, limit - step);
    } else {
      lateMillis += millis;
      if (lateMillis >= LATE_MILLIS_MAX) {
        startOver();
      }
    }
  }

  private void startOver() {
    limit = MIN;
    roundTripMillis = Long.MAX_VALUE;
    lateMillis = 0;
  }
}
