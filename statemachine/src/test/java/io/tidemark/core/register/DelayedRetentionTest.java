package io.tidemark.core.register;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.tidemark.core.document.RefRecord;
import io.tidemark.core.namespace.FormerRetention;
import io.tidemark.core.namespace.NamespaceCommand;
import io.tidemark.core.namespace.NamespaceOutcome;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.register.RegisterCluster.Line;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.Precondition;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DelayedRetentionTest {

  private static final long DAY = RegisterCluster.DAY;
  private static final long HOUR = DAY / 24;
  private static final Line INVOICES = Line.of("invoices");
  private static final NamespaceRule RULE = NamespaceRule.of(RegisterCluster.GAPLESS);

  @TempDir Path directory;
  private RegisterCluster cluster;

  @BeforeEach
  void issueAnInvoice() {
    form(FeatureLevel.LATEST);
  }

  private void form(int level) {
    cluster = new RegisterCluster(directory, level);
    cluster.create("invoices", RULE);
    cluster.number(INVOICES, "order-1");
    cluster.serve(DAY);
  }

  private void keepFor(long millis) {
    cluster.create("invoices", RULE.withRetention(millis));
  }

  private void assertKept() {
    assertEquals(1, cluster.documents("invoices").size());
    assertEquals(1, cluster.number(INVOICES, "order-1"));
  }

  private void assertExpired() {
    assertEquals(List.of(), cluster.documents("invoices"));
  }

  @Test
  void aShorterRetentionTakesEffectAfterSevenDaysHoweverOftenItIsRepeated() {
    keepFor(HOUR);
    cluster.serve(7 * DAY - 1);
    keepFor(HOUR);
    assertKept();

    cluster.serve(1);
    assertExpired();
    cluster.serve(HOUR);
    assertEquals(List.of(), cluster.records(RefRecord.TABLE));
  }

  @Test
  void anOutageDoesNotUseUpTheWait() {
    keepFor(HOUR);
    cluster.pass(30 * DAY);
    assertKept();
  }

  @Test
  void theFormerRetentionCancelsTheChange() {
    keepFor(HOUR);
    keepFor(0);
    assertEquals(FormerRetention.NONE, cluster.namespace("invoices").formerRetention());
    cluster.serve(8 * DAY);
    assertKept();
  }

  @Test
  void aSecondMistakeIsComparedWithTheRetentionInForceAndWaitsAgain() {
    keepFor(HOUR);
    cluster.serve(6 * DAY);
    keepFor(2 * HOUR);
    cluster.serve(6 * DAY);
    assertKept();
  }

  @Test
  void theWaitOutlastsDeletingTheNamespace() {
    for (int i = 0; i < 2; i++) {
      cluster.granted(
          NamespaceOutcome.NamespaceDeleted.class,
          new NamespaceCommand.DeleteNamespace(INVOICES.name(), Precondition.none()));
      keepFor(HOUR);
      assertKept();
    }
  }

  @Test
  void theFlagEndsAWaitThatHasBegun() {
    keepFor(HOUR);
    cluster.granted(
        NamespaceOutcome.NamespacePut.class,
        new NamespaceCommand.PutNamespace(
            INVOICES.name(), RULE.withRetention(HOUR), Precondition.none(), false, true));
    assertExpired();
  }

  @Test
  void onlyANamespaceWithDocumentsWaits() {
    NamespaceRule bySeries = RegisterCluster.gapless("{series}/{seq}");
    cluster.create("empty", RULE);
    cluster.create("series", bySeries);
    cluster.create("paid", RULE);
    cluster.number(new Line("series", "north", 0), "order-1");
    cluster.transaction(RegisterCluster.open(Line.of("paid"), "t", false));
    cluster.transaction(RegisterCluster.commit(Line.of("paid"), "t"));

    for (String name : List.of("empty", "series", "paid")) {
      cluster.create(name, cluster.namespace(name).rule().withRetention(HOUR));
      assertEquals(
          name.equals("empty"),
          cluster.namespace(name).formerRetention().equals(FormerRetention.NONE),
          name);
    }
  }

  @Test
  void aRestoreDropsAPendingChange() {
    keepFor(HOUR);
    cluster.backUp();
    cluster.serve(8 * DAY);
    cluster.restore(100, List.of());
    cluster.serve(8 * DAY);

    assertEquals(RULE, cluster.namespace("invoices").rule());
    assertKept();
  }

  @Test
  void aRestoreKeepsARetentionThatHadTakenEffect() {
    keepFor(HOUR);
    cluster.serve(8 * DAY);
    cluster.backUp();
    cluster.restore(100, List.of());

    assertEquals(HOUR, cluster.namespace("invoices").rule().retentionMillis());
  }

  @Test
  void anEarlierLevelDoesNotWait() {
    form(FeatureLevel.DELAYED_RETENTION - 1);
    keepFor(HOUR);
    assertExpired();
  }
}
