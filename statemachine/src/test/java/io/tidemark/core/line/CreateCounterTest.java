package io.tidemark.core.line;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.tidemark.core.TestCommands;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespaceCommand;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.Precondition;
import io.tidemark.period.Reset;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class CreateCounterTest extends CounterScenario {

  private static final long NONCE = -7;
  private static final NamespaceName LIKES = new NamespaceName("likes");
  private static final LineCommand.CreateCounter CREATE = TestCommands.createCounter(LIKES, 2);

  private static LineCommand.CreateCounter creating(NamespaceRule rule) {
    return new LineCommand.CreateCounter(
        TestCommands.putNamespace(LIKES, rule, new Precondition.AbsentSince(0)), 1);
  }

  private List<String> eventsOfLikes(String action) {
    return events(cluster, action).stream().filter(event -> event.contains("likes")).toList();
  }

  @Test
  void itReservesTheFirstValuesAndHasTheEventsOfBothCommands() {
    assertEquals(range(1, 3), rangeOf(n1.propose(CREATE)));
    assertEquals(
        range(3, 4),
        rangeOf(n2.propose(TestCommands.increment(LIKES, 1, 1, LineCommand.Route.DIRECT))));
    n1.reserve(visits, 3);
    cluster.passMillis(60_000);
    for (String action : List.of("namespace.created", "ids.reserved")) {
      List<String> ofVisits =
          events(cluster, action).stream().filter(event -> event.contains("visits")).toList();
      assertEquals(List.of(ofVisits.getFirst().replace("visits", "likes")), eventsOfLikes(action));
    }
  }

  @Test
  void aRetryGetsTheSameValuesAndChangesNothing() {
    n1.propose(NONCE, CREATE);
    Map<String, String> before = cluster.dump();
    assertEquals(range(1, 3), rangeOf(n1.propose(NONCE, CREATE)));
    assertEquals(before, cluster.dump());
  }

  @Test
  void aRetryAfterAnotherIncrementGetsNewValuesAndCreatesNothing() {
    n1.propose(NONCE, CREATE);
    n2.propose(TestCommands.increment(LIKES, 1, 1, LineCommand.Route.DIRECT));
    assertEquals(range(4, 6), rangeOf(n1.propose(NONCE, CREATE)));
    assertEquals(1, eventsOfLikes("namespace.created").size());
  }

  @Test
  void theLoserOfARaceGetsNothingEvenAfterADeletion() {
    n2.propose(CREATE);
    refused(RejectionReason.PRECONDITION_FAILED, CREATE);
    n2.propose(new NamespaceCommand.DeleteNamespace(LIKES, Precondition.none()));
    refused(RejectionReason.PRECONDITION_FAILED, CREATE);
  }

  @Test
  void aRefusedReservationLeavesNoNamespace() {
    long nextNumber = cluster.cluster().nextNamespaceNumber();
    refused(RejectionReason.BAD_COMMAND, TestCommands.createCounter(LIKES, 0));
    refused(RejectionReason.BAD_COMMAND, TestCommands.createCounter(LIKES, Long.MAX_VALUE));
    refused(RejectionReason.WRONG_KIND, creating(NamespaceRule.of(Kind.ULID)));
    refused(
        RejectionReason.KEY_REQUIRED,
        creating(NamespaceRule.of(COUNTER.withMode(SequenceMode.GAPLESS))));
    refused(
        RejectionReason.BAD_COMMAND,
        creating(
            NamespaceRule.of(COUNTER.withTemplate("{date:yyyyMMdd}-{seq:4}", Reset.DAILY, "UTC"))));
    assertEquals(nextNumber, cluster.cluster().nextNamespaceNumber());
  }

  @Test
  void itNeverChangesOrRevivesANamespace() {
    for (Precondition precondition :
        List.of(Precondition.none(), new Precondition.Absent(), new Precondition.AbsentSince(2))) {
      refused(
          RejectionReason.BAD_COMMAND,
          new LineCommand.CreateCounter(
              TestCommands.putNamespace(visits.name(), visits.rule(), precondition), 1));
    }
  }

  @Test
  void aNearlyFullStateRefusesIt() {
    cluster.fillUp();
    refused(RejectionReason.STATE_FULL, CREATE);
    cluster.makeRoom();
    assertEquals(range(1, 3), rangeOf(n1.propose(CREATE)));
  }

  @Test
  void itNeedsItsLevel() {
    cluster.changeFeatureLevel(FeatureLevel.DIRECT_INCREMENTS - 1);
    refused(RejectionReason.UNKNOWN_FEATURE, CREATE);
  }
}
