package io.tidemark.core.namespace;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.TestCluster;
import io.tidemark.core.TestCommands;
import io.tidemark.core.TestProcess;
import io.tidemark.core.access.TenantLimits;
import io.tidemark.core.access.TenantRecord;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.ProposalId;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.LineRecord;
import io.tidemark.core.namespace.NamespaceRecord.PastUse;
import io.tidemark.core.namespace.SequenceRule.RangeSize;
import io.tidemark.core.value.FieldFault;
import io.tidemark.core.value.IdRange;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.TenantId;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

final class NamespaceRulesTest {

  private static final NamespaceName ORDERS = new NamespaceName("orders");
  private static final SequenceRule RULE = SequenceRule.DEFAULT;

  private final TestCluster cluster = TestCluster.withTime();
  private final TestProcess n1 = cluster.start("n1");

  @Nested
  final class Putting {

    @Test
    void aNewNamespaceGetsANumberAndTheFirstGeneration() {
      NamespaceOutcome.NamespacePut put = put(RULE);
      assertTrue(put.created());
      assertEquals(
          new NamespaceRecord(
              TenantId.DEFAULT,
              ORDERS,
              2,
              1,
              NamespaceRule.of(RULE),
              PastUse.NONE,
              false,
              new ProposalId(put.namespace().lastChange().nonce(), n1.incarnation()),
              cluster.nowMillis()),
          put.namespace());
      assertEquals(put.namespace(), stored());
    }

    @Test
    void aChangeRaisesTheGenerationAndKeepsTheNumber() {
      NamespaceRecord first = put(RULE).namespace();
      NamespaceOutcome.NamespacePut second = put(RULE.withMode(SequenceMode.MONOTONIC));
      assertFalse(second.created());
      assertEquals(first.number(), second.namespace().number());
      assertEquals(2, second.namespace().generation());
    }

    @Test
    void puttingTheSameRuleAgainChangesNothing() {
      NamespaceRecord first = put(RULE).namespace();
      assertEquals(new NamespaceOutcome.NamespacePut(first, false), put(RULE));
      assertEquals(first, stored());
    }

    @Test
    void aRetriedPutReturnsTheSameResult() {
      Command put = TestCommands.putNamespace(ORDERS, NamespaceRule.of(RULE), absent());
      Outcome first = n1.propose(7, put);
      assertEquals(first, n1.propose(7, put));
      assertEquals(1, stored().generation());
    }

    @Test
    void theSameNonceOfAnotherProcessIsAnotherPut() {
      n1.propose(7, TestCommands.putNamespace(ORDERS, NamespaceRule.of(RULE), none()));
      Outcome other =
          cluster
              .start("n2")
              .propose(7, TestCommands.putNamespace(ORDERS, NamespaceRule.of(RULE), absent()));
      TestCluster.assertRejected(RejectionReason.PRECONDITION_FAILED, other);
    }

    @Test
    void eachTenantHasItsOwnNamespaces() {
      NamespaceRecord mine = put(RULE).namespace();
      TenantId acme = new TenantId("acme");
      Envelope theirs =
          new Envelope(
              n1.node(),
              n1.incarnation(),
              cluster.nowMillis(),
              99,
              acme,
              "",
              "",
              1,
              TestCommands.putNamespace(ORDERS, NamespaceRule.of(Kind.ULID), absent()));
      TestCluster.assertRejected(RejectionReason.TENANT_NOT_FOUND, cluster.apply(theirs).outcome());
      cluster.store.writeOnly(tables ->
          tables
              .table(TenantRecord.TABLE)
              .put(acme, new TenantRecord(acme, TenantLimits.NONE, 0, 0, 0, 0)));
      NamespaceOutcome.NamespacePut put =
          assertInstanceOf(NamespaceOutcome.NamespacePut.class, cluster.apply(theirs).outcome());
      assertTrue(put.created());
      assertEquals(mine.number() + 1, put.namespace().number());
      assertEquals(mine, stored());
    }

