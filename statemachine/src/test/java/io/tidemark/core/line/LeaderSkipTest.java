package io.tidemark.core.line;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.tidemark.core.command.Command;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.document.IdempotentCommand;
import io.tidemark.core.document.IdempotentOutcome;
import io.tidemark.core.line.LineCommand.LeaderSkip;
import io.tidemark.core.line.LineCommand.Route;
import io.tidemark.core.line.LineOutcome.HighWaterMarkRaised;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.register.ImportRow;
import io.tidemark.core.register.RegisterCommand;
import io.tidemark.core.transaction.IssueScope;
import io.tidemark.core.value.DocumentDetails;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.RequestHash;
import io.tidemark.core.value.TimeWindow;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Moves of a counter into the leader's range, which here has the values 1 to 100. */
final class LeaderSkipTest extends CounterScenario {

  private final long term = cluster.elect();

  @BeforeEach
  void reserveAhead() {
    reserve(100, Route.LEADER);
  }

  private static Command skip(
      NamespaceRecord namespace, long to, GapRecord.Cause cause, @Nullable LeaderSkip byLeader) {
    return new LineCommand.SkipValues(
        namespace.name(),
        namespace.generation(),
        "",
        PeriodLabel.NONE,
        TimeWindow.EMPTY,
        to,
        cause,
        "",
        byLeader);
  }

  private Command skipped(long from, long to) {
    return skip(visits, to, GapRecord.Cause.RAISED, new LeaderSkip(from, term));
  }

  /** Returns the end of each gap by its first value. */
  private Map<Long, Long> gaps() {
    Map<Long, Long> gaps = new TreeMap<>();
    return cluster.store.read(view -> {
      view.table(GapRecord.TABLE).scanAll((key, gap) -> gaps.put(key.first(), gap.end()) == null);
      return gaps;
    });
  }

  @Test
  void itIsRecordedAsAGapAndTheLeaderKeepsItsRange() {
    assertEquals(new HighWaterMarkRaised(10, 50), n2.propose(skipped(10, 50)));
    assertEquals(Map.of(10L, 50L), gaps());
    assertEquals(101, line().highWaterMark());
    assertEquals(60, line().reservedTotal());
    assertEquals(1, events(cluster, "sequence.raised").size());
    refused(RejectionReason.HELD_BY_LEADER, increment(1, Route.DIRECT));
  }

  @Test
  void itIsRecordedAfterTheMarkHasMovedOn() {
    reserve(1, Route.ANY);
    assertEquals(new HighWaterMarkRaised(10, 101), n2.propose(skipped(10, 101)));
    assertEquals(range(102, 103), reserve(1, Route.DIRECT));
  }

  @Test
  void aRetryChangesNothingEvenInALaterTerm() {
    n2.propose(skipped(10, 50));
    cluster.elect();
    Map<String, String> before = cluster.dump();
    assertEquals(new HighWaterMarkRaised(10, 50), n2.propose(skipped(10, 50)));
    assertEquals(before, cluster.dump());
  }

  @Test
  void itIsRefusedInALaterTerm() {
    cluster.elect();
    refused(RejectionReason.MARK_NOT_RAISED, skipped(10, 50));
  }

  @Test
  void itMustLieBetweenTheStartAndTheMark() {
    refused(RejectionReason.BAD_COMMAND, skipped(0, 50));
    refused(RejectionReason.BAD_COMMAND, skipped(Long.MIN_VALUE, 50));
    refused(RejectionReason.BAD_COMMAND, skipped(Long.MAX_VALUE, 50));
    refused(RejectionReason.BAD_COMMAND, skipped(50, 50));
    refused(RejectionReason.BAD_COMMAND, skipped(10, 102));
    refused(RejectionReason.RULE_INVALID, skipped(10, Long.MAX_VALUE));
  }

  @Test
  void itMustBeginAtAValueOfACounter() {
    NamespaceRecord tens =
        n1.put(
            "tens", SequenceRule.plain(SequenceMode.MONOTONIC, 10, 10, 1_000, COUNTER.rangeSize()));
    NamespaceRecord orders = n1.put("orders", SequenceRule.DEFAULT);
    LeaderSkip from20 = new LeaderSkip(20, term);
    refused(RejectionReason.BAD_COMMAND, skip(tens, 50, GapRecord.Cause.RAISED, from20));
    n1.reserve(tens, 10);
    n1.reserve(orders, 100);
    refused(RejectionReason.BAD_COMMAND, skip(orders, 50, GapRecord.Cause.RAISED, from20));
    refused(
        RejectionReason.BAD_COMMAND,
        skip(tens, 50, GapRecord.Cause.RAISED, new LeaderSkip(21, term)));
    assertEquals(
        new HighWaterMarkRaised(20, 50),
        n1.propose(skip(tens, 41, GapRecord.Cause.RAISED, from20)));
  }

  @Test
  void itNeverOverlapsAGap() {
    n2.propose(skipped(10, 50));
    refused(RejectionReason.BAD_COMMAND, skipped(5, 11));
    refused(RejectionReason.BAD_COMMAND, skipped(49, 60));
    n2.propose(skipped(50, 60));
    n2.propose(skipped(5, 10));
    assertEquals(Map.of(5L, 10L, 10L, 50L, 50L, 60L), gaps());
  }

  @Test
  void itsValuesCannotBeImported() {
    n2.propose(skipped(10, 50));
    ForeignValue value =
        new ForeignValue(PeriodLabel.NONE, TimeWindow.EMPTY, 10, DocumentDetails.NONE);
    ImportRow row = new ImportRow(value, 0, "order", "", ImportRow.State.ISSUED, "");
    refused(
        RejectionReason.WRONG_KIND,
        new RegisterCommand.Import(
            visits.name(), visits.generation(), List.of(row), false, IssueScope.UNSTATED, false));
  }

  @Test
  void itIsRecordedAfterAChangeOfTheDescription() {
    n1.put("visits", visits.rule().withDescription("Visits"));
    assertEquals(new HighWaterMarkRaised(10, 50), n2.propose(skipped(10, 50)));
  }

  @Test
  void itCanHaveAnIdempotencyKey() {
    RequestHash hash = RequestHash.of(List.of("key"));
    Command command = new IdempotentCommand.Execute(hash, hash, skipped(10, 50));
    for (int i = 0; i < 2; i++) {
      assertEquals(
          new HighWaterMarkRaised(10, 50),
          n1.granted(IdempotentOutcome.Executed.class, command).stored().outcome());
    }
    assertEquals(1, events(cluster, "sequence.raised").size());
    cluster.changeFeatureLevel(FeatureLevel.DIRECT_INCREMENTS - 1);
    refused(RejectionReason.UNKNOWN_FEATURE, command);
  }

  @Test
  void continuingAtTheMarkNeedsTheLeaderWhileItMayHoldValues() {
    Command continuing = skip(visits, 101, GapRecord.Cause.EXTERNAL, null);
    refused(RejectionReason.MARK_NOT_RAISED, continuing);
    cluster.elect();
    assertInstanceOf(HighWaterMarkRaised.class, n1.propose(continuing));
  }

  @Test
  void aRetriedRaiseSucceedsAlthoughTheLeaderHasReservedSince() {
    Command raise = skip(visits, 200, GapRecord.Cause.RAISED, null);
    n2.propose(-7, raise);
    reserve(100, Route.LEADER);
    assertEquals(new HighWaterMarkRaised(300, 300), n2.propose(-7, raise));
  }
}
