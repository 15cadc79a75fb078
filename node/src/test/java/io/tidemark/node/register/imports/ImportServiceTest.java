package io.tidemark.node.register.imports;

import static io.tidemark.node.issue.TestingNode.get;
import static io.tidemark.node.issue.TestingNode.later;
import static io.tidemark.node.issue.TestingNode.problemOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.access.Grant;
import io.tidemark.access.Grants;
import io.tidemark.access.NamePattern;
import io.tidemark.access.Principal;
import io.tidemark.access.Role;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.register.ImportRow;
import io.tidemark.core.restore.Restoration;
import io.tidemark.core.restore.Restoration.Cutoff;
import io.tidemark.core.restore.Restoration.NamespaceBounds;
import io.tidemark.core.state.ClusterRecord;
import io.tidemark.core.transaction.TransactionCommand;
import io.tidemark.core.value.FieldFault;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.TenantId;
import io.tidemark.core.value.TimeWindow;
import io.tidemark.node.issue.TestingNode;
import io.tidemark.node.log.ClientCommands;
import io.tidemark.node.register.imports.ImportService.Imported;
import io.tidemark.node.register.imports.ImportService.Place;
import io.tidemark.node.register.imports.ImportService.Row;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.IdQuota;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.period.Reset;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

class ImportServiceTest {

  private static final NamespaceName NAME = new NamespaceName("invoices");
  private static final SequenceRule GAPLESS = SequenceRule.DEFAULT.withMode(SequenceMode.GAPLESS);

  private final TestingNode node = new TestingNode();
  private final ImportService service =
      new ImportService(
          new ClientCommands(node.proposer, node.leaderTracker),
          node.state,
          node.context.shares(),
          node.context.disk(),
          node.context.printing());

  private NamespaceRecord put(String template, Reset reset) {
    return node.put(
        NAME.value(),
        GAPLESS.withTemplate(template, reset, reset == Reset.NONE ? "UTC" : "Europe/Berlin"));
  }

  private static Row row(String id, String ref, String date) {
    return new Row(id, ref, date, ImportRow.State.UNSTATED, "", "", "", null);
  }

  private record Read(int imported, List<Place> places) {}

  private Read send(boolean dryRun, Row... rows) {
    Imported result =
        get(
            later(() ->
                service.importDocuments(
                    RequestContext.ofNode(), NAME, List.of(rows), dryRun, ImportService.Mode.ADD)));
    return new Read(result.imported(), result.places());
  }

  private static Read imported(int count, Place... places) {
    return new Read(count, List.of(places));
  }

  private static List<String> fields(Executable call) {
    return problemOf(call).faults().stream().map(FieldFault::field).toList();
  }

  @Test
  void anImportCanBeTriedAndRepeatedInAnotherSpelling() {
    put("{date:yyyy}-{seq:4}", Reset.YEARLY);
    Place place = new Place("2025-0017", "2025", 17);

    assertEquals(imported(1, place), send(true, row("2025-17", "a", "2025-03-01")));
    assertEquals(imported(1, place), send(false, row("2025-17", "a", "2025-03-01")));
    assertEquals(imported(0, place), send(true, row("2025-0017", "a", "2025-03-01")));
    assertEquals(imported(0, place), send(false, row("2025-0017", "a", "2025-03-01")));
  }

