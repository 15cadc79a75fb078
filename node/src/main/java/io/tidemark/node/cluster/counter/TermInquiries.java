package io.tidemark.node.cluster.counter;

import static io.tidemark.node.cluster.exchange.CounterFrames.NO_TERM;

import io.tidemark.core.value.NodeName;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Asks the other voters for their terms with few messages. The first round of an interval asks all
 * of them, and later ones only the majority that answered first. The rest are asked as well if one
 * of those fails, or hasn't answered when the interval ends. Thread-safe; never blocks.
 */
public final class TermInquiries {

  private final Predicate<Set<NodeName>> suffice;
  private volatile Interval interval = new Interval();

  private final class Interval {
    final CompletableFuture<Void> ended = new CompletableFuture<>();
    volatile Set<NodeName> fastest = Set.of();

    synchronized void answered(NodeName voter) {
      if (!suffice.test(fastest)) {
        Set<NodeName> more = new HashSet<>(fastest);
        more.add(voter);
        fastest = Set.copyOf(more);
      }
    }
  }

  /**
   * @param suffice whether these voters and this member are a majority
   */
  public TermInquiries(Predicate<Set<NodeName>> suffice) {
    this.suffice = suffice;
  }

  /**
   * Starts a round.
   *
   * @param send asks one voter, and completes normally within a bounded time
   * @return each voter's term, which is negative if it has none or wasn't needed
   */
  public Map<NodeName, CompletableFuture<Long>> ask(
      Set<NodeName> others, Function<NodeName, CompletableFuture<Long>> send) {
    Interval now = interval;
    Set<NodeName> fastest = now.fastest;
    Map<NodeName, CompletableFuture<Long>> terms = new HashMap<>();
    if (!others.containsAll(fastest) || !suffice.test(fastest)) {
      for (NodeName voter : others) {
        terms.put(
            voter,
            send.apply(voter)
                .thenApply(term -> {
                  if (term != NO_TERM) {
                    now.answered(voter);
                  }
                  return term;
                }));
      }
      return terms;
    }
    fastest.forEach(voter -> terms.put(voter, send.apply(voter)));
    CompletableFuture<Boolean> answered = allAnswerInTime(List.copyOf(terms.values()), now);
    for (NodeName voter : others) {
      terms.computeIfAbsent(
          voter,
          _ ->
              answered.thenCompose(
                  all -> all ? CompletableFuture.completedFuture(NO_TERM) : send.apply(voter)));
    }
    return terms;
  }

  private static CompletableFuture<Boolean> allAnswerInTime(
      List<CompletableFuture<Long>> terms, Interval interval) {
    return CompletableFuture.allOf(terms.toArray(CompletableFuture[]::new))
        .applyToEither(interval.ended, _ -> terms.stream().allMatch(TermInquiries::isKnown));
  }

  private static boolean isKnown(CompletableFuture<Long> term) {
    return term.getNow(NO_TERM) != NO_TERM;
  }

  /** Ends the interval, which bounds how long a silent voter delays a round. Call it often. */
  public void poll() {
    Interval last = interval;
    interval = new Interval();
    last.ended.complete(null);
  }
}
