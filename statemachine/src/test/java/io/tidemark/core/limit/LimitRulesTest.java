package io.tidemark.core.limit;

import static io.tidemark.core.TestCluster.assertRejected;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.TestCluster;
import io.tidemark.core.TestCommands;
import io.tidemark.core.TestProcess;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.document.IdempotentCommand;
import io.tidemark.core.document.RefOfValue;
import io.tidemark.core.document.RefRecord;
import io.tidemark.core.event.EventRecord;
import io.tidemark.core.limit.LimitCommand.SetLimits;
import io.tidemark.core.line.GapRecord;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.restore.Restoration;
import io.tidemark.core.restore.Restoration.Cutoff;
import io.tidemark.core.restore.Restoration.NamespaceBounds;
import io.tidemark.core.state.HistoryLimits;
import io.tidemark.core.state.IdempotencyBatch;
import io.tidemark.core.state.TableId;
import io.tidemark.core.transaction.TransactionCommand;
import io.tidemark.core.transaction.TransactionDeadline;
import io.tidemark.core.transaction.TransactionOfValues;
import io.tidemark.core.transaction.TransactionRecord;
import io.tidemark.core.value.ClusterSecret;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.RequestHash;
import io.tidemark.core.value.TimeWindow;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

final class LimitRulesTest {

  private final TestCluster cluster = TestCluster.withTime();
  private final TestProcess n1 = cluster.start("n1");
  private final NamespaceRecord invoices = n1.put("invoices", SequenceRule.DEFAULT);

  LimitRulesTest() {
    cluster.changeFeatureLevel(FeatureLevel.HISTORY_LIMITS);
  }

  private HistoryLimits limits() {
    return cluster.store.read(HistoryLimits::of);
  }

  private Command ref(String ref) {
    return new IdempotentCommand.BindRef(ref, TestProcess.reserveCommand(invoices, 1, 1));
  }

  private Command keyed(String key) {
    RequestHash hash = RequestHash.of(List.of(key));
    return new IdempotentCommand.Execute(hash, hash, TestProcess.reserveCommand(invoices, 1, 1));
  }

  private Command transaction(String id) {
    TransactionCommand.Place place =
        new TransactionCommand.Place(PeriodLabel.NONE, TimeWindow.EMPTY);
    return new TransactionCommand.Reserve(
        id,
        List.of(new TransactionCommand.Wanted(invoices.name(), 1, false, place)),
        "",
        60_000,
        List.of());
  }

  private List<String> limitEvents() {
    List<String> lines = new ArrayList<>();
    cluster.store.read(view -> {
      view.table(EventRecord.TABLE).scanAll((_, event) -> lines.add(event.line()));
      return lines;
    });
    return lines.stream().filter(line -> line.contains("limits.changed")).toList();
  }

  @Test
  void aTenantsShareOfTheDefaultsFitsABillionDocumentsAndADayOfKeys() {
    assertTrue(limits().documents() / 2 >= 1_000_000_000L);
    assertTrue(limits().idempotencyRecords() / 2 >= 5_000L * 86_400);
    for (TableId<?, ?> table :
        List.of(
            RefOfValue.TABLE,
            GapRecord.TABLE,
            TransactionOfValues.TABLE,
            TransactionDeadline.TABLE)) {
      assertTrue(cluster.store.read(view -> TableLimits.limit(view, table)) >= 1_000_000_000L);
    }
  }

  @Test
  void levelFiveKeepsTheReleasedLimits() {
    cluster.changeFeatureLevel(FeatureLevel.HISTORY_LIMITS - 1);
    assertEquals(
        new HistoryLimits(
            RefRecord.TABLE.userRowsMax(),
            TransactionRecord.TABLE.userRowsMax(),
            IdempotencyBatch.TABLE.userRowsMax()),
        limits());
    long gaps = cluster.store.read(view -> TableLimits.limit(view, GapRecord.TABLE));
    assertEquals(16_000_000, gaps);
    assertRejected(RejectionReason.UNKNOWN_FEATURE, n1.propose(new SetLimits(5, 5, 5)));
  }

  @Test
  void aLimitRejectsNewRequestsButNotRetriesUntilItIsRaised() {
    n1.propose(new SetLimits(1, 1, 1));
    List<Function<String, Command>> kinds = List.of(this::ref, this::keyed, this::transaction);
    for (Function<String, Command> kind : kinds) {
      assertAccepted(kind.apply("a"));
      Outcome full =
          cluster.assertRejectedWithoutTrace(
              RejectionReason.LIMIT_REACHED, () -> n1.propose(kind.apply("b")));
      assertTrue(
          assertInstanceOf(Outcome.Rejected.class, full)
              .detail()
              .contains("PATCH /v1/cluster/limits"));
      assertAccepted(kind.apply("a"));
    }
    n1.propose(new SetLimits(2, 2, 2));
    kinds.forEach(kind -> assertAccepted(kind.apply("b")));
  }

  @Test
  void theLimitOfGapsStopsARedisSetButNotAnOperator() {
    n1.propose(new SetLimits(1, 1, 1));
    cluster.changeFeatureLevel(FeatureLevel.LIMITED_SET_GAPS - 1);
    for (long to = 10; to <= 30; to += 10) {
      assertAccepted(raise(to, GapRecord.REDIS_SET_REASON));
    }
    cluster.changeFeatureLevel(FeatureLevel.LIMITED_SET_GAPS);
    assertRejected(
        RejectionReason.LIMIT_REACHED, n1.propose(raise(40, GapRecord.REDIS_SET_REASON)));
    assertAccepted(raise(40, "recovery"));
  }

  private Command raise(long to, String reason) {
    return new LineCommand.SkipValues(
        invoices.name(),
        invoices.generation(),
        "",
        PeriodLabel.NONE,
        TimeWindow.EMPTY,
        to,
        GapRecord.Cause.RAISED,
        reason);
  }

  private void assertAccepted(Command command) {
    Outcome outcome = n1.propose(command);
    assertTrue(!(outcome instanceof Outcome.Rejected), outcome::toString);
  }

  @Test
  void omittedLimitsStayAndOnlyAChangeIsAnEvent() {
    n1.propose(new SetLimits(7, 0, 0));
    n1.propose(new SetLimits(0, 0, 9));
    n1.propose(new SetLimits(7, 0, 9));
    assertEquals(new HistoryLimits(7, HistoryLimits.DEFAULT.transactions(), 9), limits());
    assertEquals(2, limitEvents().size());
    assertTrue(
        limitEvents().getLast().contains("\"idempotency_records\":"), limitEvents()::toString);
  }

  @Test
  void aLimitOutOfRangeIsRejected() {
    for (long limit : new long[] {-1, HistoryLimits.MAX + 1}) {
      cluster.assertRejectedWithoutTrace(
          RejectionReason.BAD_COMMAND, () -> n1.propose(new SetLimits(5, limit, 5)));
    }
  }

  @Test
  void aRestoreKeepsTheLimits() {
    n1.propose(new SetLimits(7, 8, 9));
    cluster.apply(
        cluster.envelope(
            new NodeName("n2"),
            IncarnationNumber.NONE,
            cluster.nowMillis(),
            cluster.nextNonce(),
            TestCommands.registerIncarnation(
                "with a secret", new ClusterSecret("5e".repeat(ClusterSecret.BYTES)))));
    cluster.store.writeOnly(
        new Restoration(
                "restored", 10, 10, new Cutoff(cluster.nowMillis(), 0), null, NamespaceBounds.NONE)
            ::applyTo);
    assertEquals(new HistoryLimits(7, 8, 9), limits());
  }
}
