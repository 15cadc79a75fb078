package io.tidemark.jepsen.checker;

import io.tidemark.jepsen.history.Operation;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Counts how often a node served a line fast enough, for long enough, to call it busy. A run
 * without such spells says nothing about numbers from the leader's memory.
 */
final class BusySpells {
  private static final int PER_SECOND = 100;

  /** One more than a node waits, because its seconds begin at other times. */
  private static final int SECONDS = 4;

  private final Map<String, Pace> paces = new HashMap<>();
  private long count;

  private static final class Pace {
    private long second;
    private int requests;
    private int fastSeconds;
  }

  void served(Operation operation, String line) {
    Pace pace = paces.computeIfAbsent(operation.node() + " " + line, _ -> new Pace());
    long second = TimeUnit.NANOSECONDS.toSeconds(operation.nanos());
    if (second != pace.second) {
      if (second > pace.second + 1 || pace.requests <= PER_SECOND) {
        pace.fastSeconds = 0;
      }
      pace.second = second;
      pace.requests = 0;
    }
    if (++pace.requests == PER_SECOND + 1 && ++pace.fastSeconds == SECONDS) {
      count++;
    }
  }

  long count() {
    return count;
  }
}