    @Test
    void anInvalidRuleIsRefusedWithAllItsErrors() {
      SequenceRule wrong = SequenceRule.plain(SequenceMode.RANGE, -1, 0, -2, new RangeSize(0, -1));
      Outcome outcome =
          cluster.assertRejectedWithoutTrace(
              RejectionReason.RULE_INVALID,
              () -> n1.propose(TestCommands.putNamespace(ORDERS, NamespaceRule.of(wrong), none())));
      assertEquals(
          List.of("start", "step", "max", "range_size_min", "range_size_max"),
          assertInstanceOf(Outcome.Rejected.class, outcome).faults().stream()
              .map(FieldFault::field)
              .toList());
    }

    @Test
    void aRuleThatContradictsItsKindIsRefused() {
      refused(
          RejectionReason.RULE_INVALID,
          TestCommands.putNamespace(ORDERS, NamespaceRule.of(Kind.SEQUENCE), none()));
      refused(
          RejectionReason.RULE_INVALID,
          TestCommands.putNamespace(
              ORDERS,
              new NamespaceRule(
                  Kind.ULID, RULE, "", new TreeMap<>(), Form.standardOf(Kind.ULID), 0),
              none()));
    }

    @Test
    void textThatIsTooLongIsRefused() {
      String long1 = "x".repeat(NamespaceRule.TEXT_LENGTH_MAX + 1);
      Map<String, String> many = new TreeMap<>();
      for (int i = 0; i <= NamespaceRule.LABELS_MAX; i++) {
        many.put("l" + i, "");
      }
      for (NamespaceRule rule :
          List.of(
              new NamespaceRule(
                  Kind.ULID, null, long1, new TreeMap<>(), Form.standardOf(Kind.ULID), 0),
              new NamespaceRule(
                  Kind.ULID,
                  null,
                  "",
                  new TreeMap<>(Map.of(long1, "")),
                  Form.standardOf(Kind.ULID),
                  0),
              new NamespaceRule(
                  Kind.ULID,
                  null,
                  "",
                  new TreeMap<>(Map.of("", "x")),
                  Form.standardOf(Kind.ULID),
                  0),
              new NamespaceRule(
                  Kind.ULID,
                  null,
                  "",
                  new TreeMap<>(Map.of("x", long1)),
                  Form.standardOf(Kind.ULID),
                  0),
              new NamespaceRule(
                  Kind.ULID, null, "", new TreeMap<>(many), Form.standardOf(Kind.ULID), 0))) {
        refused(RejectionReason.RULE_INVALID, TestCommands.putNamespace(ORDERS, rule, none()));
      }
    }

    @Test
    void aFullStateRejectsNewNamespacesButAllowsUpdates() {
      put(RULE);
      cluster.fillUp();
      refused(
          RejectionReason.STATE_FULL,
          TestCommands.putNamespace(new NamespaceName("more"), NamespaceRule.of(RULE), none()));
      assertEquals(2, put(RULE.withMode(SequenceMode.MONOTONIC)).namespace().generation());
      n1.granted(
          NamespaceOutcome.NamespaceDeleted.class,
          new NamespaceCommand.DeleteNamespace(ORDERS, none()));
      assertTrue(put(RULE).created());
    }
  }

  @Nested
  final class Preconditions {

    @Test
    void absentMeansNoLiveNamespace() {
      Command put = TestCommands.putNamespace(ORDERS, NamespaceRule.of(RULE), absent());
      n1.granted(NamespaceOutcome.NamespacePut.class, put);
      refused(RejectionReason.PRECONDITION_FAILED, put);
      n1.propose(new NamespaceCommand.DeleteNamespace(ORDERS, none()));
      assertTrue(n1.granted(NamespaceOutcome.NamespacePut.class, put).created());
    }

    @Test
    void presentMeansALiveNamespace() {
      Command put =
          TestCommands.putNamespace(ORDERS, NamespaceRule.of(RULE), new Precondition.Present());
      refused(RejectionReason.PRECONDITION_FAILED, put);
      put(RULE.withMode(SequenceMode.MONOTONIC));
      n1.granted(NamespaceOutcome.NamespacePut.class, put);
      n1.propose(new NamespaceCommand.DeleteNamespace(ORDERS, none()));
      refused(RejectionReason.PRECONDITION_FAILED, put);
    }

