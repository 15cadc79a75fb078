package io.tidemark.node.cluster.watch;

import io.tidemark.clock.Ticker;
import io.tidemark.core.event.EventCommand.RecordLeader;
import io.tidemark.core.value.NodeName;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The leaders that this member has seen. It logs each one with the cause of the change, and keeps
 * it for the {@link LeaderAudit}. Only the former leader knows why it gave way, so it sends a
 * notice; without one, the cause is an election. Thread-safe; never blocks.
 */
public final class LeaderHistory {

  /** How long a change waits for its notice, which the transfer can overtake. */
  static final long NOTICE_WAIT_MILLIS = 300;

  /** An older notice belongs to a move that failed. */
  static final long NOTICE_AGE_MILLIS_MAX = 15_000;

  private static final int UNRECORDED_MAX = 100;
  private static final String ELECTION = "election";

  private record Seen(NodeName leader, long term, long nanos, @Nullable Seen previous) {}

  private record Notice(String cause, long nanos) {}

  private final Ticker ticker;
  private final Consumer<String> log;
  private final NavigableMap<Long, Notice> noticesByTerm = new TreeMap<>();
  private final Deque<Seen> unexplained = new ArrayDeque<>();
  private final Deque<RecordLeader> unrecorded = new ArrayDeque<>();
  private @Nullable Seen latest;

  public LeaderHistory(Ticker ticker, Consumer<String> log) {
    this.ticker = ticker;
    this.log = log;
  }

  /** Notes the leader of a term. Repetitions are ignored. */
  public synchronized void elected(NodeName leader, long term) {
    if (latest == null || term > latest.term) {
      unexplained.add(new Seen(leader, term, ticker.nanos(), latest));
      latest = new Seen(leader, term, ticker.nanos(), null);
    }
  }

  /** Notes why the leader of a term is giving way. */
  public synchronized void givesWay(long term, String cause) {
    if (RecordLeader.isCause(cause)) {
      noticesByTerm.put(term, new Notice(cause, ticker.nanos()));
    }
  }

  /** Logs the changes whose cause is settled. Call it at short intervals. */
  public void poll() {
    settle().forEach(log);
  }

  private synchronized List<String> settle() {
    List<String> lines = new ArrayList<>();
    while (!unexplained.isEmpty()) {
      Seen seen = unexplained.getFirst();
      String announced = announcedCause(seen);
      if (announced == null && millisBetween(seen.nanos, ticker.nanos()) < NOTICE_WAIT_MILLIS) {
        break;
      }
      String cause = announced == null ? ELECTION : announced;
      unexplained.removeFirst();
      noticesByTerm.headMap(seen.term).clear();
      if (unrecorded.size() == UNRECORDED_MAX) {
        unrecorded.removeFirst();
      }
      unrecorded.add(new RecordLeader(seen.leader, seen.term, cause));
      lines.add(describe(seen, cause));
    }
    return lines;
  }

  private @Nullable String announcedCause(Seen seen) {
    Map.Entry<Long, Notice> notice = noticesByTerm.lowerEntry(seen.term);
    return notice == null
            || (seen.previous != null && notice.getKey() < seen.previous.term)
            || millisBetween(notice.getValue().nanos, seen.nanos) > NOTICE_AGE_MILLIS_MAX
        ? null
        : notice.getValue().cause;
  }

  /** A process can't tell whether the first leader that it sees is a new one. */
  private static String describe(Seen seen, String cause) {
    return seen.previous == null
        ? "the leader is %s in term %d".formatted(seen.leader, seen.term)
        : "the leader changed from %s to %s in term %d, cause: %s"
            .formatted(seen.previous.leader, seen.leader, seen.term, cause);
  }

  /** Returns the oldest change that isn't known to be in the audit log, or null. */
  synchronized @Nullable RecordLeader oldestUnrecorded() {
    return unrecorded.peekFirst();
  }

  /** Forgets the changes up to a term. */
  synchronized void forgetThrough(long term) {
    unrecorded.removeIf(change -> change.term() <= term);
  }

  /** Forgets all changes but the latest. */
  synchronized void forgetEarlier() {
    while (unrecorded.size() > 1) {
      unrecorded.removeFirst();
    }
  }

  private static long millisBetween(long fromNanos, long toNanos) {
    return TimeUnit.NANOSECONDS.toMillis(toNanos - fromNanos);
  }
}
