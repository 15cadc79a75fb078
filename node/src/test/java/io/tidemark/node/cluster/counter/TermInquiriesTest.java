package io.tidemark.node.cluster.counter;

import static io.tidemark.node.cluster.exchange.CounterFrames.NO_TERM;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.tidemark.core.value.NodeName;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A leader of five voters, whose followers C and D have answered first. */
final class TermInquiriesTest {

  private static final NodeName A = new NodeName("a");
  private static final NodeName B = new NodeName("b");
  private static final NodeName C = new NodeName("c");
  private static final NodeName D = new NodeName("d");
  private static final Set<NodeName> ALL = Set.of(A, B, C, D);

  private int needed = 2;
  private final TermInquiries inquiries = new TermInquiries(voters -> voters.size() >= needed);
  private final Map<NodeName, CompletableFuture<Long>> sent = new HashMap<>();

  private Map<NodeName, CompletableFuture<Long>> ask(Set<NodeName> others) {
    sent.clear();
    return inquiries.ask(
        others, voter -> sent.computeIfAbsent(voter, _ -> new CompletableFuture<>()));
  }

  @BeforeEach
  void askAll() {
    ask(ALL);
    assertEquals(ALL, sent.keySet());
    sent.get(A).complete(NO_TERM);
    sent.get(D).complete(7L);
    sent.get(C).complete(7L);
    sent.get(B).complete(7L);
  }

  @Test
  void aLaterRoundAsksTheFastestMajorityAgainAndCountsNoEarlierAnswer() {
    var terms = ask(ALL);
    terms.values().forEach(term -> assertFalse(term.isDone()));

    sent.get(C).complete(7L);
    sent.get(D).complete(8L);
    inquiries.poll();

    assertEquals(Set.of(C, D), sent.keySet());
    assertEquals(8L, terms.get(D).getNow(null));
    assertEquals(NO_TERM, terms.get(B).getNow(null));
  }

  @Test
  void theRestAreAskedIfOneFails() {
    var terms = ask(ALL);
    sent.get(C).complete(7L);
    sent.get(D).complete(NO_TERM);
    sent.get(B).complete(7L);

    assertEquals(7L, terms.get(B).getNow(null));
  }

  @Test
  void aSilentVoterDelaysARoundOnlyUntilTheIntervalEnds() {
    var terms = ask(ALL);
    sent.get(C).complete(7L);
    inquiries.poll();
    sent.get(A).complete(7L);
    assertEquals(7L, terms.get(A).getNow(null));

    ask(ALL);
    assertEquals(ALL, sent.keySet());
  }

  @Test
  void allAreAskedOnceTheVotersHaveChanged() {
    ask(Set.of(A, B, C));
    assertEquals(Set.of(A, B, C), sent.keySet());

    needed = 3;
    ask(ALL);
    assertEquals(ALL, sent.keySet());
  }
}
