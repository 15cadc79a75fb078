package io.tidemark.replica.ratis;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Decides how long a candidate waits for votes, and reports its failures. A voter fsyncs its vote
 * before it responds, so with a slow disk it can miss every round of the usual length.
 *
 * <ol>
 *   <li>A voter is <em>late</em> if it grants the pre-vote, and the round ends without its response
 *       to the vote. After a transfer of leadership there is no pre-vote, so any voter can be late.
 *   <li>After each round with a late voter, the next vote waits longer, up to a limit. Split votes,
 *       refusals and voters that are down lengthen nothing.
 *   <li>Only voters that granted the pre-vote get the longer wait. A pre-vote never gets it.
 *   <li>All waits are back to normal as soon as a leader is known.
 * </ol>
 *
 * <p>Thread-safe.
 */
final class ElectionRounds {

  /** Stands for Ratis' own, random election timeout. */
  static final long USUAL_WAIT = 0;

  /** A step covers two fsyncs of 3 s by default. A voter may still be storing an earlier vote. */
  private static final int TIMEOUTS_PER_STEP = 5;

  private static final int STEPS_MAX = 2;

  /** An ordinary failover can have this many failed rounds. */
  private static final int UNREPORTED_FAILURES = 3;

  private static final long REPORT_MILLIS = 60_000;

  private static final String PENDING = "did not respond in time";
  private static final String GRANTED = "agreed";
  private static final String REFUSED = "refused";

  /**
   * A request for a vote.
   *
   * @param term the candidate's term, which a pre-vote doesn't raise
   */
  record Request(String voter, long term, boolean preVote) {}

  private final long electionMillisMax;
  private final Consumer<String> log;

  /** The position of the current round: a term's vote comes before its pre-votes. */
  private long position = -1;

  /** What each voter that was asked in the current round has done. */
  private final SortedMap<String, String> outcomes = new TreeMap<>();

  private Predicate<String> awaited = _ -> false;
  private int steps;
  private int failures;
  private long nextReportMillis = Long.MIN_VALUE;
  private Set<String> missed = Set.of();
  private final Map<String, Long> votedLateAtMillis = new HashMap<>();

  /**
   * @param log receives a line when the wait grows, and otherwise at most one a minute
   */
  ElectionRounds(long electionMillisMax, Consumer<String> log) {
    this.electionMillisMax = electionMillisMax;
    this.log = log;
  }

  /** Begins the vote of a term, unless a request has. Returns the longest wait for any voter. */
  synchronized long beginVote(long term, long nowMillis) {
    if (positionOf(term, false) > position) {
      beginRound(positionOf(term, false), nowMillis);
    }
    return longestWaitMillis();
  }

  /** Records a request that is about to be sent. Returns how long to wait for its response. */
  synchronized long send(Request request, long nowMillis) {
    long its = positionOf(request.term(), request.preVote());
    if (its < position) {
      return USUAL_WAIT;
    }
    if (its > position || outcomes.containsKey(request.voter())) {
      beginRound(its, nowMillis);
    }
    outcomes.put(request.voter(), PENDING);
    if (request.preVote() || steps == 0) {
      return USUAL_WAIT;
    }
    return awaited.test(request.voter()) ? longestWaitMillis() : electionMillisMax;
  }

  synchronized void responded(Request request, boolean granted, long sentMillis, long nowMillis) {
    settle(request, granted ? GRANTED : REFUSED);
    if (request.preVote()) {
      return;
    }
    if (nowMillis - sentMillis > electionMillisMax) {
      votedLateAtMillis.put(request.voter(), nowMillis);
    } else {
      votedLateAtMillis.remove(request.voter());
    }
  }

  /** Records that a request failed before its round ended. */
  synchronized void failed(Request request, String reason) {
    settle(request, "could not be asked (" + reason + ")");
  }

  synchronized void leaderKnown() {
    outcomes.clear();
    awaited = _ -> false;
    missed = Set.of();
    steps = 0;
    failures = 0;
  }

  /**
   * Returns the voters that were late in the last failed vote, until a leader is known. Also
   * returns those whose response, in the last minute, took longer than any usual round.
   */
  synchronized SortedSet<String> lateVoters(long nowMillis) {
    votedLateAtMillis.values().removeIf(at -> nowMillis - at >= REPORT_MILLIS);
    SortedSet<String> late = new TreeSet<>(missed);
    late.addAll(votedLateAtMillis.keySet());
    return late;
  }

  private void settle(Request request, String outcome) {
    if (positionOf(request.term(), request.preVote()) == position) {
      outcomes.replace(request.voter(), outcome);
    }
  }

  private void beginRound(long next, long nowMillis) {
    if (isPreVote(position) && next == position + 1 && !outcomes.isEmpty()) {
      awaited = votersThat(GRANTED)::contains;
    } else {
      if (!outcomes.isEmpty()) {
        failRound(nowMillis);
      }
      awaited = _ -> true;
    }
    position = next;
    outcomes.clear();
  }

  private void failRound(long nowMillis) {
    failures++;
    boolean grows = false;
    if (!isPreVote(position)) {
      missed = votersThat(PENDING).stream().filter(awaited).collect(Collectors.toSet());
      grows = !missed.isEmpty() && steps < STEPS_MAX;
    }
    if (grows) {
      steps++;
    }
    if (grows || (failures > UNREPORTED_FAILURES && nowMillis >= nextReportMillis)) {
      nextReportMillis = nowMillis + REPORT_MILLIS;
      log.accept(describeFailure());
    }
  }

  private String describeFailure() {
    String voters =
        outcomes.entrySet().stream()
            .map(outcome -> outcome.getKey() + " " + outcome.getValue())
            .collect(Collectors.joining(", "));
    String failure = "round %d of the election failed: %s".formatted(failures, voters);
    return steps == 0
        ? failure
        : "%s; the next vote waits up to %d ms".formatted(failure, longestWaitMillis());
  }

  private Set<String> votersThat(String outcome) {
    return outcomes.keySet().stream()
        .filter(voter -> outcome.equals(outcomes.get(voter)))
        .collect(Collectors.toSet());
  }

  private long longestWaitMillis() {
    return electionMillisMax * TIMEOUTS_PER_STEP * steps;
  }

  private static long positionOf(long term, boolean preVote) {
    return 2 * term + (preVote ? 1 : 0);
  }

  private static boolean isPreVote(long position) {
    return position % 2 == 1;
  }
}
