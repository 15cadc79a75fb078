package io.tidemark.node.cluster.member;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.value.Membership;
import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.peer.MemberChange;
import io.tidemark.node.config.HostPort;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ChangePlanTest {
  private static final NodeName N1 = new NodeName("n1");
  private static final NodeName N2 = new NodeName("n2");
  private static final NodeName OLD = new NodeName("old");
  private static final NodeName NEW = new NodeName("new");
  private static final HostPort ADDRESS = HostPort.parse("new:7400");

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aReplacementChangesOneVoterAtATime(boolean listener) {
    var plan =
        listener
            ? replace(Set.of(N1, N2, OLD), Set.of(NEW), null)
            : replace(Set.of(N1, N2, OLD), Set.of(), ADDRESS);

    var steps = assertInstanceOf(ChangePlan.Replacement.class, plan);
    assertEquals(Set.of(N1, N2, OLD, NEW), steps.addition().voters());
    assertEquals(Set.of(), steps.addition().listeners());
    assertNull(steps.addition().leaves());
    assertEquals(steps.addition().voters(), steps.removal().before().voters());
    assertEquals(Set.of(N1, N2, NEW), steps.removal().voters());
    assertEquals(HostPort.parse("old:7400"), steps.removal().leaves());
  }

  @Test
  void aRetryFinishesAnInterruptedReplacement() {
    var plan = replace(Set.of(N1, N2, OLD, NEW), Set.of(), ADDRESS);

    assertEquals(Set.of(N1, N2, NEW), assertInstanceOf(ChangePlan.Change.class, plan).voters());
  }

  @Test
  void theNameOfAnotherVoterAloneRemovesNobody() {
    var plan = replace(Set.of(N1, OLD, NEW), Set.of(), null);

    String detail = assertInstanceOf(ChangePlan.Refused.class, plan).detail();
    assertTrue(detail.endsWith("tidemark member remove old"), detail);
  }

  @Test
  void aRetryMayExpectTheConfigurationFromBeforeTheReplacement() {
    var plan =
        new ChangePlan(N1, new OldVoterIsDown())
            .plan(
                new MemberChange(MemberChange.Action.REPLACE, OLD, ADDRESS, NEW, 7),
                Membership.of(Set.of(N1, OLD, NEW), Set.of(), Map.of(NEW, ADDRESS.toString())));

    assertEquals(Set.of(N1, NEW), assertInstanceOf(ChangePlan.Change.class, plan).voters());
  }

  @Test
  void theOnlyVoterAddsItsReplacementBeforeItLeaves() {
    var plan =
        new ChangePlan(OLD, new OldVoterIsDown())
            .plan(
                new MemberChange(
                    MemberChange.Action.REPLACE, OLD, ADDRESS, NEW, MemberChange.ANY_INDEX),
                Membership.of(Set.of(OLD), Set.of(), Map.of(OLD, "old:7400")));

    assertEquals(
        Set.of(OLD, NEW), assertInstanceOf(ChangePlan.Replacement.class, plan).addition().voters());
  }

  private static ChangePlan.Plan replace(
      Set<NodeName> voters, Set<NodeName> listeners, @Nullable HostPort address) {
    Map<NodeName, String> addresses = new TreeMap<>();
    voters.forEach(voter -> addresses.put(voter, voter + ":7400"));
    return new ChangePlan(N1, new OldVoterIsDown())
        .plan(
            new MemberChange(
                MemberChange.Action.REPLACE, OLD, address, NEW, MemberChange.ANY_INDEX),
            Membership.of(voters, listeners, addresses));
  }

  private static final class OldVoterIsDown implements ChangePlan.ClusterAccess {
    @Override
    public ChangePlan.@Nullable Refused checkArchive(NodeName listener) {
      return null;
    }

    @Override
    public SortedMap<NodeName, Long> lagEntries() {
      return new TreeMap<>(Map.of(N1, 0L, N2, 0L, NEW, 0L));
    }

    @Override
    public ChangePlan.Admission admit(
        NodeName node, HostPort address, boolean listener, Membership members) {
      return new ChangePlan.Joining(node, address, members.index());
    }
  }
}
