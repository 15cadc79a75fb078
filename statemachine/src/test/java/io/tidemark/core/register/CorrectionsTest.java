package io.tidemark.core.register;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.TestCommands;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.document.Corrections;
import io.tidemark.core.document.IdempotentCommand;
import io.tidemark.core.document.IdempotentOutcome;
import io.tidemark.core.line.ForeignValue;
import io.tidemark.core.line.GapRecord;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.namespace.NamespaceCommand;
import io.tidemark.core.namespace.NamespaceOutcome;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.register.ImportRow.State;
import io.tidemark.core.register.RegisterCluster.Line;
import io.tidemark.core.register.RegisterOutcome.Amended;
import io.tidemark.core.register.RegisterOutcome.Imported;
import io.tidemark.core.transaction.TransactionCommand.Place;
import io.tidemark.core.transaction.TransactionCommand.Wanted;
import io.tidemark.core.value.DocumentDetails;
import io.tidemark.core.value.DocumentId;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.RequestHash;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CorrectionsTest {

  private static final Line INVOICES = Line.of("invoices");
  private static final Line CREDITS = Line.of("credits");
  private static final DocumentId FIRST = new DocumentId(INVOICES.name(), "1");
  private static final DocumentId SECOND = new DocumentId(INVOICES.name(), "2");

  @TempDir Path directory;
  private RegisterCluster cluster;

  @BeforeEach
  void formCluster() {
    cluster = new RegisterCluster(directory);
    cluster.create("invoices", NamespaceRule.of(RegisterCluster.GAPLESS));
    cluster.create("credits", NamespaceRule.of(RegisterCluster.GAPLESS));
  }

  @Test
  void everyWayOfMakingADocumentLinksBothWaysAndSurvivesARestore() {
    RequestHash key = RequestHash.of(List.of("k"));
    cluster.granted(IdempotentOutcome.RefBound.class, bind("a", FIRST));
    cluster.granted(
        IdempotentOutcome.Executed.class,
        new IdempotentCommand.Execute(key, key, reserve(1, FIRST)));
    cluster.granted(
        IdempotentOutcome.RefBound.class,
        new IdempotentCommand.BindId("b", NamespaceName.DEFAULT, "id", FIRST));
    cluster.imported("credits", row(3, "old", FIRST));
    cluster.transaction(open("t", 1, FIRST));
    assertEquals(4, corrections().size());
    cluster.transaction(RegisterCluster.commit(CREDITS, "t"));
    cluster.backUp();
    cluster.restore(10, List.of());

    assertEquals(5, corrections().size());
    corrections().forEach(found -> assertEquals(FIRST, found.document().details().corrects()));
  }

  @Test
  void aRetryMayNotNameAnotherDocument() {
    cluster.granted(IdempotentOutcome.RefBound.class, bind("a", FIRST));
    cluster.transaction(open("t", 1, FIRST));

    assertTrue(cluster.granted(IdempotentOutcome.RefBound.class, bind("a", FIRST)).replayed());
    assertEquals(1, cluster.number(CREDITS, "a"));
    cluster.refused(RejectionReason.REF_CONFLICT, bind("a", SECOND));
    cluster.refused(RejectionReason.KEY_REUSED, open("t", 1, SECOND));
    cluster.refused(
        RejectionReason.IMPORT_CONFLICT, cluster.updating("credits", row(1, "", SECOND)));
    assertEquals(1, corrections().size());
  }

  @Test
  void anOpenTransactionHoldsItsPlacesAndARefusalBurnsNoNumber() {
    cluster.transaction(open("t", Corrections.COUNT_MAX, FIRST));

    cluster.refused(RejectionReason.LIMIT_REACHED, bind("a", FIRST));
    cluster.refused(
        RejectionReason.NAMESPACE_NOT_FOUND,
        bind("a", new DocumentId(new NamespaceName("none"), "1")));
    cluster.refused(
        RejectionReason.BAD_COMMAND, bind("a", new DocumentId(INVOICES.name(), "1".repeat(201))));
    cluster.transaction(TestCommands.voidTransaction("t", ""));
    assertEquals(
        1, cluster.granted(IdempotentOutcome.RefBound.class, bind("a", FIRST)).ref().value());
  }

  @Test
  void aTransactionThatWasOpenInABackupLeavesItsPlacesToItsImportedDocuments() {
    cluster.transaction(open("t", 60, FIRST));
    cluster.backUp();
    cluster.restore(0, List.of(), "credits");

    for (int value = 1; value <= 60; value++) {
      cluster.imported("credits", row(value, "t", FIRST));
      assertEquals(value, corrections().size());
    }
  }

  @Test
  void anUpdateAddsLinksWhichFollowTheirDocumentToANewRef() {
    cluster.imported("credits", CREDITS.row(1, "", ""));
    cluster.transaction(RegisterCluster.open(CREDITS, "t", false));
    cluster.transaction(RegisterCluster.commit(CREDITS, "t"));

    cluster.granted(
        Imported.class,
        cluster.updating("credits", row(1, "", FIRST), row(2, "", FIRST), CREDITS.row(1, "a", "")));

    assertEquals(
        List.of("a", "t"),
        corrections().stream()
            .map(found -> found.document().ref() + found.document().transaction())
            .sorted()
            .toList());
  }

  @Test
  void retentionLeavesNoTraceOfALink() {
    cluster.create("credits", NamespaceRule.of(RegisterCluster.GAPLESS).withRetention(60_000));
    cluster.granted(IdempotentOutcome.RefBound.class, bind("a", FIRST));
    cluster.granted(Amended.class, CREDITS.cancel(1, ""));
    cluster.transaction(open("t", 1, FIRST));
    cluster.transaction(RegisterCluster.commit(CREDITS, "t"));
    cluster.transaction(open("abandoned", 1, FIRST));

    cluster.pass(60_000);
    assertEquals(List.of(), corrections());
    cluster.serve(500 * RegisterCluster.DAY);
    assertEquals(List.of(), cluster.records(Corrections.TABLE));
    assertNull(cluster.records(GapRecord.TABLE).getFirst().details().corrects());
  }

  @Test
  void theCorrectionsInADeletedNamespaceAreHidden() {
    cluster.granted(IdempotentOutcome.RefBound.class, bind("a", FIRST));
    cluster.granted(
        NamespaceOutcome.NamespaceDeleted.class,
        new NamespaceCommand.DeleteNamespace(CREDITS.name(), Precondition.none()));

    assertEquals(List.of(), corrections());
  }

  private List<Register.Correction> corrections() {
    NamespaceRecord invoices = cluster.namespace("invoices");
    return cluster.read(view -> Register.correctionsOf(view, invoices, FIRST.id()));
  }

  private Command bind(String ref, DocumentId target) {
    return new IdempotentCommand.BindRef(ref, reserve(1, target));
  }

  private LineCommand.ReserveRange reserve(int count, DocumentId target) {
    return new LineCommand.ReserveRange(
        CREDITS.name(),
        cluster.namespace("credits").generation(),
        CREDITS.label(),
        count,
        count,
        CREDITS.period(),
        false,
        DocumentDetails.NONE.withCorrects(target));
  }

  private static Command open(String id, int count, DocumentId target) {
    Place place =
        new Place(
            CREDITS.label(),
            CREDITS.period(),
            DocumentDetails.NONE.withCorrects(target),
            false,
            List.of());
    return TestCommands.openTransaction(
        id, List.of(new Wanted(CREDITS.name(), count, false, place)), "", 50_000);
  }

  private static ImportRow row(long value, String transaction, DocumentId target) {
    return new ImportRow(
        new ForeignValue(
            CREDITS.label(), CREDITS.period(), value, DocumentDetails.NONE.withCorrects(target)),
        0,
        "",
        transaction,
        State.UNSTATED,
        "");
  }
}
