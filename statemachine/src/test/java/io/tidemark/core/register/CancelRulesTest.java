package io.tidemark.core.register;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.tidemark.core.TestCluster;
import io.tidemark.core.TestCommands;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.document.Cancellation;
import io.tidemark.core.document.IdempotentCommand;
import io.tidemark.core.document.IdempotentOutcome;
import io.tidemark.core.document.RefKey;
import io.tidemark.core.line.GapRecord;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.register.RegisterCluster.Line;
import io.tidemark.core.register.RegisterOutcome.Amended;
import io.tidemark.core.transaction.TransactionCommand.Wanted;
import io.tidemark.core.transaction.TransactionRecord;
import io.tidemark.core.transaction.TransactionState;
import io.tidemark.core.value.NamespaceName;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CancelRulesTest {

  private static final Line INVOICES = Line.of("invoices");

  @TempDir Path directory;
  private RegisterCluster cluster;

  @BeforeEach
  void formCluster() {
    cluster = new RegisterCluster(directory);
    cluster.create("invoices", NamespaceRule.of(RegisterCluster.GAPLESS));
  }

  @Test
  void oneNumberOfABatchIsCancelledAloneAndOnce() {
    cluster.granted(IdempotentOutcome.Executed.class, cluster.byKey(INVOICES, "k", 5));

    assertEquals(new Amended(false), cluster.propose(INVOICES.cancel(2, "returned")));
    assertEquals(new Amended(true), cluster.propose(INVOICES.cancel(2, "again")));

    List<Document> documents = cluster.documents("invoices");
    assertEquals(List.of(1, 1, 3), documents.stream().map(Document::count).toList());
    assertEquals(List.of("", "returned", ""), documents.stream().map(Document::reason).toList());
    assertEquals(1, cluster.events("document.cancelled").size());
  }

  @Test
  void aTransactionIsCancelledThroughItsOnlyDocument() {
    cluster.transaction(RegisterCluster.open(INVOICES, "own", true));
    cluster.refused(RejectionReason.DOCUMENT_NOT_FOUND, INVOICES.cancel(1, ""));
    cluster.transaction(RegisterCluster.commit(INVOICES, "own"));
    cluster.transaction(
        TestCommands.openTransaction(
            "pair", List.of(new Wanted(INVOICES.name(), 2, false, INVOICES.place())), "", 50_000));
    cluster.transaction(RegisterCluster.commit(INVOICES, "pair"));

    cluster.granted(Amended.class, INVOICES.cancel(1, ""));
    cluster.refused(RejectionReason.PART_OF_TRANSACTION, INVOICES.cancel(2, ""));
    assertEquals(List.of(TransactionState.CANCELLED, TransactionState.COMMITTED), states());
  }

  @Test
  void anImportedTransactionIsCancelledWithItsLastDocument() {
    cluster.imported("invoices", INVOICES.row(1, "", "t"), INVOICES.row(2, "", "t"));

    cluster.granted(Amended.class, INVOICES.cancel(1, "a"));
    assertEquals(List.of(TransactionState.COMMITTED), states());
    cluster.granted(Amended.class, INVOICES.cancel(2, "b"));
    assertEquals(List.of(TransactionState.CANCELLED), states());
    assertEquals(
        List.of("a", "b"),
        cluster.records(GapRecord.TABLE).stream().map(GapRecord::reason).toList());
  }

  @Test
  void aGeneratedIdIsCancelledInItsOwnNamespaceWithTheTime() {
    cluster.granted(
        IdempotentOutcome.RefBound.class,
        new IdempotentCommand.BindId("p", NamespaceName.DEFAULT, "id", null));
    cluster.pass(5_000);

    cluster.refused(
        RejectionReason.DOCUMENT_NOT_FOUND,
        new RegisterCommand.CancelId(INVOICES.name(), "id", ""));
    cluster.granted(Amended.class, new RegisterCommand.CancelId(NamespaceName.DEFAULT, "id", ""));
    assertEquals(
        new Cancellation(TestCluster.BEGIN_MILLIS + 5_000, ""),
        cluster.documents("default").getFirst().cancellation());
  }

  @Test
  void theTimeOfACancellationAtLevelSixComesFromItsGap() {
    cluster = new RegisterCluster(directory, 6);
    cluster.create("invoices", NamespaceRule.of(RegisterCluster.GAPLESS));
    cluster.number(INVOICES, "a");
    cluster.pass(5_000);
    cluster.granted(
        IdempotentOutcome.RefBound.class,
        new IdempotentCommand.CancelRef(INVOICES.name(), RefKey.hashOf("a"), ""));
    Document document = cluster.documents("invoices").getFirst();
    NamespaceRecord namespace = cluster.namespace("invoices");

    assertNull(document.cancellation());
    assertEquals(
        new Cancellation(TestCluster.BEGIN_MILLIS + 5_000, ""),
        cluster.read(
            view -> Objects.requireNonNull(Register.cancellation(view, namespace, document))));
  }

  @Test
  void numbersWithoutADocumentAndLongReasonsAreRefused() {
    cluster.number(INVOICES, "a");

    for (long value : List.of(-1L, 0L, 2L, Long.MAX_VALUE)) {
      cluster.refused(RejectionReason.DOCUMENT_NOT_FOUND, INVOICES.cancel(value, ""));
    }
    cluster.refused(RejectionReason.DOCUMENT_NOT_FOUND, new Line("invoices", "A", 0).cancel(1, ""));
    cluster.refused(RejectionReason.DOCUMENT_NOT_FOUND, Line.of("default").cancel(0, ""));
    cluster.refused(RejectionReason.BAD_COMMAND, INVOICES.cancel(1, "x".repeat(256)));
  }

  private List<TransactionState> states() {
    return cluster.records(TransactionRecord.TABLE).stream().map(TransactionRecord::state).toList();
  }
}
