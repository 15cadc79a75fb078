package io.tidemark.replica.ratis;

import io.tidemark.core.TestCommands;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Entry;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.Reply;
import io.tidemark.core.incarnation.IncarnationOutcome;
import io.tidemark.core.line.LineOutcome;
import io.tidemark.core.namespace.NamespaceOutcome;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.TenantId;
import java.util.ArrayList;
import java.util.List;

/** Reserves from one line through a real cluster, and checks that no value is reserved twice. */
final class Reservations {

  private static final NamespaceName ORDERS = new NamespaceName("orders");
  private static final NodeName NODE = new NodeName("n1");
  private static final int RANGE_SIZE = 3;

  private final TestCluster cluster;
  private final IncarnationNumber incarnation;
  private long nonce = 1;
  private long made;
  private long nextValue = 1;

  private Reservations(TestCluster cluster, IncarnationNumber incarnation) {
    this.cluster = cluster;
    this.incarnation = incarnation;
  }

  static Reservations begin(TestCluster cluster) throws Exception {
    Outcome registered =
        cluster.propose(Proposal.registration("reserving", "")).getFirst().outcome();
    if (!(registered
        instanceof IncarnationOutcome.IncarnationRegistered(IncarnationNumber number, long _))) {
      throw new AssertionError("not registered: " + registered);
    }
    Reservations reservations = new Reservations(cluster, number);
    Outcome put =
        cluster
            .propose(
                new Entry(
                    List.of(
                        reservations.envelope(
                            TestCommands.putNamespace(
                                ORDERS,
                                NamespaceRule.of(SequenceRule.DEFAULT),
                                Precondition.none())))))
            .getFirst()
            .outcome();
    if (!(put instanceof NamespaceOutcome.NamespacePut)) {
      throw new AssertionError("not put: " + put);
    }
    return reservations;
  }

  long made() {
    return made;
  }

  /** Proposes the given number of reservations in one entry. */
  void make(int count) throws Exception {
    List<Envelope> envelopes = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      envelopes.add(
          envelope(TestCommands.reserveRange(ORDERS, 1, PeriodLabel.NONE, RANGE_SIZE, RANGE_SIZE)));
    }
    for (Reply reply : cluster.propose(new Entry(envelopes))) {
      if (!(reply.outcome() instanceof LineOutcome.RangeReserved reserved)) {
        throw new AssertionError("not reserved: " + reply.outcome());
      }
      if (reserved.range().first() < nextValue) {
        throw new AssertionError("given twice: " + reserved.range() + " after " + nextValue);
      }
      nextValue = reserved.range().end();
      made++;
    }
  }

  private Envelope envelope(Command command) {
    return new Envelope(
        NODE,
        incarnation,
        1_000,
        ++nonce,
        TenantId.DEFAULT,
        "",
        "",
        command.featureLevel(),
        command);
  }
}