  @Test
  void endingAnUndecidedTransactionNeedsAllItsNamespaces() {
    node.put(NAME.value(), GAPLESS);
    node.put("receipts", GAPLESS);
    TransactionCommand.Place place =
        new TransactionCommand.Place(PeriodLabel.NONE, TimeWindow.EMPTY);
    node.outcomeOf(
        new TransactionCommand.Reserve(
            "t1",
            Stream.of(NAME, new NamespaceName("receipts"))
                .map(name -> new TransactionCommand.Wanted(name, 1, false, place))
                .toList(),
            "",
            50_000,
            List.of()));
    node.log
        .store()
        .writeOnly(tables -> {
          ClusterRecord running = tables.cluster();
          new Restoration(
                  "restored", 0, 0, new Cutoff(node.clock.millis(), 0), null, NamespaceBounds.NONE)
              .applyTo(tables);
          tables.putCluster(running); // So that the node stays registered.
        });
    Row row = new Row("7", "", "", ImportRow.State.UNSTATED, "t1", "", "", null);
    Grants grants =
        new Grants(List.of(new Grant(Role.ADMIN, List.of(new NamePattern(NAME.value())))));
    RequestContext restricted =
        new RequestContext(
            new Caller(
                Principal.ANONYMOUS, TenantId.DEFAULT, grants, false, "", "", IdQuota.UNLIMITED),
            "r-1");

    Problem refusal =
        problemOf(() ->
            service.importDocuments(restricted, NAME, List.of(row), false, ImportService.Mode.ADD));

    assertEquals(Problem.Code.NOT_ALLOWED, refusal.code());
    assertEquals(imported(1, new Place("7", "", 7)), send(false, row));
  }

  @Test
  void aContradictionRefusesAllRows() {
    NamespaceRecord namespace = node.put(NAME.value(), GAPLESS);
    assertEquals(imported(1, new Place("7", "", 7)), send(false, row("007", "a", "")));

    for (boolean dryRun : List.of(true, false)) {
      Executable conflict = () -> send(dryRun, row("8", "b", ""), row("7", "c", ""));
      assertEquals(Problem.Code.IMPORT_CONFLICT, problemOf(conflict).code());
      assertEquals(List.of("documents[1].ref"), fields(conflict));
      assertEquals(
          List.of("documents[1].ref"),
          fields(() -> send(dryRun, row("8", "b", ""), row("9", "b", ""))));
      assertEquals(1, fields(() -> send(dryRun, row("8", "b", ""), row("08", "c", ""))).size());
    }
    assertEquals(8, node.highWaterMark(namespace));
  }

  @Test
  void eachSeriesHasItsOwnLine() {
    put("INV-{series}-{seq:3}", Reset.NONE);

    assertEquals(
        imported(2, new Place("INV-a-001", "a/", 1), new Place("INV-A-001", "A/", 1)),
        send(false, row("INV-a-001", "a", ""), row("INV-A-001", "b", "")));
  }

  @Test
  void anOpaqueIdIsTracedToItsValue() {
    NamespaceRecord namespace = put("V-{opaque:8}", Reset.NONE);
    String id =
        node.context
            .printing()
            .of(namespace.tenant(), NAME, namespace.sequenceAt(0))
            .print(null, 5);

    assertEquals(imported(1, new Place(id, "", 5)), send(false, row(id, "a", "")));
  }

  @Test
  void wrongCheckDigitsAreRefused() {
    put("{seq:4}-{check:luhn}", Reset.NONE);

    assertTrue(
        problemOf(() -> send(true, row("0001-0", "a", ""))).detail().contains("check digits"));
  }

  @Test
  void aFullDiskRefusesOnlyNewDocuments() {
    node.put(NAME.value(), GAPLESS);
    assertEquals(imported(1, new Place("1", "", 1)), send(false, row("1", "a", "")));
    Problem full = Problem.refused(Problem.Code.DISK_FULL, "full");
    node.diskFull = full;

    assertEquals(imported(0, new Place("1", "", 1)), send(false, row("1", "a", "")));
    assertEquals(full, problemOf(() -> send(false, row("2", "b", ""))));
  }

  @Test
  void anotherKindIsNotToldToContinue() {
    node.put(NAME.value(), NamespaceRule.of(Kind.UUID7));

    assertEquals(
        "documents can be imported only into a gapless sequence, and namespace %s is not one; keep these IDs in your own records, and don't send their refs, which would get new IDs"
            .formatted(NAME),
        problemOf(() -> send(true, row("1", "a", ""))).detail());
  }

  @Test
  void onlyAGaplessSequenceTakesImports() {
    node.put(NAME.value(), SequenceRule.DEFAULT);

    assertEquals(Problem.Code.WRONG_KIND, problemOf(() -> send(true, row("1", "a", ""))).code());
  }
}
