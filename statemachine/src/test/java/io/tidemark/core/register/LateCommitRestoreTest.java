package io.tidemark.core.register;

import static io.tidemark.core.register.RegisterCluster.DAY;
import static io.tidemark.core.register.RegisterCluster.GAPLESS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.line.ForeignValue;
import io.tidemark.core.namespace.Closing;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.register.RegisterCluster.Line;
import io.tidemark.core.transaction.TransactionCommand;
import io.tidemark.core.transaction.TransactionRecord;
import io.tidemark.period.Reset;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The lost cluster committed into a year that had already ended when the backup was taken. */
class LateCommitRestoreTest {

  private static final String NAME = "invoices";
  private static final Line OLD = new Line(NAME, "", 2027);
  private static final NamespaceRule YEARLY =
      NamespaceRule.of(GAPLESS.withTemplate("{date:yyyy}-{seq}", Reset.YEARLY, "UTC"));

  private RegisterCluster cluster;

  @BeforeEach
  void openTwoTransactions(@TempDir Path directory) {
    cluster = new RegisterCluster(directory);
    cluster.create(NAME, YEARLY);
    var wanted = List.of(new TransactionCommand.Wanted(OLD.name(), 1, false, OLD.place()));
    for (String id : List.of("lost", "waiting")) {
      cluster.transaction(new TransactionCommand.Reserve(id, wanted, "", 3_600_000, List.of()));
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aBoundedRestoreSkipsItsNumber(boolean yearHasLine) {
    if (yearHasLine) {
      cluster.number(OLD, "first");
    }
    long lost = commitAfterTheBackup();

    cluster.restore(100, List.of());

    assertEquals(lost + 100, commit("waiting"));
    cluster.refused(RejectionReason.CLOCK_OUT_OF_BOUNDS, cluster.bind(OLD, "new"));
  }

  @Test
  void theBoundsOfTwoRestoresAddUp() {
    commitAfterTheBackup();
    cluster.restore(100, List.of());
    cluster.backUp();
    assertEquals(101, commit("waiting"));

    cluster.restore(5, List.of());

    assertEquals(106, commit("lost"));
  }

  @Test
  void aHeldNamespaceCommitsOnlyAfterTheImportedNumber() {
    long lost = commitAfterTheBackup();
    cluster.restore(100, List.of(), NAME);
    cluster.refused(RejectionReason.NAMESPACE_HELD, RegisterCluster.commit(OLD, "waiting"));

    cluster.imported(NAME, OLD.row(lost, "", "lost"));
    cluster.resume(NAME, List.of());

    assertEquals(lost + 1, commit("waiting"));
    assertEquals(lost, commit("lost"));
  }

  @Test
  void closedBooksTakeTheLostNumberButNoCommit() {
    List<ForeignValue> last = List.of(OLD.value(commitAfterTheBackup()));
    cluster.restore(100, List.of(), NAME);
    cluster.create(NAME, YEARLY.withClosing(Closing.of(LocalDate.of(2027, 12, 31))));

    assertTrue(cluster.resume(NAME, last));
    assertFalse(cluster.resume(NAME, last));

    cluster.refused(RejectionReason.BOOKS_CLOSED, RegisterCluster.commit(OLD, "waiting"));
    cluster.create(NAME, YEARLY.withClosing(Closing.REOPEN));
    assertEquals(2, commit("waiting"));
  }

  private long commitAfterTheBackup() {
    cluster.pass(360 * DAY); // To 2028-01-10.
    cluster.backUp();
    return commit("lost");
  }

  private long commit(String id) {
    TransactionRecord committed = cluster.transaction(RegisterCluster.commit(OLD, id));
    return committed.items().getFirst().numbers().range().first();
  }
}
