package io.tidemark.core.line;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.tidemark.core.TestCommands;
import io.tidemark.core.TestProcess;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.line.LineCommand.Route;
import io.tidemark.core.namespace.NamespaceCommand;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.Precondition;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class CosmeticChangesTest extends CounterScenario {

  @Test
  void aChangeOfTheDescriptionOrLabelsKeepsReservationsValid() {
    NamespaceRule rule = n1.put("visits", visits.rule().withDescription("Visits")).rule();
    NamespaceRecord labelled =
        n1.put(
            "visits",
            new NamespaceRule(
                rule.kind(), COUNTER, "", new TreeMap<>(Map.of("team", "web")), rule.form(), 0));
    var reserved = n1.granted(LineOutcome.RangeReserved.class, increment(100, Route.LEADER));
    assertEquals(labelled.generation(), reserved.generation());
    n1.put("visits", rule);
    refused(RejectionReason.HELD_BY_LEADER, increment(1, Route.DIRECT));
    assertEquals(range(101, 102), reserve(1, Route.ANY));
  }

  @Test
  void anyOtherChangeEndsThemEvenIfTextChangesFollow() {
    for (NamespaceRule other :
        List.of(
            NamespaceRule.of(SequenceRule.DEFAULT),
            NamespaceRule.of(
                SequenceRule.plain(SequenceMode.MONOTONIC, 1, 1, 1_000, COUNTER.rangeSize())),
            visits.rule().withRetention(3_650 * DailyOrders.DAY))) {
      NamespaceRecord before = n1.put("visits", COUNTER);
      n1.put("visits", other.withDescription("one"));
      n1.put("visits", other.withDescription("two"));
      refused(RejectionReason.STALE_GENERATION, TestProcess.reserveCommand(before, 1, 1));
    }
  }

  @Test
  void aDeletionEndsThem() {
    n1.put("visits", visits.rule().withDescription("one"));
    n1.propose(new NamespaceCommand.DeleteNamespace(visits.name(), Precondition.none()));
    NamespaceRecord revived = n1.put("visits", visits.rule().withDescription("two"));
    for (long generation = 1; generation < revived.generation(); generation++) {
      refused(
          RejectionReason.STALE_GENERATION,
          TestCommands.increment(visits.name(), generation, 1, Route.ANY));
    }
  }

  @Test
  void aGenerationThatNeverExistedIsStale() {
    n1.put("visits", visits.rule().withDescription("Visits"));
    for (long generation : new long[] {Long.MIN_VALUE, 0, 3, Long.MAX_VALUE}) {
      refused(
          RejectionReason.STALE_GENERATION,
          TestCommands.increment(visits.name(), generation, 1, Route.ANY));
    }
  }

  @Test
  void belowItsLevelEveryChangeEndsThem() {
    cluster.changeFeatureLevel(FeatureLevel.COSMETIC_CHANGES - 1);
    assertEquals(0, n1.put("visits", visits.rule().withDescription("Visits")).cosmeticChanges());
    refused(RejectionReason.STALE_GENERATION, increment(1, Route.ANY));
  }
}
