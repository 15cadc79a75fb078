package io.tidemark.core.register;

import static io.tidemark.core.register.RegisterCluster.DAY;
import static io.tidemark.core.register.RegisterCluster.GAPLESS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.tidemark.core.TestCluster;
import io.tidemark.core.document.IdempotentCommand;
import io.tidemark.core.document.IdempotentOutcome;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.namespace.NamespaceCommand;
import io.tidemark.core.namespace.NamespaceOutcome;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.Numbering;
import io.tidemark.core.namespace.SeriesCounter;
import io.tidemark.core.register.RegisterCluster.Line;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.TimeWindow;
import io.tidemark.period.Reset;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A sequence that is unused in the backup issued next year's first number under another rule. */
class UnusedRestoreTest {

  private static final long HOUR = 3_600_000;
  private static final String TEMPLATE = "{date:yyyy}-{seq}";
  private static final Line NEXT_YEAR = new Line("invoices", "", 2028);

  private RegisterCluster cluster;

  private static NamespaceRule yearly(String template, String zone, int earlyDays) {
    return NamespaceRule.of(
        GAPLESS
            .withTemplate(template, Reset.YEARLY, zone)
            .withNumbering(new Numbering(earlyDays * DAY, false, SeriesCounter.SEPARATE)));
  }

  @BeforeEach
  void createFiveHoursBeforeTheNewYear(@TempDir Path directory) {
    cluster = new RegisterCluster(directory);
    cluster.pass(NEXT_YEAR.period().startMillis() - 5 * HOUR - TestCluster.BEGIN_MILLIS);
    cluster.create("invoices", yearly(TEMPLATE, "UTC", 0));
  }

  @Test
  void itSkipsThePeriodsThatALongerEarlyMayHaveOpened() {
    Line yearAfter = new Line("invoices", "", 2029);
    cluster.backUp();
    cluster.create("invoices", yearly(TEMPLATE, "UTC", 400));
    assertEquals(1, cluster.number(NEXT_YEAR, "a"));
    assertEquals(1, cluster.number(yearAfter, "b"));

    cluster.restore(100, List.of());

    cluster.pass(DAY);
    assertEquals(101, cluster.number(NEXT_YEAR, "c"));
    cluster.pass(366 * DAY);
    assertEquals(101, cluster.number(yearAfter, "d"));
    cluster.pass(365 * DAY);
    assertEquals(1, cluster.number(new Line("invoices", "", 2030), "e"));
  }

  @Test
  void itSkipsThePeriodsThatHadBegunInAnotherZone() {
    cluster.backUp();
    cluster.create("invoices", yearly(TEMPLATE, "Asia/Tokyo", 0));
    TimeWindow utc = NEXT_YEAR.period();
    TimeWindow tokyo = new TimeWindow(utc.startMillis() - 9 * HOUR, utc.endMillis() - 9 * HOUR);
    LineCommand.ReserveRange first =
        new LineCommand.ReserveRange(
            NEXT_YEAR.name(), 2, NEXT_YEAR.label(), 1, 1, tokyo, false, NEXT_YEAR.details());
    IdempotentOutcome.RefBound bound =
        cluster.granted(
            IdempotentOutcome.RefBound.class, new IdempotentCommand.BindRef("a", first));
    assertEquals(1, bound.ref().value());

    cluster.restore(100, 0, List.of());

    cluster.pass(DAY);
    assertEquals(101, cluster.number(NEXT_YEAR, "b"));
    assertEquals(1, cluster.mark(new Line("invoices", "", 2029)));
  }

  @Test
  void aDeletedOneMayHaveBeenRecreatedWithEarly() {
    cluster.granted(
        NamespaceOutcome.NamespaceDeleted.class,
        new NamespaceCommand.DeleteNamespace(NEXT_YEAR.name(), Precondition.none()));
    cluster.backUp();
    cluster.create("invoices", yearly(TEMPLATE, "UTC", 10));
    assertEquals(1, cluster.number(NEXT_YEAR, "a"));

    cluster.restore(100, List.of());
    cluster.create("invoices", yearly(TEMPLATE, "UTC", 0));

    cluster.pass(DAY);
    assertEquals(101, cluster.number(NEXT_YEAR, "b"));
  }

  @Test
  void everySeriesSkipsThem() {
    String template = "{series}/" + TEMPLATE;
    Line north = new Line("invoices", "north", 2028);
    cluster.create("invoices", yearly(template, "UTC", 0));
    cluster.backUp();
    cluster.create("invoices", yearly(template, "UTC", 10));
    assertEquals(1, cluster.number(north, "a"));

    cluster.restore(100, List.of());

    cluster.pass(DAY);
    assertEquals(101, cluster.number(north, "b"));
  }

  @Test
  void aSecondRestoreKeepsTheSkipAndTrustsTheFrozenRule() {
    cluster.backUp();
    cluster.restore(100, List.of());
    cluster.backUp();

    cluster.restore(5, List.of());

    assertEquals(105 + 1, cluster.mark(new Line("invoices", "", 2027)));
    assertEquals(100 + 1, cluster.mark(NEXT_YEAR));
  }

  @Test
  void oneThatARestoredClusterCreatedSkipsForBothRestores() {
    cluster.backUp();
    cluster.restore(100, List.of());
    cluster.create("credits", yearly(TEMPLATE, "UTC", 0));
    cluster.backUp();
    cluster.create("credits", yearly(TEMPLATE, "UTC", 10));
    Line credits = new Line("credits", "", 2028);
    assertEquals(101, cluster.number(credits, "a"));

    cluster.restore(5, List.of());

    cluster.pass(DAY);
    assertEquals(106, cluster.number(credits, "b"));
  }

  @Test
  void aHeldOneSkipsNothing() {
    cluster.backUp();
    cluster.restore(100, List.of(), "invoices");
    cluster.resume("invoices", List.of());

    cluster.pass(DAY);
    assertEquals(1, cluster.number(NEXT_YEAR, "a"));
  }
}
