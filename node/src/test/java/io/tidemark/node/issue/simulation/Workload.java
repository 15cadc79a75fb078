package io.tidemark.node.issue.simulation;

import io.tidemark.core.command.Command;
import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.LineRecord;
import io.tidemark.core.namespace.NamespaceCommand;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.namespace.SequenceRule.RangeSize;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.issue.StoredNamespaces;
import io.tidemark.node.log.TestCommands;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.Result;
import io.tidemark.period.Reset;
import io.tidemark.simulation.Chance;
import java.util.List;
import java.util.Optional;

/** The clients and the administrator of three sequences. */
final class Workload {

  private static final NamespaceName PLAIN = new NamespaceName("plain");
  private static final NamespaceName HOURLY = new NamespaceName("hourly");

  /** Runs out of values, and gets more with each change of its rule. */
  private static final NamespaceName SCARCE = new NamespaceName("scarce");

  private static final List<NamespaceName> NAMESPACES = List.of(PLAIN, HOURLY, SCARCE);

  private final World world;
  private final Chance chance;
  private final SimulatedCluster cluster;
  private final long step;
  private long scarceMax;
  private int unansweredProbes;

  Workload(World world, SimulatedCluster cluster) {
    this.world = world;
    this.chance = world.chance;
    this.cluster = cluster;
    this.step = chance.oneOf(List.of(1L, 1L, 3L));
  }

  void createNamespaces() {
    NAMESPACES.forEach(namespace -> cluster.members.getFirst().node.propose(put(namespace)));
  }

  /** Sends a node one request, or a burst of them. */
  void request() {
    SimulatedNode node = chance.oneOf(cluster.members).node;
    for (int left = chance.percent(10) ? chance.between(2, 8) : 1; left > 0; left--) {
      NamespaceName namespace = chance.oneOf(NAMESPACES);
      int count = chance.percent(70) ? 1 : chance.between(2, 30);
      node.process.after(chance.between(0, 3), () -> node.request(namespace, count, this::note));
    }
  }

  private void note(Result<List<String>> result) {
    if (result instanceof Result.Failure<?>(Problem problem)
        && problem.code() == Problem.Code.SEQUENCE_EXHAUSTED) {
      world.happenings.add(Happening.SEQUENCE_EXHAUSTED);
    }
  }

  /** Changes a rule, raises a mark, or deletes a namespace and soon creates it again. */
  void administer() {
    NamespaceName namespace = chance.oneOf(NAMESPACES);
    int choice = chance.between(1, 10);
    if (choice <= 5) {
      proposeAfter(0, put(namespace));
    } else if (choice <= 9) {
      long to = stored(PLAIN).map(this::mark).orElse(0L) + chance.between(1, 100);
      proposeAfter(0, TestCommands.raiseHighWaterMark(PLAIN, PeriodLabel.NONE, to));
    } else {
      proposeAfter(0, new NamespaceCommand.DeleteNamespace(namespace, Precondition.none()));
      proposeAfter(chance.between(0, 1_000), put(namespace));
    }
  }

  private void proposeAfter(long millis, Command command) {
    SimulatedNode node = chance.oneOf(cluster.members).node;
    node.process.after(millis, () -> node.propose(command));
  }

  private Command put(NamespaceName namespace) {
    long max = SequenceRule.VALUE_MAX;
    if (namespace.equals(SCARCE)) {
      scarceMax += step * chance.between(50, 500);
      max = scarceMax;
    }
    long sizeMin = chance.between(1, 20);
    RangeSize size = new RangeSize(sizeMin, sizeMin + chance.between(0, 200));
    SequenceRule rule = SequenceRule.plain(SequenceMode.RANGE, 1, step, max, size);
    if (namespace.equals(HOURLY)) {
      rule = rule.withTemplate(Ledger.HOURLY_TEMPLATE, Reset.HOURLY, "UTC");
    }
    return TestCommands.putNamespace(namespace, NamespaceRule.of(rule), Precondition.none());
  }

  /** Asks every node for an ID of every namespace. Only a refusal for a true reason may follow. */
  void probe() {
    for (Member member : cluster.members) {
      for (NamespaceName namespace : NAMESPACES) {
        unansweredProbes++;
        member.node.request(namespace, 1, result -> probed(member, namespace, result));
      }
    }
  }

  private void probed(Member member, NamespaceName namespace, Result<List<String>> result) {
    unansweredProbes--;
    if (result instanceof Result.Failure<?>(Problem problem) && !isTrue(problem, namespace)) {
      world.violated(Invariant.PROGRESS, "%s refuses %s: %s".formatted(member, namespace, problem));
    }
  }

  private boolean isTrue(Problem problem, NamespaceName namespace) {
    NamespaceRecord stored = stored(namespace).orElse(null);
    return stored == null
        ? problem.code() == Problem.Code.NAMESPACE_NOT_FOUND
        : problem.code() == Problem.Code.SEQUENCE_EXHAUSTED
            && mark(stored) > stored.rule().sequence().max();
  }

  int unansweredProbes() {
    return unansweredProbes;
  }

  private Optional<NamespaceRecord> stored(NamespaceName namespace) {
    return cluster.store.read(
        view -> Optional.ofNullable(StoredNamespaces.find(view, TenantId.DEFAULT, namespace)));
  }

  private long mark(NamespaceRecord namespace) {
    LineKey key = new LineKey(namespace.tenant(), namespace.number(), PeriodLabel.NONE);
    return cluster
        .store
        .read(view -> Optional.ofNullable(view.table(LineRecord.TABLE).get(key)))
        .map(LineRecord::highWaterMark)
        .orElse(0L);
  }
}
