package io.tidemark.tools.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.tools.cluster.ClusterRoster.Entry;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class RestartRulesTest {
  private static final String FAULT = "n3 can't write the archive: denied";

  @Test
  void aRestartedVoterMustHavePassedItsTest() {
    assertEquals(List.of(), afterRestart("ok", "ok", "ok", "ok"));
    assertEquals(
        List.of("n3 has not tested the archive yet"), afterRestart("ok", "ok", "ok", "untested"));
    assertEquals(List.of(FAULT), afterRestart("ok", "ok", "ok", "denied"));
    assertEquals(List.of(FAULT), afterRestart("denied", "ok", "ok", "denied"));
  }

  @Test
  void aCorrectionStartsWithTheVotersThatNeedIt() {
    assertEquals(List.of("n2", "n3", "n1"), rules("ok", "ok", "ok").order());
    assertEquals(List.of("n3", "n2", "n1"), rules("ok", "ok", "denied").order());

    RestartRules stopped = rules("denied", "denied", "denied unready");
    assertEquals(List.of("n3", "n2", "n1"), stopped.order());
    assertEquals(List.of(), stopped.beforeRestart(member(stopped, "n3")));
    assertFalse(stopped.drains(member(stopped, "n3")));
    assertTrue(stopped.drains(member(stopped, "n2")));
  }

  @Test
  void neitherTheQuorumNorTheLastWriterIsGivenUp() {
    RestartRules degraded = rules("denied", "down", "denied");
    assertEquals(List.of("n2 is down"), degraded.beforeRestart(member(degraded, "n3")));
    RestartRules lastWriter = rules("ok", "denied", "denied");
    assertTrue(lastWriter.beforeRestart(member(lastWriter, "n1")).contains(FAULT));
  }

  @Test
  void anOutageOfTheStoreStopsTheRestartOnlyIfNodesDoNotServe() {
    assertEquals(List.of(), afterRestart("denied", "denied", "denied", "denied"));
    assertEquals(FAULT, afterRestart("denied", "denied", "denied", "denied unready").getFirst());
  }

  private static List<String> afterRestart(String formerStateOfN3, String... states) {
    RestartRules rules = rules(states);
    return rules.afterRestart(voter("n3", formerStateOfN3, 1), member(rules, "n3"));
  }

  private static Entry member(RestartRules rules, String name) {
    return rules.roster().member(name).orElseThrow();
  }

  /** The first voter leads. */
  private static RestartRules rules(String... states) {
    List<Entry> voters =
        IntStream.range(0, states.length)
            .mapToObj(i -> voter("n" + (i + 1), states[i], 2))
            .toList();
    return new RestartRules(new ClusterRoster("c", "n1", 1, voters, "", ""));
  }

  private static Entry voter(String name, String state, long incarnation) {
    return new Entry(
        name,
        "voter",
        !state.equals("down"),
        !state.contains("unready"),
        "",
        "h:1",
        "h:2",
        0,
        incarnation,
        state.contains("denied") ? "denied" : "",
        state.equals("untested"));
  }
}
