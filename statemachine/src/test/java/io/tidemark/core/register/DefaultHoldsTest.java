package io.tidemark.core.register;

import static io.tidemark.core.command.RejectionReason.LIMIT_REACHED;
import static io.tidemark.core.command.RejectionReason.NAMESPACE_HELD;
import static io.tidemark.core.register.RegisterCluster.gapless;
import static io.tidemark.core.register.RegisterCluster.open;
import static io.tidemark.core.register.RegisterCluster.pattern;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.TestCommands;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.document.IdempotentCommand;
import io.tidemark.core.document.IdempotentOutcome;
import io.tidemark.core.line.GapRecord;
import io.tidemark.core.line.LineOutcome;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespaceCommand;
import io.tidemark.core.namespace.NamespaceOutcome;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.RefHold;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.register.RegisterCluster.Line;
import io.tidemark.core.restore.Restoration.NamespaceBounds;
import io.tidemark.core.restore.RestoreCommand.ResumeMatching;
import io.tidemark.core.transaction.IssueScope;
import io.tidemark.core.transaction.TransactionCommand;
import io.tidemark.core.transaction.TransactionState;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.RequestHash;
import io.tidemark.period.Reset;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a restore with a bound holds by default, and how the holds end. */
final class DefaultHoldsTest {

  private static final Line INVOICES = Line.of("invoices");
  private static final Line ORDERS = Line.of("orders");
  private static final Line LATER = Line.of("later");
  private static final NamespaceName PAYMENTS = new NamespaceName("payments");
  private static final NamespaceRule MONOTONIC =
      NamespaceRule.of(SequenceRule.DEFAULT.withMode(SequenceMode.MONOTONIC));

  @TempDir Path directory;
  private RegisterCluster cluster;

  /** The backup has the ref "kept" with number 1 in both sequences, and lacks "lost" with 2. */
  @BeforeEach
  void issueAroundABackup() {
    cluster = new RegisterCluster(directory);
    cluster.create("invoices", gapless("INV-{seq:4}"));
    cluster.create("orders", MONOTONIC);
    cluster.create("payments", NamespaceRule.of(Kind.UUID7));
    cluster.number(INVOICES, "kept");
    cluster.number(ORDERS, "kept");
    cluster.backUp();
    cluster.number(INVOICES, "lost");
    cluster.number(ORDERS, "lost");
  }

  private boolean resume(String pattern, boolean skipBound) {
    Command command = new ResumeMatching(pattern(pattern), skipBound);
    return cluster.granted(RegisterOutcome.Resumed.class, command).wasHeld();
  }

  private static Command keptIds(@Nullable NamespaceName namespace, String key) {
    RequestHash hash = RequestHash.of(List.of(key));
    return new IdempotentCommand.Execute(
        hash, hash, new IdempotentCommand.KeepIds(namespace, 1, List.of("id-" + key)));
  }

  private List<Command> requestsThatMayBeRetries() {
    return List.of(
        cluster.bind(ORDERS, "lost"),
        cluster.byKey(ORDERS, "a", 1),
        new IdempotentCommand.BindId("lost", PAYMENTS, "id", null),
        keptIds(PAYMENTS, "b"),
        keptIds(null, "c"),
        open(ORDERS, "late", false),
        open(ORDERS, "early", true),
        TestCommands.openTransaction("empty", List.of(), "", 50_000),
        new TransactionCommand.VoidTransaction("unopened", "", 0, IssueScope.UNSTATED, false));
  }

  @Test
  void whateverMayBeARetryIsRefusedUntilOneResume() {
    cluster.restoreHoldingAllBut(100);
    requestsThatMayBeRetries().forEach(request -> cluster.refused(NAMESPACE_HELD, request));

    assertTrue(resume("*/*", false));
    assertFalse(resume("*/*", false));

    requestsThatMayBeRetries()
        .forEach(request ->
            assertFalse(cluster.propose(request) instanceof Outcome.Rejected, request::toString));
    assertEquals(1, cluster.events("cluster.resumed").size());
    cluster.refused(NAMESPACE_HELD, cluster.bind(INVOICES, "lost"));
  }

  @Test
  void plainIdsAndKnownRefsAreServed() {
    cluster.restoreHoldingAllBut(100);

    assertEquals(1, cluster.number(INVOICES, "kept"));
    assertEquals(1, cluster.number(ORDERS, "kept"));
    assertEquals(
        102,
        cluster
            .granted(LineOutcome.RangeReserved.class, cluster.reserve(ORDERS, 1))
            .range()
            .first());
  }

