package io.tidemark.core.value;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.tidemark.core.TestCluster;
import io.tidemark.core.TestCommands;
import io.tidemark.core.TestProcess;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.namespace.NamespaceCommand;
import io.tidemark.core.namespace.NamespaceOutcome;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.period.Reset;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClusterSecretTest {

  private static final ClusterSecret ONE = new ClusterSecret("01".repeat(ClusterSecret.BYTES));
  private static final ClusterSecret OTHER = new ClusterSecret("02".repeat(ClusterSecret.BYTES));

  private final TestCluster cluster = new TestCluster();

  private Outcome register(String node, ClusterSecret offer) {
    return cluster
        .apply(
            cluster.envelope(
                new NodeName(node),
                IncarnationNumber.NONE,
                cluster.nowMillis(),
                cluster.nextNonce(),
                TestCommands.registerIncarnation("process of " + node, offer)))
        .outcome();
  }

  private NamespaceCommand.PutNamespace opaque() {
    return TestCommands.putNamespace(
        new NamespaceName("vouchers"),
        NamespaceRule.of(SequenceRule.DEFAULT.withTemplate("{opaque:10}", Reset.NONE, "UTC")),
        Precondition.none());
  }

  @Test
  void theFirstProposedSecretIsKeptForever() {
    register("n1", ONE);
    register("n2", OTHER);
    assertEquals(ONE, cluster.cluster().secret());
  }

  @Test
  void anOpaqueRuleWaitsForASecret() {
    TestProcess n1 = cluster.start("n1");
    Outcome refused =
        cluster.assertRejectedWithoutTrace(
            RejectionReason.RULE_INVALID, () -> n1.propose(opaque()));
    if (refused instanceof Outcome.Rejected(_, _, List<FieldFault> faults)) {
      assertEquals("template", faults.getFirst().field());
    }
    register("n2", ONE);
    n1.granted(NamespaceOutcome.NamespacePut.class, opaque());
  }

  @Test
  void noSecretIsStoredWhileMembersRunAnOlderVersion() {
    cluster.changeFeatureLevel(1);
    register("n1", ONE);
    assertNull(cluster.cluster().secret());
  }

  @Test
  void theSecretNeverAppearsInLoggedText() {
    register("n1", ONE);
    assertFalse(cluster.cluster().toString().contains("0101"));
    assertFalse(TestCommands.registerIncarnation("p", ONE).toString().contains("0101"));
    IllegalArgumentException thrown =
        assertThrows(IllegalArgumentException.class, () -> new ClusterSecret("0101"));
    assertFalse(String.valueOf(thrown.getMessage()).contains("0101"));
  }
}
