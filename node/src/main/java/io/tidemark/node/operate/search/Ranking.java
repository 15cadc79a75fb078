package io.tidemark.node.operate.search;

import io.tidemark.node.operate.search.SearchService.Match;
import io.tidemark.node.operate.search.SearchService.Ranked;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Collects the matches of one search, and puts the best first. Used by one thread. */
final class Ranking {

  private static final int GUESSES_MAX = 5;

  private record Candidate(Ranked ranked, long weight) {}

  /** A credit note often has the ref or the number of an invoice, which is more likely meant. */
  private static final Comparator<Candidate> BEST_FIRST =
      Comparator.comparing((Candidate each) -> each.ranked().rank())
          .thenComparing(each ->
              each.ranked().match() instanceof Match.OfDocument found
                  && found.document().corrects() != null)
          .thenComparing(Candidate::weight, Comparator.reverseOrder());

  private final Map<Object, Candidate> candidates = new LinkedHashMap<>();
  private Rank best = Rank.UNLIKELY;
  private int exact;

  void add(Rank rank, Match match) {
    add(rank, 0, match);
  }

  /** Adds a match. Within a rank, the greater weight comes first. */
  void add(Rank rank, long weight, Match match) {
    Object identity = identity(match);
    Candidate known = candidates.get(identity);
    if (known != null && !known.ranked().rank().isWorseThan(rank)) {
      return;
    }
    candidates.put(identity, new Candidate(new Ranked(match, rank), weight));
    if (best.isWorseThan(rank)) {
      best = rank;
    }
    if (rank == Rank.EXACT) {
      exact++;
    }
  }

  /** Returns whether some match has this rank or a better one. */
  boolean has(Rank rank) {
    return !candidates.isEmpty() && !best.isWorseThan(rank);
  }

  /** Returns whether a further match could still be in the result. */
  boolean hasRoom() {
    return exact <= SearchService.MATCHES_MAX;
  }

  List<Ranked> bestFirst() {
    List<Ranked> shown =
        candidates.values().stream()
            .sorted(BEST_FIRST)
            .map(Candidate::ranked)
            .filter(each -> each.rank().isShownBeside(best))
            .toList();
    long recorded = shown.stream().filter(each -> !each.rank().isGuess()).count();
    return shown.stream().limit(recorded + GUESSES_MAX).toList();
  }

  private static Object identity(Match match) {
    if (match instanceof Match.OfDocument found) {
      return List.of(found.namespace(), found.document().id());
    }
    return match instanceof Match.OfNumber found
        ? List.of(found.namespace(), found.number().id())
        : match;
  }
}
