package io.tidemark.node.recovery.archive;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.ReplicatedState;
import io.tidemark.core.access.DeletedTenant;
import io.tidemark.core.access.TenantRecord;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Entry;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.document.IdempotentCommand;
import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.LineRecord;
import io.tidemark.core.line.SeriesKey;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespacePattern;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.Numbering;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.namespace.SeriesCounter;
import io.tidemark.core.restore.Restoration;
import io.tidemark.core.restore.Restoration.NamespaceBounds;
import io.tidemark.core.series.SeriesCommand;
import io.tidemark.core.state.ClusterRecord;
import io.tidemark.core.state.View;
import io.tidemark.core.value.ClusterSecret;
import io.tidemark.core.value.DocumentDetails;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.Membership;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.TenantId;
import io.tidemark.core.value.TimeWindow;
import io.tidemark.node.log.TestCommands;
import io.tidemark.node.random.Records;
import io.tidemark.store.MemoryStore;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RestoreCoverageTest {
  private static final NodeName NODE = new NodeName("n1");
  private static final NamespaceName INVOICES = new NamespaceName("invoices");
  private static final long NOW_MILLIS = 1_800_000_000_000L;

  /** The archive has 5 documents. A backup with none lacks the namespace too. */
  @ParameterizedTest
  @CsvSource({
    "2, 2, false, true",
    "2, 3, false, false",
    "2, 0, true, false",
    "0, 4, false, true",
    "0, 5, false, false",
    "0, 0, true, false",
    "7, 0, false, false"
  })
  void aBoundMustCoverEveryLineThatIsNotHeld(
      int backedUp, long bound, boolean held, boolean tooLow) {
    MemoryStore restored = withDocuments(backedUp);
    assertFalse(restored.<Boolean>read(RestoreCoverage::isFreshlyRestored));
    NamespaceBounds holds =
        new NamespaceBounds(
            List.of(),
            held ? List.of(NamespacePattern.parse("invoices").orElseThrow()) : List.of(),
            List.of(NamespacePattern.ALL),
            0);
    restored.writeOnly(
        new Restoration(
                new UUID(0, 2).toString(),
                bound,
                10,
                new Restoration.Cutoff(NOW_MILLIS, 0),
                null,
                holds)
            ::applyTo);

    assertTrue(restored.<Boolean>read(RestoreCoverage::isFreshlyRestored));
    assertEquals(
        tooLow,
        withDocuments(5).read(view -> RestoreCoverage.shortfall(view, restored::read)).isPresent());
  }

  /** The archive has timestamps up to a minute ahead, in a namespace that the backup lacks. */
  @ParameterizedTest
  @CsvSource({"0, false", "1, true"})
  void theFloorMustCoverTimestamps(long valuesBeyond, boolean tooLow) {
    MemoryStore archived = withDocuments(0);
    apply(
        archived,
        TestCommands.putNamespace(
            INVOICES, NamespaceRule.of(Kind.TIMESTAMP), new Precondition.None()));
    apply(archived, new LineCommand.ReserveTimestamps(INVOICES, 1, 0, 1, NOW_MILLIS + 60_000));
    archived.writeOnly(tables -> {
      LineKey key = new LineKey(TenantId.DEFAULT, 2, PeriodLabel.NONE);
      LineRecord line = Objects.requireNonNull(tables.table(LineRecord.TABLE).get(key));
      tables.table(LineRecord.TABLE).put(key, line.withMark(line.highWaterMark() + valuesBeyond));
    });
    MemoryStore restored = withDocuments(0);
    restored.writeOnly(
        new Restoration(
                new UUID(0, 2).toString(),
                0,
                10,
                new Restoration.Cutoff(NOW_MILLIS, 0),
                null,
                NamespaceBounds.NONE)
            ::applyTo);

    assertEquals(
        tooLow, archived.read(view -> RestoreCoverage.shortfall(view, restored::read)).isPresent());
  }

  /** The archive has 5 numbers of one series, which is deleted there. */
  @ParameterizedTest
  @CsvSource({
    "UNPRINTED, 2, 2, true",
    "UNPRINTED, 2, 3, false",
    "UNPRINTED, 0, 4, true",
    "UNPRINTED, 0, 5, false",
    "SEPARATE, 0, 4, true",
    "SEPARATE, 0, 5, false",
    ", 0, 4, true",
    ", 0, 5, false"
  })
  void aBoundMustCoverEveryUnprintedSeries(
      @Nullable SeriesCounter inBackup, int backedUp, long bound, boolean tooLow) {
    MemoryStore restored = inBackup == null ? withDocuments(0) : withSeries(inBackup, backedUp);
    restored.writeOnly(
        new Restoration(
                new UUID(0, 2).toString(),
                bound,
                10,
                new Restoration.Cutoff(NOW_MILLIS, 0),
                null,
                NamespaceBounds.NONE)
            ::applyTo);
    MemoryStore archived = withSeries(SeriesCounter.UNPRINTED, 5);
    apply(archived, new SeriesCommand.Delete(INVOICES, List.of(SeriesKey.hashOf("chat"))));

    assertEquals(
        tooLow, archived.read(view -> RestoreCoverage.shortfall(view, restored::read)).isPresent());
  }

  @Test
  void theLinesOfAPurgedTenantNeedNoBound() {
    MemoryStore restored = withDocuments(0);
    restored.writeOnly(tables ->
        tables
            .table(DeletedTenant.TABLE)
            .put(TenantId.DEFAULT, new DeletedTenant(TenantRecord.BEGINNING, 0, true, 0)));

    assertTrue(
        withDocuments(5).read(view -> RestoreCoverage.shortfall(view, restored::read)).isEmpty());
  }

  private static MemoryStore withDocuments(int count) {
    MemoryStore state = new MemoryStore();
    state.writeOnly(tables -> ReplicatedState.begin(tables, new UUID(0, 1).toString()));
    state.writeOnly(tables ->
        ReplicatedState.changeMembers(
            tables, new LogPosition(1, 1), Membership.ofVoters(Set.of(NODE))));
    apply(
        state,
        new IncarnationCommand.RegisterIncarnation(
            "process", ClusterSecret.of(new byte[ClusterSecret.BYTES]), FeatureLevel.LATEST));
    if (count > 0) {
      apply(
          state,
          TestCommands.putNamespace(
              INVOICES,
              NamespaceRule.of(
                  Records.with(
                      SequenceRule.class, SequenceRule.DEFAULT, "mode", SequenceMode.GAPLESS)),
              new Precondition.None()));
    }
    for (int i = 0; i < count; i++) {
      apply(
          state,
          new IdempotentCommand.BindRef(
              "order-" + i,
              new LineCommand.ReserveRange(
                  INVOICES,
                  1,
                  PeriodLabel.NONE,
                  1,
                  1,
                  TimeWindow.EMPTY,
                  false,
                  DocumentDetails.NONE)));
    }
    return state;
  }

  private static MemoryStore withSeries(SeriesCounter counter, int count) {
    MemoryStore state = withDocuments(0);
    SequenceRule rule =
        SequenceRule.DEFAULT
            .withMode(SequenceMode.MONOTONIC)
            .withNumbering(new Numbering(0, false, counter));
    apply(state, TestCommands.putNamespace(INVOICES, NamespaceRule.of(rule), Precondition.none()));
    if (count > 0) {
      apply(state, new SeriesCommand.Take(INVOICES, List.of("chat"), count));
    }
    return state;
  }

  private static void apply(MemoryStore state, Command command) {
    ClusterRecord cluster = state.read(View::cluster);
    LogPosition next = new LogPosition(1, cluster.applied().index() + 1);
    Envelope envelope =
        new Envelope(
            NODE,
            cluster.current().getOrDefault(NODE, IncarnationNumber.NONE),
            NOW_MILLIS,
            next.index(),
            TenantId.DEFAULT,
            "",
            "",
            command.featureLevel(),
            command);
    Outcome outcome =
        state
            .write(tables -> ReplicatedState.apply(tables, next, new Entry(List.of(envelope))))
            .getFirst()
            .outcome();
    assertFalse(outcome instanceof Outcome.Rejected, outcome::toString);
  }
}