    @Test
    void aGenerationMustBeTheCurrentOne() {
      Precondition first = new Precondition.AtGeneration(1);
      NamespaceRule changed = NamespaceRule.of(RULE.withMode(SequenceMode.MONOTONIC));
      refused(
          RejectionReason.PRECONDITION_FAILED, TestCommands.putNamespace(ORDERS, changed, first));
      put(RULE);
      n1.granted(
          NamespaceOutcome.NamespacePut.class, TestCommands.putNamespace(ORDERS, changed, first));
      refused(
          RejectionReason.PRECONDITION_FAILED,
          TestCommands.putNamespace(ORDERS, NamespaceRule.of(RULE), first));
      refused(
          RejectionReason.PRECONDITION_FAILED, new NamespaceCommand.DeleteNamespace(ORDERS, first));
      n1.granted(
          NamespaceOutcome.NamespaceDeleted.class,
          new NamespaceCommand.DeleteNamespace(ORDERS, new Precondition.AtGeneration(2)));
    }
  }

  @Nested
  final class Freezing {

    @Test
    void beforeTheFirstValueTheRuleMayChange() {
      put(RULE);
      put(SequenceRule.plain(SequenceMode.MONOTONIC, 5, 7, 1_000, new RangeSize(1, 1)));
      n1.put("orders", NamespaceRule.of(Kind.SNOWFLAKE));
    }

    @Test
    void afterTheFirstValueNothingThatIsPrintedMayChange() {
      n1.reserve(put(RULE).namespace(), 1);
      assertFrozen("mode", NamespaceRule.of(RULE.withMode(SequenceMode.MONOTONIC)));
      assertFrozen("start", NamespaceRule.of(rule(2, 1)));
      assertFrozen("step", NamespaceRule.of(rule(1, 2)));
      assertFrozen("kind", NamespaceRule.of(Kind.UUID7));
    }

    @Test
    void aRaisedMarkFreezesTheRuleToo() {
      put(RULE);
      n1.propose(TestCommands.raiseHighWaterMark(ORDERS, PeriodLabel.NONE, 50));
      assertFrozen("start", NamespaceRule.of(rule(2, 1)));
    }

    @Test
    void limitsSizesAndTextsMayAlwaysChange() {
      NamespaceRecord orders = put(RULE).namespace();
      n1.reserve(orders, 1);
      NamespaceRule changed =
          new NamespaceRule(
              Kind.SEQUENCE,
              SequenceRule.plain(SequenceMode.RANGE, 1, 1, 500, new RangeSize(7, 8)),
              "described",
              new TreeMap<>(Map.of("team", "billing")),
              Form.standardOf(Kind.SEQUENCE),
              0);
      NamespaceRecord stored = n1.put("orders", changed);
      assertEquals(changed, stored.rule());
      assertTrue(stored.pastUse().reserved());
    }

    @Test
    void kindsThatIssueWithoutAReservationAreImmutableFromCreation() {
      n1.put("orders", NamespaceRule.of(Kind.UUID7));
      assertFrozen("kind", NamespaceRule.of(Kind.ULID));
      assertFrozen("kind", NamespaceRule.of(RULE));
    }

    private void assertFrozen(String field, NamespaceRule rule) {
      Outcome outcome =
          cluster.assertRejectedWithoutTrace(
              RejectionReason.RULE_FROZEN,
              () -> n1.propose(TestCommands.putNamespace(ORDERS, rule, none())));
      assertEquals(
          List.of(field),
          assertInstanceOf(Outcome.Rejected.class, outcome).faults().stream()
              .map(FieldFault::field)
              .toList());
    }
  }

  @Nested
  final class Deleting {

    @Test
    void aTombstoneKeepsTheRuleAndTheMarks() {
      NamespaceRecord orders = put(RULE).namespace();
      n1.reserve(orders, 10);
      NamespaceRecord tombstone =
          n1.granted(
                  NamespaceOutcome.NamespaceDeleted.class,
                  new NamespaceCommand.DeleteNamespace(ORDERS, none()))
              .tombstone();
      assertTrue(tombstone.deleted() && tombstone.pastUse().reserved());
      assertEquals(2, tombstone.generation());
      assertEquals(orders.rule(), tombstone.rule());
      assertEquals(tombstone, stored());
      LineKey line = new LineKey(TenantId.DEFAULT, orders.number(), PeriodLabel.NONE);
      assertTrue(cluster.find(view -> view.table(LineRecord.TABLE).get(line)).isPresent());
    }

