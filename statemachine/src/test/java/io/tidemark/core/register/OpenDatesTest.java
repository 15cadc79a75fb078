package io.tidemark.core.register;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.tidemark.core.TestCommands;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.namespace.Closing;
import io.tidemark.core.namespace.NamespaceOutcome;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.register.RegisterCluster.Line;
import io.tidemark.core.transaction.OpenDates;
import io.tidemark.core.transaction.TransactionCommand;
import io.tidemark.period.Reset;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Closing the books over a transaction that the proposer didn't see. */
final class OpenDatesTest {

  private static final NamespaceRule YEARLY =
      NamespaceRule.of(
          RegisterCluster.GAPLESS.withTemplate("{date:yyyy}-{seq}", Reset.YEARLY, "UTC"));
  private static final Line DATED = new Line("invoices", "", 2027);

  @TempDir Path directory;
  private RegisterCluster cluster;

  @BeforeEach
  void formCluster() {
    cluster = new RegisterCluster(directory);
    cluster.create("invoices", YEARLY);
  }

  private Command close(String name, int dayInJanuary) {
    return RegisterCluster.put(
        name,
        cluster
            .namespace(name)
            .rule()
            .withClosing(Closing.of(LocalDate.of(2027, 1, dayInJanuary))));
  }

  @Test
  void aDayClosesOnlyAfterItsLastTransactionHasEnded() {
    cluster.serve(RegisterCluster.DAY);
    cluster.transaction(RegisterCluster.open(DATED, "early", true));
    cluster.transaction(RegisterCluster.open(DATED, "late", false));
    cluster.transaction(RegisterCluster.open(DATED, "late", false));
    cluster.granted(NamespaceOutcome.class, close("invoices", 14));

    cluster.refused(RejectionReason.NUMBERS_PROMISED, close("invoices", 15));
    cluster.transaction(RegisterCluster.commit(DATED, "late"));
    cluster.refused(RejectionReason.NUMBERS_PROMISED, close("invoices", 15));
    cluster.serve(60_000);

    cluster.granted(NamespaceOutcome.class, close("invoices", 15));
    assertEquals(List.of(), cluster.records(OpenDates.TABLE));
  }

  @Test
  void anEarlyNumberWithoutADateHasTheDayOfItsOpening() {
    Line line = Line.of("plain");
    cluster.create("plain", NamespaceRule.of(RegisterCluster.GAPLESS));
    var wanted = new TransactionCommand.Wanted(line.name(), 1, true, line.place());
    cluster.transaction(
        TestCommands.openTransaction("t", List.of(wanted), "", 3 * RegisterCluster.DAY));
    cluster.serve(RegisterCluster.DAY);

    cluster.granted(NamespaceOutcome.class, close("plain", 14));
    cluster.refused(RejectionReason.NUMBERS_PROMISED, close("plain", 15));
    cluster.granted(NamespaceOutcome.class, close("invoices", 15));
  }

  @Test
  void aRestoreLeavesNoCountBehind() {
    cluster.transaction(RegisterCluster.open(DATED, "t", true));
    cluster.backUp();
    cluster.restore(100, List.of());

    assertEquals(List.of(), cluster.records(OpenDates.TABLE));
  }
}
