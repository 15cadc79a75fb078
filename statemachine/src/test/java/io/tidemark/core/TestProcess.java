package io.tidemark.core;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.tidemark.core.command.Command;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.line.LineOutcome;
import io.tidemark.core.namespace.NamespaceOutcome;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.value.IdRange;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.Precondition;

/** A process that proposes to a {@link TestCluster} and uses that cluster's clock. */
public record TestProcess(TestCluster cluster, NodeName node, IncarnationNumber incarnation) {

  public Outcome propose(Command command) {
    return propose(cluster.nextNonce(), command);
  }

  /** Proposes with the given nonce. Reusing a nonce makes the proposal a retry. */
  public Outcome propose(long nonce, Command command) {
    return cluster.apply(envelope(nonce, command)).outcome();
  }

  public Outcome proposeAt(long clockMillis, Command command) {
    return cluster
        .apply(cluster.envelope(node, incarnation, clockMillis, cluster.nextNonce(), command))
        .outcome();
  }

  public Envelope envelope(long nonce, Command command) {
    return cluster.envelope(node, incarnation, cluster.nowMillis(), nonce, command);
  }

  public <O extends Outcome> O granted(Class<O> type, Command command) {
    Outcome outcome = propose(command);
    return assertInstanceOf(type, outcome, outcome::toString);
  }

  public NamespaceRecord put(String namespace, NamespaceRule rule) {
    return granted(
            NamespaceOutcome.NamespacePut.class,
            TestCommands.putNamespace(new NamespaceName(namespace), rule, Precondition.none()))
        .namespace();
  }

  public NamespaceRecord put(String namespace, SequenceRule rule) {
    return put(namespace, NamespaceRule.of(rule));
  }

  public IdRange reserve(NamespaceRecord namespace, long count) {
    return granted(LineOutcome.RangeReserved.class, reserveCommand(namespace, 1, count)).range();
  }

  public static LineCommand.ReserveRange reserveCommand(
      NamespaceRecord namespace, long min, long wanted) {
    return TestCommands.reserveRange(
        namespace.name(), namespace.generation(), PeriodLabel.NONE, min, wanted);
  }
}
