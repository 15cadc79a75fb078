package io.tidemark.core.tenant;

import static io.tidemark.core.TestCluster.assertRejected;
import static io.tidemark.core.series.SeriesCommand.IfPresent.KEEP;
import static io.tidemark.core.series.SeriesCommand.IfPresent.RAISE;
import static io.tidemark.core.series.TestSeries.CHATS;
import static io.tidemark.core.series.TestSeries.RULE;
import static io.tidemark.core.series.TestSeries.assertTaken;
import static io.tidemark.core.series.TestSeries.byKey;
import static io.tidemark.core.series.TestSeries.seed;
import static io.tidemark.core.series.TestSeries.take;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.access.AccessCommand;
import io.tidemark.core.access.TenantLimits;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.series.TestSeries;
import io.tidemark.core.series.UnprintedSeries;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.TenantId;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Unprinted series follow the state of their tenant. */
final class TenantSeriesTest extends TenantScenario {

  @BeforeEach
  void createSeries() {
    limit(0, 0);
    accepted(ACME, TestSeries.put(RULE));
    accepted(TenantId.DEFAULT, TestSeries.put(RULE));
  }

  @Test
  void aSuspendedTenantOnlyReplaysAndErases() {
    accepted(ACME, byKey("k", take("a", "b")));
    accepted(TenantId.DEFAULT, new TenantCommand.SetSuspended(ACME, true));

    for (Command command :
        List.of(take("a"), byKey("new", take("a")), seed("c", 5, KEEP), seed("a", 5, RAISE))) {
      cluster.assertRejectedWithoutTrace(
          RejectionReason.TENANT_SUSPENDED, () -> byRoot(ACME, command));
    }
    assertTaken(byRoot(ACME, byKey("k", take("a", "b"))), 1, 1);
    accepted(ACME, TestSeries.delete("b"));
    assertTaken(byRoot(TenantId.DEFAULT, take("a")), 1);
  }

  @Test
  void aDeletedTenantKeepsItsNameAndContinuesWhenItIsUndeleted() {
    accepted(ACME, seed("a", 5, KEEP));
    delete(CHATS);

    assertRejected(RejectionReason.TENANT_NOT_FOUND, byRoot(ACME, take("a")));
    assertRejected(
        RejectionReason.TENANT_IN_USE,
        byRoot(TenantId.DEFAULT, new AccessCommand.PutTenant(ACME, TenantLimits.NONE)));
    accepted(TenantId.DEFAULT, new TenantCommand.Undelete(ACME));
    accepted(ACME, TestSeries.put(RULE));
    assertTaken(byRoot(ACME, take("a")), 6);
  }

  @Test
  void aPurgeErasesMoreThanAPageOfSeriesAndSparesOthers() {
    for (String prefix : List.of("secret-a", "secret-b")) {
      accepted(
          ACME, take(IntStream.range(0, 600).mapToObj(i -> prefix + i).toArray(String[]::new)));
    }
    accepted(ACME, TestSeries.delete("secret-a0"));
    accepted(TenantId.DEFAULT, take("kept"));
    delete(CHATS);

    assertTrue(purgedTables().contains(UnprintedSeries.TABLE));

    assertEquals(1L, cluster.store.<Long>read(view -> view.table(UnprintedSeries.TABLE).rows()));
    assertEquals(Set.of(), tablesWith("secret-"));
    assertTaken(byRoot(TenantId.DEFAULT, take("kept")), 2);
  }

  @Test
  void aPurgeAtAnEarlierLevelVisitsExactlyTheEarlierTables() {
    delete(CHATS);
    cluster.changeFeatureLevel(FeatureLevel.TENANT_STATES);

    assertEquals(
        TenantTable.PURGED.stream()
            .map(TenantTable::id)
            .filter(table -> !table.equals(UnprintedSeries.TABLE))
            .toList(),
        purgedTables());
  }
}
