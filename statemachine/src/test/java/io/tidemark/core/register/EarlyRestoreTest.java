package io.tidemark.core.register;

import static io.tidemark.core.register.RegisterCluster.DAY;
import static io.tidemark.core.register.RegisterCluster.GAPLESS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.tidemark.core.namespace.NamespaceCommand;
import io.tidemark.core.namespace.NamespaceOutcome;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.Numbering;
import io.tidemark.core.namespace.SeriesCounter;
import io.tidemark.core.register.RegisterCluster.Line;
import io.tidemark.core.value.Precondition;
import io.tidemark.period.Reset;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A namespace that the backup lacks issued next year's first number before the restore. */
class EarlyRestoreTest {

  private static final Line LOST = new Line("lost", "", 2028);

  private RegisterCluster cluster;

  private static NamespaceRule yearly(int earlyDays) {
    return NamespaceRule.of(
        GAPLESS
            .withTemplate("{date:yyyy}-{seq}", Reset.YEARLY, "UTC")
            .withNumbering(new Numbering(earlyDays * DAY, false, SeriesCounter.SEPARATE)));
  }

  @BeforeEach
  void issueEarlyAfterTheBackup(@TempDir Path directory) {
    cluster = new RegisterCluster(directory);
    cluster.pass(345 * DAY); // To 2027-12-26.
    cluster.create("kept", yearly(0));
    cluster.number(new Line("kept", "", 2027), "old");
    cluster.backUp();
    cluster.create("lost", yearly(10));
    assertEquals(1, cluster.number(LOST, "a"));
  }

  @Test
  void recreatedWithoutEarlyItSkipsThePeriodsThatItMayHaveOpened() {
    cluster.restore(100, List.of());
    cluster.create("lost", yearly(0));

    cluster.pass(10 * DAY);
    assertEquals(101, cluster.number(LOST, "b"));
    cluster.pass(731 * DAY);
    assertEquals(1, cluster.number(new Line("lost", "", 2030), "c"));
  }

  @Test
  void aSecondRestoreKeepsTheBoundOfTheFirst() {
    cluster.restore(100, 10 * DAY, List.of());
    cluster.create("lost", yearly(0));
    cluster.backUp();
    cluster.restore(5, 0, List.of());

    cluster.pass(10 * DAY);
    assertEquals(101, cluster.number(LOST, "b"));
    cluster.pass(366 * DAY);
    assertEquals(1, cluster.number(new Line("lost", "", 2029), "c"));
  }

  @Test
  void namespacesUsedInTheBackupOrDeclaredNeverIssuedSkipNothing() {
    cluster.restore(100, List.of());
    Line fresh = new Line("fresh", "", 2028);
    cluster.granted(
        NamespaceOutcome.NamespacePut.class,
        new NamespaceCommand.PutNamespace(
            fresh.name(), yearly(0), Precondition.none(), true, false));

    cluster.pass(10 * DAY);
    assertEquals(1, cluster.number(new Line("kept", "", 2028), "a"));
    assertEquals(1, cluster.number(fresh, "a"));
  }
}