  @Test
  void aTransactionThatWasOpenInTheBackupCanBeDecided() {
    cluster.transaction(open(ORDERS, "open", false));
    cluster.backUp();
    cluster.restoreHoldingAllBut(100);

    assertEquals(
        TransactionState.UNKNOWN, cluster.transaction(open(ORDERS, "open", false)).state());
    assertEquals(
        TransactionState.COMMITTED,
        cluster.transaction(RegisterCluster.commit(ORDERS, "open")).state());
  }

  @Test
  void lostRefsOfAnySequenceCanBeImportedDuringTheHold() {
    cluster.restoreHoldingAllBut(100);
    cluster.imported("invoices", INVOICES.row(2, "lost", ""));
    cluster.imported("orders", ORDERS.row(2, "lost", ""));
    cluster.resume("invoices", List.of());
    cluster.resume("orders", List.of());

    assertEquals(2, cluster.number(INVOICES, "lost"));
    assertEquals(3, cluster.number(INVOICES, "new"));
    assertEquals(2, cluster.number(ORDERS, "lost"));
    assertEquals(102, cluster.number(ORDERS, "new"));
    cluster.refused(
        RejectionReason.WRONG_KIND, cluster.importing("orders", List.of(ORDERS.row(3, "x", ""))));
    cluster.refused(NAMESPACE_HELD, keptIds(PAYMENTS, "key"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"{seq}-{rand:4}", "{node}.{seq}"})
  void anIdThatCannotBePrintedAgainIsNotImported(String template) {
    cluster.restoreHoldingAllBut(100);
    cluster.create(
        "later", NamespaceRule.of(SequenceRule.DEFAULT.withTemplate(template, Reset.NONE, "UTC")));

    cluster.refused(
        RejectionReason.IMPORT_CONFLICT,
        cluster.importing("later", List.of(LATER.row(2, "lost", ""))));
  }

  @Test
  void deletedNamespacesAndThoseThatTheBackupLacksAreHeldToo() {
    cluster.granted(
        NamespaceOutcome.NamespaceDeleted.class,
        new NamespaceCommand.DeleteNamespace(ORDERS.name(), Precondition.none()));
    cluster.backUp();
    cluster.restoreHoldingAllBut(100);
    cluster.create("orders", MONOTONIC);
    cluster.create("later", MONOTONIC);

    cluster.refused(NAMESPACE_HELD, cluster.bind(ORDERS, "new"));
    cluster.refused(NAMESPACE_HELD, cluster.bind(LATER, "new"));
    resume("la*", false);
    cluster.create("latest", MONOTONIC);
    assertEquals(101, cluster.number(LATER, "new"));
    assertEquals(101, cluster.number(Line.of("latest"), "new"));
    cluster.refused(NAMESPACE_HELD, cluster.bind(ORDERS, "new"));
  }

  @Test
  void resumingTheRefsOfAnUnusedSequenceDoesNotVouchForItAsAGaplessOne() {
    cluster.restoreHoldingAllBut(100);
    cluster.create("later", MONOTONIC);
    cluster.resume("later", List.of());
    cluster.create("later", gapless("L{seq:4}"));

    cluster.refused(NAMESPACE_HELD, cluster.bind(LATER, "new"));
  }

  @Test
  void exemptNamespacesContinueAboveTheBound() {
    cluster.restoreHoldingAllBut(100, "inv*", "orders");

    assertEquals(102, cluster.number(INVOICES, "new"));
    assertEquals(102, cluster.number(ORDERS, "new"));
    cluster.refused(NAMESPACE_HELD, keptIds(PAYMENTS, "key"));
    cluster.refused(NAMESPACE_HELD, keptIds(null, "key"));
    resume("*", false);
    cluster.granted(IdempotentOutcome.Executed.class, keptIds(null, "key"));
  }

  @Test
  void theNarrowerOfAHoldAndAnExemptionDecides() {
    assertEquals(102, markAfterRestoreWith("*/*", "invoices"));
    assertEquals(2, markAfterRestoreWith("invoices", "*/*"));
    assertEquals(2, markAfterRestoreWith("invoices", "invoices"));
    assertEquals(2, markAfterRestoreWith("*/invoices", "inv*"));
  }

  private long markAfterRestoreWith(String hold, String noHold) {
    cluster.restore(
        100,
        new NamespaceBounds(List.of(), List.of(pattern(hold)), List.of(pattern(noHold)), 0),
        FeatureLevel.LATEST);
    return cluster.mark(INVOICES);
  }

  @Test
  void aSecondRestoreKeepsTheHoldsOfTheFirstAndHoldsWhatWasResumed() {
    cluster.restoreHoldingAllBut(100);
    resume("orders", false);
    cluster.backUp();

    cluster.restoreHoldingAllBut(10, "*/*");
    assertEquals(112, cluster.number(ORDERS, "new"));
    cluster.refused(NAMESPACE_HELD, keptIds(PAYMENTS, "key"));
    cluster.refused(NAMESPACE_HELD, cluster.bind(INVOICES, "new"));

    cluster.restoreHoldingAllBut(10);
    cluster.refused(NAMESPACE_HELD, cluster.bind(ORDERS, "new"));
  }

  @Test
  void gaplessSequencesResumeInBulkOnlyAboveTheBoundsOfAllTheirHolds() {
    cluster.restoreHoldingAllBut(100);
    cluster.backUp();
    cluster.restoreHoldingAllBut(10);

    assertTrue(resume("*/*", true));
    assertFalse(resume("*/*", true));

    assertEquals(112, cluster.number(INVOICES, "new"));
    assertEquals(
        2, cluster.records(GapRecord.TABLE).stream().filter(gap -> gap.end() == 112).count());
    cluster.create("later", gapless("L{seq:4}"));
    assertEquals(111, cluster.number(LATER, "new"));

    cluster.backUp();
    cluster.restoreHoldingAllBut(5);
    cluster.refused(NAMESPACE_HELD, cluster.bind(INVOICES, "newer"));
    resume("invoices", true);
    assertEquals(118, cluster.number(INVOICES, "newer"));
  }

  @Test
  void everySeriesSkipsTheBoundUnlessItsSequenceWasResumedByName() {
    cluster.create("skipped", gapless("S{series}-{seq:4}"));
    cluster.create("named", gapless("N{series}-{seq:4}"));
    cluster.number(new Line("skipped", "a", 0), "kept");
    cluster.backUp();
    cluster.restoreHoldingAllBut(100);
    cluster.resume("named", List.of());

    resume("*/*", true);

    assertEquals(102, cluster.number(new Line("skipped", "a", 0), "new"));
    assertEquals(101, cluster.number(new Line("skipped", "b", 0), "other"));
    assertEquals(1, cluster.number(new Line("named", "b", 0), "new"));
  }

  @Test
  void aBulkResumeThatWouldUseUpASequenceChangesNothing() {
    cluster.restoreHoldingAllBut(9_998);

    cluster.refused(RejectionReason.SEQUENCE_EXHAUSTED, new ResumeMatching(pattern("*/*"), true));

    cluster.refused(NAMESPACE_HELD, cluster.bind(ORDERS, "new"));
    cluster.resume("invoices", List.of(INVOICES.value(2)));
    assertTrue(resume("*/*", true));
    assertEquals(3, cluster.number(INVOICES, "new"));
  }

  @Test
  void atTheLimitOfPatternsEverythingCanStillBeResumed() {
    cluster.restoreHoldingAllBut(100);
    IntStream.range(0, RefHold.PATTERNS_MAX).forEach(i -> resume("n" + i, false));

    cluster.refused(LIMIT_REACHED, new ResumeMatching(pattern("orders"), false));

    assertTrue(resume("*/*", false));
    assertEquals(RefHold.NONE, cluster.read(RefHold::of));
  }

  static IntStream earlierLevels() {
    return IntStream.range(FeatureLevel.GENESIS, FeatureLevel.DEFAULT_HOLDS);
  }

  @ParameterizedTest
  @MethodSource("earlierLevels")
  void aBackupOfAnEarlierLevelIsHeldWithoutAnUpgrade(int level) {
    cluster = new RegisterCluster(directory, level);
    cluster.create("orders", MONOTONIC);
    cluster.backUp();

    cluster.restoreHoldingAllBut(100);

    cluster.refused(NAMESPACE_HELD, cluster.bind(ORDERS, "lost"));
    resume("*/*", false);
    assertEquals(101, cluster.number(ORDERS, "new"));
  }

  @Test
  void aRestoreThatHoldsNothingKeepsTheLevel() {
    cluster = new RegisterCluster(directory, 12);
    cluster.backUp();

    cluster.restoreHoldingAllBut(100, "*/*");

    assertEquals(12, cluster.<Integer>read(view -> view.cluster().featureLevel()));
  }
}
