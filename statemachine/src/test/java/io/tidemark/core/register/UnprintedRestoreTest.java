package io.tidemark.core.register;

import static io.tidemark.core.series.SeriesCommand.IfPresent.KEEP;
import static io.tidemark.core.series.SeriesCommand.IfPresent.RAISE;
import static io.tidemark.core.series.TestSeries.CHATS;
import static io.tidemark.core.series.TestSeries.RULE;
import static io.tidemark.core.series.TestSeries.assertTaken;
import static io.tidemark.core.series.TestSeries.byKey;
import static io.tidemark.core.series.TestSeries.delete;
import static io.tidemark.core.series.TestSeries.put;
import static io.tidemark.core.series.TestSeries.raise;
import static io.tidemark.core.series.TestSeries.rule;
import static io.tidemark.core.series.TestSeries.seed;
import static io.tidemark.core.series.TestSeries.take;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.command.Command;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.line.GapRecord;
import io.tidemark.core.line.LineRecord;
import io.tidemark.core.namespace.NamespaceCommand;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.Numbering;
import io.tidemark.core.namespace.RestoreHistory;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.series.SeriesOutcome;
import io.tidemark.core.value.Precondition;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A restore with a bound raises every unprinted series, although it rewrites none. */
final class UnprintedRestoreTest {

  private RegisterCluster cluster;

  @BeforeEach
  void form(@TempDir Path directory) {
    cluster = new RegisterCluster(directory);
  }

  @Test
  void usedDeletedAndUnknownSeriesAllSkipTheBound() {
    create(rule(10, 5, 10_000));
    cluster.propose(take(2, "used", "deleted"));
    cluster.propose(delete("deleted"));
    cluster.backUp();
    assertTaken(cluster.propose(take("used", "deleted", "lost")), 20, 20, 10);

    cluster.restore(1, List.of());

    cluster.refused(RejectionReason.MARK_NOT_RAISED, seed("lost", 5, RAISE));
    cluster.refused(RejectionReason.MARK_NOT_RAISED, seed("used", 15, RAISE));
    cluster.refused(RejectionReason.MARK_NOT_RAISED, raise("deleted", 25));
    assertEquals(new SeriesOutcome.Seeded(0, 0), cluster.propose(seed("lost", 10, KEEP)));
    assertTaken(cluster.propose(take("used", "deleted", "lost")), 25, 25, 15);
    assertTaken(cluster.propose(take("used", "deleted", "lost")), 30, 30, 20);
    assertEquals(List.of(), cluster.records(GapRecord.TABLE));
    assertEquals(List.of(), cluster.records(LineRecord.TABLE));
  }

  @Test
  void eachRestoreRaisesASeriesOnceWheneverItWasWritten() {
    create(RULE);
    cluster.propose(take("idle", "busy", "deleted"));
    restore(10, List.of());
    assertTaken(cluster.propose(take("busy", "second")), 12, 11);
    cluster.propose(delete("deleted"));
    restore(5, List.of(bound("chats", 100), bound("other", 9_000)));
    assertTaken(cluster.propose(take("busy")), 113);

    restore(1_000, List.of());

    assertTaken(
        cluster.propose(take("idle", "busy", "deleted", "second", "new")),
        1_112,
        1_114,
        1_112,
        1_112,
        1_111);
  }

  @Test
  void aNamespaceThatTheBackupLacksStartsAboveTheBound() {
    restore(10, List.of(bound("chats", 100)));

    create(RULE);

    assertTaken(cluster.propose(take("a")), 101);
  }

  @Test
  void aNamespaceThatNeverIssuedSkipsNothingUntilTheNextRestore() {
    restore(100, List.of());
    Command neverIssued =
        new NamespaceCommand.PutNamespace(
            CHATS, NamespaceRule.of(RULE), Precondition.none(), true, false);
    cluster.propose(neverIssued);
    assertTaken(cluster.propose(take("a")), 1);

    restore(10, List.of());

    cluster.refused(RejectionReason.RULE_FROZEN, neverIssued);
    assertTaken(cluster.propose(take("a", "b")), 112, 111);
  }

  @Test
  void aNamespaceWithSeriesCannotClaimThatItNeverIssued() {
    restore(100, List.of());
    create(RULE);
    cluster.propose(seed("a", 100, KEEP));

    cluster.refused(
        RejectionReason.RULE_FROZEN,
        new NamespaceCommand.PutNamespace(
            CHATS, NamespaceRule.of(RULE), Precondition.none(), true, false));
  }

  @Test
  void anUnusedNamespaceIsFrozenWithItsSeriesCounter() {
    SequenceRule plain = RULE.withNumbering(Numbering.DEFAULT);
    create(RULE);
    cluster.create("plain", NamespaceRule.of(plain));

    restore(10, List.of());

    cluster.refused(RejectionReason.RULE_FROZEN, put(plain));
    cluster.refused(
        RejectionReason.RULE_FROZEN, RegisterCluster.put("plain", NamespaceRule.of(RULE)));
    assertTaken(cluster.propose(take("a")), 11);
    assertEquals(11, cluster.number(RegisterCluster.Line.of("plain"), "ref"));
  }

  @Test
  void aDeletedNamespaceComesBackRaised() {
    create(RULE);
    cluster.propose(take("a"));
    cluster.propose(new NamespaceCommand.DeleteNamespace(CHATS, Precondition.none()));

    restore(10, List.of());
    create(RULE);

    assertTaken(cluster.propose(take("a", "b")), 12, 11);
  }

  @Test
  void aBoundBeyondTheMaxStillCountsWhenTheMaxIsRaised() {
    create(rule(1, 1, 50));
    cluster.propose(take(20, "a"));
    cluster.propose(delete("a"));
    restore(1_000, List.of());
    cluster.refused(RejectionReason.SEQUENCE_EXHAUSTED, take("a"));
    cluster.granted(SeriesOutcome.Seeded.class, seed("a", 0, KEEP));

    create(RULE);

    assertTaken(cluster.propose(take("a")), 1_021);
  }

  @Test
  void theLargestBoundsEndEverySeries() {
    create(rule(1, 7, SequenceRule.VALUE_MAX));
    cluster.propose(take("a"));

    for (int restores = 0; restores < 2; restores++) {
      restore(Long.MAX_VALUE, List.of());

      cluster.granted(SeriesOutcome.Seeded.class, seed("seeded", 0, KEEP));
      for (String series : List.of("a", "seeded", "new")) {
        cluster.refused(RejectionReason.SEQUENCE_EXHAUSTED, take(series));
      }
    }
  }

  @Test
  void onlyNewIdempotencyKeysAreHeld() {
    create(RULE);
    cluster.propose(byKey("known", take("a")));
    cluster.backUp();

    cluster.restoreHoldingAllBut(10);

    cluster.refused(RejectionReason.NAMESPACE_HELD, byKey("lost", take("a")));
    assertTaken(cluster.propose(byKey("known", take("a"))), 1);
    assertTaken(cluster.propose(take("a")), 12);

    assertTrue(cluster.resume("chats", List.of()));
    assertTaken(cluster.propose(byKey("lost", take("a"))), 13);
  }

  private void create(SequenceRule rule) {
    cluster.create("chats", NamespaceRule.of(rule));
  }

  private void restore(long values, List<RestoreHistory.Bound> bounds) {
    cluster.backUp();
    cluster.restore(values, 0, bounds);
  }

  private static RestoreHistory.Bound bound(String namespace, long values) {
    return new RestoreHistory.Bound(RegisterCluster.pattern(namespace), values);
  }
}
