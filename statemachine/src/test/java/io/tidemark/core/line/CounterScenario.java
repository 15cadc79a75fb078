package io.tidemark.core.line;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.tidemark.core.TestCluster;
import io.tidemark.core.TestCommands;
import io.tidemark.core.TestProcess;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.event.EventRecord;
import io.tidemark.core.line.LineCommand.Route;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.value.IdRange;
import io.tidemark.core.value.PeriodLabel;
import java.util.ArrayList;
import java.util.List;

/** Three voters, and a {@code monotonic} sequence. */
abstract class CounterScenario {

  static final SequenceRule COUNTER = SequenceRule.DEFAULT.withMode(SequenceMode.MONOTONIC);

  final TestCluster cluster = TestCluster.withTime();
  final TestProcess n1 = cluster.start("n1");
  final TestProcess n2 = cluster.start("n2");
  final NamespaceRecord visits = n1.put("visits", COUNTER);

  LineCommand.ReserveRange increment(long count, Route route) {
    return TestCommands.increment(visits.name(), visits.generation(), count, route);
  }

  IdRange reserve(long count, Route route) {
    return rangeOf(n1.propose(increment(count, route)));
  }

  static IdRange rangeOf(Outcome outcome) {
    return assertInstanceOf(LineOutcome.RangeReserved.class, outcome, outcome::toString).range();
  }

  static IdRange range(long first, long end) {
    return new IdRange(first, end, 1);
  }

  void refused(RejectionReason reason, Command command) {
    cluster.assertRejectedWithoutTrace(reason, () -> n1.propose(command));
  }

  static LineKey keyOf(NamespaceRecord namespace) {
    return new LineKey(namespace.tenant(), namespace.number(), PeriodLabel.NONE);
  }

  LineRecord line() {
    return cluster.find(view -> view.table(LineRecord.TABLE).get(keyOf(visits))).orElseThrow();
  }

  /** Returns the events with this action, each from that field on. */
  static List<String> events(TestCluster cluster, String action) {
    List<String> events = new ArrayList<>();
    return cluster.store.read(view -> {
      view.table(EventRecord.TABLE)
          .scanAll((_, event) -> {
            int at = event.line().indexOf("\"action\":\"" + action + "\"");
            return at < 0 || events.add(event.line().substring(at));
          });
      return events;
    });
  }
}