    @Test
    void aRecreatedNamespaceContinuesAboveItsMarks() {
      NamespaceRecord orders = put(RULE).namespace();
      n1.reserve(orders, 10);
      n1.propose(new NamespaceCommand.DeleteNamespace(ORDERS, none()));
      NamespaceOutcome.NamespacePut again = put(RULE);
      assertTrue(again.created());
      assertEquals(3, again.namespace().generation());
      assertEquals(orders.number(), again.namespace().number());
      assertEquals(new IdRange(11, 12, 1), n1.reserve(again.namespace(), 1));
    }

    @Test
    void aRecreatedNamespaceMustMatchItsFrozenRule() {
      n1.reserve(put(RULE).namespace(), 10);
      n1.propose(new NamespaceCommand.DeleteNamespace(ORDERS, none()));
      refused(
          RejectionReason.RULE_FROZEN,
          TestCommands.putNamespace(ORDERS, NamespaceRule.of(rule(2, 1)), absent()));
    }

    @Test
    void aNamespaceThatNeverIssuedCanBeRecreatedWithAnotherRule() {
      put(RULE);
      n1.propose(new NamespaceCommand.DeleteNamespace(ORDERS, none()));
      assertTrue(put(rule(50, 5)).created());
    }

    @Test
    void aReservationWithAGenerationFromBeforeTheDeletionIsRefused() {
      NamespaceRecord before = put(RULE).namespace();
      n1.propose(new NamespaceCommand.DeleteNamespace(ORDERS, none()));
      put(RULE);
      refused(RejectionReason.STALE_GENERATION, TestProcess.reserveCommand(before, 1, 1));
    }

    @Test
    void aRetriedDeletionReturnsTheSameResult() {
      put(RULE);
      Command delete =
          new NamespaceCommand.DeleteNamespace(ORDERS, new Precondition.AtGeneration(1));
      Outcome first = n1.propose(7, delete);
      assertEquals(first, n1.propose(7, delete));
      refused(RejectionReason.NAMESPACE_NOT_FOUND, delete);
    }

    @Test
    void anUnknownNamespaceCannotBeDeleted() {
      refused(
          RejectionReason.NAMESPACE_NOT_FOUND,
          new NamespaceCommand.DeleteNamespace(ORDERS, none()));
    }

    @Test
    void theDefaultNamespaceExistsAndCannotBeDeleted() {
      NamespaceKey key = new NamespaceKey(TenantId.DEFAULT, NamespaceName.DEFAULT);
      NamespaceRecord stored =
          cluster.find(view -> view.table(NamespaceRecord.TABLE).get(key)).orElseThrow();
      assertEquals(NamespaceRule.of(Kind.UUID7), stored.rule());
      refused(
          RejectionReason.DEFAULT_NAMESPACE,
          new NamespaceCommand.DeleteNamespace(NamespaceName.DEFAULT, none()));
    }
  }

  private NamespaceOutcome.NamespacePut put(SequenceRule rule) {
    return n1.granted(
        NamespaceOutcome.NamespacePut.class,
        TestCommands.putNamespace(ORDERS, NamespaceRule.of(rule), none()));
  }

  private NamespaceRecord stored() {
    return cluster
        .find(view ->
            view.table(NamespaceRecord.TABLE).get(new NamespaceKey(TenantId.DEFAULT, ORDERS)))
        .orElseThrow();
  }

  private void refused(RejectionReason reason, Command command) {
    cluster.assertRejectedWithoutTrace(reason, () -> n1.propose(command));
  }

  private static SequenceRule rule(long start, long step) {
    return SequenceRule.plain(SequenceMode.RANGE, start, step, RULE.max(), RULE.rangeSize());
  }

  private static Precondition none() {
    return Precondition.none();
  }

  private static Precondition absent() {
    return new Precondition.Absent();
  }
}
