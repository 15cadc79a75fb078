package io.tidemark.node.log;

/**
 * Decides how many commands a batch waits for, and for how long. An entry's cost barely depends on
 * its size, so large batches save CPU time.
 *
 * <ol>
 *   <li>One or two callers never wait.
 *   <li>Many callers share two entries, so one is filled while the other is replicated.
 *   <li>A batch waits for a few milliseconds, not for the round trip of an earlier entry.
 * </ol>
 *
 * <p>Guarded by the {@link Proposer}'s lock.
 */
final class BatchPace {

  /** From this many concurrent commands on, a batch waits even if no entry is in flight. */
  private static final int BUSY_COMMANDS = 16;

  /** Each entry lowers {@link #concurrency} by one part in this many. */
  private static final int DECAY_PARTS = 16;

  private static final int PASSING_ENTRIES_MAX = 4;

  private static final long WAIT_MILLIS_MIN = 2;
  private static final long BUSY_WAIT_MILLIS_MAX = 12;

  private int entriesInFlight;
  private int commandsInFlight;
  private long lastEntryMillis;

  /** The highest recent number of commands that were queued or in flight at once. */
  private int concurrency;

  int entriesInFlight() {
    return entriesInFlight;
  }

  /** Returns the size at which a batch is sent without further waiting. */
  int sizeWanted() {
    return concurrency >= BUSY_COMMANDS ? concurrency / 2 : commandsInFlight * commandsInFlight;
  }

  /**
   * Replaces {@link #sizeWanted} while commands are held back. A returning entry releases only
   * about as many as it had, so waiting for an exact half would leave the log idle.
   */
  int backlogSizeMin() {
    return 2 * sizeWanted() / 3;
  }

  /** Keeps the commands that are released together from merging into a single entry in flight. */
  int backlogSizeMax() {
    return Math.max(BUSY_COMMANDS, Math.ceilDiv(concurrency, 2));
  }

  /**
   * Returns whether a command may pass a backlog in an entry of its own. The bound keeps many quiet
   * tenants from splitting the log into tiny entries.
   */
  boolean mayPassBacklog() {
    return entriesInFlight < PASSING_ENTRIES_MAX;
  }

  /**
   * Returns how long a smaller batch waits. It grows when the log is slow, so batches still form.
   */
  long waitMillis() {
    long refillMillis = concurrency >= BUSY_COMMANDS ? 2 * lastEntryMillis : 0;
    return Math.clamp(refillMillis, WAIT_MILLIS_MIN, BUSY_WAIT_MILLIS_MAX) + 2L * entriesInFlight;
  }

  void queued(int queueSize) {
    concurrency = Math.max(concurrency, queueSize + commandsInFlight);
  }

  /** Records that a batch did not fill in time, so the load has fallen. */
  void timedOut(int queueSize) {
    concurrency = queueSize + commandsInFlight;
  }

  void sent(int commands) {
    entriesInFlight++;
    commandsInFlight += commands;
    concurrency = Math.max(commandsInFlight, concurrency - concurrency / DECAY_PARTS);
  }

  void returned(int commands, long entryMillis) {
    lastEntryMillis = entryMillis;
    entriesInFlight--;
    commandsInFlight -= commands;
  }
}
